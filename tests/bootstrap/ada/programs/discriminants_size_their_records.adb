--  RM 3.7, 3.7.1: an array component whose bounds depend on a discriminant, on the stack, on the heap and as a result.
with Print; use Print;
procedure Discriminants_Size_Their_Records is
   type Bounded (Max : Natural := 2 ** 4) is limited record
      Length : Natural := 0;
      Chars  : String (1 .. Max);
   end record;

   procedure Append (B : in out Bounded; S : String) is
   begin
      B.Chars (B.Length + 1 .. B.Length + S'Length) := S;
      B.Length := B.Length + S'Length;
   end Append;

   function "+" (B : Bounded) return String is (B.Chars (1 .. B.Length) & B.Max'Img & B.Chars'Last'Img);

   type Numbers is array (Positive range <>) of Integer;
   type Match (Count : Natural) is record
      Others_Present : Boolean := True;
      Items          : Numbers (1 .. Count);
      Room           : Natural := Count;
   end record;

   function Squares (N : Natural) return Match is
   begin
      return Result : Match (Count => N) do
         for I in Result.Items'Range loop Result.Items (I) := I * I; end loop;
      end return;
   end Squares;

   type Match_Ptr is access Match;
   Usual : Bounded;
   Large : Bounded (Max => Usual.Max * 100);
   Three : constant Match := Squares (3);
   Other : Match (3) := (3, False, (others => 0), 0);
   Heap  : constant Match_Ptr := new Match'(Squares (5));
   Fresh : constant Match_Ptr := new Match (2);
begin
   Append (Usual, "0123456789abcdef");
   Append (Large, +Usual);
   Line (+Large);
   Put (Boolean'Image (Other = Three));
   Other := Three;
   Line (Boolean'Image (Other = Three) & Other.Items (3)'Img & Other.Room'Img);
   Line (Heap.Items (Heap.Count)'Img & Heap.Room'Img & Fresh.Room'Img & Squares (0).Items'Length'Img);
end Discriminants_Size_Their_Records;
