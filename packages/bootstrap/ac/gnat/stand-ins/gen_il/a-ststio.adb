package body Ada.Streams.Stream_IO is
   use System;

   function fopen (Name, Mode : Address) return Address;
   pragma Import (C, fopen, "fopen");

   function fputc (Char : Integer; Stream : Address) return Integer;
   pragma Import (C, fputc, "fputc");

   procedure Create (File : in out File_Type; Mode : File_Mode; Name : String)
   is
      C_Name : constant String := Name & ASCII.NUL;
      C_Mode : constant String := 'w' & ASCII.NUL;
   begin
      File.Stream := fopen (C_Name'Address, C_Mode'Address);
      if File.Stream = Null_Address then
         raise Use_Error with "cannot create " & Name;
      end if;
   end Create;

   procedure Write (File : File_Type; Item : String) is
   begin
      for I in Item'Range loop
         if fputc (Character'Pos (Item (I)), File.Stream) < 0 then
            raise Use_Error with "cannot write a generated file";
         end if;
      end loop;
   end Write;

end Ada.Streams.Stream_IO;
