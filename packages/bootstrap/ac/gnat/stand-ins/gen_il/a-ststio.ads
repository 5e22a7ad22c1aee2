--  Writing strings to new files, which is all that gen_il does with streams.
--  It closes no file; the C library flushes them when the program ends.
with System;

package Ada.Streams.Stream_IO is

   type File_Type is private;
   type File_Mode is (Out_File);

   procedure Create (File : in out File_Type; Mode : File_Mode; Name : String);

   procedure Write (File : File_Type; Item : String);
   --  Replaces String'Write (Stream (File), Item)

   Use_Error : exception;

private
   type File_Type is record
      Stream : System.Address := System.Null_Address;
   end record;
end Ada.Streams.Stream_IO;
