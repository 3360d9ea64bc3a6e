package statement

import (
	"slices"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// inferSigns signs the transactions that have neither a mark nor a debit or credit column. The running balance
// decides where it can. Otherwise unmarked amounts are the opposite of the marked amounts. A sum is no evidence,
// because it also holds if every sign is inverted.
func (s *Statement) inferSigns() {
	marked := map[int64]bool{}
	for _, t := range s.transactions {
		marked[t.amount.sign] = true
	}
	previous := s.opening
	for _, t := range s.chronological() {
		switch change := t.balance.cents - previous.cents; {
		case t.amount.sign != 0, t.amount.cents == 0:
		case t.balance.found() && previous.found() && value.Abs(change) == t.amount.cents:
			t.amount.cents = change
		case marked[1] && !marked[-1]:
			t.amount = t.amount.withSign(-1)
		case !marked[-1] || marked[1]:
			s.signsUnclear = true
		}
		s.signsUnclear = s.signsUnclear || t.hasUnknownMark
		if previous.cents += t.amount.cents; t.balance.found() {
			previous = t.balance
		}
	}
}

// invertCardSigns gives a card statement the signs of a bank account. Most issuers print the debt and the purchases as
// positive amounts, and a repayment with a minus. Others print a minus after the debt and the purchases.
func (s *Statement) invertCardSigns() {
	if s.opening.cents <= 0 && s.closing.cents <= 0 && (s.opening.bySymbol || s.closing.bySymbol) {
		s.signsUnclear = slices.ContainsFunc(s.transactions, func(t *transaction) bool { return t.amount.sign == 0 })
		return
	}
	amounts := []*amount{&s.opening, &s.closing}
	for _, t := range s.transactions {
		amounts = append(amounts, &t.amount, &t.balance)
	}
	for _, a := range amounts {
		switch {
		case a.bySymbol:
			*a = a.withSign(-a.sign)
		case a.found() && a.sign == 0:
			*a = a.withSign(-1)
		}
	}
}

// mayBeInverted reports whether the signs may rest on the wrong kind of account. A plus or a minus means the opposite on
// most card statements, so the kind must be beyond doubt unless columns or marks name the debits.
func (s *Statement) mayBeInverted() bool {
	if slices.ContainsFunc(s.transactions, func(t *transaction) bool {
		return t.amount.cents < 0 && slices.ContainsFunc(t.description, func(p place) bool {
			r, _ := matchPhrase(p.row.Tokens[p.span.From:p.span.To], roleRepaid)
			return r != "" && (s.isCard || t.amount.bySymbol)
		})
	}) {
		return true
	}
	if s.isCard { // an account with an overdraft may have a minimum payment too
		return s.hasBankTerm() && !s.hasCardTerm()
	}
	return s.hasCardTerm() && !s.hasBankTerm() && !slices.ContainsFunc(s.transactions, func(t *transaction) bool {
		return t.amount.sign < 0 && !t.amount.bySymbol
	})
}
