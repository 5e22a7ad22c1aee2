--  RM 4.1.2, 4.6(58): slices keep their bounds, and slide only into a constrained subtype.
with Print; use Print;
procedure Array_Parameters_Keep_Their_Bounds is
   type Source_Ptr is range -5 .. 1000;
   type Text is array (Source_Ptr range <>) of Character;
   subtype Three is String (1 .. 3);

   procedure Show (S : String) is
   begin
      Line (S & S'First'Img & S'Last'Img & S'Length'Img);
   end Show;

   procedure Show_Three (S : Three) is
   begin
      Show (S);
   end Show_Three;

   procedure Fill (S : out String) is
   begin
      S := (others => Character'Val (48 + S'First));
   end Fill;

   Buffer : String (3 .. 10) := "abcdefgh";
   Copy   : constant String := Buffer (5 .. 7);
   Slid   : constant Three := Buffer (5 .. 7);
   Source : constant Text := "xyz";
   Moved  : Text (7 .. 9) := Source;
   subtype Middle is Positive range 6 .. 7;
begin
   Show (Copy);
   Show (Slid);
   Show (Buffer (9 .. 4));
   Show ("");
   Show_Three (Buffer (8 .. 10));
   Show (Three (Buffer (4 .. 6)));
   Show (String (Moved));
   Fill (Buffer (Middle));
   Show (Buffer (4 .. 9) (Copy'Range));
   Line (Source'First'Img & ' ' & Source'Last'Img & ' ' & Source (-4));
end Array_Parameters_Keep_Their_Bounds;
