--  RM 4.5.6(1): no modular value is negative. In C, the negation of an unsigned 1 is larger than 1.
with Print; use Print;
procedure Abs_Keeps_A_Modular_Value is
   type Word is mod 2 ** 32;
   X : Word := 1;
begin
   Line (Word'Image (abs X));
end Abs_Keeps_A_Modular_Value;
