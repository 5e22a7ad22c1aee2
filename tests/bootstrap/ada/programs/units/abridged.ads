with Alphabet.More; use Alphabet;
pragma Elaborate_All (Alphabet.More);
package Abridged is
   Third : constant String := Image (More.Next (First));
   Copy  : String (1 .. Third'Length) := Third;
end Abridged;
