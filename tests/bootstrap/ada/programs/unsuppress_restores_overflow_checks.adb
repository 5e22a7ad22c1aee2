--  RM 11.5: GNAT is built without checks, and turns this one on where it reads numbers.
with Print; use Print;
procedure Unsuppress_Restores_Overflow_Checks is
   procedure Scan (Text : String) is
      pragma Unsuppress (Overflow_Check);
      Value : Integer := 0;
   begin
      for C of Text loop
         Value := Value * 10 + (Character'Pos (C) - Character'Pos ('0'));
      end loop;
      Line (Value'Img);
   exception
      when Constraint_Error => Line ("too large after" & Value'Img);
   end Scan;

   Counts : array (1 .. 2) of Natural := (others => Natural'Last - 1);
begin
   Scan ("2147483647");
   Scan ("2147483648");
   Scan ("9999999999");
   for I in Counts'Range loop
      declare
         pragma Unsuppress (Overflow_Check);
      begin
         Counts (I) := Counts (I) + I;
         Line (Counts (I)'Img);
      exception
         when Constraint_Error => Line ("saturated");
      end;
   end loop;
end Unsuppress_Restores_Overflow_Checks;
