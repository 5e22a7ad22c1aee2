--  RM 12.5: formal arrays, access types and modular types, and attributes that only an instance can answer.
with Print; use Print;
procedure Formal_Types_Take_The_Actual_Shape is
   generic
      type Char is (<>);
      type Key is array (Positive range <>) of Char;
      type Hash_Type is mod <>;
   function Hash (K : Key) return Hash_Type;

   function Hash (K : Key) return Hash_Type is
      H : Hash_Type := Hash_Type'Size;
   begin
      for I in K'Range loop H := H * 31 + Char'Pos (K (I)); end loop;
      return H;
   end Hash;

   generic
      type Element (<>) is private;
      type Pointer is access Element;
      No_Element : Element;
      Threshold  : Long_Float;
   package Boxes is
      function Box (E : Element) return Pointer is (if E = No_Element then null else new Element'(E));
      function Crowded (Pairs, Buckets : Positive) return Boolean is (Long_Float (Pairs) / Long_Float (Buckets) > Threshold);
   end Boxes;

   type Byte is mod 2 ** 8;
   type Word is mod 2 ** 32;
   type Bits is array (Positive range <>) of Boolean;
   type String_Ptr is access String;
   function Long_Hash is new Hash (Character, String, Word);
   function Bit_Hash is new Hash (Hash_Type => Byte, Key => Bits, Char => Boolean);
   package Strings is new Boxes (String, String_Ptr, "none", 1.5);
begin
   Line (Long_Hash ("overflows a word")'Img & Bit_Hash ((True, False, True))'Img);
   Line (Strings.Box ("some").all & Boolean'Image (Strings.Box ("none") = null) & Strings.Crowded (7, 4)'Img);
end Formal_Types_Take_The_Actual_Shape;
