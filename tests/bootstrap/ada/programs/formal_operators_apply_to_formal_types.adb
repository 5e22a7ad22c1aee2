--  RM 12.3(18): the operator that is given for a formal type is used for it, and for it alone.
with Print; use Print;
procedure Formal_Operators_Apply_To_Formal_Types is
   generic
      type T is private;
      with function "<" (A, B : T) return Boolean is <>;
      with function "=" (A, B : T) return Boolean is <>;
   function Least (A, B : T; Tries : Integer) return T;

   function Least (A, B : T; Tries : Integer) return T is (if Tries = 0 or else A < B then A else B);

   function Smaller is new Least (Integer);
   function Larger is new Least (Integer, ">");
begin
   Line (Smaller (3, 4, 1)'Img & Larger (3, 4, 1)'Img & Larger (3, 4, 0)'Img);
end Formal_Operators_Apply_To_Formal_Types;
