package find

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/statement"
)

// withTransactions returns the fields of picked with the period, balances and transactions of a bank statement, and
// the reasons to review them. If the type t does not describe a statement, it returns them unchanged. Otherwise it
// removes from picked the warnings about the rows that it replaces.
func withTransactions(d Document, picked *fields.Extraction) ([]doc.Field, []doc.Warning) {
	t, pages, fs := d.Type, d.Pages, picked.Fields
	schema, ok := statement.SchemaOf(t)
	if !ok {
		return fs, nil
	}
	finder := fields.NewFinder(doc.Reading{Pages: pages}, t)
	s := statement.Read(pages, finder.Hints().MonthFirst)
	if t.Name != types.BankStatement && !s.IsBankStatement() { // a custom type may be for a ledger
		return fs, nil
	}
	s.LacksPages = d.LacksPages != nil && d.LacksPages()
	header := fields.Extract(doc.Reading{Pages: s.WithoutDescriptions(pages)}, t, lesson.Knowledge{}, d.Site).Fields
	fs, warnings := s.Apply(schema, withHeaderValues(t, fs, header, s), finder)
	var kept []doc.Warning
	for _, w := range picked.Warnings {
		if w.Params["field"] != schema.TableName() {
			kept = append(kept, w)
		}
	}
	picked.Warnings = kept
	position := func(f doc.Field) int {
		return slices.IndexFunc(t.Fields, func(spec doc.FieldSpec) bool { return spec.Name == f.Name })
	}
	slices.SortStableFunc(fs, func(a, b doc.Field) int { return position(a) - position(b) })
	return fs, warnings
}

// withHeaderValues returns fs with the values that come from a transaction of s replaced by those in header, which was
// extracted without the transactions. The currency is always that of the header.
func withHeaderValues(t doc.Type, fs, header []doc.Field, s *statement.Statement) []doc.Field {
	currency, isInTransaction := "", s.DescriptionFilter()
	out := slices.DeleteFunc(slices.Clone(fs), func(f doc.Field) bool {
		isOther := lookup.FieldOrZero(header, f.Name).Value != f.Value
		return f.Type != doc.Table && (isInTransaction(f) || f.Type == doc.Currency && isOther)
	})
	for _, f := range header {
		if f.Type != doc.Table && lookup.Field(out, f.Name) == nil && (f.Type == doc.Currency || lookup.Field(fs, f.Name) != nil) {
			out = append(out, f)
		}
		if f.Type == doc.Currency {
			currency = f.Value
		}
	}
	for i, f := range out {
		if f.Type == doc.Money && slices.ContainsFunc(t.Fields, func(spec doc.FieldSpec) bool { return spec.Type == doc.Currency }) {
			out[i].Currency = currency
		}
	}
	return out
}
