-- The unrounded cost of language models. Most documents cost less than half a cent.
ALTER TABLE recto.headers ADD COLUMN cost numeric NOT NULL DEFAULT 0, ADD COLUMN cost_currency text;
UPDATE recto.headers h
  SET cost = round(coalesce((r.record#>>'{result,usage,micros}')::numeric / 1000000, h.cost_cents / 100.0), 6),
      cost_currency = r.record#>>'{result,usage,currency}'
  FROM recto.records r
  WHERE r.document = h.document AND (h.cost_cents > 0 OR r.record#>'{result,usage,micros}' IS NOT NULL);
