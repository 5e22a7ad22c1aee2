--  A table that grows, in the way of GNAT's: a thin pointer to an array that is declared as large as possible.
package Table is
   generic
      type Component is private;
      type Index is range <>;
      Low_Bound : Index;
      Initial   : Positive := 2;
   package Table is
      type Table_Type is array (Index range <>) of Component;
      subtype Big_Table is Table_Type (Low_Bound .. Index'Last);
      type Table_Ptr is access all Big_Table;
      for Table_Ptr'Storage_Size use 0;

      Table : aliased Table_Ptr := null;
      First : constant Index := Low_Bound;

      function Last return Index;
      procedure Append (Item : Component);
   end Table;
end Table;
