--  RM 8.5.4(7): a renaming changes the names and the defaults of parameters, but not their subtypes.
with Print; use Print;
procedure Renamed_Subprograms_Keep_Their_Bounds is
   subtype Pair is String (5 .. 6);

   procedure Show (Text : String) is
   begin
      Line (Text'First'Img);
   end Show;

   procedure Show_Pair (Text : Pair) renames Show;
begin
   Show_Pair ("ab");
end Renamed_Subprograms_Keep_Their_Bounds;
