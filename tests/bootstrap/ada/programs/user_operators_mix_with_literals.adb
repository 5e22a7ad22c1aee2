--  RM 6.6, 8.6(29): operators of a private number type, the implicit "/=", and the preference for root_integer.
with Print; use Print;
procedure User_Operators_Mix_With_Literals is
   package Uintp is
      type Uint is private;
      Uint_2 : constant Uint;
      function UI_Add (Left, Right : Uint) return Uint;
      function UI_Add (Left : Uint; Right : Integer) return Uint;
      function UI_Eq (Left : Uint; Right : Integer) return Boolean;
      function "+" (Left, Right : Uint) return Uint renames UI_Add;
      function "+" (Left : Uint; Right : Integer) return Uint renames UI_Add;
      function "=" (Left : Uint; Right : Integer) return Boolean renames UI_Eq;
      function "**" (Left : Integer; Right : Uint) return Uint;
      function "+" (Right : Uint) return String;
   private
      type Uint is new Integer range 1000 .. 9999;
      Uint_2 : constant Uint := 1002;
   end Uintp;

   package body Uintp is
      function Value (U : Uint) return Integer is (Integer (U) - 1000);
      function UI_Add (Left : Uint; Right : Integer) return Uint is (Uint (Integer (Left) + Right));
      function UI_Add (Left, Right : Uint) return Uint is (UI_Add (Left, Value (Right)));
      function UI_Eq (Left : Uint; Right : Integer) return Boolean is (Value (Left) = Right);
      function "**" (Left : Integer; Right : Uint) return Uint is (Uint (Left ** Value (Right) + 1000));
      function "+" (Right : Uint) return String is (Value (Right)'Img);
   end Uintp;
   use Uintp;

   type Stamp is new String (1 .. 2);
   function "=" (Left, Right : Stamp) return Boolean is (Left (1) = Right (1));
   Early : constant Stamp := "a1";

   U : Uint := Uint_2 + 1 + Uint_2;
begin
   Line (+U & String'(+(3 ** Uint_2)) & String'(+(U + 2 ** 3)) & String'(+Uintp."+" (Right => 4, Left => U)));
   Line (Boolean'Image (U = 5) & Boolean'Image (U /= 2 + 3) & Boolean'Image (U = Uint_2) & Boolean'Image (1 + 1 = 2));
   Line (Boolean'Image (Early = "a2") & Boolean'Image (Early /= "a2") & Boolean'Image (String (Early) = "a2"));
end User_Operators_Mix_With_Literals;
