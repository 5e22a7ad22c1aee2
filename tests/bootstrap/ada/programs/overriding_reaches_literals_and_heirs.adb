--  RM 8.3(9-10), 3.4(17): an overriding operator applies to literals too, and is the one that is inherited again.
with Print; use Print;
procedure Overriding_Reaches_Literals_And_Heirs is
   package Parent is
      type T is range 0 .. 100;
      function Name (X : T) return String is ("parent");
   end Parent;

   package Child is
      type T is new Parent.T;
      function Name (X : T) return String is ("child");
      function "+" (Left, Right : T) return T is (Left * Right);
   end Child;

   type Heir is new Child.T;
   Product : constant Heir := 3 + 4;
   Sum     : constant := 3 + 4;
begin
   Line (Name (Product) & Product'Img & Integer'Image (Sum));
end Overriding_Reaches_Literals_And_Heirs;
