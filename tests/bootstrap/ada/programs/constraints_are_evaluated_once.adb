--  RM 3.8(18), 4.8(8): only a discriminant in a constraint is read again for each object.
with Print; use Print;
procedure Constraints_Are_Evaluated_Once is
   Count : Natural := 1;

   function Next return Natural is
   begin
      Count := Count + 1;
      return Count;
   end Next;

   type Text (Last : Natural) is record
      Letters : String (Count .. Last);
   end record;
   type Pointer is access Text;

   P : constant Pointer := new Text (Next);
begin
   Line (Count'Img & P.Last'Img & P.Letters'First'Img);
end Constraints_Are_Evaluated_Once;
