--  System.OS_Lib uses this one type.
package Interfaces.C is
   pragma Pure;
   type int is new Integer;
end Interfaces.C;
