function Parser (Text : String) return Integer is
   Position : Positive := Text'First;

   package Sums is
      function Sum return Integer;
   end Sums;

   function Factor return Integer is separate;
   package body Sums is separate;
begin
   return Sums.Sum;
end Parser;
