--  RM 4.3.3: from the choices, the index subtype or the context. An expression is evaluated for each component.
pragma Ada_2022;
with Print; use Print;
procedure Array_Aggregates_Find_Their_Bounds is
   type Kind is (A, B, C, D, E);
   subtype Late is Kind range D .. E;
   type Numbers is array (Natural range <>) of Integer;
   type Grid is array (Boolean, Character range 'a' .. 'c') of Integer;

   Serial : Natural := 0;
   function Fresh return Natural is
   begin
      Serial := Serial + 1;
      return Serial;
   end Fresh;

   procedure Show (N : Numbers) is
   begin
      Put (N'First'Img & N'Last'Img & ':');
      for Item of N loop Put (Item'Img); end loop;
      Line ("");
   end Show;

   Weights : constant array (Kind) of Integer := [Late => 9, A | C => 1, others => -1];
   Names   : constant array (Positive range <>) of String (1 .. 2) := ("ab", "cd", (others => '-'));
   Table   : constant Grid := (False => (1, 2, 3), True => ('b' => 5, others => 0));
   Padded  : Numbers (4 .. 8) := (7, 8, others => 0);
   Slid    : constant Numbers (1 .. 2) := (11 => 1, 12 => 2);
begin
   Show ((5, 6));
   Show ([7]);
   Show ((9 => 1, 7 .. 8 => 2));
   Show ((1 .. 0 => <>));
   Show ((2 .. Serial + 4 => Fresh));
   Show ((Padded'Range => 3));
   Show (Slid);
   Padded (6 .. 7) := (others => 1);
   Show (Padded);
   for K in Weights'Range loop Put (Weights (K)'Img); end loop;
   Line (Names'Last'Img & Names (2) & Names (3) & Table (True, 'b')'Img & Table (False, Table'Last (2))'Img & Table'Length (2)'Img);
end Array_Aggregates_Find_Their_Bounds;
