--  RM 10.2(9): a unit's variables are set before another unit calls it, and a child sees its parent's private part.
with Abridged;
with Letters;
with Print; use Print;
procedure Units_Are_Elaborated_Before_Use is
   package Inner is
      Value : Integer := 1;
   end Inner;

   Before : constant Integer := Inner.Value;

   package body Inner is
   begin
      Value := 2;
   end Inner;

   After : constant Integer := Inner.Value;
begin
   Line (Abridged.Third & Abridged.Copy & Letters.Image (Letters.First) & Before'Img & After'Img);
end Units_Are_Elaborated_Before_Use;
