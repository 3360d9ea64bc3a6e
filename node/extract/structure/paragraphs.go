package structure

import (
	"math"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

var (
	bullet     = pattern.New(`^[•●○◦▪■□◆◇►▶➢➤✓✔‣⁃·∙*\x{e000}-\x{f8ff}]$`)
	dash       = pattern.New(`^[-–—]$`)
	enumerator = pattern.New(`^(?:\d{1,3}[.)]|\(?(?:\d{1,2}|[a-z]|[ivx]{2,4})\)|[a-z]\.|[ivx]{2,4}\.)$`)
	// sectionNumber matches the number of a heading.
	sectionNumber = pattern.New(`^(?:\d{1,2}(?:\.\d{1,2})+\.?|\d{1,2}\.?|[IVX]{1,4}\.|[A-Z]\.)$`)
)

func isMarker(text string) bool {
	return bullet.MatchString(text) || enumerator.MatchString(text) || sectionNumber.MatchString(text) || dash.MatchString(text)
}

// listMarker returns the bullet or number with which l begins, or nil.
func listMarker(l line) *word {
	if len(l) < 2 {
		return nil
	}
	first, rest := l[0].Text, l[1:]
	hasWord := slices.ContainsFunc(rest, func(w *word) bool { return value.HasLetters(w.Text, 2) })
	if hasWord && (bullet.MatchString(first) || (enumerator.MatchString(first) || dash.MatchString(first)) && value.HasLetters(rest[0].Text, 1) && !rest[:1].isFigure()) {
		return l[0]
	}
	return nil
}

// paragraph holds consecutive lines of one style.
type paragraph struct {
	lines      []line
	style      style
	leadsProse bool    // running text follows
	gap        float64 // from the baseline above, in line distances of the body text
}

// arrangeText returns the headings, paragraphs, list items and footnotes of a column of lines.
func (s *sheet) arrangeText(lines []line) (blocks []Block) {
	var indents []int // of the open list items
	paragraphs := s.groupParagraphs(lines)
	for i, p := range paragraphs {
		kind, level, format := doc.BlockParagraph, 0, cellFormat{keepsLines: true}
		first := p.lines[0]
		if i > 0 && blocks[i-1].Kind == doc.BlockHeading {
			p.gap = math.Inf(1)
		}
		p.leadsProse = i+1 < len(paragraphs) && len(paragraphs[i+1].lines[0]) > 7 && s.isProse(paragraphs[i+1].lines[0])
		if level = s.headingLevel(p); level > 0 {
			kind, format.keepsLines = doc.BlockHeading, false
		} else if format.marker = listMarker(first); format.marker != nil {
			for len(indents) > 0 && indents[len(indents)-1] > first.left()-s.ems(1) {
				indents = indents[:len(indents)-1]
			}
			indents = append(indents, first.left())
			kind, level = doc.BlockListItem, len(indents)
		} else if len(first) > 1 && first[0].Style&doc.StyleRaised != 0 && value.DigitsOnly(first[0].Text) {
			kind, format.marker = doc.BlockFootnote, first[0]
		}
		if kind != doc.BlockListItem {
			indents = nil
		}
		b := newBlock(kind, [][]Cell{{s.newCell(p.lines, format)}})
		b.origin.lines = p.lines
		if b.Level = level; format.marker != nil {
			b.Marker = format.marker.source.Text
		}
		blocks = append(blocks, b)
	}
	return blocks
}

// groupParagraphs divides lines where their style, spacing or indentation changes.
func (s *sheet) groupParagraphs(lines []line) (paragraphs []paragraph) {
	right := math.MinInt
	for _, l := range lines {
		right = max(right, l.right())
	}
	pitch := s.measurePitch(lines, right)
	for i, l := range lines {
		next := paragraph{lines: []line{l}, style: l.style(), gap: math.Inf(1)}
		if i > 0 {
			distance := float64(l.base() - lines[i-1].base())
			last := &paragraphs[len(paragraphs)-1]
			reach := 1.25 * pitch
			if next.style == last.style && next.style.size > 1.15*s.em { // a title
				reach = max(reach, 1.7)
			}
			if distance <= reach*max(last.style.size, next.style.size) && s.continuesParagraph(*last, next, right) {
				last.lines = append(last.lines, l)
				continue
			}
			next.gap = distance / (pitch * s.em)
		}
		paragraphs = append(paragraphs, next)
	}
	return paragraphs
}

// measurePitch returns the distance between the lines of a paragraph, in font sizes. right is the edge of the column.
func (s *sheet) measurePitch(lines []line, right int) float64 {
	const usual, most, minWords = 1.3, 3, 5
	var pitches []float64
	for i := 1; i < len(lines); i++ {
		above := lines[i-1]
		pitch := float64(lines[i].base()-above.base()) / above[len(above)/2].size
		if len(above) >= minWords && isFull(above, lines[i], right) && !endsSentence(above) && pitch <= most && s.isProse(above) {
			pitches = append(pitches, pitch)
		}
	}
	if len(pitches) < 2 {
		return usual + 0.2
	}
	return max(1.1, median(pitches))
}

// isFull reports whether the first word of next would not have fitted on l, in a column that ends at right.
func isFull(l, next line, right int) bool {
	return l.right()+next[0].Box.W()+int(2*l[0].size) > right
}

func endsSentence(l line) bool {
	text := l[len(l)-1].Text
	return strings.TrimRight(text, ".!?:。") != text
}

// continuesParagraph reports whether next, which has one line, belongs to the paragraph p directly above it.
func (s *sheet) continuesParagraph(p, next paragraph, right int) bool {
	above, l := p.lines[len(p.lines)-1], next.lines[0]
	isWrapped := isFull(above, l, right) && !endsSentence(above)
	tolerance := 1.08
	if l[0].Size == 0 {
		tolerance = 1.25
	}
	switch {
	case max(p.style.size, next.style.size) > tolerance*min(p.style.size, next.style.size):
		return isWrapped && startsLowerCase(l[0].Text)
	case l.left() > above.right() || l.right() < above.left():
		return false
	case listMarker(l) != nil && (!isWrapped || listMarker(p.lines[0]) != nil || bullet.MatchString(l[0].Text)):
		return false
	case l[0].Style&doc.StyleRaised != 0 && value.DigitsOnly(l[0].Text):
		return false
	case isSetApart(above, l) || isSetApart(l, above):
		return isWrapped && (startsLowerCase(l[0].Text) || len(p.lines) > 2)
	}
	isIndented := l.left()-above.left() > s.ems(0.8) && len(p.lines) > 1 && l.right() > right-s.ems(3)
	return !isIndented || !endsSentence(above)
}

// isSetApart reports whether all of l is bold or in another font, unlike most of other.
func isSetApart(l, other line) bool {
	st := other.style()
	return !slices.ContainsFunc(l, func(w *word) bool {
		return value.HasLetters(w.Text, 1) && w.Font == st.font && (w.Style&doc.StyleBold != 0) == st.isBold
	}) && l.style() != st
}

// caption matches the start of a figure's or table's caption, which is often set like a heading.
var caption = pattern.New(`(?i)^(?:fig|tab|abb|diagram|chart|graph|exhibit)\pL*\.? ?\pL?\.?\d|^\pL+:\s.`)

// postcode matches the start of the last line of an address, which is often bold.
var postcode = pattern.New(`^\d{3} ?\d{2} `)

// headingLevel returns the level of p as a heading, or 0. Larger type makes a heading, and so does a short text that stands
// apart in bold, in capitals or in another font.
func (s *sheet) headingLevel(p paragraph) int {
	const maxLines, maxWords, minConfidence = 3, 20, 0.7
	const title, larger, apart = 1.7, 1.15, 1.2
	words := line(slices.Concat(p.lines...))
	if len(p.lines) > maxLines || len(words) > maxWords || 2*count(words, func(w *word) bool { return w.Confidence < minConfidence || s.isImageText(w) }) > len(words) {
		return 0
	}
	text, size := words.text(), p.style.size/s.body.size
	if !slices.ContainsFunc(words, func(w *word) bool { return value.HasLetters(w.Text, 3) }) || startsLowerCase(text) ||
		bullet.MatchString(words[0].Text) || strings.Contains(text, "=") || slices.ContainsFunc(p.lines, s.hasColumns) {
		return 0
	}
	isSentence := strings.TrimRight(text, ".,;") != text
	isEstimate := words[0].Size == 0
	switch {
	case size >= title:
		return 1
	case postcode.MatchString(text), caption.MatchString(text) && (size < 1.3 || value.HasDigit(text)):
		return 0
	case size >= larger && !(isSentence && (len(words) > 7 || isEstimate)) && (!isEstimate || size >= 1.25 || p.gap >= apart):
		return 2
	case size < 0.94 && !(isEstimate && size > 0.8 && p.leadsProse) || isSentence || p.gap < apart || s.isInMargin(words[0].base):
		return 0
	}
	if i := slices.IndexFunc(words, isLabelEnd); i >= 0 && words[i+1:].isFigure() {
		return 0
	}
	isPlain := func(w *word) bool { return value.HasLetters(w.Text, 2) && w.Style&doc.StyleBold == 0 }
	isBodyFont := func(w *word) bool { return value.HasLetters(w.Text, 2) && w.Font == s.body.font }
	isCapitals := value.AllUpper(text) && strings.ContainsFunc(text, unicode.IsUpper)
	if !s.body.isBold && !slices.ContainsFunc(words, isPlain) || len(p.lines) == 1 && (isCapitals || p.leadsProse && !slices.ContainsFunc(words, isBodyFont)) {
		return 3
	}
	if s.body.font == 0 && p.leadsProse && len(p.lines) == 1 && len(words) <= 8 && !isLabelEnd(words[len(words)-1]) && !endsSentence(words) {
		return 3 // the weight of scanned text is unknown
	}
	return 0
}

// hasColumns reports whether l has a wide gap other than after the number of a heading, as a label and its value have.
func (s *sheet) hasColumns(l line) bool {
	if len(l) > 1 && sectionNumber.MatchString(l[0].Text) {
		l = l[1:]
	}
	return len(l.parts(1.5*max(s.em, l[0].size))) > 1
}
