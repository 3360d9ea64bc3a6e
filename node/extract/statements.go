package extract

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/rules/statement"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
)

// reclassifyAsBankStatement returns the type bank_statement, or the custom type that replaces it, if pages are a
// bank statement. Otherwise, and if a custom type was already recognised, it returns verdict.
func reclassifyAsBankStatement(verdict classify.Classification, all []doc.Type, pages []doc.Page) classify.Classification {
	current, _ := findType(all, verdict.Type)
	if _, ok := findType(all, classify.BankStatement); !ok || types.IsCustom(current) && verdict.Confidence >= classify.Sure {
		return verdict
	}
	s := statement.Read(pages, false)
	if !s.IsBankStatement() {
		return verdict
	}
	if own, ok := findCustomType(all, func(t doc.Type) bool { return namesHeading(t, s.Title) }); ok {
		return own
	}
	if own, ok := findCustomType(all, func(t doc.Type) bool { _, ok := statement.SchemaOf(t); return ok }); ok {
		return own
	}
	return classifiedByRule(classify.BankStatement, headingConfidence)
}

// classifiedByRule returns the classification of a document that a rule recognised as the named type.
func classifiedByRule(name string, confidence float64) classify.Classification {
	return classify.Classification{Type: name, Confidence: confidence, Closest: name, Closeness: confidence}
}

// findCustomType classifies a document as the first custom type that matches. If several match, the confidence is
// too low for automatic approval.
func findCustomType(all []doc.Type, matches func(doc.Type) bool) (classify.Classification, bool) {
	own := slices.DeleteFunc(slices.Clone(all), func(t doc.Type) bool { return !types.IsCustom(t) || !matches(t) })
	if len(own) == 0 {
		return classify.Classification{}, false
	}
	return classifiedByRule(own[0].Name, value.RoundConfidence(headingConfidence/float64(len(own)))), true
}

// namesHeading reports whether the title or a keyword of t is the heading of a document, apart from numbers, or is
// itself such a heading and part of this one. "Order" does not name the heading "Order confirmation".
func namesHeading(t doc.Type, heading string) bool {
	letters := func(s string) string {
		return strings.Map(func(r rune) rune {
			if value.IsDigit(r) {
				return -1
			}
			return r
		}, value.Squash(s))
	}
	heading = letters(heading)
	return heading != "" && slices.ContainsFunc(append([]string{t.Title, t.Name}, t.Keywords...), func(keyword string) bool {
		return letters(keyword) == heading || classify.HasNonInvoiceHeading(keyword) && strings.Contains(heading, letters(keyword))
	})
}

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
