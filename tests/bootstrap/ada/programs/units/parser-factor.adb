separate (Parser)
function Factor return Integer is
   C : constant Character := Text (Position);
begin
   Position := Position + 1;
   if C /= '(' then
      return Character'Pos (C) - Character'Pos ('0');
   end if;
   return Value : constant Integer := 10 * Sums.Sum do
      Position := Position + 1;
   end return;
end Factor;
