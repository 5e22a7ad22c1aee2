--  What gen_il needs to capitalize identifiers, all of which are ASCII.
package Ada.Characters.Handling is

   Case_Distance : constant := Character'Pos ('a') - Character'Pos ('A');

   function Is_Digit (Item : Character) return Boolean is (Item in '0' .. '9');

   function Is_Letter (Item : Character) return Boolean is
     (Item in 'A' .. 'Z' | 'a' .. 'z');

   function To_Lower (Item : Character) return Character is
     (if Item in 'A' .. 'Z'
      then Character'Val (Character'Pos (Item) + Case_Distance) else Item);

   function To_Upper (Item : Character) return Character is
     (if Item in 'a' .. 'z'
      then Character'Val (Character'Pos (Item) - Case_Distance) else Item);

end Ada.Characters.Handling;
