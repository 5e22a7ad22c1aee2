--  The run-time library's hooks for tasks, of which the compiler has none.
with Ada.Exceptions;

package System.Soft_Links is

   type Occurrence_Access is access Ada.Exceptions.Exception_Occurrence;
   type Occurrence_Hook is access function return Occurrence_Access;
   type Lock_Hook is access procedure;

   function New_Occurrence return Occurrence_Access is
     (new Ada.Exceptions.Exception_Occurrence);

   procedure Do_Nothing is null;

   Get_Current_Excep : constant Occurrence_Hook := New_Occurrence'Access;
   Lock_Task         : constant Lock_Hook := Do_Nothing'Access;
   Unlock_Task       : constant Lock_Hook := Do_Nothing'Access;

end System.Soft_Links;
