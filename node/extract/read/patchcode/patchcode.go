// Package patchcode finds the patch codes with which separator sheets mark the start of a document in a batch.
package patchcode

import (
	"bytes"
	"image"
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/ocr/grey"
)

// A patch code is four bars across the sheet, two narrow ones of 0.08 inch and
// two wide ones of 0.20 inch, with 0.08 inch between them: 0.80 inch in all, at
// least 0.75 inch long. In modules of 0.08 inch:
const (
	patchModules = 10  // all bars and spaces together
	leastLength  = 7.0 // modules that bars are long at least
	quietModules = 2   // of white before and behind the bars
	inkSpread    = 0.6 // modules by which printing and scanning may move an edge
	barSlack     = 0.5 // modules by which a bar may be off beside that: narrow and wide ones stay a module apart
	spaceSlack   = 0.3 // the same for a space, of which there is one width
	leastPixels  = 2.5 // of a module: with fewer the widths cannot be told apart
	sameSize     = 0.8 // of the larger is the smaller of two cuts through one code at least
)

// WideModules is the width of a wide bar, in modules.
const WideModules = 2.5

// Shares of the longer side of a sheet that the bars take together: 0.80 inch of
// A3 to 0.80 inch of a slip. Bar codes and rules are smaller.
const (
	leastShare = 0.04
	mostShare  = 0.20
)

// patchNames maps the widths of the bars, from the edge of the sheet inwards, to
// the code's name.
var patchNames = map[string]string{
	"WWNN": "1", "WNNW": "2", "WNWN": "3", "NWWN": "4", "NNWW": "6", "NWNW": "T",
}

// PatchFormat is what the format of a patch code's symbol begins with; its text is
// the name: 1, 2, 3, 4, 6 or T.
const PatchFormat = "patch_"

// Patches finds the patch codes on a page's picture, along any edge. A sheet fed
// upside down shows a T for a 3 and the other way round unless the code stands
// nearer to its own edge, which a sheet that follows the rules makes sure of.
func Patches(img image.Image) []doc.Symbol {
	gray, scale := small(img)
	if gray == nil {
		return nil
	}
	w, h := gray.Rect.Dx(), gray.Rect.Dy()
	dark := threshold(gray)
	var out []doc.Symbol
	for _, sideways := range []bool{false, true} {
		var runs []run
		across, along, lineStride, pixelStride := w, h, 1, gray.Stride
		if sideways {
			across, along, lineStride, pixelStride = h, w, gray.Stride, 1
		}
		for _, p := range patchesAlong(across, along, func(line int) []run {
			runs = runsOf(runs[:0], gray.Pix[line*lineStride:], along, pixelStride, dark)
			return runs
		}) {
			box := p.box
			if sideways {
				box = doc.Box{box[1], box[0], box[3], box[2]}
			}
			for i := range box {
				box[i] *= scale
			}
			out = append(out, doc.Symbol{Format: PatchFormat + strings.ToLower(p.name), Text: p.name, Box: box})
		}
	}
	return out
}

// small gives a grey version of img of at most about 1500 pixels a side, and by what
// its coordinates are to be multiplied; nil for a picture too small to hold a code.
func small(img image.Image) (*image.Gray, int) {
	b := img.Bounds()
	if b.Dx() < 100 || b.Dy() < 100 {
		return nil, 0
	}
	scale := max(1, (max(b.Dx(), b.Dy())+750)/1500)
	if gray, ok := img.(*image.Gray); ok && scale == 1 && b.Min == (image.Point{}) && len(gray.Pix) == b.Dx()*b.Dy() {
		return gray, 1
	}
	out := image.NewGray(image.Rect(0, 0, b.Dx()/scale, b.Dy()/scale))
	whole, sums := grey.Of(img), make([]int, out.Rect.Dx())
	for y := range out.Rect.Dy() {
		clear(sums)
		for dy := range scale {
			row := whole.Pix[(y*scale+dy)*whole.Stride:]
			for x := range sums {
				for _, v := range row[x*scale:][:scale] {
					sums[x] += int(v)
				}
			}
		}
		row := out.Pix[y*out.Stride:][:len(sums)]
		for x, sum := range sums {
			row[x] = uint8(sum / (scale * scale))
		}
	}
	return out, scale
}

// threshold gives the grey that parts ink from paper best (Otsu's method).
func threshold(img *image.Gray) uint8 {
	var count [256]float64
	var sum, below, sumBelow, most float64
	for row := range slices.Chunk(img.Pix, 64) {
		if bytes.Count(row, []byte{0xff}) == len(row) { // most of a page
			count[0xff] += float64(len(row))
			continue
		}
		for _, v := range row {
			count[v]++
		}
	}
	for v, n := range count {
		sum += float64(v) * n
	}
	best, total := 128, float64(len(img.Pix))
	for v := range 256 {
		below += count[v]
		sumBelow += float64(v) * count[v]
		if below == 0 || below == total {
			continue
		}
		d := sumBelow/below - (sum-sumBelow)/(total-below)
		if between := below * (total - below) * d * d; between > most {
			best, most = v+1, between
		}
	}
	return uint8(min(best, 255))
}

// patch is a code found.
type patch struct {
	name string
	box  doc.Box // x counts the lines that cross its bars, y runs along them
}

// run is a stretch of one colour on a line.
type run struct {
	dark     bool
	from, to int
}

// hit is a code as one line crosses it.
type hit struct {
	bars     string // W and N, from small to large coordinates
	from, to int
}

// chain is hits on neighbouring lines.
type chain struct {
	first, last  int // lines
	hits         map[string]int
	n            int
	top, bottom  int // extremes
	center, size float64
}

// patchesAlong looks at every second of lines, each long pixels long.
func patchesAlong(lines, long int, runsOn func(line int) []run) []patch {
	const step = 2
	var open []*chain
	var out []patch
	for line := 0; line < lines; line += step {
		for _, h := range hitsOn(runsOn(line), max(lines, long)) {
			center, size := float64(h.from+h.to)/2, float64(h.to-h.from)
			var own *chain
			for _, c := range open {
				if math.Abs(c.center-center) < c.size/patchModules && min(size, c.size) > sameSize*max(size, c.size) {
					own = c
				}
			}
			if own == nil {
				own = &chain{first: line, hits: map[string]int{}, top: h.from, bottom: h.to}
				open = append(open, own)
			}
			own.last, own.center, own.size = line, center, size
			own.hits[h.bars]++
			own.n++
			own.top, own.bottom = min(own.top, h.from), max(own.bottom, h.to)
		}
		kept := open[:0]
		for _, c := range open {
			if line+step < lines && float64(line-c.last) <= c.size/patchModules { // a speck may hide a bar from a line or two
				kept = append(kept, c)
			} else if p, ok := c.patch(step, long); ok {
				out = append(out, p)
			}
		}
		open = kept
	}
	return out
}

// patch says whether the lines of a chain make a code: enough of them, nearly all
// of one mind.
func (c *chain) patch(step, long int) (patch, bool) {
	width := c.last - c.first + step
	if float64(width) < leastLength*c.size/patchModules || 10*c.n < 6*width/step {
		return patch{}, false
	}
	bars, most := "", 0
	for b, n := range c.hits {
		if n > most {
			bars, most = b, n
		}
	}
	if 10*most < 8*c.n {
		return patch{}, false
	}
	if c.center > float64(long)/2 { // read from the nearer edge
		turned := []byte(bars)
		slices.Reverse(turned)
		bars = string(turned)
	}
	return patch{patchNames[bars], doc.Box{c.first, c.top, c.last + step, c.bottom}}, true
}

// runsOf appends to out, which is empty, the runs of a line of long pixels that lie stride bytes apart in pix. A pixel
// below threshold is dark. A single pixel of another colour is noise.
func runsOf(out []run, pix []uint8, long, stride int, threshold uint8) []run {
	for at := 0; at < long; {
		from, dark := at, pix[at*stride] < threshold
		for at < long && (pix[at*stride] < threshold) == dark {
			at++
		}
		if n := len(out); n > 1 && out[n-1].to-out[n-1].from == 1 {
			out[n-2].to = at
			out = out[:n-1]
		} else {
			out = append(out, run{dark, from, at})
		}
	}
	return out
}

// hitsOn finds the codes that a line crosses, on a sheet whose longer side is given.
func hitsOn(runs []run, longer int) []hit {
	var out []hit
	for i := 0; i+7 <= len(runs); i++ {
		if !runs[i].dark {
			continue
		}
		total := runs[i+6].to - runs[i].from
		module := float64(total) / patchModules
		if share := float64(total) / float64(longer); module < leastPixels || share < leastShare || share > mostShare {
			continue
		}
		if i > 0 && runs[i-1].length() < quietModules*module || i+7 < len(runs) && runs[i+7].length() < quietModules*module {
			continue
		}
		if bars, ok := barsOf(runs[i:i+7], module); ok {
			out = append(out, hit{bars, runs[i].from, runs[i+6].to})
		}
	}
	return out
}

func (r run) length() float64 { return float64(r.to - r.from) }

// barsOf reads seven stretches as four bars and three spaces. Ink that spreads
// makes all bars wider and all spaces narrower by as much.
func barsOf(runs []run, module float64) (string, bool) {
	spread := 1 - (runs[1].length()+runs[3].length()+runs[5].length())/module/3
	if math.Abs(spread) > inkSpread {
		return "", false
	}
	bars, wide := make([]byte, 0, 4), 0
	for i, r := range runs {
		v := r.length() / module
		if i%2 == 1 {
			if math.Abs(v-1+spread) > spaceSlack {
				return "", false
			}
			continue
		}
		switch v -= spread; {
		case math.Abs(v-1) < barSlack:
			bars = append(bars, 'N')
		case math.Abs(v-WideModules) < barSlack:
			bars, wide = append(bars, 'W'), wide+1
		default:
			return "", false
		}
	}
	return string(bars), wide == 2
}

// SheetWords is how many words a sheet may have beside its code: with more it is
// the first page of a document that carries a code itself.
const SheetWords = 80
