// Package ticks knows boxes to tick. Find finds those that are drawn on a picture, and whether
// there is a cross or a tick in them; Among writes all of a page among its words, as ☐ and ☒,
// however the page has them: drawn, as letters, "(x)", or as places of a form.
//
// It knows nothing of what a box is about.
package ticks

import (
	"bytes"
	"encoding/binary"
	"image"
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/grey"
)

const (
	leastSide = 7    // pixels of the smallest box that can be told from a letter
	straight  = 0.9  // share of ink along each side of a box
	darker    = 0.82 // of the brightness around it has ink at most
	someInk   = 0.05 // share of ink inside a box that is ticked
	inkBehind = 0.3  // share of ink right behind a box, where its caption may begin
	mostBoxes = 400  // a page with more has a pattern, and no form
)

// Find gives the boxes that are drawn on an upright picture whose words are high pixels high.
func Find(img image.Image, high int) []doc.Tick {
	if high <= 0 {
		return nil
	}
	p := inkOf(img)
	least, most := max(leastSide, high*72/100), max(2*leastSide, high*5/2)
	var out []doc.Tick
	level := make([]uint8, p.w)
	for y := 0; y+least < p.h; y++ {
		p.level(y, level)
		for x := 0; ; {
			next := bytes.IndexByte(level[x:], 1) // nearly all of a page is white
			if next < 0 {
				break
			}
			x += next
			from := x
			for x < p.w && (level[x] == 1 || x+1 < p.w && level[x+1] == 1) { // a speck of white breaks no line
				x++
			}
			if n := x - from; n < least || n > most {
				continue
			}
			b, ok := p.boxUnder(from, x, y, least)
			if !ok || slices.ContainsFunc(out, func(t doc.Tick) bool { return t.Box.Overlaps(middleOf(b)) }) {
				continue
			}
			if out = append(out, doc.Tick{Box: b, On: p.ticked(b)}); len(out) > mostBoxes {
				return nil
			}
		}
	}
	return out
}

// Apart leaves out what is no box but a letter: it lies within a word. Where the words are known, as in a
// text layer, nothing but a cross stands in a box.
func Apart(found []doc.Tick, words []doc.Word, known bool) []doc.Tick {
	return slices.DeleteFunc(found, func(t doc.Tick) bool {
		return slices.ContainsFunc(words, func(w doc.Word) bool {
			x, y := (t.Box[0]+t.Box[2])/2, (t.Box[1]+t.Box[3])/2
			if x < w.Box[0] || x >= w.Box[2] || y < w.Box[1] || y >= w.Box[3] {
				return false
			}
			if known {
				_, size := boxAt(w.Text, true)
				return size == 0 && !isMark(w.Text)
			}
			half := t.Box.W() / 2
			return w.Box[0] < t.Box[0]-half && w.Box[2] > t.Box[2]+half
		})
	})
}

// High is how high the words of a page are, in pixels.
func High(words []doc.Word) int {
	heights := make([]int, 0, len(words))
	for _, w := range words {
		if len(w.Text) > 1 {
			heights = append(heights, w.Box.H())
		}
	}
	return Middle(heights)
}

// Middle gives the middle one of some numbers, 0 when there are none.
func Middle(of []int) int {
	if len(of) == 0 {
		return 0
	}
	slices.Sort(of)
	return of[len(of)/2]
}

// middleOf is the inner half of a box: others may stand so close that they share a side.
func middleOf(b doc.Box) doc.Box {
	return doc.Box{b[0] + b.W()/4, b[1] + b.H()/4, b[2] - b.W()/4, b[3] - b.H()/4}
}

// paper is a picture of which only ink and ground are left.
type paper struct {
	w, h int
	ink  []uint8 // 1 where there is some
}

// inkOf tells ink from the ground around it.
func inkOf(img image.Image) *paper {
	b, g := img.Bounds(), gray(img)
	p := &paper{w: b.Dx(), h: b.Dy(), ink: make([]uint8, b.Dx()*b.Dy())}
	const cell = 32
	columns := (p.w + cell - 1) / cell
	below := make([]uint8, columns) // how bright ink is at most
	for y0 := 0; y0 < p.h; y0 += cell {
		y1 := min(y0+cell, p.h)
		for c := range below {
			if below[c] = 0; white(g, c*cell, min((c+1)*cell, p.w), y0, y1) {
				continue // as most of a page
			}
			below[c] = uint8(math.Ceil(darker * float64(brightest(g, c*cell, min((c+1)*cell, p.w), y0, y1))))
		}
		for y := y0; y < y1; y++ {
			for c, most := range below {
				if most == 0 {
					continue
				}
				from, to := c*cell, min((c+1)*cell, p.w)
				ink := p.ink[y*p.w+from : y*p.w+to]
				for x, v := range g.Pix[y*g.Stride+from : y*g.Stride+to] {
					if v < most {
						ink[x] = 1
					}
				}
			}
		}
	}
	return p
}

// gray gives the brightness of a picture; of colours that of the green in them, in which pale red boxes show best.
func gray(img image.Image) *image.Gray {
	colours, ok := img.(*image.RGBA)
	if !ok {
		return grey.Of(img)
	}
	b := img.Bounds()
	out := image.NewGray(image.Rect(0, 0, b.Dx(), b.Dy()))
	for y := range b.Dy() {
		row := colours.Pix[colours.PixOffset(b.Min.X, b.Min.Y+y):]
		for x := range b.Dx() {
			out.Pix[y*out.Stride+x] = row[4*x+1]
		}
	}
	return out
}

var whiteRow = bytes.Repeat([]byte{0xff}, 64)

// white says whether nothing is on a part of the picture, which is no wider than whiteRow.
func white(g *image.Gray, x0, x1, y0, y1 int) bool {
	for y := y0; y < y1; y++ {
		if !bytes.Equal(g.Pix[y*g.Stride+x0:y*g.Stride+x1], whiteRow[:x1-x0]) {
			return false
		}
	}
	return true
}

// brightest is how bright the lighter half of a part of the picture is.
func brightest(g *image.Gray, x0, x1, y0, y1 int) int {
	var count [256]int
	n := 0
	for y := y0; y < y1; y += 2 {
		for _, v := range g.Pix[y*g.Stride+x0 : y*g.Stride+x1] {
			count[v]++
			n++
		}
	}
	left, v := n/4, 255
	for ; v > 0 && left >= count[v]; v-- {
		left -= count[v]
	}
	return v
}

// at says whether there is ink at a place; beyond the edges is none.
func (p *paper) at(x, y int) bool {
	return x >= 0 && y >= 0 && x < p.w && y < p.h && p.ink[y*p.w+x] == 1
}

// across says whether a level line may run through a place: lines of scans are a little crooked.
func (p *paper) across(x, y int) bool { return p.at(x, y) || p.at(x, y+1) }

// level marks with 1 where a level line may run through row y, which is not the last one.
func (p *paper) level(y int, mark []uint8) {
	row, under := p.ink[y*p.w:][:p.w], p.ink[(y+1)*p.w:][:p.w]
	x := 0
	for ; x+8 <= p.w; x += 8 {
		binary.LittleEndian.PutUint64(mark[x:], binary.LittleEndian.Uint64(row[x:])|binary.LittleEndian.Uint64(under[x:]))
	}
	for ; x < p.w; x++ {
		mark[x] = row[x] | under[x]
	}
}

// down is the same for lines that stand.
func (p *paper) down(x, y int) bool { return p.at(x, y) || p.at(x+1, y) }

// boxUnder gives the box of which the upper side is the line from x0 to x1 at y. A tick may reach
// over its sides.
func (p *paper) boxUnder(x0, x1, y, least int) (doc.Box, bool) {
	wide := x1 - x0
	if !p.sided(x0, x1, y, least) {
		return doc.Box{}, false
	}
	for h := wide * 7 / 10; h <= wide*13/10; h++ { // the first line under it is its lower side
		if h < least || y+h+1 >= p.h {
			continue
		}
		side := func(x int) bool { return p.share(y, y+h, func(k int) bool { return p.down(x, k) }) >= straight }
		left, right := -1, -1
		for d := 0; d <= wide/4; d++ {
			if left < 0 && side(x0+d-1) {
				left = x0 + d - 1
			}
			if right < 0 && side(x1-d-1) {
				right = x1 - d - 1
			}
		}
		if left < 0 || right-left < least || 10*h < 8*(right-left) || 10*h > 13*(right-left) ||
			p.share(left+1, right, func(x int) bool { return p.across(x, y+h) }) < straight {
			continue
		}
		if b := (doc.Box{left, y, right + 2, y + h + 2}); p.cornered(b) && p.apart(b) {
			return b, true
		}
	}
	return doc.Box{}, false
}

// sided says whether a box under the line from x0 to x1 at y may have a left and a right side: most
// lines are parts of letters, which have none.
func (p *paper) sided(x0, x1, y, least int) bool {
	wide := x1 - x0
	lowest, highest := max(least, wide*7/10), wide*13/10
	gaps := int(float64(highest)*(1-straight)) + 1 // that a side has at most
	stands := func(x int) bool {
		missing := 0
		for k := y; k < y+lowest && missing <= gaps; k++ {
			if !p.down(x, k) {
				missing++
			}
		}
		return missing <= gaps
	}
	left, right := false, false
	for d := 0; d <= wide/4 && !(left && right); d++ {
		left, right = left || stands(x0+d-1), right || stands(x1-d-1)
	}
	return left && right
}

// cornered says whether the corners of a box have ink: those of letters are round.
func (p *paper) cornered(b doc.Box) bool {
	for _, x := range []int{b[0], b[2] - 2} {
		for _, y := range []int{b[1], b[3] - 2} {
			if !p.across(x, y) && !p.across(x+1, y) {
				return false
			}
		}
	}
	return true
}

// apart says whether a box stands alone: letters have others close beside them. A tick may reach out of it
// on one side.
func (p *paper) apart(b doc.Box) bool {
	wide := max(3, b.W()/6)
	return p.inked(doc.Box{b[0] - wide - 1, b[1], b[0] - 1, b[3]}) <= someInk && p.inked(doc.Box{b[2] + 1, b[1], b[2] + 1 + wide, b[3]}) <= inkBehind
}

func (p *paper) share(from, to int, is func(int) bool) float64 {
	n := 0
	for i := from; i < to; i++ {
		if is(i) {
			n++
		}
	}
	return float64(n) / float64(max(1, to-from))
}

// ticked says whether there is ink in a box, away from its sides.
func (p *paper) ticked(b doc.Box) bool {
	edge := max(3, b.W()/5)
	return p.inked(doc.Box{b[0] + edge, b[1] + edge, b[2] - edge, b[3] - edge}) >= someInk
}

// inked is the share of ink in a place.
func (p *paper) inked(b doc.Box) float64 {
	if b.Empty() {
		return 0
	}
	return p.share(0, b.W()*b.H(), func(i int) bool { return p.at(b[0]+i%b.W(), b[1]+i/b.W()) })
}
