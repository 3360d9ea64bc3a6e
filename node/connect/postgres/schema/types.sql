-- A view for each document type: a row for each document, a column for each of its fields.
-- Names of fields begin with a letter, so that those with _ are free for what all have.
-- People build on these views: a column keeps its place, name and kind for good. One whose
-- field is gone stays empty, and one whose kind changes gets a second column beside it.
CREATE SCHEMA IF NOT EXISTS recto_types;
DO $make$
DECLARE
  kinds  jsonb := '{{types}}';  -- [{"name", "fields": [{"name", "kind", "source", "about", "of"}]}]
  common jsonb := '{"_document": "ID of the document.", "_file": "Name of the file.", "_received_at": "When it arrived.",
    "_checked": "Whether the document is done and needs no further review. False also if it is in recto.deferred_reviews.", "_values": "Number of values that were read."}';
  t      record;
  f      record;
  there  jsonb;  -- kinds of the columns that are there
  made   jsonb;  -- where the value of each column comes from, and its place among new ones
  put    text;
  list   text;
BEGIN
  FOR t IN SELECT value->>'name' AS name, value->'fields' AS fields FROM jsonb_array_elements(kinds) LOOP
    SELECT coalesce(jsonb_object_agg(attname, format_type(atttypid, NULL)), '{}') INTO there FROM pg_attribute
      WHERE attrelid = to_regclass(format('recto_types.%I', t.name)) AND attnum > 0 AND attname NOT LIKE '\_%';
    made := '{}';
    FOR f IN SELECT value->>'name' AS name, value->>'kind' AS kind, value->>'source' AS source, value->>'of' AS number, ordinality AS no FROM jsonb_array_elements(t.fields) WITH ORDINALITY LOOP
      put := f.name;
      IF there->>put <> f.kind OR made ? put THEN
        put := left(f.name, 62 - length(f.kind)) || '_' || f.kind;
      END IF;
      CONTINUE WHEN there->>put <> f.kind OR made ? put;
      made := made || jsonb_build_object(put, jsonb_build_object('no', f.no, 'from', format(CASE f.source
        WHEN 'number' THEN 'max(f.number) FILTER (WHERE f.name = %L)'
        WHEN 'day' THEN 'max(f.day) FILTER (WHERE f.name = %L)'
        WHEN 'all' THEN 'string_agg(f.value, chr(10) ORDER BY f.no) FILTER (WHERE f.name = %L)'
        WHEN 'rows' THEN '(SELECT jsonb_agg(i.cells ORDER BY i.no, i.line) FROM recto.items i WHERE i.document = h.document AND i."table" = %L)'
        WHEN 'unit' THEN '(SELECT string_agg(x.field->>''unit'', chr(10) ORDER BY x.no) FROM recto.records r,
          jsonb_array_elements(r.record->''result''->''fields'') WITH ORDINALITY x (field, no) WHERE r.document = h.document AND x.field->>''name'' = %L)'
        ELSE 'max(f.value) FILTER (WHERE f.name = %L)' END, coalesce(f.number, f.name))));
    END LOOP;
    SELECT string_agg(format(', %s AS %I', coalesce(n.value->>'from', 'NULL::' || format_type(o.atttypid, NULL)), coalesce(o.attname, n.key)), '' ORDER BY o.attnum, (n.value->>'no')::int)
      INTO list
      FROM (SELECT * FROM pg_attribute WHERE attrelid = to_regclass(format('recto_types.%I', t.name)) AND attnum > 0 AND attname NOT LIKE '\_%') o
      FULL JOIN jsonb_each(made) n ON o.attname::text = n.key;
    EXECUTE format('CREATE OR REPLACE VIEW recto_types.%I AS
      SELECT h.document AS _document, h.name AS _file, h.received_at AS _received_at,
        h.state = ''done'' AND NOT EXISTS (SELECT FROM recto.records d WHERE d.document = h.document
          AND d.record @? ''$.result.holds[*] ? (@.deferred == true && !exists(@.cleared_by))'') AS _checked, v.*
      FROM recto.headers h CROSS JOIN LATERAL (SELECT count(*) AS _values%s FROM recto.fields f WHERE f.document = h.document) v
      WHERE h.type = %L AND h.state IN (''done'', ''review'')', t.name, coalesce(list, ''), t.name);
    EXECUTE format('COMMENT ON VIEW recto_types.%I IS %L', t.name, 'Documents of the type ' || t.name || ', with a column for each field.');
    FOR f IN SELECT attname, coalesce(
        (SELECT value->>'about' FROM jsonb_array_elements(t.fields) WHERE value->>'name' = attname AND value->>'kind' = format_type(atttypid, NULL) OR attname = left(value->>'name', 62 - length(value->>'kind')) || '_' || (value->>'kind') LIMIT 1),
        common->>attname::text, 'No longer a field of this type.') AS about
      FROM pg_attribute WHERE attrelid = format('recto_types.%I', t.name)::regclass AND attnum > 0
    LOOP
      EXECUTE format('COMMENT ON COLUMN recto_types.%I.%I IS %L', t.name, f.attname, f.about);
    END LOOP;
  END LOOP;
  IF EXISTS (SELECT FROM pg_roles WHERE rolname = 'recto_writer') THEN
    GRANT USAGE ON SCHEMA recto_types TO recto_writer;  -- to check that the views exist
  END IF;
  IF EXISTS (SELECT FROM pg_roles WHERE rolname = 'recto_reader') THEN
    GRANT USAGE ON SCHEMA recto_types TO recto_reader;  -- each view is granted by a DBA
  END IF;
  IF EXISTS (SELECT FROM pg_roles WHERE rolname = 'recto_auditor') THEN
    GRANT USAGE ON SCHEMA recto_types TO recto_auditor;
    GRANT SELECT ON ALL TABLES IN SCHEMA recto_types TO recto_auditor;
  END IF;
END $make$;
COMMENT ON SCHEMA recto IS 'documents as Recto read them; views of types: {{digest}}';
