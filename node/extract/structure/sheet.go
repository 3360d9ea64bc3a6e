package structure

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/direction"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// word is a word on the levelled page. Its Box spans the height of its font, whatever its letters are, and its Text has
// ASCII digits.
type word struct {
	doc.Word
	source *doc.Word // as on the original page
	size   float64   // the font size in pixels, which may be an estimate
	base   int       // the baseline
	owner  int       // numbers the value of the extraction result that the word is part of, from 1
	entry  int       // numbers the row of the extraction result that the word is in, from 1
	taken  bool      // the word is in a table
}

// sheet is a page whose lines are level and run from left to right.
type sheet struct {
	page     doc.Page
	words    []*word // from top to bottom, without the vertical ones
	vertical []line
	across   []doc.Box // horizontal rulings, from top to bottom
	down     []doc.Box // vertical rulings, from left to right

	transform layout.Transform
	skew      float64 // the slope that transform leaves

	em        float64 // the usual font size
	phraseGap float64 // the widest gap that is still a space
	cellGap   float64 // the gap from which words that no ruling bounds are in different cells
	wideGap   float64 // the gap from which the words of a line of text are separate parts
	body      style

	isMirrored, hasRightToLeft bool
}

// Proportions of a font, as fractions of its size.
const ascent, descent = 0.75, 0.2

func newSheet(page doc.Page) *sheet {
	page.Words = cleanWords(page.Words)
	reading, transform := layout.Deskew(doc.Reading{Pages: []doc.Page{page}})
	straight := reading.Pages[0]
	s := &sheet{page: page, transform: transform, isMirrored: straight.Mirrored, hasRightToLeft: direction.AnyRightToLeft(page.Words)}
	s.skew = layout.SkewOf(straight)
	all := make([]word, len(page.Words))
	for i, w := range straight.Words {
		w.Text, w.Box = cmp.Or(value.Plain(w.Text), w.Text), s.level(w.Box)
		all[i] = word{Word: w, source: &page.Words[i]}
		s.words = append(s.words, &all[i])
	}
	s.separateVerticalLines()
	s.measureWords()
	s.addRulings(straight.Rulings)
	if layout.SourceOf(page) != doc.FromText {
		s.followRows(straight, all)
	}
	slices.SortStableFunc(s.words, func(a, b *word) int { return a.base - b.base })
	s.convertTypedRules()
	return s
}

func cleanWords(words []doc.Word) []doc.Word {
	clean := make([]doc.Word, 0, len(words))
	for _, w := range words {
		if strings.ContainsFunc(w.Text, func(r rune) bool { return r == utf8.RuneError || unicode.IsSpace(r) || unicode.IsControl(r) }) {
			w.Text = strings.Join(SplitWords(w.Text), " ")
		}
		if w.Text != "" {
			clean = append(clean, w)
		}
	}
	return clean
}

// level moves a box of the deskewed page to where it lies without the remaining skew.
func (s *sheet) level(b doc.Box) doc.Box {
	dx := int(math.Round(s.skew * float64(centreY(b)-s.page.Height/2)))
	dy := int(math.Round(s.skew * float64(s.page.Width/2-centreX(b))))
	return doc.Box{b[0] + dx, b[1] + dy, b[2] + dx, b[3] + dy}
}

// ems returns a length in pixels that is given in font sizes of the body text.
func (s *sheet) ems(n float64) int { return int(n * s.em) }

// separateVerticalLines moves the lines that run up or down from s.words to s.vertical.
func (s *sheet) separateVerticalLines() {
	isTall := func(w *word) bool { return w.Box.H() > 2*w.Box.W() && utf8.RuneCountInString(w.Text) >= 4 }
	if !slices.ContainsFunc(s.words, isTall) {
		return
	}
	words := slices.Clone(s.words)
	slices.SortStableFunc(words, func(a, b *word) int { return a.Order - b.Order })
	s.words = nil
	for _, run := range split(words, func(a, b *word) bool {
		narrow, wide := min(a.Box.W(), b.Box.W()), max(a.Box.W(), b.Box.W())
		gap := max(a.Box[1], b.Box[1]) - min(a.Box[3], b.Box[3])
		return value.Abs(centreX(a.Box)-centreX(b.Box)) > wide/2 || wide > 2*narrow+2 || gap > 2*wide
	}) {
		if slices.ContainsFunc(run, isTall) {
			s.vertical = append(s.vertical, run)
		} else {
			s.words = append(s.words, run...)
		}
	}
}

// measureWords sets the size and baseline of each word, and the measures of the page's body text.
func (s *sheet) measureWords() {
	var sizes, heights []float64
	for _, w := range s.words {
		if heights = append(heights, float64(w.Box.H())); w.Size > 0 {
			sizes = append(sizes, float64(w.Size))
		}
	}
	height := max(1, median(heights))
	if s.em = height; 2*len(sizes) > len(s.words) {
		s.em = max(1, median(sizes))
	}
	slices.SortStableFunc(s.words, func(a, b *word) int { return cmp.Or(a.Line-b.Line, a.Box[0]-b.Box[0]) })
	var sizer func([]layout.Token) float64
	if len(sizes) < len(s.words) {
		sizer = heading.NewSizer([]*layout.Row{{Tokens: line(s.words).tokens()}})
	}
	s.measureGaps()
	for _, run := range split(s.words, func(a, b *word) bool {
		return a.Line != b.Line || b.Box[0]-a.Box[2] > max(int(s.cellGap), min(a.Box.H(), b.Box.H()))
	}) {
		s.measureRun(run, sizer)
	}
	s.body = line(s.words).style()
}

// measureGaps sets the widths of gaps from the usual space, which is wide in monospaced type. s.words are sorted by line.
func (s *sheet) measureGaps() {
	const minSpaces = 5
	var spaces []int
	for i := 1; i < len(s.words); i++ {
		a, b := s.words[i-1], s.words[i]
		if gap := b.Box[0] - a.Box[2]; a.Line == b.Line && gap < s.ems(1.5) && value.HasLetters(a.Text, 1) {
			spaces = append(spaces, gap)
		}
	}
	if s.phraseGap = 0.7 * s.em; len(spaces) >= minSpaces {
		s.phraseGap = min(max(s.phraseGap, 1.7*float64(median(spaces))), 1.6*s.em)
	}
	s.cellGap, s.wideGap = max(s.em, s.phraseGap), max(1.2*s.em, s.phraseGap)
}

// measureBody sets s.body to the style of the text outside tables and images, if there is enough of it. Small print
// does not replace a size that both the tables and much of the other text have.
func (s *sheet) measureBody() {
	const minWords = 40
	text := filter(s.words, func(w *word) bool { return !w.taken && !s.isImageText(w) })
	if len(text) < minWords || len(text) == len(s.words) {
		return
	}
	hasUsualSize := func(w *word) bool { return w.size == s.body.size }
	if st := line(text).style(); st.size >= s.body.size || 5*count(text, hasUsualSize) < len(text) {
		s.body = st
	}
}

// measureRun sets the size and baseline of neighbouring words of one printed line.
func (s *sheet) measureRun(run line, sizer func([]layout.Token) float64) {
	estimate := s.em
	if sizer != nil && run[0].Size == 0 {
		estimate *= cmp.Or(sizer(run.tokens()), 1)
	}
	var bases []int
	for _, w := range run {
		w.size = cmp.Or(float64(w.Size), estimate)
		if base, ok := s.estimateBaseline(w); ok {
			bases = append(bases, base)
		}
	}
	base := median(bases)
	if len(bases) == 0 {
		base = centreY(run[0].Box) + int((ascent-descent)/2*run[0].size)
	}
	for _, w := range run {
		w.base, w.Box[1], w.Box[3] = base, base-int(ascent*w.size), base+max(1, int(descent*w.size))
		w.Box[2] = max(w.Box[2], w.Box[0]+1)
	}
}

// followRows moves each short cell of a scan to the baseline of the text on its left in the same row. The lines of a
// photographed receipt curve, and package layout follows them. all holds the words of straight.
func (s *sheet) followRows(straight doc.Page, all []word) {
	byCorner := make(map[[2]int]*word, len(all))
	for i, w := range straight.Words {
		byCorner[[2]int{w.Box[0], w.Box[1]}] = &all[i]
	}
	for _, row := range layout.Arrange(doc.Reading{Pages: []doc.Page{straight}}).Rows {
		var left *word
		for _, cell := range row.Cells {
			isShort, previous := row.BoxOf(cell).W() < s.ems(minProseWidth), left
			for _, t := range row.Tokens[cell.From:cell.To] {
				w := byCorner[[2]int{t.Box[0], t.Box[1]}]
				if w == nil || w.size == 0 { // a part of a word, or a vertical one
					continue
				}
				if left = w; isShort && previous != nil && value.Abs(previous.base-w.base) < s.ems(1.5) && !s.leavesCell(w, previous.base-w.base) {
					dy := previous.base - w.base
					w.base, w.Box[1], w.Box[3] = w.base+dy, w.Box[1]+dy, w.Box[3]+dy
				}
			}
		}
	}
}

// estimateBaseline returns the baseline of w. The box of a word from a text layer encloses only its ink.
func (s *sheet) estimateBaseline(w *word) (base int, ok bool) {
	switch {
	case w.Style&doc.StyleRaised != 0 || !value.HasAlnum(w.Text):
		return 0, false
	case w.Size == 0 || !strings.ContainsFunc(w.Text, func(r rune) bool { return r < unicode.MaxASCII }):
		return centreY(w.Box) + int((ascent-descent)/2*w.size), true
	case strings.ContainsAny(w.Text, "gjpqy()[]|@"):
		return w.Box[3] - int(descent*w.size), true
	case strings.ContainsAny(w.Text, ",;"):
		return w.Box[3] - int(descent*w.size/2), true
	}
	return w.Box[3], true
}

// addRulings sets s.across and s.down. The box of a skewed ruling is reduced to a line through its centre.
func (s *sheet) addRulings(rulings []doc.Box) {
	imageText := filter(s.words, s.isImageText) // read after the rulings were found, so its edges may be among them
	for _, b := range rulings {
		b = s.level(b)
		if b.W() < s.ems(minFrameWidth) && !isVertical(b) && slices.ContainsFunc(imageText, func(w *word) bool { return w.source.Box.Overlaps(b) }) {
			continue
		}
		if !isVertical(b) {
			s.across = append(s.across, doc.Box{b[0], centreY(b), b[2], centreY(b) + 1})
		} else if b.H() > s.ems(1) { // shorter ones are the strokes of letters that were not read
			s.down = append(s.down, doc.Box{centreX(b), b[1], centreX(b) + 1, b[3]})
		}
	}
	slices.SortStableFunc(s.across, func(a, b doc.Box) int { return a[1] - b[1] })
	slices.SortStableFunc(s.down, func(a, b doc.Box) int { return a[0] - b[0] })
}

// isImageText reports whether OCR has read w from a logo or a figure, on a page that has a text layer.
func (s *sheet) isImageText(w *word) bool { return s.body.font != 0 && w.Font == 0 && w.Confidence < 1 }

// freeWordsIn returns the words that have their centre in box and are in no table, from top to bottom.
func (s *sheet) freeWordsIn(box doc.Box) (words []*word) {
	at, _ := slices.BinarySearchFunc(s.words, box[1], func(w *word, y int) int { return cmp.Compare(w.base, y) })
	for _, w := range s.words[at:] {
		if w.base > box[3]+s.ems(2) {
			break
		}
		if !w.taken && holdsCentre(box, w.Box) {
			words = append(words, w)
		}
	}
	return words
}
