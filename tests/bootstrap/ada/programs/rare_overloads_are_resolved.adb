--  RM 8.6: each line has exactly one meaning, although a part of it has several.
with Print; use Print;
procedure Rare_Overloads_Are_Resolved is
   type Month is (Oct, Dec);
   type Radix is (Bin, Oct, Dec);
   type By_Month is array (Month) of Character;
   type Pairs is array (Positive range <>) of String (1 .. 2);
   type Answer is (False, True);
   type Bit is new Boolean;
   type Pointer is access all Integer;
   type Anonymous is record
      Link : access Integer;
   end record;
   type Named is record
      Link : Pointer;
   end record;

   Cell : aliased Integer := 5;

   function Item return Month is (Dec);
   function Item return Radix is (Oct);
   function Row return By_Month is ("od");
   function Row return String is ("row");
   function Flag return Answer is (False);
   function Flag return Bit is (True);
   function Near return access Integer is (Cell'Access);
   function Far return Anonymous is (Link => Cell'Access);
   function Far return Named is (Link => null);
   function "+" (N : Integer) return Integer is (0);

   procedure Show (N : Integer) is
   begin
      Line (N'Img);
   end Show;

   package Inner is
      generic
      procedure Show;
   end Inner;

   package body Inner is
      procedure Show is
      begin
         Show (1E0_1);
      end Show;
   end Inner;

   procedure Show_Ten is new Inner.Show;

   Half  : constant := 0.5 * (+1);
   Two   : constant String := "ab";
   Both  : constant Pairs := Two & Two;
   Alias : access Integer renames Far.Link;
begin
   Line (Boolean'Image (Item in Dec | Oct | Bin) & Row (2 .. 3));
   if Flag or Flag then
      Line (Both (2) & Both'Length'Img & Boolean'Image (Near = Alias) & Integer (Half * 4.0)'Img);
   end if;
   Show_Ten;
end Rare_Overloads_Are_Resolved;
