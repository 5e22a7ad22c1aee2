--  RM 3.4(17): with their literals, operators and defaults, unless they are overridden or made abstract.
with Print; use Print;
procedure Derived_Types_Inherit_Subprograms is
   package Namet is
      type Name_Id is range 0 .. 99;
      function Name_Find (Length : Natural := 7) return Name_Id is (Name_Id (Length));
      function Text (N : Name_Id) return String is ("name" & N'Img);
      procedure Bump (N : in out Name_Id);
      type File_Name is new Name_Id;
      type Unit_Name is new Name_Id;
      function Text (N : Unit_Name) return String is ("unit" & N'Img);

      type Buffer is access String;
      function Same (X, Y : Buffer) return Boolean renames "=";
      function "=" (X, Y : Buffer) return Boolean is abstract;

      type Cursor is record Position : Natural := 1; end record;
      procedure Next (C : in out Cursor; Item : out Natural);
   end Namet;

   package body Namet is
      procedure Bump (N : in out Name_Id) is
      begin
         N := N + 1;
      end Bump;

      procedure Next (C : in out Cursor; Item : out Natural) is
      begin
         Item := C.Position;
         C.Position := C.Position * 2;
      end Next;
   end Namet;
   use Namet;

   type Iterator is new Cursor;
   type Answer is new Boolean;
   File : File_Name := Name_Find;
   Unit : Unit_Name := Name_Find (2);
   It   : Iterator;
   Item : Natural;
   Yes  : Answer := True;
begin
   Bump (File);
   Bump (Name_Id (Unit));
   Line (Text (File) & ' ' & Text (Unit) & ' ' & Text (Name_Id (Unit)));
   Next (It, Item);
   Next (Cursor (It), Item);
   if Yes and not False then
      Line (Item'Img & It.Position'Img & ' ' & Same (null, new String'("x"))'Img);
   end if;
end Derived_Types_Inherit_Subprograms;
