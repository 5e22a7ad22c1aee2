--  RM 4.5.2: not bounds, padding or inactive variants. Strings are ordered by unsigned characters.
with Print; use Print;
procedure Composite_Equality_Compares_Components is
   type Key (Present : Boolean := False) is record
      Mark : Character;
      case Present is
         when True  => Value : Long_Long_Integer;
         when False => null;
      end case;
   end record;
   type Keys is array (Positive range <>) of Key;
   type Numbers is array (Positive range <>) of Integer;

   procedure Show (B : Boolean) is
   begin
      Put (if B then "T" else "F");
   end Show;

   A    : Keys (1 .. 2) := (others => (True, 'a', -1));
   B    : Keys (5 .. 6) := (others => (True, 'a', 7));
   Word : constant String := "abcabc";
begin
   Show (A = B);
   A (1) := (False, 'b');
   B (5) := (False, 'b');
   B (6).Value := -1;
   Show (A = B);
   Show (A (1) /= (False, 'b'));
   Show (A (1 .. 0) = B (6 .. 3));
   Line ("");
   Show (Word (1 .. 3) = Word (4 .. 6));
   Show (Word (1 .. 2) = "abc");
   Show (Word (1 .. 2) < Word);
   Show (Word >= "b");
   Show (Word < (1 => Character'Val (200)));
   Show (Numbers'(256, -1) < Numbers'(1, 5));
   Show (Word (2 .. 3) in "ab" | "bc");
   Line ("");
end Composite_Equality_Compares_Components;
