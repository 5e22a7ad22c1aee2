--  Vectors without tagged or controlled types, as far as gen_il uses them.
--
--  A vector points to an array that is never changed or freed, so a copy of
--  the pointer is a copy of the vector, and V (I) is plain array indexing.
--  The empty vector is null, which is also what a new variable holds.
generic
   type Index_Type is range <>;
   type Element_Type is private;
package Ada.Containers.Vectors is

   type Element_Array is array (Index_Type range <>) of Element_Type;
   type Vector is access Element_Array;

   Empty_Vector : constant Vector := null;

   function Elements (Container : Vector) return Element_Array;
   --  For loops: "for X of Elements (V)" replaces "for X of V"

   function Length (Container : Vector) return Count_Type;
   function Is_Empty (Container : Vector) return Boolean;
   function Last_Index (Container : Vector) return Index_Type'Base;

   function "=" (Left, Right : Vector) return Boolean;
   function "&" (Left, Right : Element_Type) return Vector;
   function "&" (Left, Right : Vector) return Vector;

   function To_Vector
     (New_Item : Element_Type; Length : Count_Type) return Vector;

   procedure Append (Container : in out Vector; New_Item : Element_Type);
   procedure Append (Container : in out Vector; New_Item : Vector);

   generic
      with function "<" (Left, Right : Element_Type) return Boolean;
   package Generic_Sorting is
      procedure Sort (Container : in out Vector);
   end Generic_Sorting;

end Ada.Containers.Vectors;
