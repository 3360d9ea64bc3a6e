-- Each role that there is gets what it needs, and no more.
DO $$
BEGIN
  IF EXISTS (SELECT FROM pg_roles WHERE rolname = 'recto_writer') THEN
    GRANT USAGE ON SCHEMA recto TO recto_writer;
    GRANT SELECT ON ALL TABLES IN SCHEMA recto TO recto_writer;
    GRANT INSERT, UPDATE, DELETE ON recto.position, recto.headers, recto.records, recto.fields, recto.items, recto.revisions, recto.deadlines TO recto_writer;
  END IF;
  IF EXISTS (SELECT FROM pg_roles WHERE rolname = 'recto_reader') THEN
    GRANT USAGE ON SCHEMA recto TO recto_reader;
    GRANT SELECT ON recto.headers, recto.items, recto.invoices, recto.spend_by_vendor_month, recto.straight_through,
      recto.reviews_waiting, recto.vat_by_rate, recto.possible_duplicates, recto.counted, recto.corrections_by_vendor, recto.freshness,
      recto.payments, recto.payment_methods, recto.uploads, recto.model_costs, recto.deferred_reviews, recto.reviews_due TO recto_reader;
  END IF;
  IF EXISTS (SELECT FROM pg_roles WHERE rolname = 'recto_auditor') THEN
    GRANT USAGE ON SCHEMA recto TO recto_auditor;
    GRANT SELECT ON ALL TABLES IN SCHEMA recto TO recto_auditor;
  END IF;
END $$;
