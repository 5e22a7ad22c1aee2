--  RM 10.1.3: as in GNAT's parser, the stubs are inside a function, so each call has its own package.
with Parser;
with Print; use Print;
procedure Subunits_See_The_Place_Of_Their_Stub is
begin
   Line (" =" & Parser ("1+(2+(3))+4")'Img);
   Line (" =" & Parser ("7")'Img);
end Subunits_See_The_Place_Of_Their_Stub;
