--  RM 3.5.4(19): each operation reduces its result, also where C would promote it to int.
with Print; use Print;
procedure Modular_Types_Wrap is
   type Two_Bits is mod 4;
   type Byte is mod 2 ** 8;
   type Word is mod 2 ** 32;
   type Long is mod 2 ** 64;

   function Shift_Left (Value : Word; Amount : Natural) return Word;
   function Shift_Right (Value : Word; Amount : Natural) return Word;
   function Shift_Right_Arithmetic (Value : Word; Amount : Natural) return Word;
   function Rotate_Left (Value : Word; Amount : Natural) return Word;
   pragma Import (Intrinsic, Shift_Left);
   pragma Import (Intrinsic, Shift_Right);
   pragma Import (Intrinsic, Shift_Right_Arithmetic);
   pragma Import (Intrinsic, Rotate_Left);

   T : Two_Bits := 3;
   B : Byte := 200;
   W : Word := 16#8000_0001#;
   L : Long := 0;
   All_Bits : Natural := 32;
begin
   Line (Two_Bits'Image (T + 2) & Two_Bits'Image (not T) & Two_Bits'Image (-T));
   Line (Byte'Image ((B + B) / 2) & Byte'Image (not B) & Byte'Image (B * B) & Byte'Image (B ** 2) & Byte'Image (1 - B));
   Line (Word'Image (W xor 3) & Word'Image (W and not 1) & Word'Image (W or 6) & Word'Image (W mod 7));
   Line (Shift_Left (W, 1)'Img & Shift_Right (W, 31)'Img & Shift_Right_Arithmetic (W, 30)'Img & Rotate_Left (W, 3)'Img);
   Line (Shift_Left (W, All_Bits)'Img & Shift_Right (W, All_Bits)'Img & Rotate_Left (W, 0)'Img);
   Line (Long'Image (L - 1) & ' ' & Boolean'Image (W > 1) & Integer'Image (Integer (B) + 100));
end Modular_Types_Wrap;
