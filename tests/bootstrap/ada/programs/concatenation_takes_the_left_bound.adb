--  RM 4.5.3: unless the left operand is null or a component. Any one-dimensional array has "&".
with Print; use Print;
procedure Concatenation_Takes_The_Left_Bound is
   type Interval is record Lo, Hi : Integer; end record;
   type List is array (Natural range <>) of Interval;

   procedure Show (S : String) is
   begin
      Line (S & S'First'Img & S'Last'Img);
   end Show;

   function "not" (L : List) return List is
     (if L'Length = 0 then L else (not L (L'First + 1 .. L'Last)) & L (L'First));

   Word : String (5 .. 7) := "abc";
   None : constant List (1 .. 0) := (others => (0, 0));
   Two  : constant List := Interval'(1, 2) & Interval'(3, 4);
   More : constant List := not (None & Two & Interval'(5, 6) & List'(7 => (7, 8)));
begin
   Show (Word & "de");
   Show ('<' & Word & '>');
   Show (Word (7 .. 6) & Word (6 .. 7));
   Show ('a' & 'b');
   Show ("" & ASCII.DEL'Img & (1 .. 2 => '!'));
   Put (Two'First'Img & More'First'Img & More'Last'Img & ':');
   for Item of More loop Put (Item.Lo'Img); end loop;
   Line ("");
end Concatenation_Takes_The_Left_Bound;
