package extract

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/rules/statement"
)

// withTransactions returns the extracted fields fs with the balances and transactions of a bank statement, and the
// reasons to review them. If the type t does not describe a statement, it returns fs.
func withTransactions(t doc.Type, fs []doc.Field, pages []doc.Page) (_ []doc.Field, warnings []doc.Warning) {
	schema, ok := statement.SchemaOf(t)
	if !ok {
		return fs, nil
	}
	s := statement.Read(pages, fields.NewFinder(doc.Reading{Pages: pages[:min(len(pages), 1)]}, t).Hints().MonthFirst)
	if t.Name != classify.BankStatement && !s.IsBankStatement() { // a custom type may be for a ledger or a credit card
		return fs, nil
	}
	return s.Apply(schema, fs)
}
