package statement

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/rules/pattern"
	"github.com/recto-edge/recto/node/extract/value"
)

// place is a run of tokens in a row. The zero value is no place.
type place struct {
	row  *layout.Row
	span layout.Span
}

// amount is a printed amount.
type amount struct {
	place
	cents int64 // signed, once the sign is known
	// sign is -1 or 1 if a mark, a column or a label gives the sign, and otherwise 0.
	sign int64
}

// found reports whether the amount was printed.
func (a amount) found() bool { return a.row != nil }

// withSign returns the amount with the sign -1 or 1.
func (a amount) withSign(sign int64) amount {
	a.cents, a.sign = sign*value.Abs(a.cents), sign
	return a
}

const currencyMark = `(?:[€£$]|EUR|GBP|USD|CHF)`

// amountForm matches an amount with two decimals, with its currency and signs. Its groups are the amount and a letter
// mark after it. A mark may stand in the next cell, but a dash there is an empty cell.
var amountForm = pattern.New(`((?:[-+−–(] ?)?(?:` + currencyMark + ` ?(?:[-+−–] ?)?)?` +
	`(?:\d{1,3}(?:[.,'’ \x{a0}\x{202f}]\d{3}){1,4}|\d{0,13})[.,]\d\d` +
	`(?: ?` + currencyMark + `)?(?: ?[-+−–)])?)([ \t]?(?:S|H|DR|Dr|DB|CR|Cr|OD|D|C)\b)?(?: ` + currencyMark + `)?`)

// findAmounts returns the amounts in a row, from left to right. Unlike elsewhere, a credit is positive.
func findAmounts(row *layout.Row) []amount {
	var out []amount
	for _, m := range amountForm.FindAllStringSubmatchIndex(row.Text, maxColumns) {
		if !isBoundary(row.Text, m[0]-1) || !isBoundary(row.Text, m[1]) {
			continue
		}
		text, mark := row.Text[m[2]:m[3]], strings.TrimSpace(row.Text[max(m[4], 0):max(m[5], 0)])
		money, ok := value.ParseMoney(text, value.Hints{})
		cents, valid := value.Minor(money.Value)
		if !ok || !valid {
			continue
		}
		a := amount{place: place{row, row.SpanAt(m[0], m[1])}, cents: cents}
		switch isCredit := slices.Contains([]string{"H", "C", "CR", "Cr"}, mark); {
		case cents < 0 || mark != "" && !isCredit:
			a = a.withSign(-1)
		case isCredit || strings.Contains(text, "+"):
			a = a.withSign(1)
		}
		out = append(out, a)
	}
	return out
}

// isBoundary reports whether s has white space, or no byte, at index i.
func isBoundary(s string, i int) bool { return i < 0 || i >= len(s) || s[i] == ' ' || s[i] == '\t' }

// inferSigns signs the transactions that have neither a mark nor a debit or credit column. The running balance
// decides where it can. Otherwise a statement that marks only its credits has unmarked debits.
func (s *Statement) inferSigns() {
	marked := map[int64]bool{}
	for _, t := range s.transactions {
		marked[t.amount.sign] = true
	}
	previous := s.opening
	for _, t := range s.chronological() {
		switch change := t.balance.cents - previous.cents; {
		case t.amount.sign != 0:
		case t.balance.found() && previous.found() && value.Abs(change) == t.amount.cents:
			t.amount.cents = change
		case marked[1] && !marked[-1]:
			t.amount = t.amount.withSign(-1)
		}
		if previous.cents += t.amount.cents; t.balance.found() {
			previous = t.balance
		}
	}
}
