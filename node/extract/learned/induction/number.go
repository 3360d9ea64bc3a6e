package induction

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

func isNumeric(t doc.FieldType) bool { return t == doc.Money || t == doc.Number || t == doc.Percent }

// storedNumber returns the magnitude that a spreadsheet stores for t, or "".
func (t *token) storedNumber() string {
	if t.cell.number == "" || slices.ContainsFunc(t.before(), (*token).isNumber) {
		return ""
	}
	return strings.TrimPrefix(t.cell.number, "-")
}

// figure returns the magnitude of the number t.
func (t *token) figure() locate.Figure {
	return locate.Figure{Printed: t.text, Stored: t.storedNumber()}
}

func isDash(t *token) bool { return strings.Contains("-−–‐‑", t.text) }

func isCurrencySign(t *token) bool {
	return strings.ContainsFunc(t.text, func(r rune) bool { return unicode.Is(unicode.Sc, r) })
}

// signsOf returns the marks that may make the number t negative. It returns "-" for an ordinary minus sign.
func signsOf(t *token) (signs string) {
	next := t
	for _, o := range slices.Backward(t.line().tokens[:t.index-t.line().tokens[0].index]) {
		isArrow := strings.Contains("▲△▼▽↑↓", o.text)
		if o.isText() || o.cell != t.cell && !isArrow {
			break
		}
		followsText := o.isAttached() && last(o.before()).isText()
		if isDash(o) && next.isAttached() && !followsText {
			signs += "-"
		} else if isDash(o) || isArrow || o.text == "(" {
			signs += o.text + " "
		}
		next = o
	}
	if after := t.rest()[1:]; len(after) > 0 && isDash(after[0]) && (len(after) == 1 || after[0].isAttached()) {
		signs += " -"
	}
	return signs
}

// numberReader reads a number in the notation, the scale and the sign convention of the examples.
type numberReader struct {
	formats tally[locate.NumberFormat]
	// byUnit holds the formats by the word that follows, because that word may be "million" or "billion".
	byUnit   tallies[hash, locate.NumberFormat]
	isScaled bool
	negative [signClues]tallies[hash, bool]
	// isLiteral means that exactly the numbers with a minus sign are negative.
	isLiteral bool
	decimals  int
	places    float64
}

// scaleClueOf returns a digest of the unit of t, which may have a cell of its own.
func scaleClueOf(t *token) hash { return cmp.Or(unitOf(t), symbolsBeside(t.cell)) }

const signClues = 5

// signCluesOf returns what may decide the sign of t: its marks alone, or those with its column or a nearby word.
func signCluesOf(t *token) [signClues]hash {
	signs := hashOf(signsOf(t))
	var next hash
	if rest := t.restOfLine(); len(rest) > 1 {
		next = rest[1].key
	}
	label := labelOf(t)
	return [...]hash{
		signs, signs.mix(t.cell.Heading), signs.mix(next), signs.mix(keyOf(label[max(0, len(label)-2):])),
		signs.with(t.right / (2 * columnStep)),
	}
}

func newNumberReader(spec doc.FieldSpec, places []*place) *numberReader {
	r := &numberReader{byUnit: tallies[hash, locate.NumberFormat]{}, isLiteral: true, decimals: 2 * bit(spec.Type == doc.Money)}
	for i := range r.negative {
		r.negative[i] = tallies[hash, bool]{}
	}
	for _, p := range places {
		if _, fraction, _ := strings.Cut(p.value, "."); strings.HasSuffix(fraction, "0") {
			r.decimals = len(fraction)
		}
		if !p.start().isAmount() {
			continue
		}
		r.places++
		for _, f := range p.numbers {
			r.formats.add(f, 1)
			r.byUnit.of(scaleClueOf(p.start())).add(f, 1)
			r.isScaled = r.isScaled || f.Scale != 0
		}
		isNegative := strings.HasPrefix(p.value, "-")
		r.isLiteral = r.isLiteral && isNegative == (signsOf(p.start()) == "-")
		for i, clue := range signCluesOf(p.start()) {
			r.negative[i].of(clue).add(isNegative, 1)
		}
	}
	return r
}

func (r *numberReader) read(start *token, _ *row) (out result) {
	if !start.isNumber() {
		return result{reason: ReasonNotFound}
	}
	if out.tokens = []*token{start}; !start.isAmount() {
		out.value, _ = locate.Figure{Printed: "0"}.Value(locate.NumberFormat{}, r.decimals)
		return out
	}
	formats := &r.formats
	if r.isScaled {
		formats = r.byUnit.of(scaleClueOf(start))
	}
	var best locate.NumberFormat
	for _, f := range formats.top(len(formats.keys)) {
		if v, ok := start.figure().Value(f, r.decimals); ok && out.value == "" {
			out.value, best = v, f
		} else if ok && v != out.value {
			// A number without separators fits both forms, so the rival counts only if it explains something more.
			isRefuted := formats.votes[f] < formats.votes[best] &&
				(formats.votes[best] >= 0.94*r.places || f.HasComma != best.HasComma && r.isScaled)
			out.doubtIf(!isRefuted, ReasonNotation)
		}
	}
	isNegative, ok := r.signOf(start)
	if out.doubtIf(!ok || out.value == "", ReasonNotation); isNegative && out.value != "" {
		out.value = "-" + out.value
	}
	return out
}

// signOf decides the sign of t by the first clue that explains all examples.
func (r *numberReader) signOf(t *token) (isNegative, ok bool) {
	if signs := cmp.Or(signsOf(t), "+"); r.isLiteral && (signs == "-" || signs == "+") {
		return signs == "-", true
	}
	clues := signCluesOf(t)
	for i, clue := range clues {
		explainsAll := !r.hasException(clues, i)
		for _, votes := range r.negative[i] {
			_, agrees := votes.consensus()
			explainsAll = explainsAll && agrees
		}
		if votes := r.negative[i][clue]; explainsAll && votes != nil && (i == 0 || votes.total > 1) {
			return votes.consensus()
		} else if explainsAll {
			break
		}
	}
	return signsOf(t) != "", false
}

// hasException reports whether the examples that share another clue all have the opposite sign of the majority for
// clue i. A rare debit mark would otherwise pass for a teacher's slip.
func (r *numberReader) hasException(clues [signClues]hash, i int) bool {
	votes := r.negative[i][clues[i]]
	if votes == nil || len(votes.keys) == 1 {
		return false
	}
	usual, _ := votes.best()
	for k, clue := range clues {
		if other := r.negative[k][clue]; other != nil && other.votes[usual] == 0 {
			return true
		}
	}
	return false
}

// isDeduction reports whether t is a negative amount, and more than a rounding difference.
func isDeduction(t *token) bool {
	return t.isNumber() && signsOf(t) != "" && t.text[0] != '0' && value.DecimalsIn(t.text) == 2
}
