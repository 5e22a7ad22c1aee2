--  RM 11.4: not that of the declarations' own block, nor that of the handler which raises.
with Print; use Print;
procedure Exceptions_Find_The_Innermost_Handler is
   Resync, Fatal : exception;

   function Failing return Integer is
   begin
      raise Resync with "a message" & Integer'Image (1);
      return 0;
   end Failing;

   procedure Parse (Depth : Natural) is
      Progress : Natural := 0;
   begin
      Progress := Depth + 1;
      if Depth = 2 then raise Resync; end if;
      Parse (Depth + 1);
   exception
      when Fatal | Constraint_Error =>
         Line ("fatal" & Progress'Img);
      when Resync =>
         Put ("resync" & Progress'Img & ' ');
         if Depth = 1 then raise Fatal; end if;
         begin
            raise Program_Error;
         exception
            when others => Put ("inner ");
         end;
         raise;
   end Parse;

   procedure Own is
      Resync : exception;
   begin
      Put (Failing'Img);
   exception
      when Resync => Line ("a different exception of the same name");
   end Own;
begin
   Parse (0);
   begin
      declare
         X : constant Integer := Failing;
      begin
         null;
      exception
         when Resync => Line ("too early");
      end;
   exception
      when Resync => Line ("declarations belong to the outer block");
   end;
   Own;
exception
   when others => Line ("others");
end Exceptions_Find_The_Innermost_Handler;
