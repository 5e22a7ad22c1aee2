--  RM 5.2(7): the value is computed before the target changes.
with Print; use Print;
procedure Array_Assignment_May_Overlap is
   type Pair is record Left, Right : Integer; end record;
   type Numbers is array (1 .. 3) of Integer;

   function Reversed (N : Numbers) return Numbers is
      Result : Numbers;
   begin
      for I in N'Range loop Result (I) := N (4 - I); end loop;
      return Result;
   end Reversed;

   Name : String (1 .. 8) := "abcdefgh";
   P    : Pair := (1, 2);
   N    : Numbers := (1, 2, 3);
   Kept : constant Numbers := N;
begin
   Name (3 .. 8) := Name (1 .. 6);
   Line (Name);
   Name (1 .. 5) := Name (4 .. 8);
   Line (Name);
   Name (1 .. 6) := Name (5 .. 6) & '-' & Name (1 .. 3);
   Name (9 .. 2) := "";
   Line (Name);
   P := (P.Right, P.Left);
   N := (N (2), N (3), N (1));
   N := Reversed (N);
   Line (P.Left'Img & P.Right'Img & N (1)'Img & N (2)'Img & N (3)'Img & Kept (2)'Img);
end Array_Assignment_May_Overlap;
