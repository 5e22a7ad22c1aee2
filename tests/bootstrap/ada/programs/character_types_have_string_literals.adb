--  RM 3.5.2(1), 4.2: any enumeration type with a character literal is a character type, and a literal is a function.
with Print; use Print;
procedure Character_Types_Have_String_Literals is
   type Roman is ('I', 'V', 'X');
   type Numeral is array (Positive range <>) of Roman;

   function Ten return Roman renames 'X';
   function Star return Character renames '*';

   Fourteen : constant Numeral := "XIV";
   Nothing  : constant Numeral := "";
begin
   for Digit of Fourteen loop
      Put (Roman'Pos (Digit)'Img);
   end loop;
   Line (Nothing'Length'Img & Star & Boolean'Image (Fourteen = Ten & "IV"));
end Character_Types_Have_String_Literals;
