// Package rulings finds the horizontal and vertical lines in the image of a page, and the edges of shaded areas.
//
// The image shows what a reader sees, whether a PDF draws a line as a path, a thin rectangle or a bitmap, and it serves for
// scans too. Only every few pixels are examined until an edge is found, which is then followed.
package rulings

import (
	"cmp"
	"image"
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/scratch"
)

// Lengths, in pixels of an image that has about ten pixels for a line of text.
const (
	minAcross  = 20 // of a horizontal ruling
	minDown    = 9  // of a vertical ruling
	minBorder  = 40 // of an unbroken vertical ruling that the boxes of words may touch
	maxBreak   = 3  // within a ruling, which may be dotted or crossed
	maxRulings = 1000
)

// options describes an image.
type options struct {
	scale    float64 // pixels of the page for each pixel of the image
	contrast int     // the least difference in brightness at an edge
	skew     float64 // the slope of horizontal lines
	isWavy   bool    // lines may deviate from that slope
}

// FindInRendering returns the rulings in a PDF page that was rendered at about 72 dpi. The boxes of words and of the result
// are in pixels of the page, of which there are scale for each pixel of img.
func FindInRendering(img *image.Gray, words []doc.Word, scale float64) []doc.Box {
	return find(img, words, options{scale: scale, contrast: 10})
}

// FindInScan returns the rulings in the upright image of a page, whose text has the given height in pixels and slope. The box
// of a skewed ruling encloses all of it.
func FindInScan(img *image.Gray, words []doc.Word, textHeight int, skew float64) []doc.Box {
	step := max(1, textHeight/11)
	return find(reduce(img, step), words, options{scale: float64(step), contrast: 16, skew: skew, isWavy: true})
}

// find returns the rulings in img, whose origin is (0, 0). It ignores the edges of words.
func find(img *image.Gray, words []doc.Word, o options) []doc.Box {
	w, h := img.Rect.Dx(), img.Rect.Dy()
	flags := scratch.Bytes.Get(h * img.Stride)
	defer scratch.Bytes.Put(flags)
	for _, word := range words {
		b := word.Box
		r := image.Rect(int(float64(b[0])/o.scale)-1, int(float64(b[1])/o.scale)-1, int(float64(b[2])/o.scale)+2, int(float64(b[3])/o.scale)+2).Intersect(img.Rect)
		for y := r.Min.Y; y < r.Max.Y; y++ {
			row := flags[y*img.Stride+r.Min.X : y*img.Stride+r.Max.X]
			for x := range row {
				row[x] = inWord
			}
		}
	}
	t := tracer{options: o, pix: img.Pix, flags: flags, along: 1, aside: img.Stride, length: w, breadth: h, traced: tracedAcross}
	found := t.findAll(minAcross)
	t.along, t.aside, t.length, t.breadth, t.traced, t.skew = img.Stride, 1, h, w, tracedDown, -o.skew
	for _, b := range t.findAll(minDown) {
		found = append(found, doc.Box{b[1], b[0], b[3], b[2]})
	}
	if len(found) > maxRulings {
		slices.SortStableFunc(found, func(a, b doc.Box) int { return cmp.Compare(max(b.W(), b.H()), max(a.W(), a.H())) })
		found = found[:maxRulings]
	}
	for i, b := range found {
		for k := range b {
			found[i][k] = int(math.Round(float64(b[k]) * o.scale))
		}
	}
	return found
}

// reduce returns img with the mean of each square of step × step pixels.
func reduce(img *image.Gray, step int) *image.Gray {
	if step <= 1 {
		return img
	}
	out := image.NewGray(image.Rect(0, 0, img.Rect.Dx()/step, img.Rect.Dy()/step))
	sums := make([]int, out.Stride)
	for y := range out.Rect.Dy() {
		clear(sums)
		for dy := range step {
			row := img.Pix[(y*step+dy)*img.Stride:]
			for x := range sums {
				for _, g := range row[x*step : (x+1)*step] {
					sums[x] += int(g)
				}
			}
		}
		for x, sum := range sums {
			out.Pix[y*out.Stride+x] = uint8(sum / (step * step))
		}
	}
	return out
}

// The flags of a pixel.
const (
	inWord = 1 << iota
	tracedAcross
	tracedDown
)

// tracer follows the edges that run in one direction. u is the coordinate in that direction, and v the other one.
type tracer struct {
	options
	pix, flags      []uint8
	along, aside    int // offsets in pix of the next u and the next v
	length, breadth int // the ranges of u and v
	traced          uint8
	path            []int // offsets of the pixels of the current edge
}

// margin is the number of pixels beside an edge that are examined.
const margin = 5

// change returns the difference in brightness across the pixel at offset i.
func (t *tracer) change(i int) int { return int(t.pix[i+t.aside]) - int(t.pix[i-t.aside]) }

// findAll returns the rulings of at least minLength pixels, as boxes of u and v.
func (t *tracer) findAll(minLength int) (found []doc.Box) {
	first, step := minLength/2, minLength*2/3
	for v := margin; v < t.breadth-margin; v++ {
		for u := t.nextEdge(first, v, step); u < t.length; u = t.nextEdge(u+step, v, step) {
			i := u*t.along + v*t.aside
			change := t.change(i)
			sign := cmp.Compare(change, 0)
			if sign*t.change(i+t.aside) > sign*change {
				continue // the edge is sharper in the next row
			}
			t.path = append(t.path[:0], i)
			u0, v0 := t.follow(u, v, -1, sign)
			u1, v1 := t.follow(u, v, 1, sign)
			if t.markPath(u1-u0+1, minLength) {
				found = append(found, doc.Box{u0, min(v0, v1), u1 + 1, max(v0, v1) + 1})
			}
		}
	}
	return found
}

// nextEdge returns the first of u, u+step and so on where the brightness changes across v, outside words and traced edges.
// If there is none, the result is at least t.length.
func (t *tracer) nextEdge(u, v, step int) int {
	before, after, flags := t.pix[(v-1)*t.aside:], t.pix[(v+1)*t.aside:], t.flags[v*t.aside:]
	length, stride, faint, skipped := t.length, step*t.along, t.contrast-1, inWord|t.traced
	for i := u * t.along; u < length; u, i = u+step, i+stride {
		if uint(int(after[i])-int(before[i])+faint) > uint(2*faint) && flags[i]&skipped == 0 {
			break
		}
	}
	return u
}

// follow adds the pixels of the edge at u, v to t.path, in the direction step, and returns the last one. Within
// a word, only an almost unbroken edge counts, because letters have edges too.
func (t *tracer) follow(u, v, step, sign int) (lastU, lastV int) {
	const minRun = 8 // pixels between two corrections of a wavy line
	lastU, lastV = u, v
	hits := 0 // since the last pixel outside words
	outside := u
	position, corrected, seen := float64(v)+0.5, u-step*minRun, u
	for u += step; u >= 0 && u < t.length && (u-seen)*step <= maxBreak+1; u += step {
		position += t.skew * float64(step)
		if v = int(position); v < margin || v >= t.breadth-margin {
			break
		}
		i := u*t.along + v*t.aside
		if t.isWavy && (u-corrected)*step >= minRun {
			for _, d := range [...]int{-1, 1} {
				if sign*t.change(i+d*t.aside) > max(t.contrast, sign*t.change(i)*5/4) && v+d >= margin && v+d < t.breadth-margin {
					position, v, i, corrected = position+float64(d), v+d, i+d*t.aside, u
					break
				}
			}
		}
		if sign*t.change(i) >= t.contrast {
			if t.path, seen, hits = append(t.path, i), u, hits+1; t.flags[i]&inWord == 0 {
				outside, hits = u, 0
			}
			if 7*hits >= 6*(u-outside)*step {
				lastU, lastV = u, v
			}
		}
	}
	return lastU, lastV
}

// isBesideWords reports whether t.path passes several words, unlike the stem of a large letter.
func (t *tracer) isBesideWords() bool {
	const minChanges = 5
	changes := 0
	for k := 1; k < len(t.path); k++ {
		changes += int((t.flags[t.path[k]] ^ t.flags[t.path[k-1]]) & inWord)
	}
	return changes >= minChanges
}

// markPath marks the pixels of t.path, which has the given extent, as traced, and reports whether they form a ruling. A
// ruling lies outside words, and has an even ground on one side, unlike the edges in a photograph.
func (t *tracer) markPath(extent, minLength int) bool {
	clean, known, excluded := 0, 0, inWord|t.traced
	if t.traced == tracedDown && extent >= minBorder && 20*len(t.path) >= 19*extent && t.isBesideWords() {
		excluded = t.traced
	}
	for _, i := range t.path {
		before, after := t.change(i-(margin-1)*t.aside), t.change(i+(margin-1)*t.aside)
		if t.flags[i]&excluded == 0 && min(max(before, -before), max(after, -after)) < t.contrast/2 {
			clean++
		} else if t.flags[i]&t.traced != 0 {
			known++
		}
	}
	if !t.isWavy && clean >= 3*minLength { // a ruling that changes its thickness is found in parts
		extent -= known
	}
	isRuling := extent >= minLength && 5*clean >= 2*extent && 3*clean >= 2*minLength
	for _, i := range t.path {
		if t.flags[i] |= t.traced; isRuling {
			for d := -1; d <= 3; d++ { // the other edge of a thin line
				t.flags[i+d*t.aside] |= t.traced
			}
		}
	}
	return isRuling
}
