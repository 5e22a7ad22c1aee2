package Print is
   procedure Put (Text : String);
   procedure Line (Text : String);
end Print;
