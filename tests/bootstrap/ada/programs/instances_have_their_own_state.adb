--  RM 12.3: each instance has its own variables and runs its body's statements.
with Print; use Print;
with Table;
procedure Instances_Have_Their_Own_State is
   type Name_Id is range 300_000_000 .. 399_999_999;
   type Name is record
      Length : Natural;
      Public : Boolean;
   end record;

   package Names is new Table.Table (Component => Name, Index => Name_Id'Base, Low_Bound => Name_Id'First);
   package Chars is new Table.Table (Character, Integer, -3, Initial => 1);

   function Sum (N : Natural) return Natural is
      package Local is new Table.Table (Natural, Natural, N);
   begin
      Local.Append (N);
      return (if N = 1 then 1 else Sum (N - 1) + Local.Table (Local.Last));
   end Sum;
begin
   for C in Character range 'a' .. 'j' loop
      Chars.Append (C);
      Names.Append ((Chars.Last + 3, C = 'j'));
   end loop;
   Names.Table (Names.First).Length := 77;
   Line (Names.Last'Img & Names.Table (Names.Last).Public'Img & Names.Table (Name_Id'First).Length'Img);
   Line (String (Chars.Table (1 .. Chars.Last)) & Chars.Table (Chars.First) & Sum (4)'Img);
end Instances_Have_Their_Own_State;
