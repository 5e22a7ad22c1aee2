package Alphabet is
   type Letter is private;
   First : constant Letter;
   function Image (L : Letter) return String;
private
   type Letter is new Character;
   First   : constant Letter := 'a';
   Repeats : Positive := 1;
end Alphabet;
