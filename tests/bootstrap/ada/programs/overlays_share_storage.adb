--  RM 13.3(12): an imported object at an address is not initialized. One overlay changes a fat pointer's bounds.
with Print; use Print;
with System; use System;
with System.Storage_Elements; use System.Storage_Elements;
procedure Overlays_Share_Storage is
   type Text is access constant String;
   type Bounds is record First, Last : Integer; end record;
   type Bounds_Ptr is access all Bounds;

   procedure Set_Bounds (Pointer : Address; To : Bounds_Ptr) is
      Second_Word : Address;
      pragma Import (Ada, Second_Word);
      for Second_Word'Address use Pointer + Address'Size / 8;
   begin
      Second_Word := To.all'Address;
   end Set_Bounds;

   Buffer   : String := "abcdefgh";
   Original : constant Text := new String'(Buffer);
   Instance : aliased Text := Original;
   Length   : Natural := 3;

   View : String (1 .. Length);
   pragma Import (Ada, View);
   for View'Address use Buffer (4)'Address;
begin
   View (2) := '*';
   Line (View & ' ' & Buffer & Storage_Offset'Image (View'Address - Buffer'Address) & Boolean'Image (Buffer'Address < View'Address));
   Set_Bounds (Instance'Address, new Bounds'(101, 108));
   Line (Instance (102 .. 104) & Instance'First'Img & Original'First'Img);
end Overlays_Share_Storage;
