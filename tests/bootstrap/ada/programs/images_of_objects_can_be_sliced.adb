--  RM 3.5(55.1): X'Image is a value and not a function, so parentheses after it select from the string.
with Print; use Print;
procedure Images_Of_Objects_Can_Be_Sliced is
   X : Integer := 123;
begin
   Line (X'Img (2 .. 3) & '|' & X'Image (3 .. 4) & '|' & X'Img (4));
end Images_Of_Objects_Can_Be_Sliced;
