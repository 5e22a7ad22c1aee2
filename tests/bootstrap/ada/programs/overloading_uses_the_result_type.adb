--  RM 8.6: the context chooses among functions and literals that their arguments do not tell apart.
with Print; use Print;
procedure Overloading_Uses_The_Result_Type is
   type Node_Id is range 0 .. 99;
   type Elmt_Id is range 100 .. 199;
   type Colour is (Red, Orange);
   type Fruit is (Apple, Orange);

   function First return Node_Id is (1);
   function First return Elmt_Id is (101);
   function Next (N : Node_Id) return Node_Id is (N + 1);
   function Next (E : Elmt_Id) return Elmt_Id is (E + 10);
   function Node (E : Elmt_Id) return Node_Id is (Node_Id (E - 100));
   function Present (N : Node_Id) return Boolean is (N /= 0);

   procedure Next (N : in out Node_Id) is
   begin
      N := Next (Next (N));
   end Next;

   function Letters return String is ("abc");
   function Letters (N : Node_Id) return String is ("call");

   N : Node_Id := Node (Next (Next (First)));
   F : Fruit := Orange;
begin
   Next (N);
   Line (N'Img & ' ' & Present (Next (First))'Img & ' ' & Boolean'Image (First < N));
   Line (Fruit'Pos (F)'Img & Colour'Pos (Orange)'Img & Elmt_Id'Image (Elmt_Id'(Next (First))));
   Line (Letters (N));
   for C in Red .. Orange loop Put (C'Img & ' '); end loop;
   case F is
      when Orange => Line ("orange");
      when Apple  => Line ("apple");
   end case;
end Overloading_Uses_The_Result_Type;
