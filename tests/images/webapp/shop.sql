CREATE TABLE goods (name text, price numeric(6, 2));
INSERT INTO goods VALUES ('cheese', 12), ('bread', 3.5);
