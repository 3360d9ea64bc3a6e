package rendition

import (
	"cmp"
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
	"github.com/recto-edge/recto/node/extract/structure"
)

// Poppler, on which pdftotext and many viewers are built, joins words to a line only if they share a level baseline. A text
// layer can level a line while each word stays over its image. A page that is skewed further must be straightened.
const (
	maxDrift       = 0.7  // of a line that the text layer levels, in word heights
	maxSlope       = 0.27 // 15°; a page that is skewed further would shrink too much
	minLineLength  = 8    // of a line whose slope is measured, in word heights
	minSkewedLines = 2
)

// measureSkew returns the slope of a page's lines, in pixels down for each pixel to the right. It returns 0 if the text layer
// can level the lines, or if they disagree, as in a photograph in perspective.
func measureSkew(blocks []structure.Block) float64 {
	type line struct{ slope, length float64 }
	var lines []line
	longest := 0.0
	forEachLine(blocks, func(words []doc.Word) []doc.Word {
		first, last := words[0].Box, words[len(words)-1].Box
		run, height := float64(last[0]+last[2]-first[0]-first[2])/2, float64(max(first.H()+last.H(), 2))/2
		if length := math.Abs(run) / height; length >= minLineLength {
			lines, longest = append(lines, line{float64(last[1]+last[3]-first[1]-first[3]) / 2 / run, length}), max(longest, length)
		}
		return words
	})
	if len(lines) < minSkewedLines {
		return 0
	}
	slices.SortFunc(lines, func(a, b line) int { return cmp.Compare(a.slope, b.slope) })
	low, median, high := lines[len(lines)/4].slope, lines[len(lines)/2].slope, lines[len(lines)*3/4].slope
	if math.Abs(median)*longest <= maxDrift || high-low > math.Abs(median)*2/3 {
		return 0
	}
	return median
}

// forEachLine replaces each line of words in blocks by the result of visit.
func forEachLine(blocks []structure.Block, visit func([]doc.Word) []doc.Word) {
	for _, b := range blocks {
		for _, cell := range slices.Concat(b.Rows...) {
			for i, words := range cell.Lines {
				if len(words) > 0 {
					cell.Lines[i] = visit(words)
				}
			}
		}
	}
}

// straightening rotates a page about its centre, and shrinks it so that its corners stay within its sides.
type straightening struct {
	page            doc.Page
	sin, cos, scale float64
}

// newStraightening returns the straightening of a page with the given blocks. ok is false if the page stays as it is.
func newStraightening(page doc.Page, blocks []structure.Block) (s straightening, ok bool) {
	slope := measureSkew(blocks)
	if slope == 0 || math.Abs(slope) > maxSlope {
		return s, false
	}
	sin, cos := math.Sincos(math.Atan(slope))
	w, h := float64(page.Width), float64(page.Height)
	return straightening{page, sin, cos, min(w/(w*cos+h*math.Abs(sin)), h/(h*cos+w*math.Abs(sin)))}, true
}

// ofPixels returns the transformation of the page image, with y upwards.
func (s straightening) ofPixels() pdf.Matrix {
	toCentre := pdf.Matrix{1, 0, 0, 1, -float64(s.page.Width) / 2, -float64(s.page.Height) / 2}
	return toCentre.Then(pdf.Matrix{s.cos, s.sin, -s.sin, s.cos, 0, 0}).Then(scaleBy(s.scale, s.scale)).Then(toCentre.Inverse())
}

// ofUnitSquare returns the transformation of the upright unit square.
func (s straightening) ofUnitSquare() pdf.Matrix {
	return fromPixels(s.page).Inverse().Then(s.ofPixels()).Then(fromPixels(s.page))
}

// moveWords returns a copy of words at their places on the straightened page. The box around a skewed word is higher than its letters.
func (s straightening) moveWords(words []doc.Word) []doc.Word {
	out, m, height := slices.Clone(words), s.ofPixels(), float64(s.page.Height)
	for i, word := range out {
		b := word.Box
		centre := pdf.Matrix{4: float64(b[0]+b[2]) / 2, 5: height - float64(b[1]+b[3])/2}.Then(m)
		w, h := float64(b.W()), float64(b.H())
		w, h = s.scale*max(w/2, w-h*math.Abs(s.sin)), s.scale*max(h/2, h-w*math.Abs(s.sin))
		x, y := centre[4], height-centre[5]
		out[i].Box = doc.Box{int(math.Round(x - w/2)), int(math.Round(y - h/2)), int(math.Round(x + w/2)), int(math.Round(y + h/2))}
	}
	return out
}

// describeSkew returns the note for skewed pages that were not straightened.
func describeSkew(pages []int) string {
	return "the text on " + namePages(pages) + " is skewed, so some programs find its words but not its phrases"
}
