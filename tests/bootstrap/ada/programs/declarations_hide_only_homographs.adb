--  RM 8.3, 8.4: inner names, use clauses and expanded names. Case does not matter, and C's keywords are no obstacle.
with Print; use Print;
procedure Declarations_Hide_Only_Homographs is
   package Sinfo is
      type Id is range 0 .. 9;
      function Name (N : Id) return String is ("sinfo");
      function Scope (N : Id) return String is ("function");
      Shared : Integer := 1;
   end Sinfo;

   package Einfo is
      function Name (B : Boolean) return String is ("einfo");
      Shared : Integer := 2;
   end Einfo;

   Root : constant Sinfo.Id := 3;
   int, default, Errno : Integer := 4;

   procedure Visit (Scope : Integer) is
      use Sinfo, Einfo;
      function Name (N : Id) return String is ("local over " & Sinfo.Name (N));
   begin
      Line (Name (Root) & ' ' & NAME (True) & ' ' & Sinfo.Scope (Root) & Einfo.Shared'Img);
      Inner : declare
         Scope : constant Integer := Visit.Scope + 1;
      begin
         for Scope in 20 .. 20 loop
            Line (Scope'Img & Inner.Scope'Img & Visit.Scope'Img);
         end loop;
      end Inner;
   end Visit;

   use type Sinfo.Id;
begin
   Visit (INT + Default + errno);
   Line (Sinfo.Id'Image (Root + 1) & ' ' & Standard.Boolean'Image (Standard.True));
end Declarations_Hide_Only_Homographs;
