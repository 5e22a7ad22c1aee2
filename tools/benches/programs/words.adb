--  Counts the words of its input and the pairs of them, as everyday Ada does: with strings, containers and sorting.

with Ada.Characters.Handling; use Ada.Characters.Handling;
with Ada.Containers.Indefinite_Hashed_Maps;
with Ada.Containers.Indefinite_Ordered_Sets;
with Ada.Containers.Indefinite_Vectors;
with Ada.Strings.Hash;
with Ada.Text_IO; use Ada.Text_IO;

procedure Words is
   package Vectors is new Ada.Containers.Indefinite_Vectors (Positive, String);
   package Sorting is new Vectors.Generic_Sorting;
   package Sets is new Ada.Containers.Indefinite_Ordered_Sets (String);
   package Maps is new Ada.Containers.Indefinite_Hashed_Maps (String, Natural, Ada.Strings.Hash, "=");

   List     : Vectors.Vector;
   Distinct : Sets.Set;
   Pairs    : Maps.Map;
   Most     : Natural := 0;

   procedure Split (Line : String) is
      First : Positive := Line'First;
   begin
      for Next in Line'First .. Line'Last + 1 loop
         if Next > Line'Last or else not Is_Alphanumeric (Line (Next)) then
            if Next > First then
               List.Append (To_Lower (Line (First .. Next - 1)));
               Distinct.Include (List.Last_Element);
            end if;
            First := Next + 1;
         end if;
      end loop;
   end Split;

   procedure Count (Pair : String) is
      Place    : Maps.Cursor;
      Inserted : Boolean;
   begin
      Pairs.Insert (Pair, 0, Place, Inserted);
      Pairs (Place) := Pairs (Place) + 1;
      Most := Natural'Max (Most, Pairs (Place));
   end Count;
begin
   while not End_Of_File loop
      Split (Get_Line);
   end loop;
   for Index in 2 .. List.Last_Index loop
      Count (List (Index - 1) & ' ' & List (Index));
   end loop;
   Sorting.Sort (List);
   Put_Line (Distinct.Length'Image & Pairs.Length'Image & Most'Image & ' ' & List (List.Last_Index / 2));
end Words;
