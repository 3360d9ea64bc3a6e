// Package textlayer writes PDF text: recognised words as invisible text in any script, and the pages of text and Office
// files as visible text (visible.go).
//
// Each recognised word is stretched over its box. It is level even in a skewed line, because text extractors break a word whose
// baseline slopes.
package textlayer

import (
	"fmt"
	"slices"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/direction"
	pdf "github.com/recto-edge/recto/node/extract/read/pdffile"
	"github.com/recto-edge/recto/node/extract/structure"
)

// FontName is the name under which a page's resources must list the Font.
const FontName pdf.Name = "RectoText"

// maxRunes limits a word, because a string of PDF/A has at most 32,767 bytes.
const maxRunes = 8000

// Content returns the operations that show the words of a page. toPage maps the pixels of the page image, counted from
// its bottom left corner, to the page's user space. height is that of the page image.
func (f *Font) Content(page []structure.Block, height int, toPage pdf.Matrix) []byte {
	if len(page) == 0 {
		return nil
	}
	t := textObject{font: f, height: height, orientation: -1, data: fmt.Appendf(nil, "q %s cm BT 3 Tr\n", toPage)}
	for _, b := range page {
		for _, cell := range slices.Concat(b.Rows...) {
			for _, line := range cell.Lines {
				t.showCell(line)
			}
		}
	}
	return append(t.data, "ET Q\n"...)
}

// orientation is the way in which a line runs.
type orientation int

const (
	level orientation = iota
	upwards
	downwards
)

// textObject is a text object and its state. Coordinates are pixels along and across the current orientation.
type textObject struct {
	font        *Font
	height      int
	data        []byte
	orientation orientation
	x, y        int
	size        int
}

// placedWord is a word in the coordinates of its orientation.
type placedWord struct {
	text                      string
	start, end, bottom, upper int
}

func orientationOf(cell []doc.Word) orientation {
	isTall := func(w doc.Word) bool { return utf8.RuneCountInString(w.Text) >= 4 && w.Box.H() > 2*w.Box.W() }
	switch {
	case !slices.ContainsFunc(cell, isTall):
		return level
	case cell[0].Box[1] < cell[len(cell)-1].Box[1]:
		return downwards
	}
	return upwards
}

func (t *textObject) showCell(cell []doc.Word) {
	d := orientationOf(cell)
	if d != t.orientation {
		t.orientation, t.x, t.y = d, 0, 0
		t.data = fmt.Appendf(t.data, "%s 0 0 Tm\n", [...]string{"1 0 0 1", "0 1 -1 0", "0 -1 1 0"}[d])
	}
	words := make([]placedWord, len(cell))
	for i, w := range cell {
		left, right, bottom, top := w.Box[0], w.Box[2], t.height-w.Box[3], t.height-w.Box[1]
		words[i] = [...]placedWord{{w.Text, left, right, bottom, top}, {w.Text, bottom, top, -right, -left}, {w.Text, -top, -bottom, left, right}}[d]
	}
	slices.SortStableFunc(words, func(a, b placedWord) int { return a.start - b.start })
	for len(words) > 0 {
		n := alignRun(words)
		for i, w := range words[:n] {
			if i+1 < len(words) {
				w.end = leaveGap(w, words[i+1])
			}
			t.showWord(w)
		}
		words = words[n:]
	}
}

// alignRun gives the first words a common height, as far as that does not displace them, and returns their number. Words
// on one baseline and in one size are extracted as a line.
func alignRun(words []placedWord) (n int) {
	if levelLine(words) {
		return len(words)
	}
	bottom, upper, least := words[0].bottom, words[0].upper, words[0].upper-words[0].bottom
	for n = 1; n < len(words); n++ {
		w := words[n]
		if least = min(least, w.upper-w.bottom); 2*(max(upper, w.upper)-min(bottom, w.bottom)) > 3*least {
			break
		}
		bottom, upper = min(bottom, w.bottom), max(upper, w.upper)
	}
	for i := range n {
		words[i].bottom, words[i].upper = bottom, upper
	}
	return n
}

// levelLine moves the words of a slightly skewed line to its middle height, and reports whether it did. It does nothing
// unless the middle of the line lies within each word.
func levelLine(words []placedWord) bool {
	lowest, highest, size := words[0].bottom+words[0].upper, words[0].bottom+words[0].upper, 0 // twice the centres
	for _, w := range words {
		lowest, highest, size = min(lowest, w.bottom+w.upper), max(highest, w.bottom+w.upper), size+w.upper-w.bottom
	}
	middle, size := (lowest+highest)/4, size/len(words)
	if slices.ContainsFunc(words, func(w placedWord) bool {
		return middle <= w.bottom || middle >= w.upper || highest-lowest >= 2*size || w.upper-w.bottom > 2*size
	}) {
		return false
	}
	for i := range words {
		words[i].bottom, words[i].upper = middle-size/2, middle-size/2+size
	}
	return true
}

// leaveGap returns the end of w. Some extractors ignore space characters, and join words that are too close. They expect a
// wider gap between single characters, which might be a word with letter spacing.
func leaveGap(w, next placedWord) int {
	percent := 18
	if utf8.RuneCountInString(w.text) == 1 {
		percent = 42
	}
	return min(w.end, max(next.start-(w.upper-w.bottom)*percent/100-1, (w.start+w.end+1)/2))
}

// showWord shows a word and a space. PDF stores characters from left to right in every script.
func (t *textObject) showWord(w placedWord) {
	size, runes := max(1, w.upper-w.bottom), []rune(direction.Flip(w.text))
	runes = runes[:min(len(runes), maxRunes)]
	if size != t.size {
		t.size, t.data = size, fmt.Appendf(t.data, "/%s %d Tf ", FontName, size)
	}
	baseline := w.bottom - (size*descent-em/2)/em
	scale := 100 * float64(max(1, w.end-w.start)*em) / float64(len(runes)*size*advance)
	decimals := 0
	if scale < 50 || len(runes) > 12 {
		decimals = 2
	}
	t.data = fmt.Appendf(t.data, "%d %d Td %.*f Tz(", w.start-t.x, baseline-t.y, decimals, scale)
	t.x, t.y = w.start, baseline
	t.data = append(t.font.appendCodes(t.data, append(runes, ' ')), ")Tj\n"...)
}

// appendCodes appends the codes of runes to a literal string.
func (f *Font) appendCodes(data []byte, runes []rune) []byte {
	for _, r := range runes {
		code := f.encode(r)
		for _, c := range []byte{byte(code >> 8), byte(code)} {
			switch c {
			case '(', ')', '\\':
				data = append(data, '\\', c)
			case '\r':
				data = append(data, `\r`...)
			default:
				data = append(data, c)
			}
		}
	}
	return data
}
