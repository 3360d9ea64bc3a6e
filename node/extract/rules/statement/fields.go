package statement

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/value"
)

// method is the extraction method of the values that this package finds.
const method = "statement"

// confirmedConfidence is the confidence in the amounts of a statement that adds up.
const confirmedConfidence = 0.99

// maxRows limits the transactions in a result, so that the record of the document fits into one message.
const maxRows = 1500

// Schema maps the parts of a statement to the fields of a document type.
type Schema struct {
	opening, closing doc.FieldSpec
	table            doc.FieldSpec
	columns          map[role]doc.FieldSpec
}

// SchemaOf returns the schema of a type that describes a statement. Such a type has amounts for the opening and
// closing balance, and a table with a date and an amount, or a debit and a credit. Fields are recognised by their
// labels, title or name.
func SchemaOf(t doc.Type) (Schema, bool) {
	var s Schema
	for _, f := range t.Fields {
		switch f.Type {
		case doc.Money:
			switch roleOfField(f, roleOpening, roleClosing) {
			case roleOpening:
				s.opening = f
			case roleClosing:
				s.closing = f
			}
		case doc.Table:
			if columns := mapColumns(f); columns != nil && s.columns == nil {
				s.table, s.columns = f, columns
			}
		}
	}
	return s, s.opening.Name != "" && s.closing.Name != "" && s.columns != nil
}

// roleOfField returns the role, one of roles, that the name, title or first fitting label of a field has.
func roleOfField(f doc.FieldSpec, roles ...role) role {
	for _, text := range append([]string{f.Name, f.Title}, f.Labels...) {
		if r := roleOf(value.Squash(text), roles...); r != "" && !strings.HasPrefix(text, "!") {
			return r
		}
	}
	return ""
}

// mapColumns returns the columns of a table by role, or nil if the table cannot hold transactions.
func mapColumns(table doc.FieldSpec) map[role]doc.FieldSpec {
	roles := map[doc.FieldType][]role{
		doc.Date: {roleDate, roleValueDate}, doc.Text: {roleDescription}, doc.Money: {roleAmount, roleDebit, roleCredit, roleBalance},
	}
	out := map[role]doc.FieldSpec{}
	for _, c := range table.Columns {
		if r := roleOfField(c, roles[c.Type]...); r != "" && out[r].Name == "" {
			out[r] = c
		}
	}
	if out[roleDate].Name == "" || out[roleAmount].Name == "" && (out[roleDebit].Name == "" || out[roleCredit].Name == "") {
		return nil
	}
	return out
}

// Apply returns the extracted fields fs of a document with the statement's balances and transactions in the fields
// that the schema names. Columns that the schema does not map keep their cells. The warnings say why the statement
// needs review.
func (s *Statement) Apply(schema Schema, fs []doc.Field) (out []doc.Field, warnings []doc.Warning) {
	var own []doc.Field
	for _, b := range []struct {
		spec   doc.FieldSpec
		amount amount
	}{{schema.opening, s.opening}, {schema.closing, s.closing}} {
		if b.amount.found() {
			own = append(own, s.field(b.spec, value.FromMinor(b.amount.cents), b.amount.place))
		}
	}
	if table, ok := check.Table(schema.table, s.rows(schema), method, check.CellSure); ok {
		if slices.ContainsFunc(table.Rows, hasInexactCell) {
			accept.Record(&table, accept.Inexact)
		}
		own = append(own, table)
	}
	if warnings = s.warnings(); s.opening.found() && s.closing.found() {
		check.RecordSum(own, s.balances())
		if len(warnings) == 0 {
			confirm(own)
		}
	}
	out = slices.Clone(fs)
	for _, f := range s.transform.MapToOriginal(own) {
		i := slices.IndexFunc(out, func(o doc.Field) bool { return o.Name == f.Name })
		if i < 0 {
			out = append(out, f)
			continue
		}
		keepOtherCells(schema, f.Rows, out[i].Rows)
		f.Currency = out[i].Currency
		out[i] = f
	}
	return out, warnings
}

// rows returns the cells of each transaction.
func (s *Statement) rows(schema Schema) [][]doc.Field {
	var rows [][]doc.Field
	for _, t := range s.transactions[:min(len(s.transactions), maxRows)] {
		var cells []doc.Field
		add := func(r role, v string, at ...place) {
			if spec, ok := schema.columns[r]; ok && v != "" && at[0].row != nil {
				cells = append(cells, s.field(spec, v, at...))
			}
		}
		add(roleDate, t.date.value, t.date.place)
		add(roleValueDate, t.valueDate.value, t.valueDate.place)
		add(roleDescription, textOf(t.description), t.description...)
		add(roleAmount, value.FromMinor(t.amount.cents), t.amount.place)
		if t.amount.cents < 0 {
			add(roleDebit, value.FromMinor(-t.amount.cents), t.amount.place)
		} else {
			add(roleCredit, value.FromMinor(t.amount.cents), t.amount.place)
		}
		add(roleBalance, value.FromMinor(t.balance.cents), t.balance.place)
		rows = append(rows, check.SortCells(schema.table, cells))
	}
	return rows
}

// textOf returns the printed text at places.
func textOf(places []place) string {
	parts := make([]string, len(places))
	for i, p := range places {
		parts[i] = p.row.TextOf(p.span)
	}
	return value.Tidy(strings.Join(parts, " "))
}

// field returns a field with the canonical value v, which is printed at one or more places.
func (s *Statement) field(spec doc.FieldSpec, v string, at ...place) doc.Field {
	p := s.text.Pages[at[0].row.Page]
	var box doc.Box
	for _, x := range at {
		if x.row.Page == at[0].row.Page {
			box = box.Union(x.row.BoxOf(x.span))
		}
	}
	f := doc.Field{
		Name: spec.Name, Type: spec.Type, Value: v, Raw: textOf(at), Confidence: check.CellSure,
		Page: p.Number, Box: &box, Source: layout.SourceOf(p), Method: method,
	}
	if spec.Type == doc.Money && at[0].isQualified() {
		accept.Record(&f, accept.Inexact)
	}
	return f
}

// isQualified reports whether the cell of the amount at p makes it a limit or an estimate, as in "ca. 5.00". The sum of
// the statement settles every other doubt about an amount.
func (p place) isQualified() bool {
	const standIn = "1.00" // for the amount, whose marks findAmounts has read
	before := p.row.TextOf(layout.Span{From: p.row.CellOf(p.span.From).From, To: p.span.From})
	after := p.row.TextOf(layout.Span{From: p.span.To, To: p.row.CellOf(p.span.To - 1).To})
	printed := value.Printed{Before: before + " ", Raw: standIn, After: " " + after}
	return value.Verify(doc.Money, standIn, printed, value.Hints{}).Doubts&value.Qualified != 0
}

// hasInexactCell reports whether a cell of row differs from its printed text.
func hasInexactCell(row []doc.Field) bool {
	return slices.ContainsFunc(row, func(cell doc.Field) bool { return accept.Has(cell, accept.Inexact) })
}

// confirm marks the balances, the table and the amounts in its rows as confirmed by the page.
func confirm(fs []doc.Field) {
	for i := range fs {
		if f := &fs[i]; f.Type == doc.Money || f.Type == doc.Table {
			accept.RecordFigure(f, accept.BalanceConfirmed, confirmedConfidence)
			for _, row := range f.Rows {
				confirm(row)
			}
		}
	}
}

// keepOtherCells copies the cells of the columns that the schema does not map from former, an earlier extraction
// of the table, to rows. Two rows correspond if they have a cell at the same place.
func keepOtherCells(schema Schema, rows, former [][]doc.Field) {
	type position struct{ page, left, top int }
	mapped, rowAt := map[string]bool{}, map[position]int{}
	for _, c := range schema.columns {
		mapped[c.Name] = true
	}
	for i, row := range rows {
		for _, c := range row {
			if c.Type == doc.Money {
				rowAt[position{c.Page, c.Box[0], c.Box[1]}] = i + 1
			}
		}
	}
	for _, row := range former {
		at := slices.IndexFunc(row, func(c doc.Field) bool { return c.Box != nil && rowAt[position{c.Page, c.Box[0], c.Box[1]}] > 0 })
		if at < 0 {
			continue
		}
		i := rowAt[position{row[at].Page, row[at].Box[0], row[at].Box[1]}] - 1
		others := slices.DeleteFunc(slices.Clone(row), func(c doc.Field) bool { return mapped[c.Name] })
		rows[i] = check.SortCells(schema.table, append(rows[i], others...))
	}
}

// pageCount matches the number of pages in "Page 1 of 3".
var pageCount = locale.NewPattern(`(?i){pages}\W{0,2}\d{1,3} ?(?:/|\pL{2,3}) ?(\d{1,3})(?:\s|$)`)

// warnings returns the reasons not to trust the transactions. A missing balance needs no warning, because it is a
// missing field.
func (s *Statement) warnings() (out []doc.Warning) {
	if s.text == nil {
		return nil
	}
	if s.opening.found() && s.closing.found() && !s.balances() {
		out = append(out, doc.NewWarning(doc.WarnStatementUnbalanced,
			len(s.transactions), value.FromMinor(s.opening.cents+s.total()), value.FromMinor(s.closing.cents)))
	} else if p, ok := s.findWrongBalance(); ok {
		out = append(out, doc.NewWarning(doc.WarnStatementRunningBalance, p))
	}
	if slices.ContainsFunc(s.transactions, func(t *transaction) bool { return t.date.value == "" }) {
		out = append(out, doc.NewWarning(doc.WarnStatementDateMissing))
	}
	if len(s.transactions) > maxRows {
		out = append(out, doc.NewWarning(doc.WarnValuesTruncated, maxRows, len(s.transactions)))
	}
	if s.labelled { // the sum shows whether missing pages hold transactions
		return out
	}
	for _, row := range s.text.Rows {
		if m := pageCount.FindStringSubmatch(row.Text); m != nil && value.Int(m[1]) > len(s.text.Pages) {
			return append(out, doc.NewWarning(doc.WarnStatementPagesMissing, len(s.text.Pages), value.Int(m[1])))
		}
	}
	return out
}

// findWrongBalance returns the page number of the first running balance that differs from the opening balance plus
// the transactions up to it.
func (s *Statement) findWrongBalance() (pageNumber int, found bool) {
	running := s.opening.cents
	for _, t := range s.chronological() {
		if running += t.amount.cents; s.opening.found() && t.balance.found() && t.balance.cents != running {
			return s.text.Pages[t.balance.row.Page].Number, true
		}
	}
	return 0, false
}
