--  RM 4.5.1, 4.5.7, 4.5.8, 11.3: only what decides the result is evaluated; "and" and "or" evaluate both sides.
with Print; use Print;
procedure Conditional_Expressions_Are_Lazy is
   function Seen (Name : String; Value : Boolean) return Boolean is
   begin
      Put (Name);
      return Value;
   end Seen;

   function Word (Name : String) return String is (if Seen (Name, True) then Name else "");

   procedure Show (B : Boolean) is
   begin
      Line (' ' & B'Img);
   end Show;

   function Size (N : Natural) return String is
     (case N is when 0 => "none", when 1 .. 3 | 5 => Word ("few"), when others => raise Program_Error);

   Values : constant array (1 .. 4) of Integer := (2, 4, 5, 6);
begin
   Show (Seen ("a", False) and then Word ("b") = "b");
   Show (Seen ("a", True) or else Word ("b") = "b");
   Show (Seen ("x", False) and Seen ("x", True));
   Show (if Seen ("a", False) then Seen ("b", False));
   Show (for all V of Values => Seen (V'Img, V mod 2 = 0));
   Show (for some I in reverse Values'Range => Seen (I'Img, Values (I) = 5));
   Show ((for all I in 1 .. 0 => False) and (for all V of Values => (for some W of Values => W >= V)));
   if Seen ("first", True) then
      Line ("");
   elsif Word ("second") = "" then
      null;
   end if;
   Line (Size (0) & ' ' & Size (5));
   Line (Size (4));
exception
   when Program_Error => Line ("raised");
end Conditional_Expressions_Are_Lazy;
