package body System.Memory is

   function C_Realloc (Ptr : Address; Size : size_t) return Address;
   pragma Import (C, C_Realloc, "realloc");

   function Alloc (Size : size_t) return Address is
     (Realloc (Null_Address, Size));

   function Realloc (Ptr : Address; Size : size_t) return Address is
      --  Empty tables ask for no bytes, which realloc may answer with null
      Result : constant Address := C_Realloc (Ptr, size_t'Max (Size, 1));
   begin
      if Result = Null_Address then
         raise Storage_Error;
      end if;
      return Result;
   end Realloc;

end System.Memory;
