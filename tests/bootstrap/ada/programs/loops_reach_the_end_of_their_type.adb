--  RM 5.5(9): the range is evaluated once, may be null, and may end at the type's last value.
with Print; use Print;
procedure Loops_Reach_The_End_Of_Their_Type is
   type Byte is mod 256;
   type Side is (Left, Right);
   Count : Natural := 0;
   Limit : Natural := 3;
begin
   for B in Byte loop Count := Count + 1; end loop;
   for C in reverse Character loop Count := Count + 1; end loop;
   for I in Integer'Last - 1 .. Integer'Last loop Count := Count + 1; end loop;
   for I in reverse Integer'First .. Integer'First + 1 loop Count := Count + 1; end loop;
   for I in reverse Limit .. 2 loop Count := 0; end loop;
   Line (Count'Img);

   for I in 1 .. Limit loop
      Limit := Limit + 1;
      for J in I .. 3 loop Put (J'Img); end loop;
   end loop;
   for S in reverse Side'Range loop Put (' ' & S'Img); end loop;
   for B in Byte range 254 .. 255 loop Put (B'Img); end loop;
   Line (Limit'Img);
end Loops_Reach_The_End_Of_Their_Type;
