--  RM 6.2(8): a record with a limited record in it is passed by reference.
with Print; use Print;
procedure Limited_Components_Are_Not_Copied is
   type Counter is limited record
      Value : Integer := 1;
   end record;
   type Holder is record
      Inner : Counter;
   end record;
   Global : Holder;

   procedure Show (Given : Holder) is
   begin
      Global.Inner.Value := 2;
      Line (Given.Inner.Value'Img);
   end Show;
begin
   Show (Global);
end Limited_Components_Are_Not_Copied;
