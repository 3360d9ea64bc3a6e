package decode

import (
	_ "embed"
	"encoding/binary"
	"image"
	"math"
	"slices"
	"strings"
	"sync"
)

// A PDF font may draw a different digit than the text layer contains, because the text comes from a separate,
// invisible mapping table that some programs write incorrectly. Each rendered digit is therefore compared with
// reference shapes. The comparison does not identify the digit; it only flags text that may be wrong, which is
// then read by OCR.

const (
	gridWide, gridHigh = 8, 12
	minDigitHeight     = 8.5  // minimum height in pixels for comparing a shape
	maxMatchDistance   = 0.15 // maximum distance at which a shape matches a digit
	maxDistanceRatio   = 0.72 // maximum ratio of another digit's distance to the expected digit's
	widthWeight        = 0.35 // weight of a digit's width relative to its shape

	// clearlyDifferent is a distance beyond which the exact figure changes no decision.
	clearlyDifferent = maxMatchDistance/maxDistanceRatio + 0.01
	// distanceSlack is added to the limit of a comparison, so that a distance at the limit is still computed exactly.
	distanceSlack = 0.001
)

// digitShape is the bitmap of a digit, scaled to a fixed grid, and its width-to-height ratio.
type digitShape struct {
	ink    [gridWide * gridHigh]uint8
	aspect float64
}

// digits.txt has a line a digit of a typeface: the digit, its width in hundredths of its
// height, and its ink in hexadecimal. TestDigitShapes writes it.
//
//go:embed digits.txt
var digitShapes string

// referenceDigits returns the parsed shapes of digits.txt, indexed by digit.
var referenceDigits = sync.OnceValue(func() (all [10][]digitShape) {
	for line := range strings.Lines(digitShapes) {
		f := strings.Fields(line)
		if len(f) != 3 || len(f[2]) != gridWide*gridHigh {
			continue
		}
		var s digitShape
		for _, c := range f[1] {
			s.aspect = s.aspect*10 + float64(c-'0')
		}
		s.aspect /= 100
		for i := range f[2] {
			s.ink[i] = uint8(strings.IndexByte("0123456789abcdef", f[2][i])) * 17
		}
		all[f[0][0]-'0'] = append(all[f[0][0]-'0'], s)
	}
	return all
})

// sampleShape scales the character in a rectangle of img to a small fixed-size bitmap, for comparison with
// reference digits. The bitmap is normalised for ink and background brightness. ok is false if the rectangle is
// too small, lies outside the image or has too little contrast.
func sampleShape(img *image.Gray, x0, y0, x1, y1 float64) (s digitShape, ok bool) {
	w, h := x1-x0, y1-y0
	b := image.Rect(int(x0), int(y0), int(math.Ceil(x1)), int(math.Ceil(y1)))
	if h < minDigitHeight || w < 1 || !b.In(img.Rect) {
		return s, false
	}
	dark, light := uint8(255), uint8(0)
	for y := b.Min.Y; y < b.Max.Y; y++ {
		for _, g := range img.Pix[y*img.Stride+b.Min.X : y*img.Stride+b.Max.X] {
			dark, light = min(dark, g), max(light, g)
		}
	}
	span := float64(light) - float64(dark)
	if span < 2*contrast {
		return s, false
	}
	s.aspect = w / h
	var columns [2 * gridWide]samplePoint // two samples a grid cell in each direction
	for i := range columns {
		columns[i] = samplePointAt(x0+(float64(i)/2+0.25)*w/gridWide-0.5, img.Rect.Dx())
	}
	var rows [2][gridWide]float64 // two adjacent rows of pixels, each reduced to the columns of the grid
	held := [2]int{-1, -1}
	reduced := func(y int) *[gridWide]float64 {
		if row := img.Pix[y*img.Stride:]; held[y&1] != y {
			for gx := range gridWide {
				rows[y&1][gx] = columns[2*gx].interpolate(row) + columns[2*gx+1].interpolate(row)
			}
			held[y&1] = y
		}
		return &rows[y&1]
	}
	for gy := range gridHigh {
		var sums [gridWide]float64
		for _, dy := range [2]float64{0.25, 0.75} {
			row := samplePointAt(y0+(float64(gy)+dy)*h/gridHigh-0.5, img.Rect.Dy())
			upper, lower := reduced(row.before), reduced(row.after)
			for gx := range sums {
				sums[gx] += upper[gx] + (lower[gx]-upper[gx])*row.fraction
			}
		}
		for gx, sum := range sums {
			s.ink[gy*gridWide+gx] = uint8(255 * (float64(light) - sum/4) / span)
		}
	}
	return s, true
}

// samplePoint is a position between two adjacent pixels on one axis.
type samplePoint struct {
	before, after int
	fraction      float64 // of the way from before to after
}

func samplePointAt(position float64, pixels int) samplePoint {
	position = max(position, 0)
	i := int(position)
	return samplePoint{i, min(i+1, pixels-1), position - float64(i)}
}

func (p samplePoint) interpolate(row []uint8) float64 {
	return float64(row[p.before])*(1-p.fraction) + float64(row[p.after])*p.fraction
}

// distanceTo returns how much the bitmap s differs from the given digit, from 0 (identical) to clearlyDifferent. It compares s
// with that digit in each reference typeface and uses the closest match.
func (s *digitShape) distanceTo(digit int) float64 {
	best, references := clearlyDifferent, referenceDigits()[digit]
	for k := range references {
		best = s.distanceUpTo(&references[k], best)
	}
	return best
}

// distanceUpTo returns how much the bitmap s differs from t, or most if that is less.
func (s *digitShape) distanceUpTo(t *digitShape, most float64) float64 {
	if widthWeight*math.Abs(s.aspect-t.aspect) >= most {
		return most
	}
	sum, limit := 0, int((most-widthWeight*math.Abs(s.aspect-t.aspect))*255*float64(len(s.ink)))+1
	for row := 0; row < len(s.ink) && sum <= limit; row += gridWide {
		sum += sumOfDifferences(binary.LittleEndian.Uint64(s.ink[row:]), binary.LittleEndian.Uint64(t.ink[row:]))
	}
	return min(most, float64(sum)/float64(len(s.ink))/255+widthWeight*math.Abs(s.aspect-t.aspect))
}

// recentMatches holds, for each digit, the references that have matched on a page. A page has few typefaces, so trying
// these first spares most comparisons.
type recentMatches [10][]*digitShape

// confirm reports whether s matches the given digit in any reference typeface.
func (m *recentMatches) confirm(s *digitShape, digit int) bool {
	matches := func(t *digitShape) bool { return s.distanceUpTo(t, maxMatchDistance+distanceSlack) <= maxMatchDistance }
	if slices.ContainsFunc(m[digit], matches) {
		return true
	}
	references := referenceDigits()[digit]
	for k := range references {
		if matches(&references[k]) {
			m[digit] = append(m[digit], &references[k])
			return true
		}
	}
	return false
}

// sumOfDifferences returns the sum of the absolute differences between the eight bytes of a and those of b.
func sumOfDifferences(a, b uint64) int {
	const high, low = 0x8080808080808080, 0x00ff00ff00ff00ff
	less := (^a&b | ^(a^b)&^((a|high)-b&^high)) & high // the high bit of each byte in which a is less than b
	swap := (a ^ b) & (less >> 7 * 0xff)
	d := (a ^ swap) - (b ^ swap)
	return int((d&low + d>>8&low) * 0x0001000100010001 >> 48)
}

// resemblesOtherDigit reports whether s, which should show digit, clearly looks like a different digit.
func (s *digitShape) resemblesOtherDigit(digit int) bool {
	own := s.distanceTo(digit)
	if own <= maxMatchDistance {
		return false
	}
	limit := min(maxMatchDistance, maxDistanceRatio*own) + distanceSlack
	for d := range 10 {
		references := referenceDigits()[d]
		for k := 0; k < len(references) && d != digit; k++ {
			if distance := s.distanceUpTo(&references[k], limit); distance <= maxMatchDistance && distance < maxDistanceRatio*own {
				return true
			}
		}
	}
	return false
}

// suspectRegions returns the regions of a PDF page where the embedded text may differ from what is displayed. A
// word is suspect if one of its digits clearly looks like a different digit. blanks are the areas that the
// embedded text declares as white space; such an area is suspect if it contains ink.
func (v *view) suspectRegions(words []PDFWord, blanks []PDFRect) (out []PDFRect) {
	if v.fine == nil {
		return nil
	}
	var recent recentMatches
	scale := 2 * v.scale
	for _, w := range words {
		for _, d := range w.Digits {
			s, ok := sampleShape(v.fine, d.Box.X0*scale, d.Box.Y0*scale, d.Box.X1*scale, d.Box.Y1*scale)
			if digit := int(d.Says - '0'); ok && !recent.confirm(&s, digit) && s.resemblesOtherDigit(digit) {
				out = append(out, w.Box)
				break
			}
		}
	}
	for _, b := range blanks {
		if _, ok := v.inkBounds(b); ok {
			out = append(out, withNeighbours(b, words))
		}
	}
	return out
}

// withNeighbours enlarges b, the rectangle of a blank space in a line of text, to include the words directly next
// to it.
func withNeighbours(b PDFRect, words []PDFWord) PDFRect {
	out, middle := b, (b.Y0+b.Y1)/2
	for _, w := range words {
		near := w.Size / 3
		if middle > w.Box.Y0-near && middle < w.Box.Y1+near && w.Box.X0 < b.X1+near && w.Box.X1 > b.X0-near {
			out = PDFRect{min(out.X0, w.Box.X0), min(out.Y0, w.Box.Y0), max(out.X1, w.Box.X1), max(out.Y1, w.Box.Y1)}
		}
	}
	return out
}

// inkBounds returns the bounding box, in points, of the ink within r. ok is false if r contains no ink.
func (v *view) inkBounds(r PDFRect) (ink PDFRect, ok bool) {
	b := v.box(r, 0)
	if b.Empty() {
		return ink, false
	}
	ground := v.ground(b)
	found := image.Rectangle{}
	for y := b.Min.Y; y < b.Max.Y; y++ {
		for x := b.Min.X; x < b.Max.X; x++ {
			if d := int(v.img.Pix[y*v.img.Stride+x]) - ground; d > 2*contrast || d < -2*contrast {
				found = found.Union(image.Rect(x, y, x+1, y+1))
			}
		}
	}
	return v.points(found), !found.Empty()
}
