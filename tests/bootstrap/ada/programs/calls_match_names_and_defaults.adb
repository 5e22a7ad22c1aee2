--  RM 6.4: names choose among overloads, and a default is evaluated at each call, where it was declared.
with Print; use Print;
procedure Calls_Match_Names_And_Defaults is
   Serial : Natural := 0;

   function Fresh return Natural is
   begin
      Serial := Serial + 1;
      return Serial;
   end Fresh;

   procedure Make (Sloc : Natural; Chars : String := "none"; Id : Natural := Fresh; Scale : Natural := Serial * 0) is
   begin
      Line ("chars" & Sloc'Img & ' ' & Chars & Id'Img & Scale'Img);
   end Make;

   procedure Make (Sloc : Natural; Strval : String; Folded : Boolean) is
   begin
      Line ("strval" & Sloc'Img & ' ' & Strval & ' ' & Folded'Img);
   end Make;

   function Depth (Levels : Natural := 2) return Natural is (Levels);

   type Pair is record A, B : Natural; end record;
   function Origin (X : Natural := 8) return Pair is (X, X + 1);
begin
   Make (1);
   Make (Id => 50, Sloc => 2);
   Make (3, "text", True);
   Make (Folded => False, Strval => "named", Sloc => Depth);
   declare
      Fresh : constant Natural := 99;
   begin
      Make (Fresh, Chars => "hidden");
   end;
   Line (Origin.B'Img & Origin (X => Depth (Levels => 4)).A'Img);
end Calls_Match_Names_And_Defaults;
