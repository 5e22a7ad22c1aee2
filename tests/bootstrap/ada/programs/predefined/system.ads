--  The part of RM 13.7 that the programs use.
package System is
   pragma Pure;
   type Address is private;
   Null_Address : constant Address;
   Storage_Unit : constant := 8;
   Memory_Size  : constant := 2 ** 64;

   function "<" (Left, Right : Address) return Boolean;
   pragma Import (Intrinsic, "<");
private
   type Address is mod Memory_Size;
   Null_Address : constant Address := 0;
end System;
