package statement

import (
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/validate"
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
	start, end       doc.FieldSpec // of the period; may be missing
	number, holder   doc.FieldSpec // of the account; may be missing
	table            doc.FieldSpec
	columns          map[role]doc.FieldSpec
}

// TableName returns the name of the table of transactions.
func (s Schema) TableName() string { return s.table.Name }

// SchemaOf returns the schema of a type that describes a statement. Such a type has amounts for the opening and
// closing balance, and a table with a date and an amount, or a debit and a credit. Fields are recognised by their
// labels, title or name.
func SchemaOf(t doc.Type) (Schema, bool) {
	var s Schema
	for _, f := range t.Fields {
		if f.Type == doc.Table && s.columns == nil {
			s.table, s.columns = f, mapColumns(f)
		}
	}
	if s.columns == nil {
		return Schema{}, false
	}
	for _, f := range t.Fields {
		switch f.Type {
		case doc.Money:
			switch roleOfField(f, roleOpening, roleClosing) {
			case roleOpening:
				s.opening = f
			case roleClosing:
				s.closing = f
			}
		case doc.Date:
			switch f.Role() {
			case doc.RolePeriodStart:
				s.start = f
			case doc.RolePeriodEnd:
				s.end = f
			}
		case doc.Identifier:
			if roleOfField(f, roleAccount) != "" {
				s.number = f
			}
		case doc.Name:
			if f.Role() == doc.RoleCustomer {
				s.holder = f
			}
		}
	}
	return s, s.opening.Name != "" && s.closing.Name != ""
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
	if !slices.ContainsFunc(table.Columns, func(c doc.FieldSpec) bool { return c.Type == doc.Date && roleOfField(c, roleDate) != "" }) {
		return nil // without examining the many labels of an invoice's columns
	}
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

// Verifier compares values with the page on which they are printed.
type Verifier interface {
	// Hints returns the conventions of the document.
	Hints() value.Hints
	// VerifyMarked records the doubts about a value whose marks and sign the caller has interpreted.
	VerifyMarked(*doc.Field)
}

// Apply returns the extracted fields fs of a document with the statement's period, balances and transactions in the
// fields that the schema names. Columns that the schema does not map keep their cells. The warnings say why the statement
// needs review.
func (s *Statement) Apply(schema Schema, fs []doc.Field, page Verifier) ([]doc.Field, []doc.Warning) {
	if s.text == nil {
		return fs, nil
	}
	own, warnings := s.ownFields(schema), s.warnings()
	isPrinted := s.opening.found() && s.closing.found() && !s.opening.isDerived && !s.closing.isDerived
	if isPrinted {
		validate.RecordSum(own, s.balances())
	}
	own = s.transform.MapToOriginal(append(own, s.periodFields(schema)...))
	hasClearDates := (!s.orderUnclear || page.Hints().Order != value.Guessed) &&
		!slices.ContainsFunc(s.transactions, func(t *transaction) bool { return !t.date.isLegible() || !t.valueDate.isLegible() })
	isWhole := s.labelled || !s.LacksPages // other balances may be those of a page
	for i := range own {
		if isPrinted && isWhole && len(warnings) == 0 {
			confirm(&own[i], hasClearDates)
		}
		verify(&own[i], page)
		if own[i].Type == doc.Table && !hasClearDates {
			accept.Record(&own[i], accept.TwoReadings)
		}
	}
	return s.withAccount(schema, s.merge(schema, fs, own)), warnings
}

// merge returns the fields fs of the general rules, replaced or completed by own. Those rules know no signs, so their
// balances remain unverified and their transactions are dropped.
func (s *Statement) merge(schema Schema, fs, own []doc.Field) []doc.Field {
	out := slices.DeleteFunc(slices.Clone(fs), func(f doc.Field) bool {
		return s.isCard && f.Type == doc.IBAN || f.Name == schema.table.Name && len(s.transactions) == 0 // the IBAN is the issuer's
	})
	for i, f := range out {
		if f.Name == schema.opening.Name || f.Name == schema.closing.Name {
			accept.Record(&out[i], accept.Inferred)
		}
	}
	for _, f := range own {
		i := slices.IndexFunc(out, func(o doc.Field) bool { return o.Name == f.Name })
		if i < 0 {
			out = append(out, f)
			continue
		}
		keepOtherCells(schema, f.Rows, out[i].Rows)
		f.Currency = out[i].Currency
		out[i] = f
	}
	return out
}

// ownFields returns the balances and the table.
func (s *Statement) ownFields(schema Schema) (out []doc.Field) {
	specs := []doc.FieldSpec{schema.opening, schema.closing}
	for i, a := range []amount{s.opening, s.closing} {
		if !a.found() {
			continue
		}
		f := s.field(specs[i], value.FromMinor(a.cents), a.place)
		if a.isDerived { // nothing shows that no transaction is missing
			accept.Record(&f, accept.Inferred)
		}
		out = append(out, f)
	}
	if table, ok := validate.Table(schema.table, s.rows(schema), method, validate.CellSure); ok {
		out = append(out, table)
	}
	return out
}

// periodFields returns the printed limits of the period.
func (s *Statement) periodFields(schema Schema) (out []doc.Field) {
	specs := []doc.FieldSpec{schema.start, schema.end}
	for i, l := range []limit{s.period.start, s.period.end} {
		if l.found() && specs[i].Name != "" {
			out = append(out, s.field(specs[i], l.value, l.place))
		}
	}
	return out
}

// verify compares the amounts and dates in f with the page. A table fails if one of its cells does. A period's limit is
// part of a range, and has already been compared with the transactions.
func verify(f *doc.Field, page Verifier) {
	if f.Type == doc.Money {
		page.VerifyMarked(f)
	}
	isExact := true
	accept.ForCells(f, func(cell *doc.Field) {
		if cell.Type == doc.Money || cell.Type == doc.Date {
			page.VerifyMarked(cell)
			isExact = isExact && !accept.Has(*cell, accept.Inexact)
		}
	})
	if !isExact {
		accept.Record(f, accept.Inexact)
	}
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
		rows = append(rows, validate.SortCells(schema.table, cells))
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
	return doc.Field{
		Name: spec.Name, Type: spec.Type, Value: v, Raw: textOf(at), Confidence: validate.CellSure,
		Page: p.Number, Box: &box, Source: layout.SourceAt(p, box), Method: method,
	}
}

// confirm marks f and its cells as confirmed by the page: amounts by their sum, and dates by the period.
func confirm(f *doc.Field, withDates bool) {
	switch {
	case f.Type == doc.Money || f.Type == doc.Table:
		accept.Check(f, validate.Sum, true)
		accept.RecordFigure(f, accept.BalanceConfirmed, confirmedConfidence)
	case f.Type == doc.Date && withDates:
		accept.RecordFigure(f, accept.DateConfirmed, confirmedConfidence)
	}
	accept.ForCells(f, func(cell *doc.Field) { confirm(cell, withDates) })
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
		rows[i] = validate.SortCells(schema.table, append(rows[i], others...))
	}
}

// HasRead reports whether this package has read any of fs.
func HasRead(fs []doc.Field) bool {
	return slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Method == method })
}

// warnings returns the reasons not to trust the transactions. A missing balance needs no warning, because it is a
// missing field.
func (s *Statement) warnings() (out []doc.Warning) {
	if s.hasSeveralAccounts {
		return []doc.Warning{doc.NewWarning(doc.WarnStatementSeveralAccounts)}
	}
	if s.opening.found() && s.closing.found() && !s.balances() {
		out = append(out, doc.NewWarning(doc.WarnStatementUnbalanced,
			len(s.transactions), value.FromMinor(s.opening.cents+s.total()), value.FromMinor(s.closing.cents)))
	} else if p, ok := s.findWrongBalance(); ok {
		out = append(out, doc.NewWarning(doc.WarnStatementRunningBalance, p))
	}
	if slices.ContainsFunc(s.transactions, func(t *transaction) bool { return t.date.value == "" }) || s.isYearGuessed() {
		out = append(out, doc.NewWarning(doc.WarnStatementDateMissing))
	} else if outside := s.findDateOutside(); outside != "" {
		out = append(out, doc.NewWarning(doc.WarnStatementOutsidePeriod, outside, s.period.from.Format(time.DateOnly), s.period.to.Format(time.DateOnly)))
	}
	if s.signsUnclear {
		out = append(out, doc.NewWarning(doc.WarnStatementSignsUnclear))
	}
	if len(s.transactions) > maxRows {
		out = append(out, doc.NewWarning(doc.WarnValuesTruncated, maxRows, len(s.transactions)))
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
