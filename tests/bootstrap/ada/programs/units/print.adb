package body Print is
   procedure putchar (Char : Integer);
   pragma Import (C, putchar, "putchar");

   procedure Put (Text : String) is
   begin
      for I in Text'Range loop
         putchar (Character'Pos (Text (I)));
      end loop;
   end Put;

   procedure Line (Text : String) is
   begin
      Put (Text);
      putchar (10);
   end Line;
end Print;
