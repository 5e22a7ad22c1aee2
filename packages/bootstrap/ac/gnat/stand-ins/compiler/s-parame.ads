--  System.CRTL uses this. The rest of the original is mostly about stacks.
package System.Parameters is
   pragma Pure;
   long_bits : constant := Long_Integer'Size;
end System.Parameters;
