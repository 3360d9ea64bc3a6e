package postgres

import "strings"

// table describes a table that is written with one statement per batch. Each column is sent as a text array, which
// the server casts.
type table struct {
	name          string
	columns       []column
	onConflict    string // ON CONFLICT clause
	compareFilter string // SQL condition that selects the rows to compare, for tables that keep history
}

// column is the name and SQL type of a table column.
type column struct{ name, kind string }

// parseColumns parses a list of the form "name type, name type".
func parseColumns(list string) []column {
	var out []column
	for part := range strings.SplitSeq(list, ",") {
		name, kind, _ := strings.Cut(strings.TrimSpace(part), " ")
		out = append(out, column{name, kind})
	}
	return out
}

var (
	headers = table{"headers", parseColumns(`document text, revision bigint, state text, type text, name text, channel text, sender text, parent text,
		sha256 text, bytes bigint, pages int, received_at timestamptz, updated_at timestamptz, done_at timestamptz, updated_by text, reason text,
		route text, confidence real, touched boolean, vendor text, vendor_tax_id text, number text, issued_on date, due_on date, credit boolean,
		currency text, net numeric, tax numeric, gross numeric, cost_cents int, read_ms int`), "", ""}
	records = table{"records", parseColumns(`document text, record jsonb`), "", ""}
	fields  = table{"fields", parseColumns(`document text, no int, name text, kind text, value text, number numeric, day date, currency text,
		confidence real, accepted boolean, source text, page int, box int[]`), "", ""}
	items = table{"items", parseColumns(`document text, no int, line int, "table" text, description text, quantity numeric, unit text,
		unit_price numeric, basis numeric, amount numeric, tax_rate numeric, cells jsonb`), "", ""}
	revisions = table{"revisions", parseColumns(`document text, revision bigint, state text, by text, at timestamptz`), "ON CONFLICT DO NOTHING",
		"AND EXISTS (SELECT FROM new WHERE new.document = there.document AND there.revision >= new.revision)"}
)

// init builds the ON CONFLICT clause for inserts into the headers table, which has one row for each document. An
// existing row is replaced only by a higher revision, so the order of arrival does not matter. For equal revision
// numbers, the later update time wins.
func init() {
	sets := make([]string, 0, len(headers.columns))
	for _, c := range headers.columns[1:] {
		sets = append(sets, c.name+" = excluded."+c.name)
	}
	headers.onConflict = "ON CONFLICT (document) DO UPDATE SET " + strings.Join(sets, ", ") +
		" WHERE (headers.revision, headers.updated_at) < (excluded.revision, excluded.updated_at) RETURNING document"
}

// insertSQL returns the INSERT statement for a batch of rows. Rows are inserted in document order, so that two
// writers cannot deadlock.
func (t table) insertSQL() string {
	list, casts, arrays := t.sqlFragments()
	return "INSERT INTO recto." + t.name + " AS " + t.name + " (" + list + ") SELECT " + casts +
		" FROM unnest(" + arrays + ") AS new (" + list + ") ORDER BY new.document " + t.onConflict
}

// diffSQL returns an SQL query that finds the documents whose rows in this table differ from the expected rows.
// The query takes one array parameter for each column, holding the expected rows. A last parameter lists the IDs
// of the documents to compare.
func (t table) diffSQL() string {
	list, casts, arrays := t.sqlFragments()
	return `WITH new AS (SELECT ` + casts + ` FROM unnest(` + arrays + `) AS new (` + list + `)),
		old AS (SELECT ` + list + ` FROM recto.` + t.name + ` AS there WHERE document = ANY($` + *sqlInt(len(t.columns) + 1) + `::text[]) ` + t.compareFilter + `)
		SELECT DISTINCT document FROM ((TABLE new EXCEPT ALL TABLE old) UNION ALL (TABLE old EXCEPT ALL TABLE new)) AS differing`
}

// sqlFragments returns three comma-separated lists for building the table's SQL statements, each with one item per
// column. list holds the column names. casts holds expressions such as "revision::bigint". arrays holds the
// parameters, such as "$2::text[]".
func (t table) sqlFragments() (list, casts, arrays string) {
	names, as, params := make([]string, len(t.columns)), make([]string, len(t.columns)), make([]string, len(t.columns))
	for i, c := range t.columns {
		names[i], as[i], params[i] = c.name, c.name+"::"+c.kind, "$"+*sqlInt(i + 1)+"::text[]"
		if c.name == "document" {
			as[i] += ` COLLATE "C" AS document`
		}
	}
	return strings.Join(names, ", "), strings.Join(as, ", "), strings.Join(params, ", ")
}

// tableRows holds the rows to be written to one table, stored by column.
type tableRows struct {
	table table
	cells [][]*string
}

// newRows returns an empty set of rows for the table.
func (t table) newRows() *tableRows { return &tableRows{t, make([][]*string, len(t.columns))} }

// add appends one row, given as one value per column in table order. A nil value is NULL.
func (r *tableRows) add(values ...*string) {
	for i, v := range values {
		r.cells[i] = append(r.cells[i], v)
	}
}

// len returns the number of rows.
func (r *tableRows) len() int { return len(r.cells[0]) }

// args returns the parameters for the statement from insertSQL.
func (r *tableRows) args() []any {
	out := make([]any, len(r.cells))
	for i, c := range r.cells {
		out[i] = c
	}
	return out
}
