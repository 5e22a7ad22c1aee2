--  RM 3.2.4, 4.5.2: membership tests, choices and loops obey predicates even when assertions are off.
with Print; use Print;
procedure Predicates_Decide_Membership is
   type Kind is (Empty, Add, Call, Literal, Minus, Block);
   subtype Operator is Kind with Predicate => Operator in Add | Minus;
   subtype Leaf is Kind range Call .. Literal;
   subtype Expression is Kind with Static_Predicate => Expression in Operator | Leaf;

   type Node_Id is range 0 .. 5;
   function Nkind (N : Node_Id) return Kind is (Kind'Val (N));
   subtype Expression_Id is Node_Id with Predicate => Nkind (Expression_Id) in Expression;
   subtype Late_Id is Expression_Id with Predicate => Late_Id > 2;
   subtype Opt_Late_Id is Node_Id with Predicate => Opt_Late_Id = 0 or else Opt_Late_Id in Late_Id;
   subtype Same_Id is Late_Id;

   Calls : Natural := 0;
   function Counted (K : Kind) return Kind is
   begin
      Calls := Calls + 1;
      return K;
   end Counted;

   Arity     : constant array (Kind) of Character := (Operator => '2', Leaf => '0', others => '-');
   Unchecked : constant Late_Id := Node_Id (Calls);
begin
   for K in reverse Expression loop Put (K'Img & Arity (K) & ' '); end loop;
   Line (Unchecked'Img);
   for N in Node_Id loop
      Put (if N in Same_Id then "L" elsif N in Opt_Late_Id then "O" elsif N not in Expression_Id then "N" else "E");
      case Nkind (N) is
         when Operator     => Put ("op ");
         when Leaf | Block => Put ("leaf ");
         when Empty        => Put ("empty ");
      end case;
   end loop;
   Line (Boolean'Image (Counted (Block) in Empty | Operator | Call .. Literal | Nkind (5)));
   Line (Calls'Img & Boolean'Image (Calls in Arity'Length .. 9) & Boolean'Image (Unchecked in Late_Id));
end Predicates_Decide_Membership;
