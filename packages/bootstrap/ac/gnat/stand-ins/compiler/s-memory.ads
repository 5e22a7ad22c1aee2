--  The C library's allocator, without the original's locks and tracing.
package System.Memory is

   type size_t is mod Memory_Size;

   function Alloc (Size : size_t) return Address;
   function Realloc (Ptr : Address; Size : size_t) return Address;
   --  Both raise Storage_Error rather than return a null address

   procedure Free (Ptr : Address);
   pragma Import (C, Free, "free");

end System.Memory;
