--  RM 3.10, 4.8, 4.1(9): allocators, implicit dereference and deallocation of unconstrained arrays.
with Ada.Unchecked_Deallocation;
with Print; use Print;
procedure Access_Values_Carry_Bounds is
   type String_Ptr is access all String;
   type Fixed_Ptr is access constant String;
   type List is array (Positive range <>) of String_Ptr;
   type List_Ptr is access List;
   procedure Free is new Ada.Unchecked_Deallocation (String, String_Ptr);

   Word  : aliased String := "aliased";
   Plain : constant String := "plain";

   function Permanent return String_Ptr is (Plain'Unrestricted_Access);

   Items : constant List_Ptr := new List (2 .. 6);
   Same  : Fixed_Ptr;
begin
   Items (2) := new String'(Word (3 .. 5));
   Items (3) := new String (7 .. 8);
   Items (3).all := "xy";
   Items (4) := Word'Access;
   Items (5) := Permanent;
   Items (4) (1 .. 2) := Items (3).all;
   for I in Items'Range loop
      Line (if Items (I) = null then "null" else Items (I).all & Items (I)'First'Img & Items (I).all'Length'Img);
   end loop;
   Same := Fixed_Ptr (Items (2));
   Line (Word & Same (4) & Boolean'Image (Same = Fixed_Ptr (Items (2))) & Boolean'Image (Items (5) = Plain'Unrestricted_Access));
   Free (Items (2));
   Free (Items (6));
   Line (Boolean'Image (Items (2) = null));
end Access_Values_Carry_Bounds;
