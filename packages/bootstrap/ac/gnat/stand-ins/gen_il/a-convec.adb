package body Ada.Containers.Vectors is

   First : constant Index_Type := Index_Type'First;

   function Is_Empty (Container : Vector) return Boolean is
      type Pointer is access all Element_Array;  --  has the predefined "="
   begin
      return Pointer (Container) = null or else Container'Length = 0;
   end Is_Empty;

   function Length (Container : Vector) return Count_Type is
     (if Is_Empty (Container) then 0 else Container'Length);

   function Last_Index (Container : Vector) return Index_Type'Base is
     (First + Index_Type'Base (Length (Container)) - 1);

   function Elements (Container : Vector) return Element_Array is
      None : Element_Array (First + 1 .. First);
   begin
      if Is_Empty (Container) then
         return None;
      end if;
      return Container.all;
   end Elements;

   function "=" (Left, Right : Vector) return Boolean is
     (Elements (Left) = Elements (Right));

   function "&" (Left, Right : Element_Type) return Vector is
      Result : Vector;
   begin
      Append (Result, Left);
      Append (Result, Right);
      return Result;
   end "&";

   function "&" (Left, Right : Vector) return Vector is
      Result : Vector := Left;
   begin
      Append (Result, Right);
      return Result;
   end "&";

   function To_Vector
     (New_Item : Element_Type; Length : Count_Type) return Vector
   is
      Result : Vector;
   begin
      for Count in 1 .. Length loop
         Append (Result, New_Item);
      end loop;
      return Result;
   end To_Vector;

   procedure Append (Container : in out Vector; New_Item : Element_Type) is
      Last   : constant Index_Type := Last_Index (Container) + 1;
      Longer : constant Vector := new Element_Array (First .. Last);
   begin
      for I in First .. Last - 1 loop
         Longer (I) := Container (I);
      end loop;
      Longer (Last) := New_Item;
      Container := Longer;
   end Append;

   procedure Append (Container : in out Vector; New_Item : Vector) is
   begin
      for I in First .. Last_Index (New_Item) loop
         Append (Container, New_Item (I));
      end loop;
   end Append;

   package body Generic_Sorting is

      --  Insertion into a new array. gen_il's order is total, so every
      --  algorithm gives the same result.
      procedure Sort (Container : in out Vector) is
         Last   : constant Index_Type'Base := Last_Index (Container);
         Sorted : constant Vector := new Element_Array (First .. Last);
         Gap    : Index_Type;
      begin
         for I in First .. Last loop
            Gap := I;
            while Gap > First and then Container (I) < Sorted (Gap - 1) loop
               Sorted (Gap) := Sorted (Gap - 1);
               Gap := Gap - 1;
            end loop;
            Sorted (Gap) := Container (I);
         end loop;
         Container := Sorted;
      end Sort;

   end Generic_Sorting;

end Ada.Containers.Vectors;
