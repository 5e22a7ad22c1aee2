--  RM 6.2(3), 6.4.1: a callee sees no change through another name, and nothing is copied back after an exception.
with Print; use Print;
procedure Scalar_Parameters_Are_Copied is
   Position : Integer := 1;
   Stop     : exception;

   procedure Scan (P : in out Integer; Fail : Boolean := False) is
   begin
      P := P + 10;
      Put (Position'Img);
      Position := 500;
      if Fail then raise Stop; end if;
   end Scan;

   procedure Split (N : Integer; Quotient, Remainder : out Integer) is
   begin
      Quotient := N / 10;
      Remainder := N rem 10;
   end Split;

   function Take (From : in out Integer; Empty : out Boolean) return Integer is
   begin
      From := From - 1;
      Empty := From = 0;
      return From * 2;
   end Take;

   procedure Clear (Flag : access Boolean) is
   begin
      Flag.all := False;
   end Clear;

   type Small is range 0 .. 100;
   S     : Small := 5;
   Cells : array (1 .. 20) of Integer := (others => 0);
   Flag  : aliased Boolean := True;
   Rest  : Integer;
begin
   Scan (Position);
   Scan (Cells (Position));
   Scan (Integer (S));
   Line (Position'Img & Cells (11)'Img & S'Img);
   Position := 42;
   Split (Position, Position, Rest);
   Clear (Flag'Access);
   Put (Position'Img & Rest'Img & Flag'Img);
   Position := Take (Rest, Flag);
   Line (Position'Img & Flag'Img);
   Scan (Rest, Fail => True);
exception
   when Stop => Line (Rest'Img);
end Scalar_Parameters_Are_Copied;
