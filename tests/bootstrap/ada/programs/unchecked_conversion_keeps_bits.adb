--  RM 13.9: between small fields and their values, and between addresses and thin pointers.
with Ada.Unchecked_Conversion;
with Print; use Print;
with System;
procedure Unchecked_Conversion_Keeps_Bits is
   type One_Bit is mod 2;
   type Two_Bits is mod 4;
   type Slot is mod 2 ** 32;
   type Alignment is (Default, Size, Size_4, Unit);
   type List_Id is range -100_000_000 .. 0;
   for List_Id'Size use 32;

   generic
      type Field is private;
   function Get (S : Slot) return Field;

   function Get (S : Slot) return Field is
      function Cast is new Ada.Unchecked_Conversion (Slot, Field);
   begin
      return Cast (S);
   end Get;

   function Get_List is new Get (List_Id);
   function Cast is new Ada.Unchecked_Conversion (One_Bit, Boolean);
   function Cast is new Ada.Unchecked_Conversion (Two_Bits, Alignment);
   function Cast is new Ada.Unchecked_Conversion (Source => List_Id, Target => Slot);

   subtype Big_String is String (Positive);
   type Big_Ptr is access all Big_String;
   function To_Big is new Ada.Unchecked_Conversion (System.Address, Big_Ptr);

   function Prefix (Text : System.Address; Length : Natural) return String is
      subtype Exact is String (1 .. Length);
      type Exact_Ptr is access Exact;
      function To_Exact is new Ada.Unchecked_Conversion (System.Address, Exact_Ptr);
      function Widen is new Ada.Unchecked_Conversion (Exact_Ptr, Big_Ptr);
      Copy : constant Exact_Ptr := new Exact;
   begin
      Copy.all := To_Exact (Text).all;
      return Widen (Copy) (1 .. Length);
   end Prefix;

   Text : constant String := "characters";
begin
   Line (Boolean'Image (Cast (1)) & Alignment'Image (Cast (2)) & Slot'Image (Cast (-2)) & Get_List (16#FFFF_FFF0#)'Img);
   Line (To_Big (Text (5)'Address) (1 .. 3) & ' ' & Prefix (Text'Address, 4));
end Unchecked_Conversion_Keeps_Bits;
