-- Row-level security: the rows of a user's type need the grant on that type's view.
-- The policies are restrictive, so they never widen a policy that a DBA has added.
DO $policies$
DECLARE p record;
BEGIN
  FOR p IN SELECT * FROM (VALUES
    ('recto.headers'::regclass, $rule${{type is readable}}$rule$),
    -- A document of a user's type is generic until it is recognised.
    ('recto.items'::regclass, $rule${{reads all}} OR EXISTS (SELECT FROM recto.headers h
      WHERE h.document = items.document AND ('generic' <> ALL ({{types of the row}}) OR 'generic' = ANY ({{granted types}})))$rule$)) AS rules (relation, rule)
  LOOP
    -- Changing a policy locks its table, and this script runs after each change of a type.
    CONTINUE WHEN EXISTS (SELECT FROM pg_policy
      WHERE polrelid = p.relation AND polname = 'recto_type_grant' AND obj_description(oid, 'pg_policy') = p.rule);
    IF NOT (SELECT relrowsecurity FROM pg_class WHERE oid = p.relation) THEN
      EXECUTE format('ALTER TABLE %1$s ENABLE ROW LEVEL SECURITY; DROP POLICY IF EXISTS recto_all_rows ON %1$s;
        CREATE POLICY recto_all_rows ON %1$s USING (true)', p.relation);
    END IF;
    EXECUTE format('DROP POLICY IF EXISTS recto_type_grant ON %1$s;
      CREATE POLICY recto_type_grant ON %1$s AS RESTRICTIVE FOR SELECT USING (%2$s);
      COMMENT ON POLICY recto_type_grant ON %1$s IS %2$L', p.relation, p.rule);
  END LOOP;
END $policies$;
