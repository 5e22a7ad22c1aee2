--  Assertions are not translated, but the compiler has a handler for them.
package System.Assertions is
   Assert_Failure : exception;
end System.Assertions;
