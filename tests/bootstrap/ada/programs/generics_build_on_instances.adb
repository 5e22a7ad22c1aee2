--  RM 12.7, 8.5.5: formal packages, instances inside generics, generics inside instances, and generic renaming.
with Print; use Print;
procedure Generics_Build_On_Instances is
   generic
      with procedure Report (Text : String);
   package Style is
      Count : Natural := 0;
      procedure Check (Text : String);
   end Style;

   package body Style is
      procedure Check (Text : String) is
      begin
         Count := Count + 1;
         Report (Text & Count'Img);
      end Check;
   end Style;

   generic
      with procedure Report (Text : String);
      with package Checker is new Style (Report);
   procedure Scan;

   procedure Scan is
   begin
      Checker.Check ("scan");
   end Scan;

   generic
      type Key is (<>);
   package Maps is
      type Map is private;
      procedure Insert (M : in out Map; K : Key);
      generic
         with procedure Visit (K : Key);
      procedure Iterate (M : Map);
   private
      type Flags is array (Key) of Boolean;
      type Map is record Present : Flags := (others => False); end record;
   end Maps;

   package body Maps is
      procedure Insert (M : in out Map; K : Key) is
      begin
         M.Present (K) := True;
      end Insert;

      procedure Iterate (M : Map) is
      begin
         for K in Key loop
            if M.Present (K) then Visit (K); end if;
         end loop;
      end Iterate;
   end Maps;

   generic package Tables renames Maps;

   generic
      type Element is (<>);
   package Sets is
      type Set is private;
      procedure Insert (S : in out Set; E : Element);
      procedure Show (S : Set);
   private
      package Hashed is new Tables (Element);
      type Set is new Hashed.Map;
   end Sets;

   package body Sets is
      procedure Insert (S : in out Set; E : Element) is
      begin
         Hashed.Insert (Hashed.Map (S), E);
      end Insert;

      procedure Show (S : Set) is
         procedure One (E : Element) is
         begin
            Put (Element'Image (E));
         end One;
         procedure Each is new Hashed.Iterate (One);
      begin
         Each (Hashed.Map (S));
      end Show;
   end Sets;

   package Checks is new Style (Line);
   procedure Scanner is new Scan (Line, Checks);
   subtype Digit is Integer range 0 .. 9;
   package Digit_Sets is new Sets (Digit);
   package Truths is new Sets (Boolean);
   use Digit_Sets, Truths;
   D : Digit_Sets.Set;
   T : Truths.Set;
begin
   Checks.Check ("direct");
   Scanner;
   Insert (D, 7);
   Insert (D, 2);
   Insert (T, True);
   Show (D);
   Show (T);
   Line (Checks.Count'Img);
end Generics_Build_On_Instances;
