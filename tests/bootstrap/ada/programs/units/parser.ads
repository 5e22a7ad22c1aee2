function Parser (Text : String) return Integer;
