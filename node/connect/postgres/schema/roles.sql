-- Three roles, made once for the whole server. Give them to people and programs: GRANT recto_reader TO somebody;
DO $$
DECLARE r text;
BEGIN
  FOREACH r IN ARRAY ARRAY['recto_writer', 'recto_reader', 'recto_auditor'] LOOP
    IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = r) THEN
      EXECUTE format('CREATE ROLE %I NOLOGIN', r);
    END IF;
  END LOOP;
END $$;
