--  RM 4.3.3(23), 4.5.2(23), 4.5.3(5-6), 5.5(9): how often choices are evaluated, and the bounds of unusual results.
with Print; use Print;
procedure Null_Arrays_And_Choices_Count_Once is
   Calls : Natural := 0;
   function Next return Natural is
   begin
      Calls := Calls + 1;
      return Calls;
   end Next;

   type Grid is array (Integer range <>, Integer range <>) of Natural;
   type Word is array (1 .. 4) of Character;
   subtype Rare is Integer with Static_Predicate => Rare in -1 | 7;

   Stars   : constant String := (1 .. Next + 1 => '*');
   Cells   : constant Grid (1 .. 2, 1 .. 2) := (1 => (0, 0), others => (others => Next));
   Text    : constant String := "abcde";
   Nothing : constant String := Text (2 .. 1) & Text (5 .. Calls - 1);
   Letters : constant Word := "wxyz";
   function First (S : String) return Integer is (S'First);
begin
   Line (Stars & Calls'Img & Integer'Image (Cells (2, 1) + Cells (2, 2)));
   Line (Nothing'First'Img & Nothing'Last'Img & First (String (Letters (3 .. 4) & 'a'))'Img);
   Line (Boolean'Image (Grid'(1 .. 2 => (1 .. 0 => 0)) = Grid'(1 .. 0 => (1 .. 3 => 0))));
   for N in Rare loop
      Line (N'Img);
   end loop;
end Null_Arrays_And_Choices_Count_Once;
