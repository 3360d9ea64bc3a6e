package mrz

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// textLine is one printed line that may belong to a zone.
type textLine struct {
	text       string // of A-Z, 0-9 and < only
	box        doc.Box
	confidence float64 // mean of its words
	hasSign    bool    // a filler was read as one of fillerSigns, not only as a small letter or a bracket
}

// fillerSigns are the characters that OCR returns for fillers and that ordinary text rarely has.
const fillerSigns = "<«≪《‹〈＜≤⟨≺˂ᐸ≲"

// hasDoubleFiller reports whether l has two fillers in a row that are not just small letters, as in "Price" or "Check".
func (l textLine) hasDoubleFiller() bool {
	return l.hasSign && strings.Contains(l.text, "<<") || strings.Contains(l.text, "<<<<")
}

// maxCandidates bounds what is tried on one page: a zone has three lines at
// most, and text that is all capitals must not cost minutes.
const maxCandidates = 40

// candidates gives the lines of a page that look like a zone's, top to bottom.
func candidates(p doc.Page) []textLine {
	var out []textLine
	for _, words := range printedLines(p) {
		if l, ok := asZone(words); ok {
			out = append(out, l)
		}
	}
	slices.SortStableFunc(out, func(a, b textLine) int { return cmp.Compare(a.box[1]+a.box[3], b.box[1]+b.box[3]) })
	return out[max(0, len(out)-maxCandidates):] // the zone is the last thing on a document
}

// printedLines groups the words of a page into lines: those the reader put on
// one line, and pieces of lines that stand side by side.
func printedLines(p doc.Page) [][]doc.Word {
	byLine := map[int][]doc.Word{}
	var order []int
	for _, w := range p.Words {
		if byLine[w.Line] == nil {
			order = append(order, w.Line)
		}
		byLine[w.Line] = append(byLine[w.Line], w)
	}
	var pieces [][]doc.Word
	for _, n := range order {
		words := byLine[n]
		slices.SortStableFunc(words, func(a, b doc.Word) int { return cmp.Compare(a.Box[0], b.Box[0]) })
		pieces = append(pieces, words)
	}
	slices.SortStableFunc(pieces, func(a, b []doc.Word) int { return cmp.Compare(a[0].Box[0], b[0].Box[0]) })
	var lines [][]doc.Word
	for _, piece := range pieces {
		if i := slices.IndexFunc(lines, func(line []doc.Word) bool { return beside(line[len(line)-1].Box, piece[0].Box) }); i >= 0 {
			lines[i] = append(lines[i], piece...)
		} else {
			lines = append(lines, piece)
		}
	}
	return lines
}

// beside says whether b goes on where a ends: right of it, at the same height,
// as large, and no further away than a few characters.
func beside(a, b doc.Box) bool {
	middle := (b[1] + b[3]) / 2
	return middle > a[1]+a.H()/4 && middle < a[3]-a.H()/4 && b[0] >= a[2]-a.H()/2 && b[0]-a[2] < 4*a.H() && b.H() < 2*a.H() && a.H() < 2*b.H()
}

// asZone cleans a line and says whether it may belong to a zone: long enough,
// hardly anything that does not occur in one, and either fillers or many digits.
func asZone(words []doc.Word) (textLine, bool) {
	var l textLine
	var text strings.Builder
	odd := 0
	for _, w := range words {
		clean, n := clean(w.Text)
		text.WriteString(clean)
		odd += n
		l.hasSign = l.hasSign || strings.ContainsAny(w.Text, fillerSigns)
		l.box = l.box.Union(w.Box)
		l.confidence += w.Confidence / float64(len(words))
	}
	l.text = text.String()
	n := len(l.text)
	if n < 20 || n > 56 || odd*8 > n {
		return l, false
	}
	fillers := strings.Count(l.text, "<")
	digits, _ := value.Counts(l.text)
	return l, fillers >= 2 || fillers+digits >= 12
}

// clean maps what OCR makes of a zone's characters to A-Z, 0-9 and <, and
// counts the characters that cannot occur in one and are dropped.
func clean(s string) (string, int) {
	var b strings.Builder
	odd := 0
	for _, r := range s {
		switch {
		case r >= 'A' && r <= 'Z', r >= '0' && r <= '9', r == '<':
			b.WriteRune(r)
		case r == '«' || r == '≪' || r == '《':
			b.WriteString("<<")
		case strings.ContainsRune("‹〈＜≤⟨≺˂ᐸ≲({[€kcex", r): // small letters do not occur; these are fillers misread
			b.WriteByte('<')
		case r >= 'a' && r <= 'z':
			b.WriteRune(r - 'a' + 'A')
			odd++
		case strings.ContainsRune(" .,'’`-_·:;*\"°~", r):
		case r == '|' || r == '!' || r == ']':
			b.WriteByte('I')
		default:
			odd++
		}
	}
	return b.String(), odd
}
