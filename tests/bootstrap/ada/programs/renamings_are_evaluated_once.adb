--  RM 8.5: the name is fixed when it is declared, and the object is not copied.
with Print; use Print;
procedure Renamings_Are_Evaluated_Once is
   type Unit is record
      Serial : Natural := 0;
      Name   : String (1 .. 4) := "abcd";
   end record;

   package Store is
      Units   : array (1 .. 3) of Unit;
      Current : Positive := 1;
      Full    : exception;
      type Mode is (Reading, Writing);
      function Sum (A : Integer; B : Integer := 1) return Integer is (A + B);
   end Store;

   package S renames Store;
   U      : Unit renames S.Units (S.Current);
   Serial : Natural renames U.Serial;
   Middle : String renames U.Name (S.Current + 1 .. 3);
   Result : Integer renames S.Sum (S.Current);
   Stop   : exception renames S.Full;
   function Add (X : Integer; Y : Integer := 10) return Integer renames S.Sum;
   function Plus (Left, Right : Integer) return Integer renames "+";
   function Input return S.Mode renames S.Reading;
   function "=" (Left, Right : S.Mode) return Boolean renames S."=";
   procedure Say (Text : String);
   procedure Say (Text : String) renames Print.Line;
begin
   S.Current := 2;
   Serial := 7;
   Middle := "XY";
   Say (S.Units (1).Serial'Img & S.Units (2).Serial'Img & S.Units (1).Name & Middle'First'Img & Result'Img);
   Say (Add (X => 1)'Img & Plus (2, 3)'Img & Boolean'Image (Input /= S.Writing));
   raise Stop;
exception
   when Store.Full => Say ("the same exception");
end Renamings_Are_Evaluated_Once;
