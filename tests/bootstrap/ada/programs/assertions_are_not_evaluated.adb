--  RM 11.4.2: GNAT is built with assertions off, so their side effects must not happen.
with Print; use Print;
procedure Assertions_Are_Not_Evaluated is
   function Noisy return Boolean is
   begin
      Line ("evaluated");
      return False;
   end Noisy;

   function Double (N : Integer) return Integer
     with Inline, Pre => Noisy, Post => Double'Result = N'Old and then Noisy;

   function Double (N : Integer) return Integer is
      pragma Assert (Noisy, "in a declarative part");
      pragma Warnings (Off, N);
   begin
      if N > 0 then
         pragma Debug (Line ("debug"));
      else pragma Assert (Noisy);
         return 0;
      end if;
      return 2 * N;
   end Double;

   Spare : Integer := Double (4) with Unreferenced;
begin
   Line (Double (2)'Img & Double (-1)'Img);
end Assertions_Are_Not_Evaluated;
