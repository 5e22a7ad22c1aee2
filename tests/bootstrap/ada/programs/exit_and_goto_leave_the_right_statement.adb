--  RM 5.7, 5.8: unlike C's break, an exit inside a case statement leaves the loop.
with Print; use Print;
procedure Exit_And_Goto_Leave_The_Right_Statement is
   N : Natural := 0;
begin
   Outer : loop
      while N < 100 loop
         N := N + 1;
         case N is
            when 1 | 4 .. 5 => goto Continue;
            when 2          => exit;
            when 7          => exit Outer;
            when others     => null;
         end case;
         declare
            Text : constant String := (1 .. N => '*');
         begin
            exit Outer when Text'Length > 9;
            Put (Text & ' ');
            goto Continue;
         end;
         <<Continue>>
      end loop;
      Put ("again ");
   end loop Outer;

   <<Retry>> N := N - 2;
   if N > 2 then
      goto Retry;
   elsif N = 2 then
      Put ("even");
   else
      Put ("odd");
   end if;
   Line (N'Img);
end Exit_And_Goto_Leave_The_Right_Statement;
