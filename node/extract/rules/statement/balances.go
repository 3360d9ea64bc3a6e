package statement

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// balanceLine is a labelled balance.
type balanceLine struct {
	amount
	role   role // roleOpening, roleClosing or roleBalance
	before int  // number of transactions printed before it
}

// scanBalances records the labelled balances in a row. It reports whether the row states a balance or an amount
// carried over, and is therefore not a transaction.
func (s *scanner) scanBalances(row *layout.Row, amounts []amount) (found bool) {
	first := 0
	for first < len(row.Tokens) {
		d, ok := parseDate(row, first, s.years)
		if !ok {
			break
		}
		first = d.span.To
	}
	for i := first; i < len(row.Tokens); i++ {
		cell := row.CellOf(i)
		if i != first && i != cell.From && row.Tokens[i-1].Squash != "" && roleOf(row.Tokens[i-1].Squash, rolePossessive) == "" {
			continue
		}
		r, n := matchPhrase(row.Tokens[i:cell.To], roleOpening, roleClosing, roleBalance, roleCarry)
		rest := row.Tokens[i+n : cell.To]
		// "Balance transfer" is a transaction, and so is "Übertrag" (transfer) with a date.
		if r == "" || r == roleCarry && first > 0 || (r == roleBalance || r == roleCarry) && (!allFiller(rest) || i != first && s.table != nil) {
			continue
		}
		a := s.balanceAfter(row, layout.Span{From: i, To: i + n}, amounts)
		if !a.found() {
			continue
		}
		if slices.ContainsFunc(rest, func(t layout.Token) bool { return roleOf(t.Squash, roleOverdrawn) != "" }) {
			a = a.withSign(-1)
		}
		found, i = true, i+n-1
		if r != roleCarry {
			s.addBalance(a, r)
		}
	}
	return found
}

// addBalance records a balance. A closing balance below transactions ends their table.
func (s *scanner) addBalance(a amount, r role) {
	s.flush()
	isSamePage := len(s.balances) > 0 && s.balances[len(s.balances)-1].row.Page == a.row.Page
	s.isClosed = r == roleClosing && len(s.transactions) > 0 || r == roleBalance && s.isClosed && isSamePage
	s.balances = append(s.balances, balanceLine{a, r, len(s.transactions)})
}

// balanceAfter returns the amount that belongs to the label of a balance: in the column of balances, to the right
// of the label, or below it. amounts are those of the label's row.
func (s *scanner) balanceAfter(row *layout.Row, label layout.Span, amounts []amount) amount {
	if len(amounts) == 0 && len(row.Cells) > 1 {
		return s.balanceBelow(row, label)
	}
	var out amount
	for _, a := range amounts {
		_, isDate := parseDate(row, a.span.From, s.years)
		if a.span.From < label.To || isDate && a.span.To < len(row.Tokens) && row.CellOf(a.span.From) == row.CellOf(label.From) {
			continue // before the label, or a date such as 31.10 in the label
		}
		if out.found() && value.HasLetters(row.TextOf(layout.Span{From: out.span.To, To: a.span.From}), minLabelLetters) {
			break
		}
		switch r := s.table.roleAt(a); {
		case r == roleBalance:
			return a
		case out.found():
		case r == roleDebit && a.sign == 0 && s.table.has(roleCredit) && !s.table.has(roleBalance) && !s.isClosed:
			out = a.withSign(-1)
		default:
			out = a
		}
	}
	return out
}

// minLabelLetters distinguishes a label from a currency or a mark.
const minLabelLetters = 4

// balanceBelow returns the amount below the label of a balance, in the next row with amounts.
func (s *scanner) balanceBelow(row *layout.Row, label layout.Span) amount {
	for _, below := range s.text.Below(row, 2) {
		amounts := findAmounts(below)
		i := slices.IndexFunc(amounts, func(a amount) bool {
			return layout.InColumn(below.BoxOf(a.span), row.BoxOf(label)) && !value.HasLetters(below.TextOf(below.CellOf(a.span.From)), minLabelLetters)
		})
		if i >= 0 && !s.isDated(below) && !value.IsMonth(below.Tokens[0].Text) {
			return amounts[i]
		}
		if len(amounts) > 0 {
			break
		}
	}
	return amount{}
}

// chooseBalances sets the opening and closing balance. Labels that say which is which come first. Otherwise the
// balances are those next to the first and the last transaction.
func (s *Statement) chooseBalances(lines []balanceLine) {
	var above, below amount
	for _, l := range lines {
		switch {
		case l.role == roleOpening && !s.opening.found():
			s.opening = l.amount
		case l.role == roleClosing && (!s.closing.found() || l.before > 0):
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

// inferClosing sets a missing closing balance from the current balance or a card's amount due, unless the last
// transaction has a running balance. Neither need be the balance at the end of the period.
func (s *Statement) inferClosing(scanner scanner) {
	if all := s.chronological(); s.closing.found() || len(all) > 0 && all[len(all)-1].balance.found() {
		return
	}
	scanner.table = nil
	for _, row := range s.outside {
		for _, c := range row.Cells {
			r, n := matchPhrase(row.Tokens[c.From:c.To], roleCurrent, roleCardDebt)
			if r == "" || r == roleCardDebt && !s.isCard {
				continue
			}
			if a := scanner.balanceAfter(row, layout.Span{From: c.From, To: c.From + n}, findAmounts(row)); a.found() {
				a.isDerived = true
				s.closing = a
				return
			}
		}
	}
}

// deriveBalances sets a balance that has no label from the running balances.
func (s *Statement) deriveBalances() {
	all := s.chronological()
	if len(all) == 0 {
		return
	}
	if first := all[0]; !s.opening.found() && first.balance.found() {
		s.opening = amount{place: first.balance.place, cents: first.balance.cents - first.amount.cents, isDerived: true}
	}
	if last := all[len(all)-1]; !s.closing.found() && last.balance.found() {
		s.closing = amount{place: last.balance.place, cents: last.balance.cents, isDerived: true}
	}
}

// opensTwice reports whether an opening balance among lines neither repeats nor continues the balances before it.
func (s *Statement) opensTwice(lines []balanceLine) bool {
	known := map[int64]bool{}
	for _, t := range s.transactions {
		known[t.balance.cents] = known[t.balance.cents] || t.balance.found()
	}
	isOpen := false
	for _, l := range lines {
		if l.role == roleOpening && isOpen && !known[l.cents] {
			return true
		}
		isOpen, known[l.cents] = isOpen || l.role == roleOpening, true
	}
	return false
}
