package notice

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// AccountStatement is the kind of notice that lists a customer's invoices and payments.
const AccountStatement = "statement"

// maxLedgerPages is the number of pages that are searched for the entries of a statement.
const maxLedgerPages = 3

// DetectNonInvoice reports whether a document is not an invoice but, for example, a reminder, a quote or a statement
// of account, and returns its kind and heading. Bills are headed "Statement" too, so the entries decide: a
// statement lists invoices, whereas a bill has charges of its own.
func DetectNonInvoice(pages []doc.Page) (NonInvoiceHeading, bool) {
	found, ok := findNonInvoiceHeading(pages)
	if ok && found.Name != AccountStatement {
		return found, true
	}
	text := arrangeLedgerPages(pages)
	headings := heading.Read(text)
	if title := headings.Title; !ok && title != nil && title.IsProminent() && !locale.Has("statement headings", title.Text) {
		return NonInvoiceHeading{}, false
	}
	ledger := heading.ReadLedger(text)
	if ok {
		found.Uncertain = !ledger.FitsStatement()
		return found, !found.Uncertain || !ledger.OwnCharges
	}
	if line := statementHeading(headings); line != nil && ledger.FitsStatement() {
		return NonInvoiceHeading{Name: AccountStatement, Page: max(1, pages[0].Number), Box: line.Box, Raw: line.Text}, true
	}
	if ledger.ListsInvoices() { // under an unknown heading, or none
		row := text.Rows[0]
		return NonInvoiceHeading{Name: AccountStatement, Page: max(1, pages[0].Number), Box: row.Box, Uncertain: true}, true
	}
	return NonInvoiceHeading{}, false
}

// ListsInvoices reports whether a document lists several invoices with a running balance, whatever its heading.
func ListsInvoices(pages []doc.Page) bool {
	return heading.ReadLedger(arrangeLedgerPages(pages)).ListsInvoices()
}

// IsBillHeadedStatement reports whether a document is headed as a statement but has charges of its own.
func IsBillHeadedStatement(pages []doc.Page) bool {
	text := arrangeLedgerPages(pages)
	return statementHeading(heading.Read(text)) != nil && heading.ReadLedger(text).OwnCharges
}

func arrangeLedgerPages(pages []doc.Page) *layout.Text {
	straight, _ := layout.Deskew(doc.Reading{Pages: pages[:min(len(pages), maxLedgerPages)]})
	return layout.Arrange(straight)
}

// statementHeading returns the first heading with a word for a statement, or nil.
func statementHeading(p *heading.Page) *heading.Line {
	for _, l := range p.Lines {
		if locale.Has("statement headings", l.Text) || locale.Has("statements", l.Text) {
			return l
		}
	}
	return nil
}
