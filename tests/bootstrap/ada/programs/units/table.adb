with Ada.Unchecked_Conversion;
with System; use System;
package body Table is
   type size_t is mod Memory_Size;
   function realloc (Old : Address; Size : size_t) return Address;
   pragma Import (C, realloc);

   package body Table is
      function To_Address is new Ada.Unchecked_Conversion (Table_Ptr, Address);
      function To_Pointer is new Ada.Unchecked_Conversion (Address, Table_Ptr);

      Length, Room : Natural := 0;

      procedure Grow (To : Positive) is
      begin
         Room := To;
         Table := To_Pointer (realloc (To_Address (Table), size_t (Room * (Table_Type'Component_Size / Storage_Unit))));
      end Grow;

      function Last return Index is (First + Index (Length) - 1);

      procedure Append (Item : Component) is
      begin
         if Length = Room then Grow (2 * Room); end if;
         Length := Length + 1;
         Table (Last) := Item;
      end Append;
   begin
      Grow (Initial);
   end Table;
end Table;
