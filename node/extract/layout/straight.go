package layout

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
)

// On a photograph taken askew neither rows nor columns stand where they do on paper. A page that falls by more than rows can
// follow is turned until its lines are level; what is found there is told by its place on the photograph.

// Bounds of what is turned.
const (
	leastSkew  = 0.035 // slope, two degrees: rows follow less by themselves
	mostSkew   = 0.7   // thirty-five degrees: the box around a word tells its size no more
	skewLines  = 4     // lines that have to agree
	skewSpread = 0.05  // by which the slopes of the middle half of them may differ, beside half of what they say
	skewOver   = 2     // word heights from the first to the last word of a line that is asked
)

// Turn says how the pages of a reading were turned.
type Turn struct{ pages map[int]turn } // by number

type turn struct {
	sin, cos float64
	x, y     float64 // the middle, around which it was turned
	mirrored bool    // it is written from right to left: seen in a mirror, captions stand before their values here too
}

// Straight gives a reading with level lines that are written from left to right.
func Straight(r doc.Reading) (doc.Reading, Turn) {
	t := Turn{map[int]turn{}}
	r.Pages = slices.Clone(r.Pages)
	for i, p := range r.Pages {
		fall, mirrored := skew(p.Words), leftwards(p.Words)
		if SourceOf(p) == doc.FromText || math.Abs(fall) < leastSkew || math.Abs(fall) > mostSkew {
			fall = 0
		}
		if fall == 0 && !mirrored {
			continue
		}
		angle := math.Atan(fall)
		by := turn{math.Sin(angle), math.Cos(angle), float64(p.Width) / 2, float64(p.Height) / 2, mirrored}
		words := slices.Clone(p.Words)
		for k := range words {
			words[k].Box = by.level(words[k].Box)
		}
		ticks := slices.Clone(p.Ticks)
		for k := range ticks {
			ticks[k].Box = by.level(ticks[k].Box)
		}
		r.Pages[i].Words, r.Pages[i].Ticks, t.pages[p.Number] = words, ticks, by
	}
	return r, t
}

// Back gives fields that were found on level pages their place on the real ones.
func (t Turn) Back(fs []doc.Field) []doc.Field {
	for i := range fs {
		if by, ok := t.pages[fs[i].Page]; ok && fs[i].Box != nil {
			box := by.back(*fs[i].Box)
			fs[i].Box = &box
		}
		for _, row := range fs[i].Rows {
			t.Back(row)
		}
	}
	return fs
}

// skew is by how many pixels the lines of a page fall in one pixel to the right: the middle of what they say, where they agree.
func skew(words []doc.Word) float64 {
	lines := slopesOf(words, func(s slope) bool { return s.long <= float64(skewOver*s.high) })
	if len(lines) < skewLines {
		return 0
	}
	slices.SortFunc(lines, func(a, b slope) int { return cmp.Compare(a.fall, b.fall) })
	all := 0.0
	for _, l := range lines {
		all += l.long
	}
	at := func(share float64) float64 { // long lines tell more than short ones
		sum := 0.0
		for _, l := range lines {
			if sum += l.long; sum >= share*all {
				return l.fall
			}
		}
		return lines[len(lines)-1].fall
	}
	low, median, high := at(0.25), at(0.5), at(0.75) // the quartiles
	if high-low > skewSpread+math.Abs(median)/2 {
		return 0
	}
	return median
}

// level gives the box of a word as it is on the page turned back. The box around a crooked word is higher than its letters.
func (t turn) level(b doc.Box) doc.Box {
	s, c := math.Abs(t.sin), t.cos
	w, h := float64(b.W()), float64(b.H())
	least := min(w, h) / 3 // of small words rounding is a large part
	wide, high := max(least, (w*c-h*s)/(c*c-s*s)), max(least, (h*c-w*s)/(c*c-s*s))
	x, y := middle(b)
	x, y = x-t.x, y-t.y
	return t.mirror(around(t.x+x*t.cos+y*t.sin, t.y+y*t.cos-x*t.sin, wide, high))
}

// back gives the box on the real page around one on the level page.
func (t turn) back(b doc.Box) doc.Box {
	b = t.mirror(b)
	s := math.Abs(t.sin)
	w, h := float64(b.W()), float64(b.H())
	x, y := middle(b)
	x, y = x-t.x, y-t.y
	return around(t.x+x*t.cos-y*t.sin, t.y+y*t.cos+x*t.sin, w*t.cos+h*s, h*t.cos+w*s)
}

func around(x, y, w, h float64) doc.Box {
	return doc.Box{int(math.Round(x - w/2)), int(math.Round(y - h/2)), int(math.Round(x + w/2)), int(math.Round(y + h/2))}
}

// mirror gives the box where it is seen in a mirror, on pages that are written from right to left.
func (t turn) mirror(b doc.Box) doc.Box {
	if !t.mirrored {
		return b
	}
	edges := int(2 * t.x)
	return doc.Box{edges - b[2], b[1], edges - b[0], b[3]}
}

// leftwards says whether most words of a page are written from right to left.
func leftwards(words []doc.Word) bool {
	n, all := 0, 0
	for _, w := range words {
		if i := strings.IndexFunc(w.Text, unicode.IsLetter); i >= 0 {
			all++
			if r, _ := utf8.DecodeRuneInString(w.Text[i:]); unicode.In(r, unicode.Hebrew, unicode.Arabic) {
				n++
			}
		}
	}
	return 2*n > all
}
