package heading

import (
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// ruler measures the type size of words relative to the body text of their page. The box of a word usually covers
// only its ink, so "Quantity" is taller than "INVOICE" in the same type.
type ruler struct {
	inked bool    // boxes cover the ink, and not the whole line
	body  float64 // the median size in pixels
}

// newRuler returns the ruler under which more words of rows have the same size.
func newRuler(rows []*layout.Row) (best ruler) {
	const tolerance = 0.08
	most := -1
	for _, r := range []ruler{{inked: false}, {inked: true}} {
		var sizes []float64
		for _, row := range rows {
			sizes = append(sizes, r.pixels(row.Tokens)...)
		}
		r.body = max(1, median(sizes))
		if same := len(slices.DeleteFunc(sizes, func(s float64) bool { return math.Abs(s/r.body-1) > tolerance })); same > most {
			best, most = r, same
		}
	}
	return best
}

// NewSizer returns a function that measures the type size of tokens on the page with the given rows. Body text has size 1,
// and tokens without letters have size 0.
func NewSizer(rows []*layout.Row) func([]layout.Token) float64 { return newRuler(rows).size }

// size returns the type size of tokens. Body text has size 1.
func (r ruler) size(tokens []layout.Token) float64 { return median(r.pixels(tokens)) / r.body }

// isTableHead reports whether row has at least three cells, all in about the same type size.
func (r ruler) isTableHead(row *layout.Row) bool {
	const minColumns = 3
	var sizes []float64
	for _, cell := range row.Cells {
		if size := r.size(row.Tokens[cell.From:cell.To]); size > 0 {
			sizes = append(sizes, size)
		}
	}
	return len(sizes) >= minColumns && slices.Max(sizes) < muchLarger*median(sizes)
}

// pixels returns the type sizes of the tokens that are words.
func (r ruler) pixels(tokens []layout.Token) (out []float64) {
	spaced := !slices.ContainsFunc(tokens, func(t layout.Token) bool { return value.HasLetters(t.Text, 2) })
	for _, t := range tokens {
		if !value.HasLetters(t.Text, 2) && (!spaced || !value.HasLetters(t.Text, 1)) {
			continue
		}
		height := float64(t.Box.H())
		if r.inked {
			height /= inkHeight(t.Text)
		}
		out = append(out, height)
	}
	return out
}

// shortLetters holds the small Cyrillic and Greek letters that have no ascender. Many words consist only of them.
const shortLetters = "авгдежзиклмнопрстухцчшщъыьэюяєαγεηικμνοπρςστυχω"

// inkHeight estimates the height of the ink of a word, in units of the height of a capital.
func inkHeight(text string) float64 {
	const accent, descender = 0.25, 0.28
	height := 1.0
	if strings.ContainsFunc(text, func(r rune) bool { return r > unicode.MaxASCII && unicode.IsUpper(r) && unicode.Is(unicode.Latin, r) }) {
		height += accent
	}
	if strings.Trim(text, shortLetters+".,") == "" {
		height -= accent
	}
	if strings.ContainsAny(text, "gjpqyýçąę@()|руфцщдγημρφχψ") {
		height += descender
	}
	return height
}

// median returns the lower median of values, or 0. It reorders values.
func median(values []float64) float64 {
	if len(values) == 0 {
		return 0
	}
	slices.Sort(values)
	return values[(len(values)-1)/2]
}
