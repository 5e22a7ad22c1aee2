--  gen_il prints nothing but lines that explain an error in its tables.
package Ada.Text_IO is
   procedure Put_Line (Item : String);
end Ada.Text_IO;
