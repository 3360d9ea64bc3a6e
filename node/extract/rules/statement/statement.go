// Package statement extracts bank statements: the opening and closing balances, and the transactions between them.
//
// It reads the statements of accounts and cards. A scanner classifies the rows (scan.go) below the headers that package
// grid finds (columns.go), and joins them into transactions (lines.go). The dates take their year from the period
// (dates.go, period.go), and the signs need evidence of their own (signs.go).
//
// The words of each language are in words.json. The package corrects no amount: a statement whose transactions do
// not lead from the opening to the closing balance is reported as such.
package statement

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// Statement is what Read found in a document. It is empty for a document that mentions no balance.
type Statement struct {
	// Title is the heading that names the document as a statement, or "".
	Title string
	// LacksPages is set by the caller if the page numbers show that pages are missing.
	LacksPages bool

	text             *layout.Text
	transform        layout.Transform
	opening, closing amount
	transactions     []*transaction
	period           period
	outside          []*layout.Row // rows that are no part of a transaction
	isCard           bool
	usesSections     bool // the heading of a section signed an amount
	// signsUnclear and orderUnclear mean that the statement leaves open the signs, or the order of day and month.
	signsUnclear, orderUnclear bool
	// hasSeveralAccounts means that the transactions belong to more than one account or statement.
	hasSeveralAccounts bool
	// labelled is true if labels name both balances as opening and closing. Other balances may be those of a page.
	labelled bool
}

// Read finds the balances and transactions on pages. monthFirst means that 02/03 is 3 February, unless the
// transactions show otherwise.
func Read(pages []doc.Page, monthFirst bool) *Statement {
	if !mentionsBalance(pages) {
		return &Statement{}
	}
	reading, transform := layout.Deskew(doc.Reading{Pages: pages})
	text := layout.Arrange(reading)
	blank := scanner{text: text, finder: grid.NewFinder(text, value.Hints{}, columnSpecs()), years: findYears(text)}
	blank.isCard = blank.isCardStatement()
	s := newStatement(blank, monthFirst)
	if len(s.transactions) == 0 {
		blank.infersTables = true
		s = newStatement(blank, monthFirst)
	}
	if s.usesSections && s.opening.found() && s.closing.found() && !s.balances() { // the heading may belong to other text
		blank.ignoresSections = true
		if other := newStatement(blank, monthFirst); other.balances() {
			s = other
		}
	}
	if !blank.infersTables && s.labelled && !s.balances() { // the first section may have no column headings
		blank.infersTables, blank.ignoresSections = true, false
		if other := newStatement(blank, monthFirst); other.balances() {
			s = other
		}
	}
	s.transform = transform
	return s
}

// newStatement returns the statement that an unused scanner finds.
func newStatement(scanner scanner, monthFirst bool) *Statement {
	scanner.scanAll()
	s := &Statement{
		text: scanner.text, transactions: scanner.transactions, outside: scanner.outside, isCard: scanner.isCard, usesSections: scanner.usesSections,
	}
	s.Title = s.findTitle()
	s.chooseBalances(scanner.balances) // the period needs their rows, and their order needs the dates
	s.resolveDates(monthFirst)
	if s.isNewestFirst() {
		s.opening, s.closing = amount{}, amount{}
		s.chooseBalances(scanner.balances)
		s.resolveDates(monthFirst)
	}
	s.hasSeveralAccounts = s.opensTwice(scanner.balances) || s.namesSeveralAccounts()
	s.inferClosing(scanner)
	if s.isCard {
		s.invertCardSigns()
	}
	s.inferSigns()
	s.signsUnclear = s.signsUnclear || s.mayBeInverted()
	s.deriveBalances()
	return s
}

// namesSeveralAccounts reports whether the same label precedes different account numbers, before and after a
// transaction.
func (s *Statement) namesSeveralAccounts() bool {
	const significantDigits = 4 // the others may be masked
	first := map[string]string{}
	for _, row := range s.outside {
		for _, cell := range row.Cells {
			r, n := matchPhrase(row.Tokens[cell.From:cell.To], roleAccount)
			if r == "" || s.isCard { // each cardholder has a number
				continue
			}
			label, digits := value.Squash(row.TextOf(layout.Span{From: cell.From, To: cell.From + n})), ""
			for i := cell.From + n; i < len(row.Tokens) && !value.HasLetters(row.Tokens[i].Text, 2) && (digits == "" || row.CellOf(i).From < i); i++ {
				digits += row.Tokens[i].Squash
			}
			switch number := digits[max(0, len(digits)-significantDigits):]; {
			case len(digits) < significantDigits:
			case row.Index < s.headEnd() || first[label] == "":
				first[label] += number + " "
			case !strings.Contains(first[label], number):
				return true
			}
		}
	}
	return false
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

// hasBankTerm reports whether a row up to the first table's header has a phrase that only banks use.
func (s *Statement) hasBankTerm() bool {
	return slices.ContainsFunc(s.headRows(), func(row *layout.Row) bool { return hasPhrase(row, roleBankTerm) })
}

// hasCardTerm reports whether a row outside the transactions has a phrase that is typical of a card's statement.
func (s *Statement) hasCardTerm() bool {
	return slices.ContainsFunc(s.outside, func(row *layout.Row) bool { return hasPhrase(row, roleCardTerm) })
}

// isCardStatement reports whether a short cell above the first table has a phrase that marks the statement of a card.
func (s *scanner) isCardStatement() bool {
	const maxLead = 2 // words before the phrase: "Total minimum payment due"
	for _, row := range s.text.Rows {
		if row.Page > 0 {
			break
		}
		for _, c := range row.Cells {
			for from := c.From; from < min(c.From+maxLead+1, c.To) && c.To-c.From <= 2*maxPhraseTokens; from++ {
				if r, _ := matchPhrase(row.Tokens[from:c.To], roleCard); r != "" {
					return true
				}
			}
		}
		if parseHeader(s.finder, row) != nil { // last, because "Due date" and "Credit limit" resemble a header
			break
		}
	}
	return false
}

// headEnd returns the index of the first row that is part of a transaction, or else the end of the first page.
func (s *Statement) headEnd() int {
	if len(s.transactions) > 0 {
		for i, row := range s.outside {
			if row.Index != i {
				return i
			}
		}
		return len(s.outside)
	}
	return count(s.text.Rows, func(r *layout.Row) bool { return r.Page == 0 })
}

// headRows returns the rows of the first page above the first transaction.
func (s *Statement) headRows() []*layout.Row {
	rows := s.text.Rows[:s.headEnd()]
	return rows[:count(rows, func(r *layout.Row) bool { return r.Page == 0 })]
}

// letterheadRows is the number of rows at the top in which the bank's name is expected.
const letterheadRows = 6

// hasBankLetterhead reports whether the first rows name a bank.
func (s *Statement) hasBankLetterhead() bool {
	rows := s.headRows()
	return slices.ContainsFunc(rows[:min(len(rows), letterheadRows)], func(r *layout.Row) bool { return containsAny(value.Squash(r.Text), bankWords()) })
}

// hasInvoiceHeading reports whether a cell of row starts with a word for an invoice.
func hasInvoiceHeading(row *layout.Row) bool {
	return slices.ContainsFunc(row.Cells, func(c layout.Span) bool { return notice.IsInvoiceHeading(row.TextOf(c)) })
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
