--  RM 8.4(8): "use type" leaves the other operators of the type's package invisible.
with Print; use Print;
procedure Use_Type_Gives_Only_Primitive_Operators is
   package Q is
      type U is range 0 .. 99;
      function "-" (Left, Right : U) return U is (7);
   end Q;
   package P is
      type T is range 0 .. 9;
      function "+" (Left, Right : Q.U) return Q.U is (0);
   end P;
   X : Q.U := 2;
begin
   declare
      use type P.T, Q.U;
   begin
      Line (Q.U'Image (X + X) & Q.U'Image (X - X));
   end;
   declare
      use P;
   begin
      Line (Q.U'Image (X + X));
   end;
end Use_Type_Gives_Only_Primitive_Operators;
