-- When all that is copied was last compared with Recto's documents.
ALTER TABLE recto.position ADD COLUMN compared_at timestamptz;
