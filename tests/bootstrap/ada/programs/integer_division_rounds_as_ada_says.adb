--  RM 4.5.5: "/" truncates, rem has the dividend's sign, mod the divisor's.
with Print; use Print;
procedure Integer_Division_Rounds_As_Ada_Says is
   procedure Show (A, B : Integer) is
   begin
      Line (Integer'Image (A / B) & ' ' & Integer'Image (A rem B) & ' ' & Integer'Image (A mod B));
   end Show;

   Seven : Integer := 7;
   Wide  : Long_Long_Integer := 2;
begin
   Show (7, 2);
   Show (-7, 2);
   Show (7, -2);
   Show (-7, -2);
   Show (-6, 3);
   Line (Integer'Image (-Seven mod 2) & ' ' & Integer'Image (-Seven ** 2) & Integer'Image (abs (-Seven) * 2));
   Line (Integer'Image ((-7) mod 2) & ' ' & Integer'Image ((-7) rem 2) & ' ' & Integer'Image ((-7) / 2));
   Line (Long_Long_Integer'Image (Wide ** 40 + Wide ** 0));
   Line (Integer'Image (Integer'First) & ' ' & Long_Long_Integer'Image (Long_Long_Integer'First));
end Integer_Division_Rounds_As_Ada_Says;
