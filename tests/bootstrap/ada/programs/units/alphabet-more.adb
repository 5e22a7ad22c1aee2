with Print;
package body Alphabet.More is
   function Next (L : Letter) return Letter is (Letter'Val (Letter'Pos (L) + Repeats));
begin
   Print.Line ("the child's body, after " & Title);
end Alphabet.More;
