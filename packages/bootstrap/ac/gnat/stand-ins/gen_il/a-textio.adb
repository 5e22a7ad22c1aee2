package body Ada.Text_IO is

   procedure putchar (Char : Integer);
   pragma Import (C, putchar, "putchar");

   procedure Put_Line (Item : String) is
   begin
      for I in Item'Range loop
         putchar (Character'Pos (Item (I)));
      end loop;
      putchar (Character'Pos (ASCII.LF));
   end Put_Line;

end Ada.Text_IO;
