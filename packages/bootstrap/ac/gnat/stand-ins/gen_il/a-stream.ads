--  Only a parent for Stream_IO, without the tagged type of streams.
package Ada.Streams is
   pragma Pure;
end Ada.Streams;
