--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: recto; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA recto;


--
-- Name: SCHEMA recto; Type: COMMENT; Schema: -; Owner: -
--

COMMENT ON SCHEMA recto IS 'documents as Recto read them; views of types: d81eebd87a1e9533';


--
-- Name: recto_types; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA recto_types;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: fields; Type: TABLE; Schema: recto; Owner: -
--

CREATE TABLE recto.fields (
    document text NOT NULL COLLATE pg_catalog."C",
    no integer NOT NULL,
    name text NOT NULL,
    kind text NOT NULL,
    value text NOT NULL,
    number numeric,
    day date,
    currency text,
    confidence real NOT NULL,
    accepted boolean NOT NULL,
    source text NOT NULL,
    page integer,
    box integer[]
)
WITH (autovacuum_vacuum_scale_factor='0.02');


--
-- Name: position; Type: TABLE; Schema: recto; Owner: -
--

CREATE TABLE recto."position" (
    one boolean DEFAULT true NOT NULL,
    cluster text NOT NULL,
    log text DEFAULT ''::text NOT NULL,
    sequence bigint DEFAULT 0 NOT NULL,
    revised_at timestamp with time zone,
    written_at timestamp with time zone DEFAULT now() NOT NULL,
    compared_at timestamp with time zone,
    CONSTRAINT position_one_check CHECK (one)
);


--
-- Name: freshness; Type: VIEW; Schema: recto; Owner: -
--

CREATE VIEW recto.freshness AS
 SELECT "position".revised_at AS last_change,
    "position".written_at AS copied_at,
    ("position".log <> ''::text) AS complete
   FROM recto."position";


--
-- Name: headers; Type: TABLE; Schema: recto; Owner: -
--

CREATE TABLE recto.headers (
    document text NOT NULL COLLATE pg_catalog."C",
    revision bigint NOT NULL,
    state text NOT NULL,
    type text,
    name text,
    channel text NOT NULL,
    sender text,
    parent text,
    sha256 text NOT NULL,
    bytes bigint NOT NULL,
    pages integer,
    received_at timestamp with time zone NOT NULL,
    updated_at timestamp with time zone NOT NULL,
    done_at timestamp with time zone,
    updated_by text NOT NULL,
    reason text,
    route text,
    confidence real,
    touched boolean NOT NULL,
    vendor text,
    vendor_tax_id text,
    number text,
    issued_on date,
    due_on date,
    credit boolean NOT NULL,
    currency text,
    net numeric,
    tax numeric,
    gross numeric,
    cost_cents integer NOT NULL,
    read_ms integer
);


--
-- Name: invoices; Type: VIEW; Schema: recto; Owner: -
--

CREATE VIEW recto.invoices AS
 SELECT headers.document,
    headers.vendor,
    headers.vendor_tax_id,
    headers.number,
    headers.issued_on,
    headers.due_on,
    headers.currency,
        CASE
            WHEN headers.credit THEN (- abs(headers.net))
            ELSE headers.net
        END AS net,
        CASE
            WHEN headers.credit THEN (- abs(headers.tax))
            ELSE headers.tax
        END AS tax,
        CASE
            WHEN headers.credit THEN (- abs(headers.gross))
            ELSE headers.gross
        END AS gross,
    headers.credit,
    (headers.state = 'done'::text) AS checked,
    headers.name AS file,
    headers.received_at
   FROM recto.headers
  WHERE ((headers.type = 'invoice'::text) AND (headers.state = ANY (ARRAY['done'::text, 'review'::text])));


--
-- Name: items; Type: TABLE; Schema: recto; Owner: -
--

CREATE TABLE recto.items (
    document text NOT NULL COLLATE pg_catalog."C",
    no integer NOT NULL,
    line integer NOT NULL,
    "table" text NOT NULL,
    description text,
    quantity numeric,
    unit text,
    unit_price numeric,
    basis numeric,
    amount numeric,
    tax_rate numeric,
    cells jsonb NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.02');


--
-- Name: possible_duplicates; Type: VIEW; Schema: recto; Owner: -
--

CREATE VIEW recto.possible_duplicates AS
 SELECT min(headers.vendor) AS vendor,
    headers.number,
    headers.issued_on,
    headers.gross,
    headers.currency,
    count(*) AS times,
    array_agg(headers.document ORDER BY headers.received_at) AS documents,
    array_agg(headers.name ORDER BY headers.received_at) AS files
   FROM recto.headers
  WHERE ((headers.state = ANY (ARRAY['done'::text, 'review'::text])) AND (headers.vendor IS NOT NULL) AND (headers.number IS NOT NULL))
  GROUP BY (lower(headers.vendor)), headers.number, headers.issued_on, headers.gross, headers.currency
 HAVING (count(*) > 1);


--
-- Name: records; Type: TABLE; Schema: recto; Owner: -
--

CREATE TABLE recto.records (
    document text NOT NULL COLLATE pg_catalog."C",
    record jsonb NOT NULL
);
ALTER TABLE ONLY recto.records ALTER COLUMN record SET COMPRESSION lz4;


--
-- Name: reviews_waiting; Type: VIEW; Schema: recto; Owner: -
--

CREATE VIEW recto.reviews_waiting AS
 SELECT headers.document,
    headers.type,
    headers.vendor,
    headers.number,
    headers.gross,
    headers.currency,
    headers.name AS file,
    headers.updated_at AS since,
    (now() - headers.updated_at) AS age
   FROM recto.headers
  WHERE (headers.state = 'review'::text)
  ORDER BY headers.updated_at;


--
-- Name: revisions; Type: TABLE; Schema: recto; Owner: -
--

CREATE TABLE recto.revisions (
    document text NOT NULL COLLATE pg_catalog."C",
    revision bigint NOT NULL,
    state text NOT NULL,
    by text NOT NULL,
    at timestamp with time zone NOT NULL
);


--
-- Name: spend_by_vendor_month; Type: VIEW; Schema: recto; Owner: -
--

CREATE VIEW recto.spend_by_vendor_month AS
 SELECT headers.vendor,
    (date_trunc('month'::text, (headers.issued_on)::timestamp without time zone))::date AS month,
    headers.currency,
    count(*) AS documents,
    sum(
        CASE
            WHEN headers.credit THEN (- abs(headers.gross))
            ELSE headers.gross
        END) AS gross,
    sum(
        CASE
            WHEN headers.credit THEN (- abs(headers.net))
            ELSE headers.net
        END) AS net
   FROM recto.headers
  WHERE ((headers.state = 'done'::text) AND (headers.gross IS NOT NULL) AND (headers.type <> 'order'::text))
  GROUP BY headers.vendor, ((date_trunc('month'::text, (headers.issued_on)::timestamp without time zone))::date), headers.currency;


--
-- Name: straight_through; Type: VIEW; Schema: recto; Owner: -
--

CREATE VIEW recto.straight_through AS
 SELECT ((headers.received_at AT TIME ZONE 'UTC'::text))::date AS day,
    headers.type,
    count(*) AS documents,
    count(*) FILTER (WHERE ((headers.state = 'done'::text) AND (NOT headers.touched))) AS untouched,
    round(((100.0 * (count(*) FILTER (WHERE ((headers.state = 'done'::text) AND (NOT headers.touched))))::numeric) / (count(*))::numeric), 1) AS percent,
    percentile_cont((0.5)::double precision) WITHIN GROUP (ORDER BY (headers.done_at - headers.received_at)) AS half_done_within,
    percentile_cont((0.95)::double precision) WITHIN GROUP (ORDER BY (headers.done_at - headers.received_at)) AS most_done_within
   FROM recto.headers
  WHERE (headers.state = ANY (ARRAY['done'::text, 'review'::text]))
  GROUP BY (((headers.received_at AT TIME ZONE 'UTC'::text))::date), headers.type;


--
-- Name: vat_by_rate; Type: VIEW; Schema: recto; Owner: -
--

CREATE VIEW recto.vat_by_rate AS
 SELECT (date_trunc('month'::text, (h.issued_on)::timestamp without time zone))::date AS month,
    h.currency,
    i.tax_rate AS rate,
    count(DISTINCT h.document) AS documents,
    sum(
        CASE
            WHEN h.credit THEN (- abs(i.basis))
            ELSE i.basis
        END) AS basis,
    sum(
        CASE
            WHEN h.credit THEN (- abs(i.amount))
            ELSE i.amount
        END) AS tax
   FROM (recto.headers h
     JOIN recto.items i USING (document))
  WHERE ((h.state = 'done'::text) AND (i."table" = 'taxes'::text))
  GROUP BY ((date_trunc('month'::text, (h.issued_on)::timestamp without time zone))::date), h.currency, i.tax_rate;


--
-- Name: versions; Type: TABLE; Schema: recto; Owner: -
--

CREATE TABLE recto.versions (
    version integer NOT NULL,
    made_at timestamp with time zone DEFAULT now() NOT NULL
);


--
-- Name: invoice; Type: VIEW; Schema: recto_types; Owner: -
--

CREATE VIEW recto_types.invoice AS
 SELECT h.document AS _document,
    h.name AS _file,
    h.received_at AS _received_at,
    (h.state = 'done'::text) AS _checked,
    v._values,
    v.seller_name,
    v.gross_total,
    v.invoice_date,
    v.line_items
   FROM (recto.headers h
     CROSS JOIN LATERAL ( SELECT count(*) AS _values,
            max(f.value) FILTER (WHERE (f.name = 'seller_name'::text)) AS seller_name,
            max(f.number) FILTER (WHERE (f.name = 'gross_total'::text)) AS gross_total,
            max(f.day) FILTER (WHERE (f.name = 'invoice_date'::text)) AS invoice_date,
            ( SELECT jsonb_agg(i.cells ORDER BY i.no, i.line) AS jsonb_agg
                   FROM recto.items i
                  WHERE ((i.document = h.document) AND (i."table" = 'line_items'::text))) AS line_items
           FROM recto.fields f
          WHERE (f.document = h.document)) v)
  WHERE ((h.type = 'invoice'::text) AND (h.state = ANY (ARRAY['done'::text, 'review'::text])));


--
-- Data for Name: fields; Type: TABLE DATA; Schema: recto; Owner: -
--

INSERT INTO recto.fields VALUES ('de3b4wzz6kye37bbg17fyphzax', 0, 'f0', 'number', '1', 1, NULL, NULL, 0, false, 'text', NULL, NULL);
INSERT INTO recto.fields VALUES ('thsnweh6brbexr1zb5rrq6tx0c', 0, 'f0', 'number', '1', 1, NULL, NULL, 0, false, 'text', NULL, NULL);
INSERT INTO recto.fields VALUES ('4gnqqx70rx1peavfy2bf32yj49', 2, 'total', 'money', '18.90', 18.90, NULL, 'EUR', 0.984, true, 'ocr', 1, '{498,656,590,704}');
INSERT INTO recto.fields VALUES ('4gnqqx70rx1peavfy2bf32yj49', 6, 'payment_method', 'text', 'BAR', NULL, NULL, NULL, 0.759, false, 'ocr', 1, '{26,770,334,792}');
INSERT INTO recto.fields VALUES ('4gnqqx70rx1peavfy2bf32yj49', 5, 'tax', 'money', '0.90', 0.90, NULL, 'EUR', 0.909, false, 'ocr', 1, '{513,720,590,746}');
INSERT INTO recto.fields VALUES ('4gnqqx70rx1peavfy2bf32yj49', 4, 'net', 'money', '18.00', 18.00, NULL, 'EUR', 0.74, false, 'ocr', 1, '{498,696,586,723}');
INSERT INTO recto.fields VALUES ('4gnqqx70rx1peavfy2bf32yj49', 3, 'currency', 'currency', 'EUR', NULL, NULL, NULL, 0.964, true, 'ocr', 1, '{498,656,590,704}');
INSERT INTO recto.fields VALUES ('4gnqqx70rx1peavfy2bf32yj49', 1, 'date', 'date', '2025-06-12', NULL, '2025-06-12', NULL, 0.985, true, 'ocr', 1, '{185,817,338,837}');
INSERT INTO recto.fields VALUES ('4gnqqx70rx1peavfy2bf32yj49', 0, 'address', 'address', 'Zeisigstieg 8, 04999 Lerchenau', NULL, NULL, NULL, 0.855, false, 'ocr', 1, '{153,377,461,425}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 23, 'due_total', 'money', '88.06', 88.06, NULL, 'EUR', 0.97, false, 'ocr', 1, '{1482,1302,1543,1322}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 22, 'gross_total', 'money', '88.06', 88.06, NULL, 'EUR', 0.981, false, 'ocr', 1, '{1482,1302,1543,1322}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 21, 'tax_total', 'money', '14.06', 14.06, NULL, 'EUR', 0.912, false, 'ocr', 1, '{1494,1384,1544,1403}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 20, 'net_total', 'money', '74.00', 74.00, NULL, 'EUR', 0.943, false, 'ocr', 1, '{1493,1423,1545,1443}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 19, 'bic', 'identifier', 'TESTDEB1AAA', NULL, NULL, NULL, 0.877, false, 'ocr', 1, '{1213,2240,1329,2255}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 18, 'iban', 'iban', 'DE40999900000000310001', NULL, NULL, NULL, 0.931, false, 'ocr', 1, '{1226,2214,1470,2231}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 17, 'currency', 'currency', 'EUR', NULL, NULL, NULL, 0.986, false, 'ocr', 1, '{1080,1308,1118,1323}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 16, 'delivery_date', 'date', '2025-02-10', NULL, '2025-02-10', NULL, 0.968, false, 'ocr', 1, '{1243,836,1344,854}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 15, 'order_reference', 'identifier', '200417560', NULL, NULL, NULL, 0.723, false, 'ocr', 1, '{797,839,897,857}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 14, 'buyer_country', 'country', 'DE', NULL, NULL, NULL, 0.963, false, 'ocr', 1, '{169,630,279,648}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 13, 'buyer_city', 'text', 'Hafenau', NULL, NULL, NULL, 0.975, false, 'ocr', 1, '{168,596,313,618}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 12, 'buyer_postcode', 'identifier', '20999', NULL, NULL, NULL, 0.975, false, 'ocr', 1, '{168,596,313,618}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 11, 'buyer_street', 'text', '30051284', NULL, NULL, NULL, 0.882, false, 'ocr', 1, '{168,564,258,581}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 10, 'buyer_name', 'name', 'Erik Muster', NULL, NULL, NULL, 0.953, false, 'ocr', 1, '{166,496,272,513}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 9, 'seller_tax_no', 'identifier', '099/100/00417', NULL, NULL, NULL, 0.905, false, 'ocr', 1, '{909,2241,1033,2259}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 8, 'seller_vat_id', 'vat_id', 'DE999000111', NULL, NULL, NULL, 0.965, false, 'ocr', 1, '{863,2219,972,2234}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 7, 'seller_country', 'country', 'DE', NULL, NULL, NULL, 0.905, false, 'ocr', 1, '{190,2249,288,2264}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 6, 'seller_city', 'text', 'Wiesenmark', NULL, NULL, NULL, 0.882, false, 'ocr', 1, '{166,420,620,437}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 5, 'seller_postcode', 'identifier', '14999', NULL, NULL, NULL, 0.881, false, 'ocr', 1, '{166,420,620,437}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 4, 'seller_street', 'text', 'Gerberstraße 7', NULL, NULL, NULL, 0.842, false, 'ocr', 1, '{166,420,620,437}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 3, 'seller_name', 'name', 'TASKOLD GmbH', NULL, NULL, NULL, 0.859, false, 'ocr', 1, '{166,420,620,437}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 2, 'invoice_date', 'date', '2025-02-10', NULL, '2025-02-10', NULL, 0.972, false, 'ocr', 1, '{363,916,463,932}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 1, 'type_code', 'identifier', '380', NULL, NULL, NULL, 0.875, false, 'ocr', 1, '{168,783,295,814}');
INSERT INTO recto.fields VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 0, 'invoice_number', 'identifier', 'TRG0073126', NULL, NULL, NULL, 0.965, false, 'ocr', 1, '{361,843,479,860}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 24, 'due_date', 'date', '2025-05-26', NULL, '2025-05-26', NULL, 1, true, 'xml', 2, '{520,834,592,845}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 0, 'invoice_number', 'identifier', 'K25-64', NULL, NULL, NULL, 1, true, 'xml', 1, '{456,448,524,465}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 1, 'type_code', 'identifier', '380', NULL, NULL, NULL, 1, true, 'xml', 1, '{354,446,404,468}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 2, 'invoice_date', 'date', '2025-04-07', NULL, '2025-04-07', NULL, 1, true, 'xml', 1, '{601,448,711,465}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 3, 'seller_name', 'name', 'Sprachpraxis Amsel', NULL, NULL, NULL, 1, true, 'xml', 1, '{848,654,999,672}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 4, 'seller_street', 'text', 'Amselstraße 4', NULL, NULL, NULL, 1, true, 'xml', 1, '{849,726,981,741}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 5, 'seller_postcode', 'text', '54999', NULL, NULL, NULL, 1, true, 'xml', 1, '{875,775,924,789}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 6, 'seller_city', 'text', 'Finkenstadt', NULL, NULL, NULL, 1, true, 'xml', 1, '{931,774,1033,793}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 7, 'seller_country', 'country', 'DE', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 8, 'seller_address', 'address', 'Amselstraße 4, 54999 Finkenstadt', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 9, 'seller_vat_id', 'vat_id', 'DE999000222', NULL, NULL, NULL, 1, true, 'xml', 1, '{849,883,961,897}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 10, 'seller_contact', 'name', 'Alma Amsel', NULL, NULL, NULL, 1, true, 'xml', 1, '{847,690,947,708}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 11, 'seller_phone', 'phone', '03023125017', NULL, NULL, NULL, 1, true, 'xml', 1, '{848,811,969,825}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 12, 'seller_email', 'email', 'alma.amsel@praxis.example', NULL, NULL, NULL, 1, true, 'xml', 1, '{847,846,1120,864}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 13, 'buyer_name', 'name', 'Henrike Möwe', NULL, NULL, NULL, 1, true, 'xml', 1, '{848,1047,978,1062}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 14, 'buyer_street', 'text', 'Uferstraße 31', NULL, NULL, NULL, 1, true, 'xml', 1, '{849,1083,1011,1101}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 15, 'buyer_postcode', 'text', '54999', NULL, NULL, NULL, 1, true, 'xml', 1, '{875,775,924,789}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 16, 'buyer_city', 'text', 'Finkenstadt', NULL, NULL, NULL, 1, true, 'xml', 1, '{931,774,1033,793}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 17, 'buyer_country', 'country', 'DE', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 18, 'buyer_address', 'address', 'Uferstraße 31, 54999 Finkenstadt', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 19, 'currency', 'currency', 'EUR', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 20, 'payment_means_code', 'identifier', '30', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 21, 'iban', 'iban', 'DE13999900000000310002', NULL, NULL, NULL, 1, true, 'xml', 2, '{848,1078,1027,1089}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 22, 'account_name', 'name', 'Alma Amsel', NULL, NULL, NULL, 1, true, 'xml', 1, '{847,690,947,708}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 23, 'payment_terms', 'text', 'Wir bitten um Überweisung bis 26.05.2025 auf unser Praxiskonto.', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 25, 'line_total', 'money', '430.00', 430.00, NULL, 'EUR', 1, true, 'xml', 2, '{1436,632,1481,646}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 26, 'net_total', 'money', '430.00', 430.00, NULL, 'EUR', 1, true, 'xml', 2, '{1436,632,1481,646}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 27, 'tax_total', 'money', '0.00', 0.00, NULL, 'EUR', 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 28, 'gross_total', 'money', '430.00', 430.00, NULL, 'EUR', 1, true, 'xml', 2, '{1436,632,1481,646}');
INSERT INTO recto.fields VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 29, 'due_total', 'money', '430.00', 430.00, NULL, 'EUR', 1, true, 'xml', 2, '{1436,632,1481,646}');
INSERT INTO recto.fields VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 11, 'mrz', 'text', 'P<UTOLINDVALL<<EDDA<SOFIE<<<<<<<<<<<<<<<<<<<
K204716D52UTO8305273F2109309QA730519C<<<<<18', NULL, NULL, NULL, 0.9, false, 'mrz', 1, '{60,417,720,470}');
INSERT INTO recto.fields VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 0, 'document_type', 'identifier', 'P', NULL, NULL, NULL, 0.95, false, 'mrz', 1, '{60,417,90,435}');
INSERT INTO recto.fields VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 1, 'country', 'identifier', 'UTO', NULL, NULL, NULL, 0.97, false, 'mrz', 1, '{89,417,135,435}');
INSERT INTO recto.fields VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 2, 'number', 'identifier', 'K204716D5', NULL, NULL, NULL, 0.995, true, 'mrz', 1, '{61,452,196,470}');
INSERT INTO recto.fields VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 3, 'nationality', 'identifier', 'UTO', NULL, NULL, NULL, 0.97, false, 'mrz', 1, '{210,452,256,470}');
INSERT INTO recto.fields VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 4, 'birth_date', 'date', '1983-05-27', NULL, '1983-05-27', NULL, 0.995, true, 'mrz', 1, '{255,452,346,470}');
INSERT INTO recto.fields VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 5, 'sex', 'text', 'F', NULL, NULL, NULL, 0.97, false, 'mrz', 1, '{360,452,376,470}');
INSERT INTO recto.fields VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 6, 'expiry_date', 'date', '2021-09-30', NULL, '2021-09-30', NULL, 0.995, true, 'mrz', 1, '{375,452,466,470}');
INSERT INTO recto.fields VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 7, 'personal_number', 'identifier', 'QA730519C', NULL, NULL, NULL, 0.995, true, 'mrz', 1, '{480,452,691,470}');
INSERT INTO recto.fields VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 8, 'surname', 'name', 'LINDVALL', NULL, NULL, NULL, 0.95, false, 'mrz', 1, '{134,417,255,435}');
INSERT INTO recto.fields VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 9, 'given_names', 'name', 'EDDA SOFIE', NULL, NULL, NULL, 0.95, false, 'mrz', 1, '{284,417,435,435}');
INSERT INTO recto.fields VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 10, 'mrz_format', 'identifier', 'TD3', NULL, NULL, NULL, 0.95, false, 'mrz', 1, '{60,417,719,435}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 11, 'buyer_name', 'name', 'Konrad Kiebitz', NULL, NULL, NULL, 1, true, 'xml', 1, '{198,474,409,503}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 20, 'payment_reference', 'text', 'RE-20240314/082', NULL, NULL, NULL, 1, true, 'xml', 1, '{349,973,612,999}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 19, 'currency', 'currency', 'EUR', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 18, 'delivery_date', 'date', '2024-03-13', NULL, '2024-03-13', NULL, 1, true, 'xml', 1, '{404,1011,566,1036}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 17, 'buyer_vat_id', 'vat_id', 'DE999000333', NULL, NULL, NULL, 1, false, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 16, 'buyer_address', 'address', 'Moorstr. 17, 88999 Riedwinkel', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 15, 'buyer_country', 'country', 'DE', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 14, 'buyer_city', 'text', 'Riedwinkel', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 13, 'buyer_postcode', 'text', '88999', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 12, 'buyer_street', 'text', 'Moorstr. 17', NULL, NULL, NULL, 1, true, 'xml', 1, '{199,553,364,578}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 21, 'payment_means_code', 'identifier', '42', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 10, 'seller_vat_id', 'vat_id', 'DE999000222', NULL, NULL, NULL, 1, true, 'xml', 1, '{1266,2000,1398,2016}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 9, 'seller_tax_no', 'identifier', '99/204/0731/6', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 8, 'seller_address', 'address', 'Anger 5, 54999 Spechthausen', NULL, NULL, NULL, 1, true, 'xml', 1, '{450,436,700,449}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 7, 'seller_country', 'country', 'DE', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 6, 'seller_city', 'text', 'Spechthausen', NULL, NULL, NULL, 1, true, 'xml', 1, '{608,436,700,449}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 5, 'seller_postcode', 'text', '54999', NULL, NULL, NULL, 1, true, 'xml', 1, '{558,436,603,449}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 4, 'seller_street', 'text', 'Anger 5', NULL, NULL, NULL, 1, true, 'xml', 1, '{1254,388,1328,404}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 3, 'seller_name', 'name', 'Buntspecht Druck GmbH', NULL, NULL, NULL, 1, true, 'xml', 1, '{1254,344,1439,368}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 2, 'invoice_date', 'date', '2024-03-14', NULL, '2024-03-14', NULL, 1, true, 'xml', 1, '{687,974,848,999}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 1, 'type_code', 'identifier', '380', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 0, 'invoice_number', 'identifier', 'RE-20240314/082', NULL, NULL, NULL, 1, true, 'xml', 1, '{349,973,612,999}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 26, 'line_total', 'money', '460.00', 460.00, NULL, 'EUR', 1, true, 'xml', 1, '{351,1369,480,1397}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 27, 'allowance_total', 'money', '0.00', 0.00, NULL, 'EUR', 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 28, 'charge_total', 'money', '0.00', 0.00, NULL, 'EUR', 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 29, 'net_total', 'money', '460.00', 460.00, NULL, 'EUR', 1, true, 'xml', 1, '{351,1369,480,1397}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 30, 'tax_total', 'money', '70.60', 70.60, NULL, 'EUR', 1, true, 'xml', 1, '{587,1617,697,1645}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 31, 'gross_total', 'money', '530.60', 530.60, NULL, 'EUR', 1, true, 'xml', 1, '{388,1661,517,1690}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 32, 'due_total', 'money', '530.60', 530.60, NULL, 'EUR', 1, true, 'xml', 1, '{388,1661,517,1690}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 25, 'due_date', 'date', '2024-04-04', NULL, '2024-04-04', NULL, 1, true, 'xml', 1, '{626,1809,800,1834}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 24, 'payment_terms', 'text', 'Netto fällig am 04.04.2024', NULL, NULL, NULL, 1, true, 'xml', NULL, NULL);
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 23, 'bic', 'identifier', 'TESTDEF1XXX', NULL, NULL, NULL, 1, true, 'xml', 1, '{1232,2079,1387,2094}');
INSERT INTO recto.fields VALUES ('gpad6j06yrkr0bjpb54hez82fd', 22, 'iban', 'iban', 'DE83999900000000310003', NULL, NULL, NULL, 1, true, 'xml', 1, '{1247,2039,1507,2055}');
INSERT INTO recto.fields VALUES ('t1rh3tn8mz7hxzksv4tffr3f89', 0, 'party', 'name', 'Harbour Lane Analytics, Inc.', NULL, NULL, NULL, 0.881, false, 'text', 1, '{207,401,1450,478}');
INSERT INTO recto.fields VALUES ('t1rh3tn8mz7hxzksv4tffr3f89', 5, 'term', 'duration', '18 months', NULL, NULL, NULL, 0.833, false, 'text', 1, '{960,1261,1298,1293}');
INSERT INTO recto.fields VALUES ('t1rh3tn8mz7hxzksv4tffr3f89', 4, 'jurisdiction', 'text', 'Massachusetts', NULL, NULL, NULL, 0.776, false, 'text', 1, '{1076,1586,1312,1615}');
INSERT INTO recto.fields VALUES ('t1rh3tn8mz7hxzksv4tffr3f89', 3, 'effective_date', 'date', '2026-03-16', NULL, '2026-03-16', NULL, 0.739, false, 'text', 1, '{273,401,669,432}');
INSERT INTO recto.fields VALUES ('t1rh3tn8mz7hxzksv4tffr3f89', 2, 'party', 'name', 'Maria L. Santos', NULL, NULL, NULL, 0.867, false, 'text', 1, '{827,585,1071,609}');
INSERT INTO recto.fields VALUES ('t1rh3tn8mz7hxzksv4tffr3f89', 1, 'party', 'name', 'Northfield Paper Mills GmbH', NULL, NULL, NULL, 0.874, false, 'text', 1, '{207,493,1450,569}');
INSERT INTO recto.fields VALUES ('tkengnxgr57va48f9wh0s2j848', 6, 'tax', 'money', '8.50', 8.50, NULL, 'GBP', 0.937, false, 'ocr', 1, '{491,678,543,701}');
INSERT INTO recto.fields VALUES ('tkengnxgr57va48f9wh0s2j848', 5, 'net', 'money', '42.50', 42.50, NULL, 'GBP', 0.914, false, 'ocr', 1, '{478,646,543,669}');
INSERT INTO recto.fields VALUES ('tkengnxgr57va48f9wh0s2j848', 0, 'company', 'name', 'Thistledown Glenvarrie', NULL, NULL, NULL, 0.872, false, 'ocr', 1, '{213,121,331,182}');
INSERT INTO recto.fields VALUES ('tkengnxgr57va48f9wh0s2j848', 1, 'address', 'address', 'ZZ14 7QT', NULL, NULL, NULL, 0.755, false, 'ocr', 1, '{227,189,331,214}');
INSERT INTO recto.fields VALUES ('tkengnxgr57va48f9wh0s2j848', 2, 'date', 'date', '2025-09-17', NULL, '2025-09-17', NULL, 0.993, true, 'ocr', 1, '{319,288,464,315}');
INSERT INTO recto.fields VALUES ('tkengnxgr57va48f9wh0s2j848', 3, 'total', 'money', '51.00', 51.00, NULL, 'GBP', 0.993, true, 'ocr', 1, '{385,775,541,798}');
INSERT INTO recto.fields VALUES ('tkengnxgr57va48f9wh0s2j848', 4, 'currency', 'currency', 'GBP', NULL, NULL, NULL, 0.97, true, 'ocr', 1, '{385,775,541,798}');


--
-- Data for Name: headers; Type: TABLE DATA; Schema: recto; Owner: -
--

INSERT INTO recto.headers VALUES ('de3b4wzz6kye37bbg17fyphzax', 1, 'done', 'receipt', 'scan.pdf', 'folder', NULL, NULL, '6b86b273ff34fce19d6b804eff5a3f5747ada4eaa22f1d49c01e52ddb7875b4b', 10, 0, '2026-11-23 12:00:00+00', '2026-11-23 12:00:01+00', '2026-11-23 12:00:01+00', 'intake', NULL, NULL, 0, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, 0, 0);
INSERT INTO recto.headers VALUES ('thsnweh6brbexr1zb5rrq6tx0c', 1, 'done', 'receipt', 'scan.pdf', 'folder', NULL, NULL, 'd4735e3a265e16eee03f59718b9b5d03019c07d8b6c51f90da3a666eec13ab35', 10, 0, '2026-11-23 12:00:00+00', '2026-11-23 12:00:01+00', '2026-11-23 12:00:01+00', 'intake', NULL, NULL, 0, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, 0, 0);
INSERT INTO recto.headers VALUES ('4gnqqx70rx1peavfy2bf32yj49', 3, 'done', 'receipt', 'packaging/samples/receipt-cafe.pdf', 'folder', NULL, NULL, '242b7bf4e0c743672b6ff096f18bd222638dcc366ae22d16666f93d374437434', 10, 1, '2026-11-23 12:00:00+00', '2026-11-23 12:00:02+00', '2026-11-23 12:00:02+00', 'worker', NULL, 'review', 0.74, false, NULL, NULL, NULL, '2025-06-12', NULL, false, 'EUR', 18.00, 0.90, 18.90, 0, 17281);
INSERT INTO recto.headers VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 3, 'done', 'invoice', 'packaging/samples/invoice-scanned.pdf', 'folder', NULL, NULL, '5d1b17c027e2ea2efb5b318d09a3b0caae6c4e7cf76331d6eb7794d670636c20', 10, 1, '2026-11-23 12:00:00+00', '2026-11-23 12:00:02+00', '2026-11-23 12:00:02+00', 'worker', NULL, 'review', 0.6, false, 'TASKOLD GmbH', 'DE999000111', 'TRG0073126', '2025-02-10', NULL, false, 'EUR', 74.00, 14.06, 88.06, 0, 25069);
INSERT INTO recto.headers VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 3, 'done', 'invoice', 'packaging/samples/e-invoice-zugferd.pdf', 'folder', NULL, NULL, '6d16fc1f85c258d085ec039f928b7999852ef9e3f8ee2c1fa6b13fe70531bac7', 10, 2, '2026-11-23 12:00:00+00', '2026-11-23 12:00:02+00', '2026-11-23 12:00:02+00', 'worker', NULL, 'local', 1, false, 'Sprachpraxis Amsel', 'DE999000222', 'K25-64', '2025-04-07', '2025-05-26', false, 'EUR', 430.00, 0.00, 430.00, 0, 22581);
INSERT INTO recto.headers VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 3, 'done', 'identity', 'packaging/samples/passport-specimen.jpg', 'folder', NULL, NULL, '6ff5c875952227622951f244fe6faded424018cab2743784ca286744b8a3c4f3', 10, 1, '2026-11-23 12:00:00+00', '2026-11-23 12:00:02+00', '2026-11-23 12:00:02+00', 'worker', NULL, 'review', 0.9, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, 0, 12654);
INSERT INTO recto.headers VALUES ('gpad6j06yrkr0bjpb54hez82fd', 3, 'done', 'invoice', 'packaging/samples/e-invoice.pdf', 'folder', NULL, NULL, '8594d34806f627802e565949177d027b4ebede60843706cc21d025957966da11', 10, 1, '2026-11-23 12:00:00+00', '2026-11-23 12:00:02+00', '2026-11-23 12:00:02+00', 'worker', NULL, 'review', 1, false, 'Buntspecht Druck GmbH', 'DE999000222', 'RE-20240314/082', '2024-03-14', '2024-04-04', false, 'EUR', 460.00, 70.60, 530.60, 0, 449);
INSERT INTO recto.headers VALUES ('t1rh3tn8mz7hxzksv4tffr3f89', 3, 'done', 'contract', 'packaging/samples/consulting-agreement.pdf', 'folder', NULL, NULL, 'd07111eaa8a7cf1efe79d934f7e06f42556bae6e2d0a5134cb5eb9d8283277c0', 10, 2, '2026-11-23 12:00:00+00', '2026-11-23 12:00:02+00', '2026-11-23 12:00:02+00', 'worker', NULL, 'review', 0.739, false, NULL, NULL, NULL, NULL, NULL, false, NULL, NULL, NULL, NULL, 0, 23357);
INSERT INTO recto.headers VALUES ('tkengnxgr57va48f9wh0s2j848', 3, 'done', 'receipt', 'packaging/samples/receipt-restaurant.pdf', 'folder', NULL, NULL, 'd4dd5857b0c14fb5110f4f220c8a482208afb654879528e94bca22862f4777db', 10, 1, '2026-11-23 12:00:00+00', '2026-11-23 12:00:02+00', '2026-11-23 12:00:02+00', 'worker', NULL, 'review', 0.755, false, 'Thistledown Glenvarrie', NULL, NULL, '2025-09-17', NULL, false, 'GBP', 42.50, 8.50, 51.00, 0, 12903);


--
-- Data for Name: items; Type: TABLE DATA; Schema: recto; Owner: -
--

INSERT INTO recto.items VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 25, 1, 'line_items', 'Wanderfalk Basis M Laptophülle 15" dunkelgr dunkelgrün Versand', 1, 'C62', 88.06, NULL, 88.06, 19, '{"pos": "1", "unit": "C62", "quantity": "1", "tax_rate": "19", "article_no": "4410-7-0316", "line_total": "88.06", "unit_price": "88.06", "description": "Wanderfalk Basis M Laptophülle 15\" dunkelgr dunkelgrün Versand"}');
INSERT INTO recto.items VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 24, 1, 'taxes', NULL, NULL, NULL, NULL, 74.00, 14.06, 19, '{"rate": "19", "basis": "74.00", "amount": "14.06", "category": "S"}');
INSERT INTO recto.items VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 31, 2, 'line_items', 'Anfahrt', 10, 'H87', 9, NULL, 90.00, 0, '{"pos": "1", "unit": "H87", "quantity": "10", "tax_rate": "0", "line_total": "90.00", "unit_price": "9", "description": "Anfahrt"}');
INSERT INTO recto.items VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 30, 1, 'taxes', NULL, NULL, NULL, NULL, 430.00, 0.00, 0, '{"rate": "0", "basis": "430.00", "amount": "0.00", "category": "E", "exemption_reason": "Heilbehandlung, befreit gemäß § 4 UStG"}');
INSERT INTO recto.items VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 31, 1, 'line_items', 'Stimmtraining', 10, 'H87', 34, NULL, 340.00, 0, '{"pos": "0", "unit": "H87", "quantity": "10", "tax_rate": "0", "line_total": "340.00", "unit_price": "34", "description": "Stimmtraining"}');
INSERT INTO recto.items VALUES ('gpad6j06yrkr0bjpb54hez82fd', 34, 1, 'line_items', 'Entwurf (Stunde): Plakat für ein Sommerfest', 1, 'HUR', 140, NULL, 140.00, 7, '{"pos": "1", "unit": "HUR", "quantity": "1", "tax_rate": "7", "line_total": "140.00", "unit_price": "140", "description": "Entwurf (Stunde): Plakat für ein Sommerfest"}');
INSERT INTO recto.items VALUES ('gpad6j06yrkr0bjpb54hez82fd', 34, 2, 'line_items', 'Faltblatt: Farbig, ca. 120g', 400, 'C62', 0.65, NULL, 260.00, 19, '{"pos": "2", "unit": "C62", "quantity": "400", "tax_rate": "19", "line_total": "260.00", "unit_price": "0.65", "description": "Faltblatt: Farbig, ca. 120g"}');
INSERT INTO recto.items VALUES ('gpad6j06yrkr0bjpb54hez82fd', 34, 3, 'line_items', 'Weißer Kleister pro Liter', 200, 'LTR', 0.3, NULL, 60.00, 19, '{"pos": "3", "unit": "LTR", "quantity": "200", "tax_rate": "19", "line_total": "60.00", "unit_price": "0.3", "description": "Weißer Kleister pro Liter"}');
INSERT INTO recto.items VALUES ('gpad6j06yrkr0bjpb54hez82fd', 33, 2, 'taxes', NULL, NULL, NULL, NULL, 320.00, 60.80, 19, '{"rate": "19", "basis": "320.00", "amount": "60.80", "category": "S"}');
INSERT INTO recto.items VALUES ('gpad6j06yrkr0bjpb54hez82fd', 33, 1, 'taxes', NULL, NULL, NULL, NULL, 140.00, 9.80, 7, '{"rate": "7", "basis": "140.00", "amount": "9.80", "category": "S"}');


--
-- Data for Name: position; Type: TABLE DATA; Schema: recto; Owner: -
--

INSERT INTO recto."position" VALUES (true, 'c1', 'l1', 9, '2026-11-23 12:00:02+00', '2026-12-21 05:26:33.943437+00', NULL);


--
-- Data for Name: records; Type: TABLE DATA; Schema: recto; Owner: -
--

INSERT INTO recto.records VALUES ('de3b4wzz6kye37bbg17fyphzax', '{"by": "intake", "id": "de3b4wzz6kye37bbg17fyphzax", "name": "scan.pdf", "size": 10, "state": "done", "result": {"type": "receipt", "pages": 0, "route": "", "usage": {"cents": 0, "tokens_in": 0, "tokens_out": 0}, "fields": [{"name": "f0", "type": "number", "value": "1", "method": "", "source": "text", "accepted": false, "confidence": 0}], "warnings": null, "timings_ms": null, "type_revision": "", "type_confidence": 0}, "sha256": "6b86b273ff34fce19d6b804eff5a3f5747ada4eaa22f1d49c01e52ddb7875b4b", "channel": "folder", "priority": "norm", "revision": 1, "updated_at": "2026-11-23T12:00:01Z", "received_at": "2026-11-23T12:00:00Z"}');
INSERT INTO recto.records VALUES ('thsnweh6brbexr1zb5rrq6tx0c', '{"by": "intake", "id": "thsnweh6brbexr1zb5rrq6tx0c", "name": "scan.pdf", "size": 10, "state": "done", "result": {"type": "receipt", "pages": 0, "route": "", "usage": {"cents": 0, "tokens_in": 0, "tokens_out": 0}, "fields": [{"name": "f0", "type": "number", "value": "1", "method": "", "source": "text", "accepted": false, "confidence": 0}], "warnings": null, "timings_ms": null, "type_revision": "", "type_confidence": 0}, "sha256": "d4735e3a265e16eee03f59718b9b5d03019c07d8b6c51f90da3a666eec13ab35", "channel": "folder", "priority": "norm", "revision": 1, "updated_at": "2026-11-23T12:00:01Z", "received_at": "2026-11-23T12:00:00Z"}');
INSERT INTO recto.records VALUES ('4gnqqx70rx1peavfy2bf32yj49', '{"by": "worker", "id": "4gnqqx70rx1peavfy2bf32yj49", "name": "packaging/samples/receipt-cafe.pdf", "size": 10, "state": "done", "result": {"type": "receipt", "pages": 1, "route": "review", "usage": {"cents": 0, "tokens_in": 0, "tokens_out": 0}, "fields": [{"box": [153, 377, 461, 425], "raw": "Zeisigstieg 8\n04999 Lerchenau", "name": "address", "page": 1, "type": "address", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "Zeisigstieg 8, 04999 Lerchenau", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.855}, {"box": [185, 817, 338, 837], "raw": "12- 6-2025", "name": "date", "page": 1, "type": "date", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "2025-06-12", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": true, "confidence": 0.985}, {"box": [498, 656, 590, 704], "raw": "€18,90", "name": "total", "page": 1, "type": "money", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "18.90", "checks": ["found-on-page", "sum"], "method": "sum", "source": "ocr", "accepted": true, "currency": "EUR", "confidence": 0.984}, {"box": [498, 656, 590, 704], "raw": "€", "name": "currency", "page": 1, "type": "currency", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "EUR", "checks": ["found-on-page"], "method": "layout", "source": "ocr", "accepted": true, "confidence": 0.964}, {"box": [498, 696, 586, 723], "raw": "€18.00", "name": "net", "page": 1, "type": "money", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "18.00", "checks": ["found-on-page", "sum"], "method": "sum", "source": "ocr", "accepted": false, "currency": "EUR", "confidence": 0.74}, {"box": [513, 720, 590, 746], "raw": "€0,90", "name": "tax", "page": 1, "type": "money", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "0.90", "checks": ["found-on-page", "sum"], "method": "sum", "source": "ocr", "accepted": false, "currency": "EUR", "confidence": 0.909}, {"box": [26, 770, 334, 792], "raw": "BAR", "name": "payment_method", "page": 1, "type": "text", "value": "BAR", "checks": ["found-on-page"], "method": "layout", "source": "ocr", "accepted": false, "confidence": 0.759}], "models": ["reader@2", "det@sha256:f42c0fbd294d95ea", "rec@sha256:d42783c40c8c3be7", "spelling@sha256:5c8f0f70f4c3ad4a", "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad"], "warnings": ["page 1: 73 words of the text layer cannot be seen on the page and were left out"], "timings_ms": {"ocr": 14042, "open": 15, "total": 17281, "decode": 23, "fields": 186, "render": 1156, "symbols": 1844, "structured": 0}, "type_revision": "sha256:d3cb7b2457832755", "type_confidence": 0.96}, "sha256": "242b7bf4e0c743672b6ff096f18bd222638dcc366ae22d16666f93d374437434", "channel": "folder", "priority": "norm", "revision": 3, "updated_at": "2026-11-23T12:00:02Z", "received_at": "2026-11-23T12:00:00Z"}');
INSERT INTO recto.records VALUES ('bmdhfg17wbn2xytv666gk8xgsa', '{"by": "worker", "id": "bmdhfg17wbn2xytv666gk8xgsa", "name": "packaging/samples/invoice-scanned.pdf", "size": 10, "state": "done", "result": {"type": "invoice", "pages": 1, "route": "review", "usage": {"cents": 0, "tokens_in": 0, "tokens_out": 0}, "fields": [{"box": [361, 843, 479, 860], "raw": "TRG0073126", "name": "invoice_number", "page": 1, "type": "identifier", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "TRG0073126", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.965}, {"box": [168, 783, 295, 814], "raw": "Rechnung", "name": "type_code", "page": 1, "type": "identifier", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "380", "checks": ["found-on-page", "pattern"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.875}, {"box": [363, 916, 463, 932], "raw": "10.02.2025", "name": "invoice_date", "page": 1, "type": "date", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "2025-02-10", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.972}, {"box": [166, 420, 620, 437], "raw": "TASKOLD GmbH", "name": "seller_name", "page": 1, "type": "name", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "TASKOLD GmbH", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.859}, {"box": [166, 420, 620, 437], "raw": "Gerberstraße 7", "name": "seller_street", "page": 1, "type": "text", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "Gerberstraße 7", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.842}, {"box": [166, 420, 620, 437], "raw": "14999", "name": "seller_postcode", "page": 1, "type": "identifier", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "14999", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.881}, {"box": [166, 420, 620, 437], "raw": "Wiesenmark", "name": "seller_city", "page": 1, "type": "text", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "Wiesenmark", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.882}, {"box": [190, 2249, 288, 2264], "raw": "Deutschland", "name": "seller_country", "page": 1, "type": "country", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "DE", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.905}, {"box": [863, 2219, 972, 2234], "raw": "DE999000111", "name": "seller_vat_id", "page": 1, "type": "vat_id", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "DE999000111", "checks": ["found-on-page", "vat"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.965}, {"box": [909, 2241, 1033, 2259], "raw": "099/100/00417", "name": "seller_tax_no", "page": 1, "type": "identifier", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "099/100/00417", "checks": ["found-on-page", "pattern"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.905}, {"box": [166, 496, 272, 513], "raw": "Erik Muster", "name": "buyer_name", "page": 1, "type": "name", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "Erik Muster", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.953}, {"box": [168, 564, 258, 581], "raw": "30051284", "name": "buyer_street", "page": 1, "type": "text", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "30051284", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.882, "alternatives": [{"value": "Gerberstraße 7", "confidence": 0.159}]}, {"box": [168, 596, 313, 618], "raw": "20999", "name": "buyer_postcode", "page": 1, "type": "identifier", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "20999", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.975}, {"box": [168, 596, 313, 618], "raw": "Hafenau", "name": "buyer_city", "page": 1, "type": "text", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "Hafenau", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.975}, {"box": [169, 630, 279, 648], "raw": "Deutschland", "name": "buyer_country", "page": 1, "type": "country", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "DE", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.963}, {"box": [797, 839, 897, 857], "raw": "200417560", "name": "order_reference", "page": 1, "type": "identifier", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "200417560", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.723}, {"box": [1243, 836, 1344, 854], "raw": "10.02.2025", "name": "delivery_date", "page": 1, "type": "date", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "2025-02-10", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.968}, {"box": [1080, 1308, 1118, 1323], "raw": "EUR", "name": "currency", "page": 1, "type": "currency", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "EUR", "checks": ["found-on-page"], "method": "layout", "source": "ocr", "accepted": false, "confidence": 0.986}, {"box": [1226, 2214, 1470, 2231], "raw": "DE40 9999 0000 0000 3100 01", "name": "iban", "page": 1, "type": "iban", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "DE40999900000000310001", "checks": ["found-on-page", "iban"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.931}, {"box": [1213, 2240, 1329, 2255], "raw": "TESTDEB1AAA", "name": "bic", "page": 1, "type": "identifier", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "TESTDEB1AAA", "checks": ["found-on-page", "pattern"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.877}, {"box": [1493, 1423, 1545, 1443], "raw": "74,00", "name": "net_total", "page": 1, "type": "money", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "74.00", "checks": ["found-on-page", "sum"], "method": "sum", "source": "ocr", "accepted": false, "currency": "EUR", "confidence": 0.943}, {"box": [1494, 1384, 1544, 1403], "raw": "14,06", "name": "tax_total", "page": 1, "type": "money", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "14.06", "checks": ["found-on-page", "sum"], "method": "sum", "source": "ocr", "accepted": false, "currency": "EUR", "confidence": 0.912}, {"box": [1482, 1302, 1543, 1322], "raw": "88,06", "name": "gross_total", "page": 1, "type": "money", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "88.06", "checks": ["found-on-page", "sum"], "method": "sum", "source": "ocr", "accepted": false, "currency": "EUR", "confidence": 0.981}, {"box": [1482, 1302, 1543, 1322], "raw": "88,06", "name": "due_total", "page": 1, "type": "money", "model": "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3", "value": "88.06", "checks": ["derived", "sum"], "method": "derived", "source": "ocr", "accepted": false, "currency": "EUR", "confidence": 0.97}, {"box": [1007, 1384, 1545, 1443], "name": "taxes", "page": 1, "rows": [[{"box": [1007, 1389, 1044, 1406], "raw": "19%", "name": "rate", "page": 1, "type": "percent", "value": "19", "method": "sum", "source": "ocr", "accepted": false, "confidence": 0.8}, {"box": [1493, 1423, 1545, 1443], "raw": "74,00", "name": "basis", "page": 1, "type": "money", "value": "74.00", "method": "sum", "source": "ocr", "accepted": false, "currency": "EUR", "confidence": 0.8}, {"box": [1494, 1384, 1544, 1403], "raw": "14,06", "name": "amount", "page": 1, "type": "money", "value": "14.06", "method": "sum", "source": "ocr", "accepted": false, "currency": "EUR", "confidence": 0.8}, {"box": [1007, 1389, 1044, 1406], "raw": "19%", "name": "category", "page": 1, "type": "identifier", "value": "S", "method": "derived", "source": "ocr", "accepted": false, "confidence": 0.6}]], "type": "table", "value": "", "method": "sum", "source": "ocr", "accepted": false, "confidence": 0.8}, {"box": [235, 1171, 1537, 1263], "name": "line_items", "page": 1, "rows": [[{"box": [235, 1184, 244, 1199], "raw": "1", "name": "pos", "page": 1, "type": "identifier", "value": "1", "method": "table", "source": "ocr", "accepted": false, "confidence": 0.6}, {"box": [383, 1181, 497, 1198], "raw": "4410-7-0316", "name": "article_no", "page": 1, "type": "identifier", "value": "4410-7-0316", "method": "table", "source": "ocr", "accepted": false, "confidence": 0.6}, {"box": [508, 1177, 962, 1262], "raw": "Wanderfalk Basis M Laptophülle 15\" dunkelgr dunkelgrün Versand", "name": "description", "page": 1, "type": "text", "value": "Wanderfalk Basis M Laptophülle 15\" dunkelgr dunkelgrün Versand", "method": "table", "source": "ocr", "accepted": false, "confidence": 0.6}, {"box": [1085, 1177, 1094, 1193], "raw": "1", "name": "quantity", "page": 1, "type": "number", "value": "1", "method": "table", "source": "ocr", "accepted": false, "confidence": 0.8}, {"box": [235, 1171, 1537, 1263], "name": "unit", "page": 1, "type": "text", "value": "C62", "method": "derived", "source": "ocr", "accepted": false, "confidence": 0.4}, {"box": [1233, 1175, 1295, 1195], "raw": "88,06", "name": "unit_price", "page": 1, "type": "number", "value": "88.06", "method": "table", "source": "ocr", "accepted": false, "confidence": 0.8}, {"box": [1007, 1389, 1044, 1406], "raw": "19%", "name": "tax_rate", "page": 1, "type": "percent", "value": "19", "method": "derived", "source": "ocr", "accepted": false, "confidence": 0.4}, {"box": [1476, 1171, 1537, 1191], "raw": "88,06", "name": "line_total", "page": 1, "type": "money", "value": "88.06", "checks": ["product"], "method": "table", "source": "ocr", "accepted": false, "currency": "EUR", "confidence": 0.8}]], "type": "table", "value": "", "method": "table", "source": "ocr", "accepted": false, "confidence": 0.6}], "models": ["reader@2", "det@sha256:f42c0fbd294d95ea", "rec@sha256:d42783c40c8c3be7", "spelling@sha256:5c8f0f70f4c3ad4a", "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3"], "warnings": ["page 1: 118 words of the text layer cannot be seen on the page and were left out"], "timings_ms": {"ocr": 15734, "open": 17, "total": 25069, "decode": 50, "fields": 643, "render": 2054, "symbols": 6566, "structured": 0}, "type_revision": "sha256:4aabfa139c8dc206", "type_confidence": 1}, "sha256": "5d1b17c027e2ea2efb5b318d09a3b0caae6c4e7cf76331d6eb7794d670636c20", "channel": "folder", "priority": "norm", "revision": 3, "updated_at": "2026-11-23T12:00:02Z", "received_at": "2026-11-23T12:00:00Z"}');
INSERT INTO recto.records VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', '{"by": "worker", "id": "dmbfr7w5r9cd11fc0efs52vsk6", "name": "packaging/samples/e-invoice-zugferd.pdf", "size": 10, "state": "done", "result": {"type": "invoice", "pages": 2, "route": "local", "usage": {"cents": 0, "tokens_in": 0, "tokens_out": 0}, "fields": [{"box": [456, 448, 524, 465], "raw": "K25-64", "name": "invoice_number", "page": 1, "type": "identifier", "value": "K25-64", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [354, 446, 404, 468], "raw": "380", "name": "type_code", "page": 1, "type": "identifier", "value": "380", "checks": ["found-on-page", "pattern"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [601, 448, 711, 465], "raw": "20250407", "name": "invoice_date", "page": 1, "type": "date", "value": "2025-04-07", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [848, 654, 999, 672], "raw": "Sprachpraxis Amsel", "name": "seller_name", "page": 1, "type": "name", "value": "Sprachpraxis Amsel", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [849, 726, 981, 741], "raw": "Amselstraße 4", "name": "seller_street", "page": 1, "type": "text", "value": "Amselstraße 4", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [875, 775, 924, 789], "raw": "54999", "name": "seller_postcode", "page": 1, "type": "text", "value": "54999", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [931, 774, 1033, 793], "raw": "Finkenstadt", "name": "seller_city", "page": 1, "type": "text", "value": "Finkenstadt", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "DE", "name": "seller_country", "type": "country", "value": "DE", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "Amselstraße 4, 54999 Finkenstadt", "name": "seller_address", "type": "address", "value": "Amselstraße 4, 54999 Finkenstadt", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [849, 883, 961, 897], "raw": "DE999000222", "name": "seller_vat_id", "page": 1, "type": "vat_id", "value": "DE999000222", "checks": ["found-on-page", "vat"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [847, 690, 947, 708], "raw": "Alma Amsel", "name": "seller_contact", "page": 1, "type": "name", "value": "Alma Amsel", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [848, 811, 969, 825], "raw": "03023125017", "name": "seller_phone", "page": 1, "type": "phone", "value": "03023125017", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [847, 846, 1120, 864], "raw": "alma.amsel@praxis.example", "name": "seller_email", "page": 1, "type": "email", "value": "alma.amsel@praxis.example", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [848, 1047, 978, 1062], "raw": "Henrike Möwe", "name": "buyer_name", "page": 1, "type": "name", "value": "Henrike Möwe", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [849, 1083, 1011, 1101], "raw": "Uferstraße 31", "name": "buyer_street", "page": 1, "type": "text", "value": "Uferstraße 31", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [875, 775, 924, 789], "raw": "54999", "name": "buyer_postcode", "page": 1, "type": "text", "value": "54999", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [931, 774, 1033, 793], "raw": "Finkenstadt", "name": "buyer_city", "page": 1, "type": "text", "value": "Finkenstadt", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "DE", "name": "buyer_country", "type": "country", "value": "DE", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "Uferstraße 31, 54999 Finkenstadt", "name": "buyer_address", "type": "address", "value": "Uferstraße 31, 54999 Finkenstadt", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "EUR", "name": "currency", "type": "currency", "value": "EUR", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "30", "name": "payment_means_code", "type": "identifier", "value": "30", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [848, 1078, 1027, 1089], "raw": "DE13999900000000310002", "name": "iban", "page": 2, "type": "iban", "value": "DE13999900000000310002", "checks": ["check-digits", "found-on-page", "iban"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [847, 690, 947, 708], "raw": "Alma Amsel", "name": "account_name", "page": 1, "type": "name", "value": "Alma Amsel", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "Wir bitten um Überweisung bis 26.05.2025 auf unser Praxiskonto.", "name": "payment_terms", "type": "text", "value": "Wir bitten um Überweisung bis 26.05.2025 auf unser Praxiskonto.", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [520, 834, 592, 845], "raw": "20250526", "name": "due_date", "page": 2, "type": "date", "value": "2025-05-26", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [1436, 632, 1481, 646], "raw": "430.00", "name": "line_total", "page": 2, "type": "money", "value": "430.00", "checks": ["lines=line_total", "lines-allowances+charges=net", "found-on-page", "sum"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"box": [1436, 632, 1481, 646], "raw": "430.00", "name": "net_total", "page": 2, "type": "money", "value": "430.00", "checks": ["lines-allowances+charges=net", "net+tax=gross", "found-on-page", "sum"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"raw": "0", "name": "tax_total", "type": "money", "value": "0.00", "checks": ["taxes=tax_total", "net+tax=gross", "sum"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"box": [1436, 632, 1481, 646], "raw": "430.00", "name": "gross_total", "page": 2, "type": "money", "value": "430.00", "checks": ["net+tax=gross", "gross-prepaid=due", "found-on-page", "sum"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"box": [1436, 632, 1481, 646], "raw": "430.00", "name": "due_total", "page": 2, "type": "money", "value": "430.00", "checks": ["gross-prepaid=due", "found-on-page", "sum"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"name": "taxes", "rows": [[{"raw": "0", "name": "rate", "type": "percent", "value": "0", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "430.00", "name": "basis", "type": "money", "value": "430.00", "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"raw": "0", "name": "amount", "type": "money", "value": "0.00", "checks": ["basis*rate=amount"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"raw": "E", "name": "category", "type": "identifier", "value": "E", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "Heilbehandlung, befreit gemäß § 4 UStG", "name": "exemption_reason", "type": "text", "value": "Heilbehandlung, befreit gemäß § 4 UStG", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}]], "type": "table", "value": "", "checks": ["taxes=tax_total"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"name": "line_items", "rows": [[{"raw": "0", "name": "pos", "type": "text", "value": "0", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [517, 1362, 612, 1377], "raw": "Stimmtraining", "name": "description", "page": 1, "type": "text", "value": "Stimmtraining", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [990, 1363, 1005, 1374], "raw": "10", "name": "quantity", "page": 1, "type": "number", "value": "10", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "H87", "name": "unit", "type": "text", "value": "H87", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [803, 1363, 839, 1377], "raw": "34.00", "name": "unit_price", "page": 1, "type": "number", "value": "34", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"raw": "0", "name": "tax_rate", "type": "percent", "value": "0", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [1450, 1363, 1494, 1377], "raw": "340.00", "name": "line_total", "page": 1, "type": "money", "value": "340.00", "checks": ["quantity*price=line_total", "found-on-page", "product"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}], [{"raw": "1", "name": "pos", "type": "text", "value": "1", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [517, 1512, 594, 1524], "raw": "Anfahrt", "name": "description", "page": 1, "type": "text", "value": "Anfahrt", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [990, 1513, 1005, 1524], "raw": "10", "name": "quantity", "page": 1, "type": "number", "value": "10", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "H87", "name": "unit", "type": "text", "value": "H87", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [804, 1513, 839, 1526], "raw": "9.00", "name": "unit_price", "page": 1, "type": "number", "value": "9", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"raw": "0", "name": "tax_rate", "type": "percent", "value": "0", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [1450, 1513, 1494, 1526], "raw": "90.00", "name": "line_total", "page": 1, "type": "money", "value": "90.00", "checks": ["quantity*price=line_total", "found-on-page", "product"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}]], "type": "table", "value": "", "checks": ["lines=line_total"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}], "models": ["reader@2", "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3"], "warnings": [], "timings_ms": {"open": 3771, "total": 22581, "decode": 3150, "fields": 42, "render": 1273, "symbols": 14343, "structured": 0}, "type_revision": "sha256:4aabfa139c8dc206", "type_confidence": 1}, "sha256": "6d16fc1f85c258d085ec039f928b7999852ef9e3f8ee2c1fa6b13fe70531bac7", "channel": "folder", "priority": "norm", "revision": 3, "updated_at": "2026-11-23T12:00:02Z", "received_at": "2026-11-23T12:00:00Z"}');
INSERT INTO recto.records VALUES ('dztwgxcn48kp4aahy92fwvxdxn', '{"by": "worker", "id": "dztwgxcn48kp4aahy92fwvxdxn", "name": "packaging/samples/passport-specimen.jpg", "size": 10, "state": "done", "result": {"type": "identity", "pages": 1, "route": "review", "usage": {"cents": 0, "tokens_in": 0, "tokens_out": 0}, "fields": [{"box": [60, 417, 90, 435], "raw": "P<", "name": "document_type", "page": 1, "type": "identifier", "value": "P", "method": "checksum", "source": "mrz", "accepted": false, "confidence": 0.95}, {"box": [89, 417, 135, 435], "raw": "UTO", "name": "country", "page": 1, "type": "identifier", "value": "UTO", "method": "checksum", "source": "mrz", "accepted": false, "confidence": 0.97}, {"box": [61, 452, 196, 470], "raw": "K204716D5", "name": "number", "page": 1, "type": "identifier", "value": "K204716D5", "checks": ["check-digit"], "method": "checksum", "source": "mrz", "accepted": true, "confidence": 0.995}, {"box": [210, 452, 256, 470], "raw": "UT0", "name": "nationality", "page": 1, "type": "identifier", "value": "UTO", "method": "checksum", "source": "mrz", "accepted": false, "confidence": 0.97}, {"box": [255, 452, 346, 470], "raw": "830527", "name": "birth_date", "page": 1, "type": "date", "value": "1983-05-27", "checks": ["check-digit"], "method": "checksum", "source": "mrz", "accepted": true, "confidence": 0.995}, {"box": [360, 452, 376, 470], "raw": "F", "name": "sex", "page": 1, "type": "text", "value": "F", "method": "checksum", "source": "mrz", "accepted": false, "confidence": 0.97}, {"box": [375, 452, 466, 470], "raw": "210930", "name": "expiry_date", "page": 1, "type": "date", "value": "2021-09-30", "checks": ["check-digit"], "method": "checksum", "source": "mrz", "accepted": true, "confidence": 0.995}, {"box": [480, 452, 691, 470], "raw": "QA730519C", "name": "personal_number", "page": 1, "type": "identifier", "value": "QA730519C", "checks": ["check-digit"], "method": "checksum", "source": "mrz", "accepted": true, "confidence": 0.995}, {"box": [134, 417, 255, 435], "raw": "LINDVALL", "name": "surname", "page": 1, "type": "name", "value": "LINDVALL", "method": "checksum", "source": "mrz", "accepted": false, "confidence": 0.95}, {"box": [284, 417, 435, 435], "raw": "EDDA<SOFIE", "name": "given_names", "page": 1, "type": "name", "value": "EDDA SOFIE", "method": "checksum", "source": "mrz", "accepted": false, "confidence": 0.95}, {"box": [60, 417, 719, 435], "name": "mrz_format", "page": 1, "type": "identifier", "value": "TD3", "method": "checksum", "source": "mrz", "accepted": false, "confidence": 0.95}, {"box": [60, 417, 720, 470], "raw": "P<UTOLINDVALL<<EDDA<SOFIE<<<<<<<<<<<<<<<<<<<\nK204716D52UT08305273F2109309QA730519C<<<<<18", "name": "mrz", "page": 1, "type": "text", "value": "P<UTOLINDVALL<<EDDA<SOFIE<<<<<<<<<<<<<<<<<<<\nK204716D52UTO8305273F2109309QA730519C<<<<<18", "checks": ["composite-check-digit"], "method": "checksum", "source": "mrz", "accepted": false, "confidence": 0.9}], "models": ["reader@2", "det@sha256:f42c0fbd294d95ea", "rec@sha256:d42783c40c8c3be7", "spelling@sha256:5c8f0f70f4c3ad4a"], "warnings": [], "timings_ms": {"ocr": 10644, "open": 0, "total": 12654, "decode": 140, "fields": 117, "render": 0, "symbols": 1712, "structured": 0}, "type_revision": "sha256:aa0c844993ea6797", "type_confidence": 0.99}, "sha256": "6ff5c875952227622951f244fe6faded424018cab2743784ca286744b8a3c4f3", "channel": "folder", "priority": "norm", "revision": 3, "updated_at": "2026-11-23T12:00:02Z", "received_at": "2026-11-23T12:00:00Z"}');
INSERT INTO recto.records VALUES ('gpad6j06yrkr0bjpb54hez82fd', '{"by": "worker", "id": "gpad6j06yrkr0bjpb54hez82fd", "name": "packaging/samples/e-invoice.pdf", "size": 10, "state": "done", "result": {"type": "invoice", "pages": 1, "route": "review", "usage": {"cents": 0, "tokens_in": 0, "tokens_out": 0}, "fields": [{"box": [349, 973, 612, 999], "raw": "RE-20240314/082", "name": "invoice_number", "page": 1, "type": "identifier", "value": "RE-20240314/082", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "380", "name": "type_code", "type": "identifier", "value": "380", "checks": ["pattern"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [687, 974, 848, 999], "raw": "20240314", "name": "invoice_date", "page": 1, "type": "date", "value": "2024-03-14", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [1254, 344, 1439, 368], "raw": "Buntspecht Druck GmbH", "name": "seller_name", "page": 1, "type": "name", "value": "Buntspecht Druck GmbH", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [1254, 388, 1328, 404], "raw": "Anger 5", "name": "seller_street", "page": 1, "type": "text", "value": "Anger 5", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [558, 436, 603, 449], "raw": "54999", "name": "seller_postcode", "page": 1, "type": "text", "value": "54999", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [608, 436, 700, 449], "raw": "Spechthausen", "name": "seller_city", "page": 1, "type": "text", "value": "Spechthausen", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "DE", "name": "seller_country", "type": "country", "value": "DE", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [450, 436, 700, 449], "raw": "Anger 5, 54999 Spechthausen", "name": "seller_address", "page": 1, "type": "address", "value": "Anger 5, 54999 Spechthausen", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "99/204/0731/6", "name": "seller_tax_no", "type": "identifier", "value": "99/204/0731/6", "checks": ["pattern"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [1266, 2000, 1398, 2016], "raw": "DE999000222", "name": "seller_vat_id", "page": 1, "type": "vat_id", "value": "DE999000222", "checks": ["found-on-page", "vat"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [198, 474, 409, 503], "raw": "Konrad Kiebitz", "name": "buyer_name", "page": 1, "type": "name", "value": "Konrad Kiebitz", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [199, 553, 364, 578], "raw": "Moorstr. 17", "name": "buyer_street", "page": 1, "type": "text", "value": "Moorstr. 17", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "88999", "name": "buyer_postcode", "type": "text", "value": "88999", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "Riedwinkel", "name": "buyer_city", "type": "text", "value": "Riedwinkel", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "DE", "name": "buyer_country", "type": "country", "value": "DE", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "Moorstr. 17, 88999 Riedwinkel", "name": "buyer_address", "type": "address", "value": "Moorstr. 17, 88999 Riedwinkel", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "DE999000333", "name": "buyer_vat_id", "type": "vat_id", "value": "DE999000333", "method": "xml", "source": "xml", "accepted": false, "confidence": 1, "failed_checks": ["vat"]}, {"box": [404, 1011, 566, 1036], "raw": "20240313", "name": "delivery_date", "page": 1, "type": "date", "value": "2024-03-13", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "EUR", "name": "currency", "type": "currency", "value": "EUR", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [349, 973, 612, 999], "raw": "RE-20240314/082", "name": "payment_reference", "page": 1, "type": "text", "value": "RE-20240314/082", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "42", "name": "payment_means_code", "type": "identifier", "value": "42", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [1247, 2039, 1507, 2055], "raw": "DE83 9999 0000 0000 3100 03", "name": "iban", "page": 1, "type": "iban", "value": "DE83999900000000310003", "checks": ["check-digits", "found-on-page", "iban"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [1232, 2079, 1387, 2094], "raw": "TESTDEF1XXX", "name": "bic", "page": 1, "type": "identifier", "value": "TESTDEF1XXX", "checks": ["found-on-page", "pattern"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "Netto fällig am 04.04.2024", "name": "payment_terms", "type": "text", "value": "Netto fällig am 04.04.2024", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [626, 1809, 800, 1834], "raw": "20240404", "name": "due_date", "page": 1, "type": "date", "value": "2024-04-04", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [351, 1369, 480, 1397], "raw": "460.00", "name": "line_total", "page": 1, "type": "money", "value": "460.00", "checks": ["lines=line_total", "lines-allowances+charges=net", "found-on-page", "sum"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"raw": "0.00", "name": "allowance_total", "type": "money", "value": "0.00", "checks": ["sum"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"raw": "0.00", "name": "charge_total", "type": "money", "value": "0.00", "checks": ["sum"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"box": [351, 1369, 480, 1397], "raw": "460.00", "name": "net_total", "page": 1, "type": "money", "value": "460.00", "checks": ["lines-allowances+charges=net", "net+tax=gross", "found-on-page", "sum"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"box": [587, 1617, 697, 1645], "raw": "70.60", "name": "tax_total", "page": 1, "type": "money", "value": "70.60", "checks": ["taxes=tax_total", "net+tax=gross", "found-on-page", "sum"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"box": [388, 1661, 517, 1690], "raw": "530.60", "name": "gross_total", "page": 1, "type": "money", "value": "530.60", "checks": ["net+tax=gross", "gross-prepaid=due", "found-on-page", "sum"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"box": [388, 1661, 517, 1690], "raw": "530.60", "name": "due_total", "page": 1, "type": "money", "value": "530.60", "checks": ["gross-prepaid=due", "found-on-page", "sum"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"name": "taxes", "rows": [[{"raw": "7.00", "name": "rate", "type": "percent", "value": "7", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "140.00", "name": "basis", "type": "money", "value": "140.00", "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"raw": "9.80", "name": "amount", "type": "money", "value": "9.80", "checks": ["basis*rate=amount"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"raw": "S", "name": "category", "type": "identifier", "value": "S", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}], [{"raw": "19.00", "name": "rate", "type": "percent", "value": "19", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "320.00", "name": "basis", "type": "money", "value": "320.00", "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"raw": "60.80", "name": "amount", "type": "money", "value": "60.80", "checks": ["basis*rate=amount"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"raw": "S", "name": "category", "type": "identifier", "value": "S", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}]], "type": "table", "value": "", "checks": ["taxes=tax_total"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"name": "line_items", "rows": [[{"raw": "1", "name": "pos", "type": "text", "value": "1", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "Entwurf (Stunde): Plakat für ein Sommerfest", "name": "description", "type": "text", "value": "Entwurf (Stunde): Plakat für ein Sommerfest", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "1.0000", "name": "quantity", "type": "number", "value": "1", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "HUR", "name": "unit", "type": "text", "value": "HUR", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "140.0000", "name": "unit_price", "type": "number", "value": "140", "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"raw": "7.00", "name": "tax_rate", "type": "percent", "value": "7", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "140.00", "name": "line_total", "type": "money", "value": "140.00", "checks": ["quantity*price=line_total", "product"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}], [{"raw": "2", "name": "pos", "type": "text", "value": "2", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [335, 1270, 725, 1300], "raw": "Faltblatt: Farbig, ca. 120g", "name": "description", "page": 1, "type": "text", "value": "Faltblatt: Farbig, ca. 120g", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [166, 1271, 267, 1300], "raw": "400.0000", "name": "quantity", "page": 1, "type": "number", "value": "400", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "C62", "name": "unit", "type": "text", "value": "C62", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [962, 1271, 1054, 1300], "raw": "0.6500", "name": "unit_price", "page": 1, "type": "number", "value": "0.65", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"box": [809, 1271, 873, 1296], "raw": "19.00", "name": "tax_rate", "page": 1, "type": "percent", "value": "19", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [1170, 1271, 1299, 1300], "raw": "260.00", "name": "line_total", "page": 1, "type": "money", "value": "260.00", "checks": ["quantity*price=line_total", "found-on-page", "product"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}], [{"raw": "3", "name": "pos", "type": "text", "value": "3", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [335, 1323, 625, 1355], "raw": "Weißer Kleister pro Liter", "name": "description", "page": 1, "type": "text", "value": "Weißer Kleister pro Liter", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [167, 1324, 267, 1352], "raw": "200.0000", "name": "quantity", "page": 1, "type": "number", "value": "200", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"raw": "LTR", "name": "unit", "type": "text", "value": "LTR", "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [962, 1324, 1054, 1352], "raw": "0.3000", "name": "unit_price", "page": 1, "type": "number", "value": "0.3", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}, {"box": [809, 1324, 873, 1348], "raw": "19.00", "name": "tax_rate", "page": 1, "type": "percent", "value": "19", "checks": ["found-on-page"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}, {"box": [1170, 1324, 1280, 1352], "raw": "60.00", "name": "line_total", "page": 1, "type": "money", "value": "60.00", "checks": ["quantity*price=line_total", "found-on-page", "product"], "method": "xml", "source": "xml", "accepted": true, "currency": "EUR", "confidence": 1}]], "type": "table", "value": "", "checks": ["lines=line_total"], "method": "xml", "source": "xml", "accepted": true, "confidence": 1}], "models": ["reader@2", "fields-invoice@sha256:e6040ce8667acbab41517f3ad656599dd1da8f0329f4bda974fd3e68809a00a3"], "warnings": [], "timings_ms": {"open": 7, "total": 449, "decode": 178, "fields": 11, "render": 232, "symbols": 0, "structured": 19}, "type_revision": "sha256:4aabfa139c8dc206", "type_confidence": 1}, "sha256": "8594d34806f627802e565949177d027b4ebede60843706cc21d025957966da11", "channel": "folder", "priority": "norm", "revision": 3, "updated_at": "2026-11-23T12:00:02Z", "received_at": "2026-11-23T12:00:00Z"}');
INSERT INTO recto.records VALUES ('t1rh3tn8mz7hxzksv4tffr3f89', '{"by": "worker", "id": "t1rh3tn8mz7hxzksv4tffr3f89", "name": "packaging/samples/consulting-agreement.pdf", "size": 10, "state": "done", "result": {"type": "contract", "pages": 2, "route": "review", "usage": {"cents": 0, "tokens_in": 0, "tokens_out": 0}, "fields": [{"box": [207, 401, 1450, 478], "raw": "Harbour Lane Analytics, Inc.", "name": "party", "page": 1, "type": "name", "value": "Harbour Lane Analytics, Inc.", "checks": ["found-on-page"], "method": "label", "source": "text", "accepted": false, "confidence": 0.881}, {"box": [207, 493, 1450, 569], "raw": "Northfield Paper Mills GmbH", "name": "party", "page": 1, "type": "name", "value": "Northfield Paper Mills GmbH", "checks": ["found-on-page"], "method": "label", "source": "text", "accepted": false, "confidence": 0.874}, {"box": [827, 585, 1071, 609], "raw": "Maria L. Santos", "name": "party", "page": 1, "type": "name", "value": "Maria L. Santos", "checks": ["found-on-page"], "method": "label", "source": "text", "accepted": false, "confidence": 0.867}, {"box": [273, 401, 669, 432], "raw": "16th day of March, 2026", "name": "effective_date", "page": 1, "type": "date", "value": "2026-03-16", "checks": ["found-on-page"], "method": "label", "source": "text", "accepted": false, "confidence": 0.739, "alternatives": [{"value": "2025-11-03", "confidence": 0.316}]}, {"box": [1076, 1586, 1312, 1615], "raw": "Massachusetts", "name": "jurisdiction", "page": 1, "type": "text", "value": "Massachusetts", "checks": ["found-on-page"], "method": "label", "source": "text", "accepted": false, "confidence": 0.776}, {"box": [960, 1261, 1298, 1293], "raw": "eighteen (18) months", "name": "term", "page": 1, "type": "duration", "value": "18 months", "checks": ["found-on-page"], "method": "label", "source": "text", "accepted": false, "confidence": 0.833}], "models": ["reader@2"], "warnings": [], "timings_ms": {"open": 3887, "total": 23357, "decode": 926, "fields": 663, "render": 1099, "symbols": 16774, "structured": 0}, "type_revision": "sha256:3a079430524d93ef", "type_confidence": 1}, "sha256": "d07111eaa8a7cf1efe79d934f7e06f42556bae6e2d0a5134cb5eb9d8283277c0", "channel": "folder", "priority": "norm", "revision": 3, "updated_at": "2026-11-23T12:00:02Z", "received_at": "2026-11-23T12:00:00Z"}');
INSERT INTO recto.records VALUES ('tkengnxgr57va48f9wh0s2j848', '{"by": "worker", "id": "tkengnxgr57va48f9wh0s2j848", "name": "packaging/samples/receipt-restaurant.pdf", "size": 10, "state": "done", "result": {"type": "receipt", "pages": 1, "route": "review", "usage": {"cents": 0, "tokens_in": 0, "tokens_out": 0}, "fields": [{"box": [213, 121, 331, 182], "raw": "Thistledown Glenvarrie", "name": "company", "page": 1, "type": "name", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "Thistledown Glenvarrie", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.872}, {"box": [227, 189, 331, 214], "raw": "ZZ14 7QT", "name": "address", "page": 1, "type": "address", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "ZZ14 7QT", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": false, "confidence": 0.755, "alternatives": [{"value": "Glenvarrie, ZZ14 7QT", "confidence": 0.16}]}, {"box": [319, 288, 464, 315], "raw": "17 Sep 2025", "name": "date", "page": 1, "type": "date", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "2025-09-17", "checks": ["found-on-page"], "method": "scorer", "source": "ocr", "accepted": true, "confidence": 0.993}, {"box": [385, 775, 541, 798], "raw": "£51.00", "name": "total", "page": 1, "type": "money", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "51.00", "checks": ["found-on-page", "sum"], "method": "sum", "source": "ocr", "accepted": true, "currency": "GBP", "confidence": 0.993}, {"box": [385, 775, 541, 798], "raw": "£", "name": "currency", "page": 1, "type": "currency", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "GBP", "checks": ["found-on-page"], "method": "layout", "source": "ocr", "accepted": true, "confidence": 0.97}, {"box": [478, 646, 543, 669], "raw": "42.50", "name": "net", "page": 1, "type": "money", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "42.50", "checks": ["found-on-page", "sum"], "method": "sum", "source": "ocr", "accepted": false, "currency": "GBP", "confidence": 0.914}, {"box": [491, 678, 543, 701], "raw": "8.50", "name": "tax", "page": 1, "type": "money", "model": "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad", "value": "8.50", "checks": ["found-on-page", "sum"], "method": "sum", "source": "ocr", "accepted": false, "currency": "GBP", "confidence": 0.937, "alternatives": [{"value": "410268.00", "confidence": 0.175}]}], "models": ["reader@2", "det@sha256:f42c0fbd294d95ea", "rec@sha256:d42783c40c8c3be7", "spelling@sha256:5c8f0f70f4c3ad4a", "fields-receipt@sha256:81584c9ae484d42a86abafe1f661bfc34d6dd655ba203830735dd5aca012fbad"], "warnings": ["page 1: 84 words of the text layer cannot be seen on the page and were left out"], "timings_ms": {"ocr": 7736, "open": 10, "total": 12903, "decode": 17, "fields": 272, "render": 754, "symbols": 4110, "structured": 0}, "type_revision": "sha256:d3cb7b2457832755", "type_confidence": 0.998}, "sha256": "d4dd5857b0c14fb5110f4f220c8a482208afb654879528e94bca22862f4777db", "channel": "folder", "priority": "norm", "revision": 3, "updated_at": "2026-11-23T12:00:02Z", "received_at": "2026-11-23T12:00:00Z"}');


--
-- Data for Name: revisions; Type: TABLE DATA; Schema: recto; Owner: -
--

INSERT INTO recto.revisions VALUES ('de3b4wzz6kye37bbg17fyphzax', 1, 'done', 'intake', '2026-11-23 12:00:01+00');
INSERT INTO recto.revisions VALUES ('thsnweh6brbexr1zb5rrq6tx0c', 1, 'done', 'intake', '2026-11-23 12:00:01+00');
INSERT INTO recto.revisions VALUES ('4gnqqx70rx1peavfy2bf32yj49', 3, 'done', 'worker', '2026-11-23 12:00:02+00');
INSERT INTO recto.revisions VALUES ('bmdhfg17wbn2xytv666gk8xgsa', 3, 'done', 'worker', '2026-11-23 12:00:02+00');
INSERT INTO recto.revisions VALUES ('dmbfr7w5r9cd11fc0efs52vsk6', 3, 'done', 'worker', '2026-11-23 12:00:02+00');
INSERT INTO recto.revisions VALUES ('dztwgxcn48kp4aahy92fwvxdxn', 3, 'done', 'worker', '2026-11-23 12:00:02+00');
INSERT INTO recto.revisions VALUES ('gpad6j06yrkr0bjpb54hez82fd', 3, 'done', 'worker', '2026-11-23 12:00:02+00');
INSERT INTO recto.revisions VALUES ('t1rh3tn8mz7hxzksv4tffr3f89', 3, 'done', 'worker', '2026-11-23 12:00:02+00');
INSERT INTO recto.revisions VALUES ('tkengnxgr57va48f9wh0s2j848', 3, 'done', 'worker', '2026-11-23 12:00:02+00');


--
-- Data for Name: versions; Type: TABLE DATA; Schema: recto; Owner: -
--

INSERT INTO recto.versions VALUES (1, '2026-12-21 05:26:33.684478+00');
INSERT INTO recto.versions VALUES (2, '2026-12-21 05:26:33.684478+00');


--
-- Name: fields fields_pkey; Type: CONSTRAINT; Schema: recto; Owner: -
--

ALTER TABLE ONLY recto.fields
    ADD CONSTRAINT fields_pkey PRIMARY KEY (document, no);


--
-- Name: headers headers_pkey; Type: CONSTRAINT; Schema: recto; Owner: -
--

ALTER TABLE ONLY recto.headers
    ADD CONSTRAINT headers_pkey PRIMARY KEY (document);


--
-- Name: items items_pkey; Type: CONSTRAINT; Schema: recto; Owner: -
--

ALTER TABLE ONLY recto.items
    ADD CONSTRAINT items_pkey PRIMARY KEY (document, no, line);


--
-- Name: position position_pkey; Type: CONSTRAINT; Schema: recto; Owner: -
--

ALTER TABLE ONLY recto."position"
    ADD CONSTRAINT position_pkey PRIMARY KEY (one);


--
-- Name: records records_pkey; Type: CONSTRAINT; Schema: recto; Owner: -
--

ALTER TABLE ONLY recto.records
    ADD CONSTRAINT records_pkey PRIMARY KEY (document);


--
-- Name: revisions revisions_pkey; Type: CONSTRAINT; Schema: recto; Owner: -
--

ALTER TABLE ONLY recto.revisions
    ADD CONSTRAINT revisions_pkey PRIMARY KEY (document, revision);


--
-- Name: versions versions_pkey; Type: CONSTRAINT; Schema: recto; Owner: -
--

ALTER TABLE ONLY recto.versions
    ADD CONSTRAINT versions_pkey PRIMARY KEY (version);


--
-- Name: fields_name_left_idx; Type: INDEX; Schema: recto; Owner: -
--

CREATE INDEX fields_name_left_idx ON recto.fields USING btree (name, "left"(value, 200));


--
-- Name: headers_left_issued_on_idx; Type: INDEX; Schema: recto; Owner: -
--

CREATE INDEX headers_left_issued_on_idx ON recto.headers USING btree ("left"(vendor, 200), issued_on);


--
-- Name: headers_received_at_idx; Type: INDEX; Schema: recto; Owner: -
--

CREATE INDEX headers_received_at_idx ON recto.headers USING btree (received_at);


--
-- Name: headers_state_updated_at_idx; Type: INDEX; Schema: recto; Owner: -
--

CREATE INDEX headers_state_updated_at_idx ON recto.headers USING btree (state, updated_at) WHERE (state <> ALL (ARRAY['done'::text, 'erased'::text]));


--
-- Name: headers_type_issued_on_idx; Type: INDEX; Schema: recto; Owner: -
--

CREATE INDEX headers_type_issued_on_idx ON recto.headers USING btree (type, issued_on);


--
-- Name: fields fields_document_fkey; Type: FK CONSTRAINT; Schema: recto; Owner: -
--

ALTER TABLE ONLY recto.fields
    ADD CONSTRAINT fields_document_fkey FOREIGN KEY (document) REFERENCES recto.headers(document) ON DELETE CASCADE;


--
-- Name: items items_document_fkey; Type: FK CONSTRAINT; Schema: recto; Owner: -
--

ALTER TABLE ONLY recto.items
    ADD CONSTRAINT items_document_fkey FOREIGN KEY (document) REFERENCES recto.headers(document) ON DELETE CASCADE;


--
-- Name: records records_document_fkey; Type: FK CONSTRAINT; Schema: recto; Owner: -
--

ALTER TABLE ONLY recto.records
    ADD CONSTRAINT records_document_fkey FOREIGN KEY (document) REFERENCES recto.headers(document) ON DELETE CASCADE;


--
-- PostgreSQL database dump complete
--


