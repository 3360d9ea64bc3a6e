package layout

import (
	"cmp"
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/direction"
)

// In a skewed scan or photograph, rows and columns are displaced. The page is rotated until its lines are level.
// Extracted values are then mapped back to their positions in the image.

// Limits for deskewing.
const (
	minSkew          = 0.005 // slope of 0.3°, about half a line across a page
	minEstimatedSkew = 0.035 // 2°; EstimateSkew is unreliable below it
	maxSkew          = 0.7   // 35°; beyond it a word's box no longer indicates its size
	skewLines        = 4     // minimum number of lines that must agree
	skewSpread       = 0.05  // maximum interquartile range of slopes, plus half the median
	skewOver         = 2     // minimum length of a measured line, in word heights
)

// Transform records how Deskew transformed a document's pages, so that positions can be mapped back to
// the original pages. Deskew rotates skewed pages and mirrors right-to-left pages.
type Transform struct{ pages map[int]pageTransform } // by page number

// pageTransform is the rotation and mirroring applied to one page.
type pageTransform struct {
	sin, cos float64
	x, y     float64 // centre of rotation
	mirrored bool    // right-to-left page, mirrored so that labels precede values
}

// Deskew returns a copy of the document r in which all text is level and runs from left to right. It rotates
// skewed pages and mirrors right-to-left pages. The returned Transform maps positions back to the original pages.
func Deskew(r doc.Reading) (doc.Reading, Transform) {
	t := Transform{map[int]pageTransform{}}
	r.Pages = slices.Clone(r.Pages)
	for i, p := range r.Pages {
		skew, mirrored := SkewOf(p), !p.Mirrored && mayBeRightToLeft(p.Words) && direction.IsRightToLeft(p.Words)
		if size := math.Abs(skew); size < minSkew || size > maxSkew || p.Skew == nil && size < minEstimatedSkew {
			skew = 0
		}
		if skew == 0 && !mirrored {
			continue
		}
		if p.Skew != nil {
			remaining := *p.Skew - skew
			if mirrored {
				remaining = -remaining
			}
			r.Pages[i].Skew = &remaining
		}
		angle := math.Atan(skew)
		transform := pageTransform{math.Sin(angle), math.Cos(angle), float64(p.Width) / 2, float64(p.Height) / 2, mirrored}
		words := slices.Clone(p.Words)
		for k := range words {
			words[k].Box = transform.toStraight(words[k].Box)
		}
		ticks := slices.Clone(p.Ticks)
		for k := range ticks {
			ticks[k].Box = transform.toStraight(ticks[k].Box)
		}
		marks := slices.Clone(p.Marks)
		for k := range marks {
			marks[k].Box = transform.toStraight(marks[k].Box)
		}
		r.Pages[i].Ink = slices.Clone(p.Ink)
		for k, b := range p.Ink {
			r.Pages[i].Ink[k] = transform.toStraight(b)
		}
		r.Pages[i].Rulings, r.Pages[i].Blocks = transform.mapRulings(p.Rulings), transform.mapBlocks(p.Blocks)
		r.Pages[i].Mirrored = p.Mirrored || mirrored
		r.Pages[i].Words, r.Pages[i].Ticks, r.Pages[i].Marks, t.pages[p.Number] = words, ticks, marks, transform
	}
	return r, t
}

// ToStraight maps a place on an original page to the straightened page.
func (t Transform) ToStraight(p doc.Place) doc.Place {
	if transform, ok := t.pages[p.Page]; ok {
		p.Box = transform.toStraight(p.Box)
	}
	return p
}

// ToOriginal maps a place on a straightened page to the original page.
func (t Transform) ToOriginal(p doc.Place) doc.Place {
	if transform, ok := t.pages[p.Page]; ok {
		p.Box = transform.toOriginal(p.Box)
	}
	return p
}

// MapToOriginal maps the boxes of fs from the straightened pages to the original pages. It modifies and returns fs.
func (t Transform) MapToOriginal(fs []doc.Field) []doc.Field {
	for i := range fs {
		if transform, ok := t.pages[fs[i].Page]; ok && fs[i].Box != nil {
			box := transform.toOriginal(*fs[i].Box)
			fs[i].Box = &box
		}
		for _, row := range fs[i].Rows {
			t.MapToOriginal(row)
		}
	}
	return fs
}

// mayBeRightToLeft rules out most pages by their bytes. The rules deskew each page many times.
func mayBeRightToLeft(words []doc.Word) bool {
	const hebrewLead, symbolLead = 0xd6, 0xe2 // the first bytes of U+0590, and of punctuation and symbols
	for i := range words {
		for _, c := range []byte(words[i].Text) {
			if c >= hebrewLead && c != symbolLead {
				return true
			}
		}
	}
	return false
}

// SkewOf returns the slope of the text lines on p, in pixels down per pixel right, as the reader measured it in the image.
// For a scan without a measurement, SkewOf returns an estimate.
func SkewOf(p doc.Page) float64 {
	switch {
	case p.Skew != nil:
		return *p.Skew
	case SourceOf(p) == doc.FromText:
		return 0
	}
	return EstimateSkew(p.Words)
}

// EstimateSkew returns the slope of the text lines on a page, in pixels down per pixel right. It is the
// length-weighted median, or 0 if the lines are too few or disagree. It relies on the words' line numbers, so prefer
// [SkewOf].
func EstimateSkew(words []doc.Word) float64 {
	lines := slopesOf(words, func(s slope) bool { return s.long <= float64(skewOver*s.high) })
	if len(lines) < skewLines {
		return 0
	}
	slices.SortFunc(lines, func(a, b slope) int { return cmp.Compare(a.fall, b.fall) })
	all := 0.0
	for _, l := range lines {
		all += l.long
	}
	at := func(share float64) float64 { // long lines weigh more than short ones
		length := 0.0
		for _, l := range lines {
			if length += l.long; length >= share*all {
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

// toStraight maps a word's box to the straightened page. It also shrinks the box, since the box around a skewed
// word is taller than its letters.
func (t pageTransform) toStraight(b doc.Box) doc.Box {
	s, c := math.Abs(t.sin), t.cos
	w, h := float64(b.W()), float64(b.H())
	minSize := min(w, h) / 3 // of small words rounding is a large part
	width, height := max(minSize, (w*c-h*s)/(c*c-s*s)), max(minSize, (h*c-w*s)/(c*c-s*s))
	x, y := middle(b)
	x, y = x-t.x, y-t.y
	return t.mirror(boxAround(t.x+x*t.cos+y*t.sin, t.y+y*t.cos-x*t.sin, width, height))
}

// mapRulings returns rulings on the straightened page, where each is a thin line again.
func (t pageTransform) mapRulings(rulings []doc.Box) []doc.Box {
	const thickness = 2
	rulings = slices.Clone(rulings)
	for i, b := range rulings {
		x, y := middle(t.toStraight(b))
		if length := math.Hypot(float64(b.W()), float64(b.H())); b.W() >= b.H() {
			rulings[i] = boxAround(x, y, length, thickness)
		} else {
			rulings[i] = boxAround(x, y, thickness, length)
		}
	}
	return rulings
}

// mapBlocks returns a copy of blocks with their cells on the straightened page.
func (t pageTransform) mapBlocks(blocks []doc.Block) []doc.Block {
	blocks = slices.Clone(blocks)
	for i := range blocks {
		rows := slices.Clone(blocks[i].Rows)
		for r := range rows {
			rows[r] = slices.Clone(rows[r])
			for c := range rows[r] {
				rows[r][c].Box = t.toStraight(rows[r][c].Box)
			}
		}
		blocks[i].Rows = rows
	}
	return blocks
}

// toOriginal returns the box on the original page that encloses box b of the straightened page.
func (t pageTransform) toOriginal(b doc.Box) doc.Box {
	b = t.mirror(b)
	s := math.Abs(t.sin)
	w, h := float64(b.W()), float64(b.H())
	x, y := middle(b)
	x, y = x-t.x, y-t.y
	return boxAround(t.x+x*t.cos-y*t.sin, t.y+y*t.cos+x*t.sin, w*t.cos+h*s, h*t.cos+w*s)
}

// boxAround returns the w×h box centred on (x, y).
func boxAround(x, y, w, h float64) doc.Box {
	return doc.Box{int(math.Round(x - w/2)), int(math.Round(y - h/2)), int(math.Round(x + w/2)), int(math.Round(y + h/2))}
}

// mirror flips b horizontally if the page is mirrored.
func (t pageTransform) mirror(b doc.Box) doc.Box {
	if !t.mirrored {
		return b
	}
	edges := int(2 * t.x)
	return doc.Box{edges - b[2], b[1], edges - b[0], b[3]}
}
