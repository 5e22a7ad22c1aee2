--  RM 11.4: after return, exit or goto, a handler is gone; it still covers the expression of a return.
with Print; use Print;
procedure Leaving_A_Block_Removes_Its_Handler is
   Stop : exception;

   function Risky (Fail : Boolean) return String is (if Fail then raise Stop else "fine");

   function Guarded (Fail : Boolean) return String is
   begin
      begin
         return Risky (Fail);
      exception
         when Program_Error => return "wrong handler";
      end;
   exception
      when Stop => return "caught";
   end Guarded;
begin
   Line (Guarded (False) & ' ' & Guarded (True));
   for I in 1 .. 9 loop
      begin
         if I = 1 then goto Continue; end if;
         exit when I = 4;
         Put (Risky (I = 2));
      exception
         when Stop =>
            Put ("handled" & I'Img & ' ');
            goto Continue;
      end;
      Line (" to the end");
      <<Continue>>
   end loop;
   Line (Risky (True));
exception
   when Stop => Line ("outermost");
end Leaving_A_Block_Removes_Its_Handler;
