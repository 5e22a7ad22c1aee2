--  gcc's makefile writes this body from the configured prefix. The translated
--  compiler is never installed: it gets every directory on its command line.
package body Sdefault is

   function Include_Dir_Default_Name return String_Ptr is
     (new String'("/nonexistent/adainclude/"));

   function Object_Dir_Default_Name return String_Ptr is
     (new String'("/nonexistent/adalib/"));

   function Search_Dir_Prefix return String_Ptr is
     (new String'("/nonexistent/"));

   function Target_Name return String_Ptr is (new String'("bootstrap/"));

end Sdefault;
