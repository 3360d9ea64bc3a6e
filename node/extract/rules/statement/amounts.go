package statement

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/grid"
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
	// bySymbol means that the sign is a plus, a minus or brackets, whose meaning depends on the kind of account.
	bySymbol bool
	// isDerived means that the amount follows from the amounts at its place.
	isDerived bool
}

// found reports whether the amount was printed.
func (a amount) found() bool { return a.row != nil }

// withSign returns the amount as a debit (-1) or a credit (1).
func (a amount) withSign(sign int64) amount {
	a.cents, a.sign, a.bySymbol = sign*value.Abs(a.cents), sign, false
	return a
}

// currencyMark includes the square that replaces a sign which the font lacks.
const currencyMark = `(?:[\p{Sc}■]|[A-Z]{1,2}\$|Rs\.?|R|EUR|GBP|USD|CHF|CAD|AUD|INR)`

// wholeMark must precede an amount without decimals.
const wholeMark = `[-+−–]?(?:[\p{Sc}■]|Rs\.? ?)`

// amountForm matches an amount with its currency and signs. Its groups are the digits of a whole amount with
// thousands, of an amount with two decimals, and of any other whole amount.
var amountForm = pattern.New(wholeMark + `(\d{1,3}(?:,\d\d)*(?:,\d{3})+)(?:\s|$)|` +
	`(?:[-+−–(] ?)?(?:` + currencyMark + ` ?(?:[-+−–(] ?)?)?` +
	`((?:\d{1,3}(?:[.,'’\p{Zs}]\d{3}){1,4}|\d\d?(?:,\d\d){1,4},\d{3}|\d{0,13})[.,]\d\d)` +
	`(?: ?(?:[€£$]|EUR|GBP|USD|CHF))?(?: ?[-+−–)])?|` + wholeMark + `(\d{1,9})`)

// findAmounts returns the amounts in a row, from left to right. Unlike elsewhere, a credit is positive.
func findAmounts(row *layout.Row) []amount {
	type key struct{}
	amounts := slices.Clone(layout.Cached(row, key{}, func() []amount { return parseAmounts(row) }))
	for i := range amounts {
		amounts[i].row = row
	}
	return amounts
}

func parseAmounts(row *layout.Row) []amount {
	var out []amount
	for _, m := range amountForm.FindAllStringSubmatchIndex(row.Text, maxColumns) {
		if m[2] >= 0 {
			m[1] = m[3] // without the white space
		}
		if m[4] < 0 && isInSentence(row.Text[:m[0]], row.Text[m[1]:]) {
			continue
		}
		m[2], m[3] = max(m[2], m[4], m[6]), max(m[3], m[5], m[7]) // only one group matches
		if space := strings.IndexByte(row.Text[m[2]:m[3]], ' '); space > 0 && m[0] == m[2] && endsReference(row.Text[:m[2]], row.Text[m[1]:]) {
			m[0], m[2] = m[2]+space+1, m[2]+space+1 // the end of a reference is no group of thousands: "TX4711 500.00"
		}
		digits := row.Text[m[2]:m[3]]
		if !value.IsDigit(rune(digits[0])) {
			digits = "0" + digits
		}
		attached, _, _ := strings.Cut(strings.ReplaceAll(row.Text[m[1]:], "\t", " "), " ")
		if !isBoundary(row.Text, m[0]-1) || signOfMark(attached) == 0 && strings.Trim(attached, "*") != "" {
			continue
		}
		if a, ok := newAmount(place{row, row.SpanAt(m[0], m[1])}, digits, row.Text[m[0]:m[2]]+row.Text[m[3]:m[1]]); ok {
			out = append(out, a.withMark(attached))
		}
	}
	return out
}

var (
	sentenceBefore, sentenceAfter = pattern.New(`\p{Ll} $`), pattern.New(`^ \p{Ll}`)
	codeBefore, amountAfter       = pattern.New(`[A-Z]$`), pattern.New(`^\s+[\d,.]+\d$`)
)

// isInSentence reports whether the texts before and after an amount continue a sentence.
func isInSentence(before, after string) bool {
	return sentenceBefore.MatchString(before) || sentenceAfter.MatchString(after)
}

// endsReference reports whether the digits between the texts before and after begin within a reference. A letter may be
// a currency instead, unless a balance without one follows.
func endsReference(before, after string) bool {
	return before != "" && value.IsDigit(rune(before[len(before)-1])) || codeBefore.MatchString(before) && amountAfter.MatchString(after)
}

// newAmount returns the amount with the given digits. symbols is the text around them.
func newAmount(at place, digits, symbols string) (amount, bool) {
	money, ok := value.ParseMoney(digits, value.Hints{})
	cents, valid := value.Minor(money.Value)
	a := amount{place: at, cents: cents}
	if strings.ContainsAny(symbols, "-−–") || strings.Contains(symbols, "(") && strings.Contains(symbols, ")") {
		a = a.withSign(-1)
	} else if strings.Contains(symbols, "+") {
		a = a.withSign(1)
	}
	a.bySymbol = a.sign != 0
	return a, ok && valid
}

// withMark returns a signed by a mark such as CR. The mark is attached to the amount, or is the next token. A word that
// begins a text in another cell is no mark.
func (a amount) withMark(attached string) amount {
	if sign := signOfMark(attached); sign != 0 {
		return a.withSign(sign)
	}
	if next := a.span.To; next < len(a.row.Tokens) {
		cell := a.row.CellOf(next)
		if sign := signOfMark(a.row.Tokens[next].Text); sign != 0 && (cell.From < next || allFiller(a.row.Tokens[next+1:cell.To])) {
			a.span.To++
			return a.withSign(sign)
		}
	}
	return a
}

// signOfMark returns -1 for the mark of a debit, 1 for that of a credit, and 0 for any other word.
func signOfMark(word string) int64 {
	switch roleOf(value.Squash(word), roleDebitMark, roleCreditMark) {
	case roleDebitMark:
		return -1
	case roleCreditMark:
		return 1
	}
	return 0
}

// parseRoundAmount returns the amount in a cell that has nothing but a figure with fewer than two decimals.
func parseRoundAmount(p layout.Piece) (amount, bool) {
	if !p.IsWholeCell() || !grid.IsFigure(p.Text) || strings.ContainsAny(p.Text, "%<>=±") {
		return amount{}, false
	}
	digits := strings.TrimFunc(p.Text, func(r rune) bool { return !value.IsDigit(r) && r != '.' })
	a, ok := newAmount(place{p.Row, p.At}, digits, strings.Replace(p.Text, digits, "", 1))
	return a.withMark(""), ok
}

// isBoundary reports whether s has white space, or no byte, at index i.
func isBoundary(s string, i int) bool { return i < 0 || i >= len(s) || s[i] == ' ' || s[i] == '\t' }
