--  RM 13.3: an object is aligned as its clause says, and a size that is met can be asked for.
with Ada.Unchecked_Conversion;
with Print; use Print;
with System;
procedure Alignment_And_Size_Clauses_Hold is
   type Word is mod 2 ** 64;
   function Number is new Ada.Unchecked_Conversion (System.Address, Word);

   type Tag is array (1 .. 3) of Character with Component_Size => 8, Alignment => 8;
   type Holder is record
      Flag : Boolean;
      Name : Tag;
   end record;

   type Pair is record
      A, B : Integer;
   end record with Size => 64;
   type Small is range 0 .. 3 with Value_Size => 5;
   type Flags is array (1 .. 9) of Boolean with Pack;

   H    : Holder;
   C, D : Character with Alignment => 16;
   Set  : Flags := (2 => True, others => False);
   Seen : Integer := 4 with Volatile;
begin
   Line (Word'Image (Number (H.Name'Address) mod 8));
   Line (Word'Image (Number (C'Address) mod 16) & Word'Image (Number (D'Address) mod 16));
   Line (Integer'Image (Pair'Size) & Integer'Image (Small'Size) & Integer'Image (Tag'Component_Size));
   Line (Set (2)'Img & Seen'Img);
end Alignment_And_Size_Clauses_Hold;
