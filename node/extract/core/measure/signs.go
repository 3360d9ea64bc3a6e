package measure

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Side is a side of an account. Its sign depends on whose account it is.
type Side int

// The sides.
const (
	NoSide Side = iota
	Debit
	Credit
)

// SideAfter returns the side with which text, the rest of a line after the printed digits, begins. A mark such as S
// counts only after an amount with two decimals, because it is also a unit.
func SideAfter(digits, text string) Side {
	words := slices.DeleteFunc(Tokens(text), func(word string) bool { return is(word, "currencies") })
	mark := wordAt(words, 0)
	isMark := value.DecimalsIn(digits) == value.UsualDecimals && (len(mark) > 1 || strings.Contains(text, strings.ToUpper(mark)))
	switch {
	case locale.IsExactly("debit marks", strings.ToUpper(mark)), isMark && is(mark, "debit marks"):
		return Debit
	case locale.IsExactly("credit marks", strings.ToUpper(mark)), isMark && is(mark, "credit marks"):
		return Credit
	}
	return NoSide
}

// readSigns returns the signs that a description gives the sides, as in "negative if overdrawn". If one side is negative,
// the other is positive. A description such as "as a positive number" overrides both.
func readSigns(description string) map[Side]int {
	signs := map[Side]int{}
	for _, words := range splitClauses(description) {
		sign, isDebit, isCredit := 1, has(words, "debits"), has(words, "credits")
		if has(words, "negative") {
			sign = -1
		}
		switch {
		case has(words, "negative") == has(words, "positive") || has(words, "negations"):
		case isDebit != isCredit:
			signs[map[bool]Side{true: Debit, false: Credit}[isDebit]] = sign
		case sign > 0 && has(words, "always"):
			return map[Side]int{Debit: 1, Credit: 1}
		}
	}
	for side, other := range map[Side]Side{Debit: Credit, Credit: Debit} {
		if signs[side] < 0 && signs[other] == 0 {
			signs[other] = 1
		}
	}
	return signs
}

// splitClauses returns the words of text, divided at punctuation and conjunctions.
func splitClauses(text string) (clauses [][]string) {
	for part := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(".,;\n", r) }) {
		words := Tokens(part)
		for len(words) > 0 {
			end := slices.IndexFunc(words, func(word string) bool { return is(word, "and") })
			if end < 0 {
				end = len(words)
			}
			clauses, words = append(clauses, words[:end]), words[min(end+1, len(words)):]
		}
	}
	return clauses
}

// AllowsSign reports whether r allows the sign of n for an amount on the given side.
func (r Request) AllowsSign(side Side, n float64) bool { return float64(r.signs[side])*n >= 0 }
