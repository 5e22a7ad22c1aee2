with Print; use Print;
separate (Parser)
package body Sums is
   Calls : Natural := 0;

   function Sum return Integer is
      Total : Integer;
   begin
      Calls := Calls + 1;
      Put (Calls'Img);
      Total := Factor;
      while Position < Text'Last and then Text (Position) = '+' loop
         Position := Position + 1;
         Total := Total + Factor;
      end loop;
      return Total;
   end Sum;
begin
   Put (Text & ':');
end Sums;
