--  RM 4.9(33): no intermediate value overflows, and RM 2.4: every form of literal.
with Print; use Print;
procedure Static_Expressions_Are_Exact is
   Huge : constant := 2 ** 100;
   type Int is range -2 ** 31 .. +2 ** 31 - 1;
   Bias  : constant := -2_000_000_000;
   Back  : constant Int := Huge / 2 ** 90 + 16#F_f# + 2#101#E2 + 1E3 + 8#17#;
   Span  : constant := Int'Pos (Int'Last) - Bias;
   Ratio : constant := 1.5;
   subtype Nodes is Int range Bias .. Bias + Back;
   Words : constant String := "say ""it""" & ''' & Character'('(') & "--";

   function Fraction (A, B : Natural) return Long_Float is (Long_Float (A) / Long_Float (B));
begin
   Line (Int'Image (Back) & Long_Long_Integer'Image (Span) & ' ' & Int'Image (Nodes'Last));
   Line (Words & Words'Length'Img);
   Line (Boolean'Image (Fraction (3, 2) > Ratio) & ' ' & Boolean'Image (Fraction (8, 5) > Ratio));
   case Int'(Back) is
      when Int'First .. Back - 1 => Line ("below");
      when Back                  => Line ("a constant is a choice");
      when others                => Line ("above");
   end case;
end Static_Expressions_Are_Exact;
