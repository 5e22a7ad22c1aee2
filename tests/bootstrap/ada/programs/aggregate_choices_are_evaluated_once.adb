--  RM 4.3.3(22), 3.5(14): a call in a choice, or in the prefix of a loop's range, is made exactly once.
with Print; use Print;
procedure Aggregate_Choices_Are_Evaluated_Once is
   type Grid is array (Integer range <>, Integer range <>) of Integer;

   function Noisy (N : Integer) return Integer is
   begin
      Put ("*");
      return N;
   end Noisy;

   function Word return String is (1 .. Noisy (3) => 'w');

   procedure Show (G : Grid) is
   begin
      Line (G'Last (1)'Img & G'Last (2)'Img & G (G'Last (1), G'Last (2))'Img);
   end Show;

   Text  : String (1 .. 2);
   Cells : Grid (1 .. 3, 1 .. 2);
begin
   Show ((1 .. 3 => (Noisy (5) => 7)));
   Show ((1 => (1 .. Noisy (2) => 1), 2 => (1 .. Noisy (2) => 2)));
   Cells := (others => (1 .. Noisy (2) => 9));
   Show (Cells);
   Text := (1 .. Noisy (2) => 'x');
   Line (Text);
   Line ((Noisy (4) => 'y'));
   for I in Word'Range loop
      Put (I'Img);
   end loop;
   Line ("");
end Aggregate_Choices_Are_Evaluated_Once;
