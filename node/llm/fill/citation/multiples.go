package citation

import (
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/measure"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Base is the number of another field, with the line that prints it.
type Base struct {
	Field       doc.FieldSpec
	Value, Line string
}

// IsMultiple reports whether v, the canonical number of field s, is the multiple or share of base that the passage states,
// as in "two months' rent". The passage must name base, and have no other number.
func (j *Judge) IsMultiple(s doc.FieldSpec, v, passage string, base Base) bool {
	r, words, figures := newRequest(s, v), tokensOf(passage), j.findFigures(passage)[0]
	if len(figures) == 0 && hasWord(words, "single") && unitsIn(words) != nil { // "a month's rent"
		figures = []figure{{n: 1}}
	}
	hasOthers := slices.ContainsFunc(figures, func(f figure) bool { return f.n != figures[0].n })
	if len(figures) == 0 || hasOthers || r.asked.HasUnit() || !namesBase(words, base, nameWords(s)) {
		return false
	}
	n := figures[0].n * parseFloat(base.Value)
	if slices.ContainsFunc(figures, func(f figure) bool { return f.isPercent }) {
		return r.want > 0 && r.isRounded(n/100)
	}
	for _, counted := range unitsIn(words) {
		for _, period := range unitsIn(slices.Concat(nameWords(base.Field), tokensOf(base.Line))) {
			if counted.Dimension == "time" && period.Dimension == "time" && counted.Factor != period.Factor && !hasUnit(words, period) {
				return math.Abs(r.want-n*counted.Factor/period.Factor) <= 0.005*r.want // five weeks of a monthly rent
			}
		}
	}
	return r.want > 0 && r.isRounded(n)
}

func hasUnit(words []string, u unit) bool {
	return slices.ContainsFunc(u.Words, func(word string) bool { return slices.Contains(words, word) })
}

// namesBase reports whether words have a noun of the name or the line of base that is not among own. The nouns may be
// compounds with the same ending, such as "Kaltmiete" and "Monatsmieten".
func namesBase(words []string, base Base, own []string) bool {
	const minLetters, endingLetters = 4, 5
	return slices.ContainsFunc(slices.Concat(nameWords(base.Field), tokensOf(base.Line)), func(noun string) bool {
		if !value.HasLetters(noun, minLetters) || slices.Contains(own, noun) || measure.UnitsIn([]string{noun}) != nil {
			return false
		}
		return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(word, noun[max(0, len(noun)-endingLetters):]) })
	})
}
