package Alphabet.More is
   function Next (L : Letter) return Letter;
   Title : constant String := Image (First) & "...";
end Alphabet.More;
