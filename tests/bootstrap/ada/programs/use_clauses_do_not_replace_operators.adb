--  RM 8.4(10): a predefined operator of an enclosing region hides one that only a use clause makes visible.
with Print; use Print;
procedure Use_Clauses_Do_Not_Replace_Operators is
   type Level is (Low, High);

   package Odd is
      type Own is range 0 .. 99;
      function "<" (A, B : Level) return Boolean is (False);
      function "<" (A : Level; B : Own) return Boolean is (False);
      function "+" (A, B : Own) return Own is (42);
   end Odd;
   use Odd;

   A : Level := Low;
   B : Level := High;
   X : Own := 1;
begin
   Line (Boolean'Image (A < B) & " " & Odd."<" (A, B)'Img & " " & Boolean'Image (A < X) & Own'Image (X + X));
end Use_Clauses_Do_Not_Replace_Operators;
