package decode

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
	"github.com/recto-edge/recto/node/extract/read/scratch"
)

// uncovered gives the share of the ink on the page that lies in no word's box
// and in no small picture, and where ink in no word's box may be writing. Rules and
// solid areas are not counted: they are what forms and tables are made of.
func (v *view) uncovered(words []PDFWord, pictures []PDFPicture) (share float64, rest []PDFRect) {
	ink := v.ink()
	defer scratch.Bytes.Put(ink.Pix)
	total := bytes.Count(ink.Pix, []byte{1})
	if total == 0 {
		return 0, nil
	}
	wipe := func(b image.Rectangle) {
		for y := b.Min.Y; y < b.Max.Y; y++ {
			clear(ink.Pix[y*ink.Stride+b.Min.X : y*ink.Stride+b.Max.X])
		}
	}
	for _, w := range words {
		wipe(v.box(w.Box, 2))
	}
	lines := withoutLogo(findTextLines(ink), v.img.Rect.Dy())
	for i := range lines {
		for _, p := range pictures { // of faint writing on a picture only parts are found
			if b := v.box(p.Box, 0); b.Overlaps(lines[i]) && 2*b.Dx()*b.Dy() < v.img.Rect.Dx()*v.img.Rect.Dy() {
				lines[i] = lines[i].Union(b)
			}
		}
	}
	for _, b := range mergeNearbyBoxes(lines) {
		rest = append(rest, v.points(b))
	}
	page := v.img.Rect.Dx() * v.img.Rect.Dy()
	for _, p := range pictures {
		if b := v.box(p.Box, 1); b.Dx()*b.Dy() < page/4 {
			wipe(b)
		}
	}
	return float64(bytes.Count(ink.Pix, []byte{1})) / float64(total), rest
}

// cell is the side of the squares in which paper is told from ink, and rule the
// length from which a straight stroke is a ruled line and no letter.
const (
	cell = 16
	rule = 30
)

// ink marks with 1 the pixels that differ from the ground around them and are
// not part of a ruled line.
func (v *view) ink() *image.Gray {
	w, h := v.img.Rect.Dx(), v.img.Rect.Dy()
	out := &image.Gray{Pix: scratch.Bytes.Get(w * h), Stride: w, Rect: v.img.Rect}
	for y0 := 0; y0 < h; y0 += cell {
		for x0 := 0; x0 < w; x0 += cell {
			v.inkIn(image.Rect(x0, y0, min(x0+cell, w), min(y0+cell, h)), out)
		}
	}
	for _, r := range append(rulesAcross(out), rulesDown(out)...) {
		for y := r.Min.Y; y < r.Max.Y; y++ {
			clear(out.Pix[y*out.Stride+r.Min.X : y*out.Stride+r.Max.X])
		}
	}
	return out
}

// rulesAcross gives the ruled lines that lie: each of them crosses a column that is a
// multiple of rule.
func rulesAcross(ink *image.Gray) (out []image.Rectangle) {
	w := ink.Rect.Dx()
	for y := range ink.Rect.Dy() {
		row := ink.Pix[y*ink.Stride:][:w]
		for x := 0; x < w; x += rule {
			if row[x] == 0 {
				continue
			}
			from, to := x, x+1
			for from > 0 && row[from-1] == 1 {
				from--
			}
			for to < w && row[to] == 1 {
				to++
			}
			if to-from >= rule {
				out = append(out, image.Rect(from, y, to, y+1))
			}
			x = (to - 1) / rule * rule // the next column behind the line
		}
	}
	return out
}

// rulesDown is the same for lines that stand, and rows.
func rulesDown(ink *image.Gray) (out []image.Rectangle) {
	w, h := ink.Rect.Dx(), ink.Rect.Dy()
	at := func(x, y int) bool { return ink.Pix[y*ink.Stride+x] == 1 }
	for y := 0; y < h; y += rule {
		row := ink.Pix[y*ink.Stride:][:w]
		for x := bytes.IndexByte(row, 1); x >= 0 && x < w; x++ {
			next := bytes.IndexByte(row[x:], 1)
			if next < 0 {
				break
			}
			x += next
			from, to := y, y+1
			for from > 0 && from > y-rule && at(x, from-1) {
				from--
			}
			if from <= y-rule {
				continue // found from there
			}
			for to < h && at(x, to) {
				to++
			}
			if to-from >= rule {
				out = append(out, image.Rect(x, from, x+1, to))
			}
		}
	}
	return out
}

// inkIn marks the ink in one cell, whose ground is its middle brightness.
func (v *view) inkIn(b image.Rectangle, out *image.Gray) {
	if v.white(b) {
		return
	}
	ground := v.ground(b)
	for y := b.Min.Y; y < b.Max.Y; y++ {
		marks, row := out.Pix[y*out.Stride+b.Min.X:][:b.Dx()], v.img.Pix[y*v.img.Stride+b.Min.X:][:b.Dx()]
		if ground == 0xff && isWhite(row) {
			continue
		}
		for x, g := range row {
			var mark uint8 // assigned without a branch
			if uint(int(g)-ground+2*contrast) > 4*contrast {
				mark = 1
			}
			marks[x] = mark
		}
	}
}

var whiteRow = bytes.Repeat([]byte{0xff}, cell)

// isWhite reports whether all pixels of row are white. It is fast for a multiple of eight pixels.
func isWhite(row []uint8) bool {
	x := grey.SkipWhite(row, 0)
	return x == len(row) || len(row)-x < 8 && bytes.Equal(row[x:], whiteRow[:len(row)-x])
}

// white says whether nothing is on a cell.
func (v *view) white(b image.Rectangle) bool {
	for y := b.Min.Y; y < b.Max.Y; y++ {
		if !isWhite(v.img.Pix[y*v.img.Stride+b.Min.X : y*v.img.Stride+b.Max.X]) {
			return false
		}
	}
	return true
}

// ground gives the middle brightness of b, which is not empty.
func (v *view) ground(b image.Rectangle) int {
	white := 0
	for y := b.Min.Y; y < b.Max.Y; y++ {
		white += bytes.Count(v.img.Pix[y*v.img.Stride+b.Min.X:y*v.img.Stride+b.Max.X], whiteRow[:1])
	}
	if 2*white >= b.Dx()*b.Dy() {
		return 0xff
	}
	var count [256]int
	for y := b.Min.Y; y < b.Max.Y; y++ {
		for _, g := range v.img.Pix[y*v.img.Stride+b.Min.X : y*v.img.Stride+b.Max.X] {
			count[g]++
		}
	}
	ground, above := 255, 0 // from the top, because most backgrounds are white
	for half := (b.Dx()*b.Dy() + 1) / 2; above+count[ground] < half; ground-- {
		above += count[ground]
	}
	return ground
}

// marks returns the regions outside the words that may hold a code. Each has a
// place, as large as the smallest code, where dark and light take turns. A rule
// is too thin for that, and an area that is filled has one edge at most.
func (v *view) marks(words []PDFWord) []image.Rectangle {
	img := image.NewGray(v.img.Rect)
	copy(img.Pix, v.img.Pix)
	for _, w := range words {
		if b := v.box(w.Box, 2); !b.Empty() {
			draw.Draw(img, b, image.NewUniform(color.Gray{Y: uint8(v.ground(b))}), image.Point{}, draw.Src)
		}
	}
	var seeds []image.Point
	wiped := view{img: img}
	for y := 0; y+cell <= img.Rect.Dy(); y += cell / 2 {
		for x := 0; x+cell <= img.Rect.Dx(); x += cell / 2 {
			if !wiped.white(image.Rect(x, y, x+cell, y+cell)) && striped(img, x, y) {
				seeds = append(seeds, image.Pt(x, y))
			}
		}
	}
	return inkClusters(img, seeds)
}

// striped says whether dark and light take turns in the cell at x, y, in either
// direction.
func striped(img *image.Gray, x, y int) bool {
	lightest, darkest := uint8(0), uint8(255)
	for dy := range cell {
		for _, g := range img.Pix[(y+dy)*img.Stride+x:][:cell] {
			lightest, darkest = max(lightest, g), min(darkest, g)
		}
	}
	if int(lightest)-int(darkest) < 2*contrast {
		return false
	}
	middle := (int(lightest) + int(darkest)) / 2
	dark, across, down := 0, 0, 0
	for dy := range cell {
		for dx := range cell {
			at := (y+dy)*img.Stride + x + dx
			is := int(img.Pix[at]) < middle
			if is {
				dark++
			}
			if dx > 0 && is != (int(img.Pix[at-1]) < middle) {
				across++
			}
			if dy > 0 && is != (int(img.Pix[at-img.Stride]) < middle) {
				down++
			}
		}
	}
	const all = cell * cell
	return 5*dark >= all && 10*dark <= 9*all && 2*max(across, down) >= 3*cell
}

// Brightness that is neither ink nor paper, how little it changes where it is a shade, and
// the share of shades that no code has: what lies between its dark and its light is edges.
const (
	leastShade = 84
	mostShade  = 172
	evenShade  = 12
	shadedFrom = 0.32
)

// shaded says whether so much of a place is a shade; it is given in pixels of so many points.
func (v *view) shaded(b doc.Box, points float64) bool {
	img, r := v.finest(b, points)
	even, all := 0, 0
	for y := r.Min.Y; y < r.Max.Y; y += 2 {
		for x := r.Min.X; x < r.Max.X; x += 2 {
			all++
			i := y*img.Stride + x
			g := int(img.Pix[i])
			if g < leastShade || g > mostShade {
				continue
			}
			near := true
			for _, o := range [4]int{i - 1, i + 1, i - img.Stride, i + img.Stride} {
				d := int(img.Pix[o]) - g
				near = near && d <= evenShade && d >= -evenShade
			}
			if near {
				even++
			}
		}
	}
	return float64(even) > shadedFrom*float64(all)
}
