--  RM 3.5: First and Last belong to the subtype; Pos, Succ and Image to its type.
with Print; use Print;
procedure Scalar_Attributes_Follow_The_Subtype is
   type Token is (Tok_If, Tok_Then, Tok_Else, Tok_EOF);
   subtype Branch is Token range Tok_Then .. Tok_Else;
   type Short is range -32768 .. 32767;
   type Count is range 0 .. 200;
   subtype Bucket is Integer range 3 .. 9;

   Limit : Natural := 4;
   subtype Frozen is Integer range 1 .. Limit;
   Last : Branch := Branch'Last;
   Many : Count := 200;
begin
   Limit := 100;
   Line (Frozen'Last'Img & Bucket'Range_Length'Img & Branch'Range_Length'Img);
   Line (Branch'First'Img & ' ' & Token'Image (Branch'Base'First) & ' ' & Branch'Image (Branch'Succ (Last)));
   Line (Integer'Image (Branch'Pos (Last)) & ' ' & Token'Image (Branch'Val (0)) & ' ' & Token'Image (Token'Pred (Last)));
   Line (Token'Image (Token'Max (Last, Tok_If)) & ' ' & Integer'Image (Integer'Min (-Limit, 3)) & Last'Image);
   Line (Count'Base'Image (Many + Many - 500) & Count'Base'Last'Img);
   Line (Integer'Image (Token'Size) & Integer'Image (Last'Size) & Integer'Image (Short'Size) & Integer'Image (Natural'Size));
   Line (Character'Image ('a') & Character'Image (ASCII.LF) & Integer'Image (Character'Pos (Character'Last)));
   Line (Integer'Image (Wide_Character'Pos (Wide_Character'Val (Limit * 600))) & ' ' & Last'Valid'Img);
   Line (Integer'Image (Integer'Value ("  -1_2 ")) & Integer'Image (Integer'Value ("16#FF#")));
   Line (Integer'Image (Integer'Value ("twelve")));
exception
   when Constraint_Error => Line ("not a number");
end Scalar_Attributes_Follow_The_Subtype;
