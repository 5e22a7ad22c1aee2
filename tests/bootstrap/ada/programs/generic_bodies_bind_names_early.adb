--  RM 12.3(13), 12.6: a generic's names mean what they meant in its declaration; only "is <>" looks at the instance.
with Print; use Print;
procedure Generic_Bodies_Bind_Names_Early is
   function Describe (N : Integer) return String is ("outer");

   generic
      type Element is private;
      Start : Integer;
      with function Process (E : Element) return String is <>;
      with function "<" (Left, Right : Element) return Boolean is <>;
   procedure Traverse (A, B : Element);

   procedure Traverse (A, B : Element) is
   begin
      Line (Describe (0) & Start'Img & Process (if A < B then A else B));
   end Traverse;

   generic
      type Number is range <>;
   function Twice (N : Number) return Number;
   function Twice (N : Number) return Number is (N + N);

   procedure Caller (Offset : Integer) is
      Counter : Integer := 5;
      function Describe (N : Integer) return String is ("inner");
      function Process (E : Integer) return String is (Integer'Image (E + Offset));
      function "+" (Left, Right : Integer) return Integer is (0);
      procedure Least is new Traverse (Integer, Counter);
      procedure Greatest is new Traverse (Integer, Start => 1, "<" => ">");
      function Double is new Twice (Integer);
   begin
      Counter := 6;
      Least (1, 2);
      Greatest (1, 2);
      Line (Double (21)'Img & Integer'Image (Counter + Counter));
   end Caller;
begin
   Caller (100);
end Generic_Bodies_Bind_Names_Early;
