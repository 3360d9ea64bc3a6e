package statement

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
)

// mentionsBalance reports whether pages contain a word for a balance, a statement's title or the label of a card's minimum
// payment. It spares most documents the full analysis.
func mentionsBalance(pages []doc.Page) bool {
	return slices.ContainsFunc(pages, func(p doc.Page) bool {
		previous, pair := "", ""
		return slices.ContainsFunc(p.Words, func(w doc.Word) bool {
			word := strings.TrimSuffix(strings.ToLower(w.Text), ":")
			triple := pair + word
			previous, pair = word, previous+word
			return containsAny(word, balanceWords()) || roleOf(pair, roleCard, roleTitle) != "" || roleOf(triple, roleTitle) != ""
		})
	})
}

// Detect reports whether pages are a bank statement, as Statement.IsBankStatement does, and returns its title.
func Detect(pages []doc.Page) (title string, ok bool) {
	if isHeadedAsInvoice(pages) {
		return "", false
	}
	s := Read(pages, false)
	return s.Title, s.IsBankStatement()
}

// isHeadedAsInvoice reports whether the first page has the heading of an invoice above anything that may start a table
// of transactions. It spares most invoices the full analysis.
func isHeadedAsInvoice(pages []doc.Page) bool {
	reading, _ := layout.Deskew(doc.Reading{Pages: pages})
	text := layout.Arrange(reading)
	at := slices.IndexFunc(text.Rows, func(row *layout.Row) bool { return row.Page > 0 || hasInvoiceHeading(row) })
	if at < 0 || text.Rows[at].Page > 0 {
		return false
	}
	finder, years := grid.NewFinder(text, value.Hints{}, columnSpecs()), findYears(text)
	return !slices.ContainsFunc(text.Rows[:at+1], func(row *layout.Row) bool {
		return parseHeader(finder, row) != nil || inferTable(finder, row, years) != nil
	})
}

// IsBankStatement reports whether the document is a statement of a bank account or a card, whether or not it adds up.
// An invoice with a previous balance is not one, and neither is a supplier's statement, which lists invoices.
func (s *Statement) IsBankStatement() bool {
	if s.text == nil || slices.ContainsFunc(s.headRows(), hasInvoiceHeading) {
		return false
	}
	hasTable, both := len(s.transactions) > 0, s.opening.found() && s.closing.found()
	switch {
	case s.isCard:
		return (s.Title != "" || s.hasBankLetterhead() || s.hasCardTerm()) && (hasTable || both) && !s.listsInvoices()
	case s.listsInvoices():
		return both && s.hasBankLetterhead() && !s.addsDebits() && s.hasBankTerm()
	case both && s.hasBankLetterhead() && (s.Title != "" || s.hasBankTerm()), hasTable && containsAny(value.Squash(s.Title), bankWords()):
		return true
	case s.addsDebits():
		return false
	case s.demandsPayment():
		return hasTable && s.labelled && s.hasBankTerm() && s.balances()
	}
	return s.resemblesStatement()
}

// resemblesStatement reports whether the table or the labels are those of a statement. The less of a table was read, the
// more labels are required.
func (s *Statement) resemblesStatement() bool {
	isTitled, isNumbered := s.Title != "", s.findNumber().row != nil
	signs := count([]bool{isTitled, isNumbered, s.hasBankLetterhead(), s.hasBankTerm()}, func(b bool) bool { return b })
	switch {
	case len(s.transactions) > 1 && (s.balances() || s.countSteps(1) > len(s.transactions)/2):
		return true
	case len(s.transactions) > 0:
		return signs > 1 || signs > 0 && s.opening.found() && s.closing.found()
	case s.labelled: // a supplier's statement without entries must not be approved as a bank's
		return s.hasBankTerm() || signs > 0 && !s.balances()
	}
	return isTitled && signs > 2 && slices.ContainsFunc(s.outside, func(row *layout.Row) bool { return hasPhrase(row, roleBalance) })
}

// countSteps returns the number of transactions that change the running balance by their amount times sign.
func (s *Statement) countSteps(sign int64) (n int) {
	previous := s.opening
	for _, t := range s.chronological() {
		if previous.found() && !previous.isDerived && t.balance.found() && t.balance.cents-previous.cents == sign*t.amount.cents {
			n++
		}
		previous = t.balance
	}
	return n
}

// addsDebits reports whether debits raise the balance, as they do in the books of a creditor.
func (s *Statement) addsDebits() bool {
	return s.countSteps(-1) > s.countSteps(1) ||
		s.opening.found() && s.closing.found() && !s.balances() && s.opening.cents-s.total() == s.closing.cents
}

// demandsPayment reports whether a label on the first page, or a third of the transactions, has a term of a bill.
func (s *Statement) demandsPayment() bool {
	n := count(s.transactions, func(t *transaction) bool {
		return slices.ContainsFunc(t.amount.row.Tokens, func(w layout.Token) bool {
			return roleOf(strings.TrimRight(w.Squash, "0123456789"), roleDemand) != "" // "INV-201"
		})
	})
	return n > 0 && 3*n >= len(s.transactions) || slices.ContainsFunc(s.outside, func(row *layout.Row) bool {
		return row.Page == 0 && len(row.Tokens) <= maxPhraseTokens*len(row.Cells) && hasPhrase(row, roleDemand)
	})
}

// findTitle returns the first cell above the transactions that starts with a title such as "Bank statement". In a short
// cell of the letterhead, other words may come first.
func (s *Statement) findTitle() string {
	for _, row := range s.headRows() {
		for i, t := range row.Tokens {
			cell := row.Cells[t.Cell]
			isShort := row.Index < letterheadRows && cell.To-cell.From <= 2*maxPhraseTokens && !strings.HasSuffix(row.TextOf(cell), ".")
			if r, _ := matchPhrase(row.Tokens[i:cell.To], roleTitle); r != "" && (i == cell.From || isShort) {
				return row.TextOf(cell)
			}
		}
	}
	return ""
}
