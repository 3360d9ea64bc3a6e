// Package statement extracts bank statements: the opening and closing balances, and the transactions between them.
//
// It reads tables over several pages, with signs, marks such as S and H, debit and credit columns, or running
// balances. The words of each language are in words.json. It corrects no amount: a statement whose transactions do
// not lead from the opening to the closing balance is reported as such.
package statement

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// Statement is what Read found in a document. It is empty for a document that mentions no balance.
type Statement struct {
	// Title is the heading that names the document as a statement, or "".
	Title string

	text             *layout.Text
	transform        layout.Transform
	opening, closing amount
	transactions     []*transaction
	// labelled is true if labels name both balances as opening and closing. Other balances may be those of a page.
	labelled bool
}

// Read finds the balances and transactions on pages. monthFirst means that 02/03 is 3 February, unless the
// transactions show otherwise.
func Read(pages []doc.Page, monthFirst bool) *Statement {
	s := &Statement{}
	if !mentionsBalance(pages) {
		return s
	}
	reading, transform := layout.Deskew(doc.Reading{Pages: pages})
	s.text, s.transform = layout.Arrange(reading), transform
	scanner := scanner{text: s.text}
	for _, row := range s.text.Rows {
		if len(row.Tokens) > 0 {
			scanner.scan(row)
		}
	}
	scanner.endEntry()
	s.transactions, s.Title = scanner.transactions, s.findTitle()
	s.resolveDates(scanner.references, monthFirst)
	s.chooseBalances(scanner.balances)
	s.inferSigns()
	return s
}

// mentionsBalance reports whether pages contain a word for a balance. It spares most documents the full analysis.
func mentionsBalance(pages []doc.Page) bool {
	return slices.ContainsFunc(pages, func(p doc.Page) bool {
		return slices.ContainsFunc(p.Words, func(w doc.Word) bool { return containsAny(strings.ToLower(w.Text), balanceWords()) })
	})
}

// chooseBalances sets the opening and closing balance. Labels that say which is which come first. Otherwise the
// balances are those next to the first and the last transaction.
func (s *Statement) chooseBalances(lines []balanceLine) {
	var above, below amount
	for _, l := range lines {
		switch {
		case l.role == roleOpening && !s.opening.found():
			s.opening = l.amount
		case l.role == roleClosing:
			s.closing = l.amount
		case l.role != roleBalance:
		case l.before == 0 && (len(s.transactions) > 0 || !above.found()):
			above = l.amount
		case l.before == len(s.transactions) && !below.found():
			below = l.amount
		}
	}
	s.labelled = s.opening.found() && s.closing.found()
	if s.isNewestFirst() {
		above, below = below, above
	}
	if !s.opening.found() {
		s.opening = above
	}
	if !s.closing.found() {
		s.closing = below
	}
}

// total returns the sum of the transactions, in hundredths.
func (s *Statement) total() (cents int64) {
	for _, t := range s.transactions {
		cents += t.amount.cents
	}
	return cents
}

// balances reports whether the opening balance plus the transactions equals the closing balance.
func (s *Statement) balances() bool {
	return s.opening.found() && s.closing.found() && s.opening.cents+s.total() == s.closing.cents
}

// SpansAllPages reports whether one statement that adds up starts on the first page and ends on the last.
func (s *Statement) SpansAllPages() bool {
	if !s.balances() || len(s.transactions) == 0 {
		return false
	}
	first, last := s.transactions[0].amount.row.Page, s.transactions[len(s.transactions)-1].amount.row.Page
	return min(first, s.opening.row.Page) == 0 && max(last, s.closing.row.Page) == len(s.text.Pages)-1
}

// IsBankStatement reports whether the document is a statement of a bank account. An invoice with a previous
// balance is not one, and neither is a supplier's statement, which lists invoices.
func (s *Statement) IsBankStatement() bool {
	hasTable, both := len(s.transactions) > 0, s.opening.found() && s.closing.found()
	switch {
	case !s.opening.found() && !s.closing.found():
		return false
	case s.Title == "":
		return len(s.transactions) > 1 && s.balances() && !s.listsInvoices() && !s.hasInvoiceHeading()
	case s.listsInvoices() || s.hasInvoiceHeading():
		return false
	case s.hasBankLetterhead():
		return hasTable || both
	}
	return hasTable && (s.balances() || both && s.opening.cents-s.total() != s.closing.cents) // a creditor adds debits
}

// headRows returns the rows of the first page above the first transaction.
func (s *Statement) headRows() []*layout.Row {
	end := slices.IndexFunc(s.text.Rows, func(r *layout.Row) bool {
		return r.Page > 0 || len(s.transactions) > 0 && (r == s.transactions[0].amount.row || r == s.transactions[0].date.row)
	})
	if end < 0 {
		return s.text.Rows
	}
	return s.text.Rows[:end]
}

// findTitle returns the first cell above the transactions that starts with a title such as "Bank statement".
func (s *Statement) findTitle() string {
	for _, row := range s.headRows() {
		for _, cell := range row.Cells {
			if r, _ := matchPhrase(row.Tokens[cell.From:cell.To], roleTitle); r != "" {
				return row.TextOf(cell)
			}
		}
	}
	return ""
}

// letterheadRows is the number of rows at the top in which the bank's name is expected.
const letterheadRows = 6

// hasBankLetterhead reports whether the first rows name a bank.
func (s *Statement) hasBankLetterhead() bool {
	rows := s.headRows()
	return slices.ContainsFunc(rows[:min(len(rows), letterheadRows)], func(r *layout.Row) bool { return containsAny(value.Squash(r.Text), bankWords()) })
}

// hasInvoiceHeading reports whether a cell above the transactions starts with a word for an invoice.
func (s *Statement) hasInvoiceHeading() bool {
	return slices.ContainsFunc(s.headRows(), func(r *layout.Row) bool {
		return slices.ContainsFunc(r.Cells, func(c layout.Span) bool { return classify.IsInvoiceHeading(r.TextOf(c)) })
	})
}

// listsInvoices reports whether at least a third of the transactions are described as invoices.
func (s *Statement) listsInvoices() bool {
	n := 0
	for _, t := range s.transactions {
		if len(t.description) > 0 && locale.HasPrefix("invoices", t.description[0].row.TextOf(t.description[0].span)) {
			n++
		}
	}
	return n > 0 && 3*n >= len(s.transactions)
}
