--  RM 4.5.1: logical operators work component by component, whether the array is packed or not.
with Print; use Print;
procedure Boolean_Arrays_Act_As_Sets is
   type Check is (Access_Check, Index_Check, Range_Check, Tag_Check);
   type Set is array (Check range <>) of Boolean;
   pragma Pack (Set);
   subtype Full is Set (Check);

   type Flags is record
      Body_Seen, Stub_Seen : Boolean;
      Level : Natural range 0 .. 5;
   end record;
   pragma Pack (Flags);

   procedure Show (S : Set) is
   begin
      for Member of S loop Put (if Member then "1" else "0"); end loop;
      Put (" ");
   end Show;

   procedure Flip (B : in out Boolean) is
   begin
      B := not B;
   end Flip;

   A : Full := (Access_Check | Index_Check => True, others => False);
   B : constant Full := (True, False, True, False);
   F : Flags := (True, False, 5);
begin
   Show (A and B);
   Show (A or B);
   Show (A xor not B);
   Flip (A (Tag_Check));
   Flip (F.Stub_Seen);
   A (Access_Check .. Index_Check) := B (Index_Check .. Range_Check);
   Show (A);
   Line (Boolean'Image (F = (True, True, 5)) & Boolean'Image ((A and B) = (Check => False)));
end Boolean_Arrays_Act_As_Sets;
