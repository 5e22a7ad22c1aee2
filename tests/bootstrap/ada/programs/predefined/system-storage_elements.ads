--  The part of RM 13.7.1 that the programs use.
package System.Storage_Elements is
   pragma Pure;
   type Storage_Offset is range -Memory_Size / 2 .. Memory_Size / 2 - 1;

   function "+" (Left : Address; Right : Storage_Offset) return Address;
   function "-" (Left, Right : Address) return Storage_Offset;
   pragma Import (Intrinsic, "+");
   pragma Import (Intrinsic, "-");
end System.Storage_Elements;
