--  RM 3.7.1(7), 3.8.1: a variable whose discriminants have defaults can hold any variant.
with Print; use Print;
procedure Variants_Change_By_Assignment is
   type Actual_Kind is (None, Box, Name, Number);
   type Actual (Kind : Actual_Kind := None) is record
      Sloc : Natural := 1;
      case Kind is
         when None | Box => null;
         when Name       => Text : String (1 .. 3) := "def";
         when others     => Low, High : Integer := 7;
      end case;
   end record;
   subtype Named is Actual (Name);

   type Status is (Primitives, Failed);
   type Numbers is array (Positive range <>) of Integer;
   type Result (S : Status; Len : Natural) is record
      case S is
         when Primitives => List : Numbers (1 .. Len);
         when Failed     => null;
      end case;
   end record;

   type Either (Wide : Boolean := False) is record
      case Wide is
         when True  => Size : Integer;
         when False => Flag : Boolean;
      end case;
   end record;
   pragma Unchecked_Union (Either);

   function Image (A : Actual) return String is
     (A.Kind'Img & A.Sloc'Img & (case A.Kind is when Name => A.Text, when Number => A.High'Img, when others => ""));

   procedure Widen (A : in out Actual) is
   begin
      A := (Number, A.Sloc + 1, Low => 0, High => 9);
   end Widen;

   function Find (OK : Boolean) return Result is (if OK then (Primitives, 2, (4, 5)) else (S => Failed, Len => 0));

   List  : array (1 .. 3) of Actual;
   Fixed : Named;
   Union : Either;
begin
   List (2) := Fixed;
   List (3) := (Kind => Box, Sloc => 5);
   Widen (List (3));
   for A of List loop Line (Image (A)); end loop;
   Union.Size := 70_000;
   Line (Find (True).List (2)'Img & Find (False).S'Img & Union.Size'Img);
end Variants_Change_By_Assignment;
