--  The compiler reads an exception's message in one place, for the report
--  that it prints when it crashes. Here that report goes without it.
package Ada.Exceptions is

   type Exception_Occurrence is private;

   function Exception_Message (X : Exception_Occurrence) return String is ("");

private
   type Exception_Occurrence is new Boolean;
end Ada.Exceptions;
