-- What Recto copies of its documents. Only Recto writes here; the views below are for everybody else.

-- How far the copy is: it changes with the rows or after them, and so is never ahead of them.
CREATE TABLE recto.position (
  one        boolean PRIMARY KEY DEFAULT true CHECK (one),
  cluster    text NOT NULL,             -- whose documents these are
  log        text NOT NULL DEFAULT '',  -- empty until everything was copied once
  sequence   bigint NOT NULL DEFAULT 0,
  revised_at timestamptz,               -- when the last copied revision was made
  written_at timestamptz NOT NULL DEFAULT now()
);

-- A row for each document. Amounts and names are those of its type that mean the same everywhere.
CREATE TABLE recto.headers (
  document      text COLLATE "C" PRIMARY KEY,
  revision      bigint NOT NULL,
  state         text NOT NULL,          -- queued, reading, review, done, held, failed, erased
  type          text,                   -- invoice, receipt …
  name          text,                   -- of the file
  channel       text NOT NULL,          -- by which it came
  sender        text,
  parent        text,                   -- the archive, e-mail or batch that held it
  sha256        text NOT NULL,          -- of the original
  bytes         bigint NOT NULL,
  pages         int,
  received_at   timestamptz NOT NULL,
  updated_at    timestamptz NOT NULL,
  done_at       timestamptz,
  updated_by    text NOT NULL,
  reason        text,                   -- why held or failed
  route         text,
  confidence    real,                   -- the least of its fields
  touched       boolean NOT NULL,       -- a person looked at it
  vendor        text,
  vendor_tax_id text,
  number        text,
  issued_on     date,
  due_on        date,
  credit        boolean NOT NULL,       -- a credit note: its amounts are positive and mean less
  currency      text,
  net           numeric,
  tax           numeric,
  gross         numeric,
  cost_cents    int NOT NULL,
  read_ms       int
);
CREATE INDEX ON recto.headers (type, issued_on);
CREATE INDEX ON recto.headers (received_at);
CREATE INDEX ON recto.headers (left(vendor, 200), issued_on);
CREATE INDEX ON recto.headers (state, updated_at) WHERE state NOT IN ('done', 'erased');

-- The whole record, as GET /api/v1/documents/{id} gives it.
CREATE TABLE recto.records (
  document text COLLATE "C" PRIMARY KEY REFERENCES recto.headers ON DELETE CASCADE,
  record   jsonb COMPRESSION lz4 NOT NULL
);

-- Every value of every document. value is what was read; number and day are the same for reckoning.
CREATE TABLE recto.fields (
  document   text COLLATE "C" NOT NULL REFERENCES recto.headers ON DELETE CASCADE,
  no         int NOT NULL,
  name       text NOT NULL,
  kind       text NOT NULL,
  value      text NOT NULL,
  number     numeric,
  day        date,
  currency   text,
  confidence real NOT NULL,
  accepted   boolean NOT NULL,
  source     text NOT NULL,
  page       int,
  box        int[],                     -- x0, y0, x1, y1 in pixels of the page
  PRIMARY KEY (document, no)
) WITH (autovacuum_vacuum_scale_factor = 0.02);
CREATE INDEX ON recto.fields (name, left(value, 200));

-- Rows of tables: line items, taxes.
CREATE TABLE recto.items (
  document    text COLLATE "C" NOT NULL REFERENCES recto.headers ON DELETE CASCADE,
  no          int NOT NULL,             -- of the table among the document's fields
  line        int NOT NULL,
  "table"     text NOT NULL,            -- line_items, taxes …
  description text,
  quantity    numeric,
  unit        text,
  unit_price  numeric,
  basis       numeric,                  -- of a tax: what it is reckoned from
  amount      numeric,
  tax_rate    numeric,
  cells       jsonb NOT NULL,           -- all columns by name
  PRIMARY KEY (document, no, line)
) WITH (autovacuum_vacuum_scale_factor = 0.02);

-- What became of each document, and when.
CREATE TABLE recto.revisions (
  document text COLLATE "C" NOT NULL,
  revision bigint NOT NULL,
  state    text NOT NULL,
  by       text NOT NULL,
  at       timestamptz NOT NULL,
  PRIMARY KEY (document, revision)
);

CREATE VIEW recto.invoices AS
  SELECT document, vendor, vendor_tax_id, number, issued_on, due_on, currency,
         CASE WHEN credit THEN -abs(net) ELSE net END AS net,
         CASE WHEN credit THEN -abs(tax) ELSE tax END AS tax,
         CASE WHEN credit THEN -abs(gross) ELSE gross END AS gross,
         credit, state = 'done' AS checked, name AS file, received_at
  FROM recto.headers
  WHERE type = 'invoice' AND state IN ('done', 'review');

CREATE VIEW recto.spend_by_vendor_month AS
  SELECT vendor, date_trunc('month', issued_on::timestamp)::date AS month, currency, count(*) AS documents,
         sum(CASE WHEN credit THEN -abs(gross) ELSE gross END) AS gross,
         sum(CASE WHEN credit THEN -abs(net) ELSE net END) AS net
  FROM recto.headers
  WHERE state = 'done' AND gross IS NOT NULL AND type <> 'order'
  GROUP BY 1, 2, 3;

CREATE VIEW recto.straight_through AS
  SELECT (received_at AT TIME ZONE 'UTC')::date AS day, type, count(*) AS documents,
         count(*) FILTER (WHERE state = 'done' AND NOT touched) AS untouched,
         round(100.0 * count(*) FILTER (WHERE state = 'done' AND NOT touched) / count(*), 1) AS percent,
         percentile_cont(0.5) WITHIN GROUP (ORDER BY done_at - received_at) AS half_done_within,
         percentile_cont(0.95) WITHIN GROUP (ORDER BY done_at - received_at) AS most_done_within
  FROM recto.headers
  WHERE state IN ('done', 'review')
  GROUP BY 1, 2;

CREATE VIEW recto.reviews_waiting AS
  SELECT document, type, vendor, number, gross, currency, name AS file, updated_at AS since, now() - updated_at AS age
  FROM recto.headers
  WHERE state = 'review'
  ORDER BY updated_at;

CREATE VIEW recto.vat_by_rate AS
  SELECT date_trunc('month', h.issued_on::timestamp)::date AS month, h.currency, i.tax_rate AS rate, count(DISTINCT h.document) AS documents,
         sum(CASE WHEN h.credit THEN -abs(i.basis) ELSE i.basis END) AS basis,
         sum(CASE WHEN h.credit THEN -abs(i.amount) ELSE i.amount END) AS tax
  FROM recto.headers h JOIN recto.items i USING (document)
  WHERE h.state = 'done' AND i."table" = 'taxes'
  GROUP BY 1, 2, 3;

CREATE VIEW recto.possible_duplicates AS
  SELECT min(vendor) AS vendor, number, issued_on, gross, currency, count(*) AS times,
         array_agg(document ORDER BY received_at) AS documents, array_agg(name ORDER BY received_at) AS files
  FROM recto.headers
  WHERE state IN ('done', 'review') AND vendor IS NOT NULL AND number IS NOT NULL
  GROUP BY lower(vendor), number, issued_on, gross, currency
  HAVING count(*) > 1;

CREATE VIEW recto.freshness AS
  SELECT revised_at AS last_change, written_at AS copied_at, log <> '' AS complete
  FROM recto.position;
