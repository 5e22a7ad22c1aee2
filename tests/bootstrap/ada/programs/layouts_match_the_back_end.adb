--  RM 13.5.1, B.3: gcc's C++ reads GNAT's tables, and calls and is called with C's conventions.
with Print; use Print;
with System; use System;
with System.Storage_Elements; use System.Storage_Elements;
procedure Layouts_Match_The_Back_End is
   type Short is range -32768 .. 32767;
   type Byte is mod 256;
   type Name is record
      Index        : Integer;
      Length       : Short;
      Info         : Byte;
      Plain, Known : Boolean;
      Link         : Integer;
   end record;
   for Name use record
      Index  at 0 range 0 .. 31;
      Length at 4 range 0 .. 15;
      Info   at 6 range 0 .. 7;
      Plain  at 7 range 0 .. 0;
      Known  at 7 range 1 .. 1;
      Link   at 8 range 0 .. 31;
   end record;
   for Name'Size use 12 * 8;
   type Names is array (1 .. 2) of Name;

   type Bounded (Max : Natural) is limited record
      Length : Natural := 0;
      Chars  : String (1 .. Max);
   end record;

   type Small is (A, B);
   type Mode is (Object, Declarations);
   pragma Convention (C, Mode);
   for Mode use (0, 1);
   type Smalls is array (1 .. 2) of Small;
   type Modes is array (1 .. 2) of Mode;

   type Compare is access function (Left, Right : access constant Character) return Integer;
   pragma Convention (C, Compare);
   procedure qsort (Base : in out String; Count, Size : Long_Integer; By : Compare);
   pragma Import (C, qsort);
   function Length (Text : String) return Long_Integer with Import, Convention => C, External_Name => "strlen";

   function Descending (Left, Right : access constant Character) return Integer;
   pragma Convention (C, Descending);
   function Descending (Left, Right : access constant Character) return Integer is
     (Character'Pos (Right.all) - Character'Pos (Left.all));

   Table : Names := (others => (1, 2, 3, False, True, 4));
   Bytes : array (0 .. 23) of Byte;
   pragma Import (Ada, Bytes);
   for Bytes'Address use Table'Address;
   Buffer : Bounded (8);
   Word   : String := "layout";
begin
   Table (2).Plain := True;
   Line (Bytes (4)'Img & Bytes (6)'Img & Byte'Image (Bytes (7) and 3) & Byte'Image (Bytes (19) and 3) & Bytes (20)'Img);
   Line (Integer'Image (Names'Component_Size) & Integer'Image (Smalls'Component_Size) & Integer'Image (Modes'Component_Size));
   Line (Storage_Offset'Image (Buffer.Length'Address - Buffer'Address) & Storage_Offset'Image (Buffer.Chars'Address - Buffer'Address));
   qsort (Word, Word'Length, 1, Descending'Access);
   Line (Word & Length ("four" & ASCII.NUL)'Img);
end Layouts_Match_The_Back_End;
