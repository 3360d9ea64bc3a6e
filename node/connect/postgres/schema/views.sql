-- What people and programs read, and what each column means. It stores nothing and is made again
-- whenever Recto has another version of it: a column keeps its place, name and kind for good.

-- Sums count a document once, although it may have arrived twice. One pass in order finds the first
-- of each: to look for an earlier one for every document would take for ever in a large archive. Only of
-- the others is the record opened, for a person may have said that they are invoices of their own.
CREATE OR REPLACE VIEW recto.counted WITH (security_barrier) AS
  SELECT document, type, vendor, number, issued_on, credit, currency, net, tax, gross
  FROM (
    SELECT *, row_number() OVER (PARTITION BY type, lower(vendor), number, issued_on, gross, currency, credit ORDER BY received_at, document) AS arrival
    FROM recto.headers WHERE state = 'done' AND {{type is readable}}) h
  WHERE CASE WHEN arrival = 1 OR vendor IS NULL OR number IS NULL THEN true
    ELSE coalesce((SELECT r.record->'twins' @> '[{"answer": "another"}]' FROM recto.records r WHERE r.document = h.document), false) END;

CREATE OR REPLACE VIEW recto.possible_duplicates WITH (security_barrier) AS
  SELECT min(vendor) AS vendor, number, issued_on, gross, currency, count(*) AS times,
         array_agg(document ORDER BY received_at) AS documents, array_agg(name ORDER BY received_at) AS files
  FROM (
    SELECT *, count(*) OVER (PARTITION BY lower(vendor), number, issued_on, gross, currency) AS alike
    FROM recto.headers WHERE state IN ('done', 'review') AND vendor IS NOT NULL AND number IS NOT NULL AND (gross IS NOT NULL OR type = 'invoice')
      AND {{type is readable}}) h
  WHERE CASE WHEN alike = 1 THEN false
    ELSE NOT coalesce((SELECT r.record->'twins' @> '[{"answer": "another"}]' FROM recto.records r WHERE r.document = h.document), false) END
  GROUP BY lower(vendor), number, issued_on, gross, currency
  HAVING count(*) > 1;

CREATE OR REPLACE VIEW recto.spend_by_vendor_month AS
  SELECT vendor, date_trunc('month', issued_on::timestamp)::date AS month, currency, count(*) AS documents,
         sum(CASE WHEN credit THEN -abs(gross) ELSE gross END) AS gross,
         sum(CASE WHEN credit THEN -abs(net) ELSE net END) AS net
  FROM recto.counted
  WHERE gross IS NOT NULL AND type <> 'order'
  GROUP BY 1, 2, 3;

CREATE OR REPLACE VIEW recto.vat_by_rate AS
  SELECT date_trunc('month', h.issued_on::timestamp)::date AS month, h.currency, i.tax_rate AS rate, count(DISTINCT h.document) AS documents,
         sum(CASE WHEN h.credit THEN -abs(i.basis) ELSE i.basis END) AS basis,
         sum(CASE WHEN h.credit THEN -abs(i.amount) ELSE i.amount END) AS tax
  FROM recto.counted h JOIN recto.items i USING (document)
  WHERE i."table" = 'taxes'
  GROUP BY 1, 2, 3;

CREATE OR REPLACE VIEW recto.invoices AS
  SELECT document, vendor, vendor_tax_id, number, issued_on, due_on, currency,
         CASE WHEN credit THEN -abs(net) ELSE net END AS net,
         CASE WHEN credit THEN -abs(tax) ELSE tax END AS tax,
         CASE WHEN credit THEN -abs(gross) ELSE gross END AS gross,
         credit, state = 'done' AS checked, name AS file, received_at,
         (SELECT f.value FROM recto.fields f WHERE f.document = h.document AND f.name = 'buyer_name' ORDER BY f.no LIMIT 1) AS buyer,
         (SELECT f.value FROM recto.fields f WHERE f.document = h.document AND f.name = 'order_reference' ORDER BY f.no LIMIT 1) AS order_reference,
         (SELECT r.record->'origin'->>'key' FROM recto.records r WHERE r.document = h.document) AS object
  FROM recto.headers h
  WHERE type = 'invoice' AND state IN ('done', 'review');

-- Records that an earlier release copied lack the payment instruction, its basis or the verdict. This makes the reconciliation due that adds them.
UPDATE recto.position SET compared_at = NULL
  WHERE to_regclass('recto.payments') IS NULL OR to_regclass('recto.payment_methods') IS NULL OR to_regclass('recto.results') IS NULL;

-- Releases up to 0.15.0 copied the amount to pay of an invoice that waits. The reconciliation removes it.
UPDATE recto.position SET compared_at = NULL
  WHERE EXISTS (SELECT FROM recto.headers h JOIN recto.records r USING (document)
                WHERE h.type = 'invoice' AND h.state <> 'done' AND r.record#>'{result,payment,amount}' IS NOT NULL);

CREATE OR REPLACE VIEW recto.results AS
  SELECT h.document, h.revision, h.type, h.state, h.name AS file, r.record->>'verdict' AS verdict, r.record->'data' AS data,
         r.record->>'data_currency' AS data_currency, r.record->'data_currencies' AS data_currencies,
         r.record->'data_units' AS data_units, r.record->'payment' AS payment
  FROM recto.headers h JOIN recto.records r USING (document);

-- A view of its own: a node of an earlier release could not replace recto.invoices if that had more columns.
CREATE OR REPLACE VIEW recto.payments AS
  SELECT h.document, h.vendor, h.number, h.state = 'done' AS checked, p.method,
         CASE WHEN h.state = 'done' AND p.method <> 'direct_debit' THEN p.amount END AS transfer_amount,
         CASE WHEN h.state = 'done' THEN p.amount END AS amount, p.currency, CASE WHEN p.due_date IS NOT NULL THEN h.due_on END AS due_on, p.account, p.tax_treatment,
         CASE WHEN p.method IS NULL THEN ARRAY['amount', 'account'] ELSE p.unverified END AS unverified
  FROM recto.headers h JOIN recto.records r USING (document)
  LEFT JOIN LATERAL jsonb_to_record(r.record->'result'->'payment')
    p (method text, amount numeric, currency text, due_date text, account text, tax_treatment text, unverified text[]) ON true
  WHERE h.type = 'invoice' AND h.state IN ('done', 'review');

-- For the same reason, the basis is not a column of recto.payments.
CREATE OR REPLACE VIEW recto.payment_methods AS
  SELECT h.document, r.record#>>'{result,payment,method}' AS method, r.record#>>'{result,payment,method_basis}' AS method_basis
  FROM recto.headers h JOIN recto.records r USING (document)
  WHERE h.type = 'invoice' AND h.state IN ('done', 'review');

CREATE OR REPLACE VIEW recto.uploads WITH (security_barrier) AS
  SELECT document, record->>'reference' AS reference, record->'metadata' AS metadata
  FROM recto.records JOIN recto.headers USING (document)
  WHERE (record ? 'reference' OR record ? 'metadata') AND {{type is readable}};

-- Most documents cost less than half a cent. Results of early releases have only cents.
CREATE OR REPLACE VIEW recto.model_costs WITH (security_barrier) AS
  SELECT document, type, received_at, record#>>'{result,usage,currency}' AS cost_currency,
         round(coalesce((record#>>'{result,usage,micros}')::numeric / 1000000, cost_cents / 100.0), 6) AS cost
  FROM recto.records JOIN recto.headers USING (document)
  WHERE (cost_cents > 0 OR record#>'{result,usage,micros}' IS NOT NULL) AND {{type is readable}};

CREATE OR REPLACE VIEW recto.reviews_waiting WITH (security_barrier) AS
  SELECT document, type, vendor, number, gross, currency, name AS file, updated_at AS since, now() - updated_at AS age
  FROM recto.headers
  WHERE state = 'review' AND {{type is readable}}
  ORDER BY updated_at;

-- The table is created here because a new schema version would lock out the nodes of an earlier release.
CREATE TABLE IF NOT EXISTS recto.deadlines (kind text, name text, due_within interval NOT NULL, PRIMARY KEY (kind, name));

-- The same rule as deadline.Policy.DueAt. A node of an earlier release could not replace recto.reviews_waiting if that had more columns.
CREATE OR REPLACE VIEW recto.reviews_due WITH (security_barrier) AS
  SELECT document, type, file, due_at, due_at < now() AS overdue
  FROM (
    SELECT h.document, h.type, h.name AS file, coalesce((r.record->>'deadline_from')::timestamptz, h.received_at) + shortest.due_within AS due_at
    FROM recto.headers h JOIN recto.records r USING (document)
    JOIN LATERAL (
      SELECT min(d.due_within) AS due_within FROM recto.deadlines d
      WHERE d.kind = 'type' AND d.name = ANY (string_to_array(h.type, '+')) OR d.kind = 'source' AND starts_with(h.sender || '/', d.name || '/')
    ) shortest ON shortest.due_within IS NOT NULL
    WHERE h.state = 'review' AND {{type is readable}}) due
  ORDER BY due_at;

-- A record without a verdict was copied by an earlier release, which had data only for a JSON Schema.
CREATE OR REPLACE VIEW recto.schema_data AS
  SELECT h.document, h.type, h.state, h.name AS file, r.record->'data' AS data, r.record->'data_problems' AS problems
  FROM recto.headers h JOIN recto.records r USING (document)
  WHERE r.record ? 'data' AND (r.record ? 'has_schema' OR NOT r.record ? 'verdict');

-- A view of its own: a node of an earlier release could not replace schema_data if that had more columns.
CREATE OR REPLACE VIEW recto.schema_verdicts AS
  SELECT document, record->'data_doubts' AS doubts, record->'data_statuses' AS statuses
  FROM recto.records
  WHERE record ? 'data' AND (record ? 'has_schema' OR NOT record ? 'verdict');

CREATE OR REPLACE VIEW recto.verdicts AS
  SELECT document, record->'data_problems' AS problems, record->'data_doubts' AS doubts,
    record->'data_unchecked' AS unchecked, record->'data_statuses' AS statuses
  FROM recto.records
  WHERE record ?| ARRAY['data', 'data_problems', 'data_doubts', 'data_statuses'];

CREATE OR REPLACE VIEW recto.handwritten_values AS
  SELECT document, jsonb_array_elements_text(record->'data_handwritten') AS pointer
  FROM recto.records
  WHERE record ? 'data_handwritten';

CREATE OR REPLACE VIEW recto.deferred_reviews WITH (security_barrier) AS
  SELECT h.document, h.type, h.name AS file, h.done_at, r.record->'result'->'holds' AS holds
  FROM recto.headers h JOIN recto.records r USING (document)
  WHERE h.state = 'done' AND r.record @? '$.result.holds[*] ? (@.deferred == true && !exists(@.cleared_by))'
    AND {{type is readable}};

-- What was read against what a person made of it. Of documents that an exact source answered for, nothing was read.
CREATE OR REPLACE VIEW recto.corrections AS
  SELECT h.document, h.type, h.vendor, l.key AS field, p.value AS read, l.value AS corrected, coalesce(p.value, '') <> l.value AS changed,
         p.confidence, r.record->'review'->>'by' AS corrected_by, (r.record->'review'->>'at')::timestamptz AS corrected_at
  FROM recto.records r JOIN recto.headers h USING (document)
  CROSS JOIN LATERAL jsonb_each_text(r.record->'review'->'labels') l
  LEFT JOIN LATERAL (
    SELECT x.pick->>'value' AS value, (x.pick->>'confidence')::real AS confidence
    FROM jsonb_array_elements(r.record->'review'->'read') WITH ORDINALITY x (pick, no)
    WHERE x.pick->>'field' = l.key ORDER BY x.no LIMIT 1) p ON true
  WHERE r.record->'review' ? 'read';

CREATE OR REPLACE VIEW recto.corrections_by_vendor WITH (security_barrier) AS
  SELECT vendor, type, field, count(*) AS documents, count(*) FILTER (WHERE changed) AS changed,
         round(100.0 * count(*) FILTER (WHERE changed) / count(*), 1) AS percent
  FROM recto.corrections
  WHERE {{type is readable}}
  GROUP BY 1, 2, 3;

DO $$
DECLARE
  c record;
  tables jsonb := '{
    "headers": "One row for each document. Amounts and names mean the same for all document types.",
    "fields": "One row for each value that was read.",
    "items": "One row for each row of a table on a document: line items, taxes.",
    "records": "Each document as a whole, as JSON.",
    "revisions": "One row for each change of a document.",
    "position": "How far the copy is. Recto uses it.",
    "versions": "The versions of these tables. Recto uses it.",
    "invoices": "Invoices and credit notes. Amounts of credit notes are negative.",
    "payment_methods": "The payment method of each invoice and credit note, with its basis.",
    "payments": "The payment instruction of each invoice and credit note.",
    "results": "The plain values, the verdict and the payment instruction of each document, as in the API.",
    "uploads": "Your own reference and metadata, for each document that was uploaded with them.",
    "model_costs": "What language models charged, for each document that cost anything.",
    "schema_data": "Documents whose type was imported from a JSON Schema, with their values in its shape.",
    "schema_verdicts": "How far the values in schema_data can be trusted.",
    "verdicts": "How far the values of each document can be trusted, for all document types.",
    "handwritten_values": "One row for each value that a document has in handwriting.",
    "deferred_reviews": "Documents that were delivered with unverified values, and that nobody has approved yet.",
    "counted": "Documents that sums count: they are done, and one that arrived twice is here once.",
    "spend_by_vendor_month": "What was spent, by supplier and month of the invoice. An invoice that arrived twice counts once.",
    "straight_through": "How many documents nobody had to touch, by the day they arrived.",
    "reviews_waiting": "Documents that need review, oldest first.",
    "reviews_due": "Documents that need review and have a deadline, the earliest first.",
    "deadlines": "The review deadlines of types and inputs. Recto copies them from its settings.",
    "vat_by_rate": "Tax by month and rate. An invoice that arrived twice counts once.",
    "possible_duplicates": "Documents with the same supplier, number, date and amount, unless a person said that they are different invoices.",
    "corrections": "What was read, and what a person corrected or confirmed.",
    "corrections_by_vendor": "Which suppliers and fields need the most corrections.",
    "freshness": "How recent the copy is."}';
  columns jsonb := '{
    "document": "ID of the document. In the browser it is at /documents/ID.",
    "revision": "Number of the change, counted from 1.",
    "state": "queued, reading, review, done, held, failed or erased.",
    "type": "Document type: invoice, receipt, order and others. A file that may have to be split has all its types, as in invoice+contract.",
    "name": "Name of the file.",
    "file": "Name of the file.",
    "files": "Names of the files.",
    "channel": "How the document arrived: api, folder, bucket and others.",
    "sender": "Who or what sent it.",
    "parent": "ID of the e-mail, archive or batch that contained it.",
    "reference": "Your own identifier from the upload, such as an order number.",
    "metadata": "Your own keys and values from the upload.",
    "data": "The values in the shape of the JSON Schema of the document type, with corrections.",
    "problems": "Why data is incomplete, or does not match its JSON Schema. Null if data is complete and valid.",
    "doubts": "The reasons not to trust the data. Null if there is none.",
    "unchecked": "The properties whose values cannot be checked against the page. Null if there is none.",
    "statuses": "The status of each value in the data, by its JSON pointer.",
    "pointer": "The JSON pointer of the value in the data.",
    "sha256": "SHA-256 of the original file.",
    "bytes": "Size of the original file.",
    "pages": "Number of pages.",
    "received_at": "When it arrived.",
    "updated_at": "When it last changed.",
    "done_at": "When it was done.",
    "updated_by": "Who made the last change: a person or a part of Recto.",
    "reason": "Why it is on hold or has failed.",
    "route": "Who answered: local (Recto), llm-local or llm-cloud (a language model), review (a person).",
    "confidence": "How sure the value is, from 0 to 1.",
    "touched": "Whether a person looked at it.",
    "vendor": "Supplier: who issued the document.",
    "vendor_tax_id": "Tax number of the supplier.",
    "number": "Number of the document, such as the invoice number.",
    "issued_on": "Date of the document.",
    "due_on": "Date on which payment is due.",
    "credit": "Whether it is a credit note.",
    "currency": "Currency, such as EUR.",
    "net": "Amount without tax.",
    "tax": "Amount of tax.",
    "gross": "Amount with tax.",
    "cost_cents": "What language models charged for it, rounded to whole cents. For sums, use the view model_costs.",
    "cost": "What language models charged for it, unrounded, in cost_currency.",
    "cost_currency": "Currency of cost, such as USD.",
    "read_ms": "How long reading took, in milliseconds.",
    "record": "The document as GET /api/v1/documents/ID answers it.",
    "no": "Place among the fields of the document.",
    "kind": "Kind of the value: money, date, name and others.",
    "value": "The value as text.",
    "day": "The value as a date, where it is one.",
    "accepted": "Whether Recto accepted the value without review.",
    "source": "Where the value comes from: text, ocr, xml, barcode, person and others.",
    "page": "Page on which it stands, counted from 1.",
    "box": "Where it stands on the page, in pixels: left, top, right, bottom.",
    "line": "Number of the row, counted from 1.",
    "table": "Name of the table: line_items, taxes and others.",
    "description": "What the row is for.",
    "quantity": "Quantity.",
    "unit": "Unit of the quantity.",
    "unit_price": "Price of one unit.",
    "basis": "Amount on which the tax is calculated.",
    "amount": "Amount of the row.",
    "tax_rate": "Tax rate in percent.",
    "cells": "All columns of the row by name.",
    "by": "Who made the change.",
    "at": "When it was made.",
    "checked": "Whether the document is done; otherwise it still needs review.",
    "buyer": "Who the invoice is addressed to.",
    "order_reference": "Purchase order number on the invoice.",
    "object": "Name of the object in a bucket from which the invoice was taken.",
    "month": "First day of the month.",
    "documents": "Number of documents.",
    "untouched": "Documents that were done without a person.",
    "percent": "Share in percent.",
    "half_done_within": "Half of the documents were done within this time.",
    "most_done_within": "95 percent of the documents were done within this time.",
    "since": "Since when it has been waiting.",
    "age": "How long it has been waiting.",
    "rate": "Tax rate in percent.",
    "times": "How often it arrived.",
    "field": "Name of the field.",
    "read": "What Recto had read; empty: nothing.",
    "corrected": "What the person entered or confirmed; empty: the document has no such value.",
    "changed": "Whether the person changed what was read.",
    "corrected_by": "Who looked at it last.",
    "corrected_at": "When that was.",
    "last_change": "When the last copied change was made in Recto.",
    "copied_at": "When the copy was last written.",
    "complete": "Whether all documents have been copied once.",
    "one": "Always true: there is one row.",
    "cluster": "ID of the Recto cluster that these documents belong to.",
    "log": "ID of the log that the copy follows.",
    "sequence": "Position in that log.",
    "revised_at": "When the last copied change was made in Recto.",
    "written_at": "When the copy was last written.",
    "compared_at": "When the copy was last compared with the documents in Recto.",
    "version": "Version of the tables.",
    "made_at": "When they were brought to that version.",
    "results.verdict": "accepted, unverified, doubtful, incomplete or rejected. Null without a result.",
    "results.data": "The plain values, by the names of the fields or in the shape of the JSON Schema.",
    "results.data_currency": "The currency of the amounts in data, if they have the same one.",
    "results.data_currencies": "The currency of each amount, by its JSON pointer, if the currencies differ.",
    "results.data_units": "The printed unit of each number that has one, by its JSON pointer.",
    "results.payment": "What to pay for an invoice that was not rejected.",
    "payment_methods.method": "transfer, direct_debit or none.",
    "payment_methods.method_basis": "stated by the invoice, reviewed (chosen by a reviewer) or assumed.",
    "payments.method": "transfer, direct_debit or none.",
    "payments.transfer_amount": "The amount to transfer. Null for a direct debit, and until the invoice is done.",
    "payments.amount": "What remains payable by any method. Negative for a credit note. Null until the invoice is done.",
    "payments.account": "IBAN or domestic account of the payee.",
    "payments.tax_treatment": "standard, or reverse_charge if the buyer owes the tax.",
    "payments.unverified": "The columns that are null because their values are unverified.",
    "deferred_reviews.holds": "What has changed on the document.",
    "reviews_due.due_at": "When the review is due.",
    "reviews_due.overdue": "Whether that time has passed.",
    "deadlines.kind": "type or source.",
    "deadlines.name": "Name of the type, or the input as in headers.sender.",
    "deadlines.due_within": "Calendar time within which a document must be reviewed.",
    "headers.confidence": "The lowest confidence of all values, from 0 to 1.",
    "fields.name": "Name of the field.",
    "fields.number": "The value as a number, where it is one.",
    "possible_duplicates.documents": "IDs of the documents.",
    "corrections.confidence": "How sure Recto was of what it had read, from 0 to 1.",
    "corrections_by_vendor.documents": "Documents in which a person looked at the field.",
    "corrections_by_vendor.changed": "Documents in which the person changed it.",
    "vat_by_rate.tax": "Tax at that rate."}';
BEGIN
  FOR c IN SELECT r.oid, r.relname, CASE WHEN r.relkind = 'v' THEN 'VIEW' ELSE 'TABLE' END AS kind FROM pg_class r
    WHERE r.relnamespace = 'recto'::regnamespace AND r.relkind IN ('r', 'v') AND tables ? r.relname::text
  LOOP
    EXECUTE format('COMMENT ON %s recto.%I IS %L', c.kind, c.relname, tables->>c.relname::text);
  END LOOP;
  FOR c IN SELECT r.relname, a.attname, coalesce(columns->>(r.relname || '.' || a.attname), columns->>a.attname::text) AS text
    FROM pg_class r JOIN pg_attribute a ON a.attrelid = r.oid
    WHERE r.relnamespace = 'recto'::regnamespace AND r.relkind IN ('r', 'v') AND tables ? r.relname::text AND a.attnum > 0 AND NOT a.attisdropped
  LOOP
    CONTINUE WHEN c.text IS NULL;  -- a column that a site added has the comment of the site
    EXECUTE format('COMMENT ON COLUMN recto.%I.%I IS %L', c.relname, c.attname, c.text);
  END LOOP;
END $$;
