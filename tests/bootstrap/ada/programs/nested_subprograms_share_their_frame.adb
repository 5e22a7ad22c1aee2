--  RM 6.4, 3.10.2: each activation has its own variables, also for a call through an access value.
with Print; use Print;
procedure Nested_Subprograms_Share_Their_Frame is
   procedure Nothing (N : Natural) is null;

   procedure Walk (Depth : Natural; Visit : not null access procedure (N : Natural) := Nothing'Access) is
      Total : Natural := 100 * Depth;
      Trail : String (1 .. Depth + 1) := (others => '.');

      procedure Odd (N : Natural);

      procedure Even (N : Natural) is
         procedure Mark is
         begin
            Trail (Trail'Last) := 'x';
            Total := Total + N;
         end Mark;
      begin
         Mark;
         if N > 0 then Odd (N - 1); end if;
      end Even;

      procedure Odd (N : Natural) is
      begin
         Even (N - 1);
      end Odd;
   begin
      if Depth < 2 then Walk (Depth + 1, Even'Access); end if;
      Visit (2 * Depth);
      Line (Trail & Total'Img);
   end Walk;

   type Test is access function (Left, Right : Natural) return Boolean;
   type Action is access procedure;
   Calls : Natural := 0;
   function Less (Left, Right : Natural) return Boolean is (Left + Calls < Right);
   procedure Count is begin Calls := Calls + 1; end Count;
   Tests : constant array (Boolean) of Test := (null, Less'Access);
   Act   : constant Action := Count'Access;
begin
   Walk (0);
   Act.all;
   Line (Tests (True) (1, 2)'Img & Tests (True).all (Right => 3, Left => 1)'Img & Boolean'Image (Tests (False) = null));
end Nested_Subprograms_Share_Their_Frame;
