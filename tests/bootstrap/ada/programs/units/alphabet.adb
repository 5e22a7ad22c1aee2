with Print;
package body Alphabet is
   Brackets : String (1 .. 2);

   function Image (L : Letter) return String is (Brackets (1) & (1 .. Repeats => Character (L)) & Brackets (2));
begin
   Brackets := "<>";
   Repeats := 2;
   Print.Line ("Alphabet's body");
end Alphabet;
