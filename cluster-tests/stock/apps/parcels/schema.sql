CREATE TABLE depots (id int PRIMARY KEY, city text NOT NULL);
INSERT INTO depots SELECT n, 'city ' || n FROM generate_series(0, 100) n;
CREATE TABLE labels (id serial PRIMARY KEY, depot int NOT NULL, city text NOT NULL);
