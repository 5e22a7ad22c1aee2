--  RM 6.5: a result stays intact during later calls, and a loop's results do not use up memory.
with Print; use Print;
procedure Returned_Strings_Outlive_Their_Function is
   function Roman (N : Natural) return String is
      Tail : constant String := (if N >= 5 then Roman (N - 5) elsif N > 0 then Roman (N - 1) else "");
   begin
      return (if N >= 5 then "V" elsif N > 0 then "I" else "") & Tail;
   end Roman;

   function Trim (S : String) return String is
      Local : constant String := S;
   begin
      return Local (Local'First + 1 .. Local'Last);
   end Trim;

   function Upper (S : String) return String is
   begin
      return Result : String (S'Range) := S do
         for C of Result loop
            if C = ' ' then return; end if;
            C := Character'Val (Character'Pos (C) - 32);
         end loop;
      end return;
   end Upper;

   function Page (C : Character) return String is (1 .. 100_000 => C);

   Kept    : constant String := Trim (Trim (Roman (13)));
   Renamed : String renames Upper ("two words");
   Total   : Natural := 0;
begin
   while Page ('a') (Total + 1) = 'a' and Total < 3_000 loop
      Total := Total + Page ('b')'Length / 100_000;
   end loop;
   Line (Roman (7) & '/' & Roman (3) & '/' & Kept & Kept'First'Img & '/' & Renamed & Total'Img);
   Line (Trim (Integer'Image (42)) & Upper ("abc") (2 .. 3));
end Returned_Strings_Outlive_Their_Function;
