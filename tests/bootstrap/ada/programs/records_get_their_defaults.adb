--  RM 3.3.1(10), 4.3.1: in variables, components, allocators and "<>". Access values start as null.
with Print; use Print;
procedure Records_Get_Their_Defaults is
   Serial : Natural := 0;
   function Fresh return Natural is
   begin
      Serial := Serial + 1;
      return Serial;
   end Fresh;

   type Cell;
   type Link is access Cell;
   type Cell is record
      Id     : Natural := Fresh;
      Lo, Hi : Integer := -1;
      Text   : String (1 .. 2) := "--";
      Next   : Link;
   end record;
   type Cells is array (Positive range <>) of Cell;
   type Holder is record
      Items : Cells (1 .. 2);
      Open  : Boolean;
   end record;

   procedure Show (C : Cell) is
   begin
      Line (C.Id'Img & ' ' & C.Lo'Img & ' ' & C.Hi'Img & C.Text & Boolean'Image (C.Next = null));
   end Show;

   procedure Soil_The_Stack is
      Junk : String (1 .. 999) := (others => 'x');
   begin
      Put (Junk (1 .. 0));
   end Soil_The_Stack;

   procedure Declare_Some is
      One, Two : Cell;
      Nested   : Holder;
      Links    : array (1 .. Serial) of Link;
   begin
      Show (Two);
      Show (Nested.Items (2));
      Line (Boolean'Image (for all L of Links => L = null));
   end Declare_Some;

   Head : Link;
begin
   Soil_The_Stack;
   Declare_Some;
   Head := new Cell;
   Show (Head.all);
   Show ((Next => Head, Lo | Hi => 3, others => <>));
   Show ((0, 1, Text => <>, Next => <>, Hi => 2));
   Show ((Id => 9, Text => "ab", Next => null, others => 4));
end Records_Get_Their_Defaults;
