CREATE TABLE books (id integer PRIMARY KEY, title text NOT NULL, price integer NOT NULL);
CREATE TABLE orders (id serial PRIMARY KEY, book integer NOT NULL, receipt_sent boolean NOT NULL DEFAULT false);
INSERT INTO books SELECT n, 'Book ' || n, 500 + n FROM generate_series(1, 100) AS n;
