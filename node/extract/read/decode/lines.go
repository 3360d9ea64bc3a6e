package decode

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/direction"
	"github.com/recto-edge/recto/node/extract/read/office"
)

// lines puts words into reading order: words on one baseline are a line, and
// lines go from top to bottom.
func lines(words []PDFWord, place placer) []doc.Word {
	type placed struct {
		w        doc.Word
		baseline float64
		height   float64
		line     int
	}
	all := make([]placed, 0, len(words))
	visual := slices.ContainsFunc(words, func(w PDFWord) bool { return w.Visual })
	for _, w := range words {
		if visual && !w.Visual { // the value of a form field
			w.Text = direction.Flip(w.Text)
		}
		b := place.box(w.Box)
		_, base := place.point(w.Box.X0, w.Baseline)
		if place.turn != 0 {
			base = float64(b[3])
		}
		all = append(all, placed{
			w: doc.Word{
				Text: w.Text, Box: b, Confidence: 1, Number: w.number, Struck: w.isCrossed,
				Size: float32(math.Round(min(w.Size*place.scale, math.MaxInt16)*2) / 2), Font: uint16(min(w.Font, math.MaxUint16)), Style: w.Style, Order: w.Order,
			},
			baseline: base,
			height:   math.Max(w.Size*place.scale, float64(min(b.W(), b.H()))),
		})
	}
	slices.SortStableFunc(all, func(a, b placed) int { return cmp.Compare(a.baseline, b.baseline) })
	line, sum, n := -1, 0.0, 0
	var height float64
	for i := range all {
		w := &all[i]
		if n == 0 || w.baseline-sum/float64(n) > 0.35*math.Min(height, w.height) {
			line, sum, n, height = line+1, 0, 0, w.height
		}
		sum, n, height = sum+w.baseline, n+1, math.Max(height, w.height)
		w.line = line
	}
	slices.SortStableFunc(all, func(a, b placed) int {
		return cmp.Or(cmp.Compare(a.line, b.line), cmp.Compare(a.w.Box[0], b.w.Box[0]))
	})
	out := make([]doc.Word, len(all))
	for i, w := range all {
		w.w.Line = w.line
		out[i] = w.w
	}
	if visual {
		direction.FromVisual(out)
	}
	for i := range out {
		out[i].Text = normalise(out[i].Text)
	}
	out = slices.DeleteFunc(out, func(w doc.Word) bool { return w.Text == "" })
	direction.Order(out)
	return out
}

// normalise returns text in NFC, without zero-width characters, and with letters in place of the code points that fonts
// use for their glyphs: presentation forms and radicals.
func normalise(text string) string {
	if !strings.ContainsFunc(text, func(c rune) bool { return c >= 0x300 }) {
		return text
	}
	var b strings.Builder
	for _, c := range office.StripZeroWidth(text) {
		switch {
		case unicode.Is(unicode.Bidi_Control, c):
		case radicals[c] != 0:
			b.WriteRune(radicals[c])
		case unicode.Is(unicode.Radical, c) || c >= 0xfb1d && unicode.IsLetter(c) && unicode.In(c, unicode.Hebrew, unicode.Arabic):
			b.WriteString(strings.ReplaceAll(norm.NFKC.String(string(c)), " ", ""))
		default:
			b.WriteRune(c)
		}
	}
	return norm.NFC.String(saraAm.Replace(b.String()))
}

// saraAm joins the two glyphs with which Thai fonts draw the vowel sara am.
var saraAm = strings.NewReplacer("\u0e4d\u0e32", "\u0e33", "\u0e33\u0e32", "\u0e33")

// radicals maps the supplementary CJK radicals that share their glyph with an ideograph to that ideograph. Unicode
// normalisation covers only the Kangxi radicals.
var radicals = map[rune]rune{
	0x2ea0: '民', 0x2ec1: '虎', 0x2ec4: '西', 0x2ec5: '见', 0x2ec6: '角', 0x2ec9: '贝', 0x2ecb: '车', 0x2ed1: '長',
	0x2ed3: '长', 0x2ed4: '门', 0x2ed8: '青', 0x2ed9: '韦', 0x2eda: '页', 0x2edb: '风', 0x2edc: '飞', 0x2edd: '食',
	0x2ee2: '马', 0x2ee3: '骨', 0x2ee4: '鬼', 0x2ee5: '鱼', 0x2ee6: '鸟', 0x2ee7: '卤', 0x2ee8: '麦', 0x2ee9: '黄',
	0x2eea: '黾', 0x2eeb: '斉', 0x2eec: '齐', 0x2eed: '歯', 0x2eee: '齿', 0x2eef: '竜', 0x2ef0: '龙', 0x2ef2: '亀',
}
