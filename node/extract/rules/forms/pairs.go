package forms

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Pair is a printed label with its value. Both may wrap onto further lines.
type Pair struct {
	label, value []line
	isBelow      bool // the value stands below the label, not beside it
}

// Label returns the text of the label, without a trailing colon.
func (p Pair) Label() string { return strings.TrimRight(joinLines(p.label), " :") }

// Value returns the lines of the value.
func (p Pair) Value() []layout.Piece { return piecesOf(p.value) }

// Pieces returns the lines of the label and of the value.
func (p Pair) Pieces() []layout.Piece { return piecesOf(slices.Concat(p.label, p.value)) }

// IsOneLine reports whether the label and the whole value stand in one row.
func (p Pair) IsOneLine() bool {
	return len(p.label) == 1 && len(p.value) == 1 && p.label[0].row == p.value[0].row
}

func piecesOf(lines []line) []layout.Piece {
	out := make([]layout.Piece, len(lines))
	for i, l := range lines {
		out[i] = layout.Piece{Row: l.row, At: l.at, Text: l.text()}
	}
	return out
}

func joinLines(lines []line) string {
	texts := make([]string, len(lines))
	for i, l := range lines {
		texts[i] = l.text()
	}
	return strings.Join(texts, " ")
}

const (
	wrapGap        = 0.75 // maximum word heights between the lines of a wrapped text
	labelValueGap  = 1.3  // maximum word heights from a label down to its value
	largerFont     = 1.12 // minimum ratio of font sizes that distinguishes a value from its label
	maxLineWords   = 7    // words in one line of a label
	maxValueLines  = 6
	neighbourRows  = 4 // rows searched for the next line, including those of neighbouring columns
	descenderShare = 0.22
)

// pairFinder divides a document into pairs and tables, from top to bottom.
type pairFinder struct {
	text   *layout.Text
	known  map[string]bool // normalised labels of the document type
	used   map[line]bool
	pairs  []Pair
	tables [][]*layout.Row // each begins with its header
}

// FindPairs returns the labels and values of a document, except for those in tables. It needs no labels, but those of
// fields settle what the layout leaves ambiguous.
func FindPairs(text *layout.Text, fields []doc.FieldSpec) []Pair { return analyse(text, fields).pairs }

func analyse(text *layout.Text, fields []doc.FieldSpec) *pairFinder {
	f := &pairFinder{text: text, known: map[string]bool{}, used: map[line]bool{}}
	for _, spec := range fields {
		for _, label := range spec.Labels {
			f.known[value.Squash(label)] = !strings.HasPrefix(label, "!")
		}
	}
	grid := gridRows(text)
	for _, row := range text.Rows {
		if len(row.Text) > maxRowChars || f.takeTable(row) {
			continue
		}
		if grid[row.Index] {
			f.takeRow(row)
		}
		if f.takeLabelRow(row) {
			continue
		}
		for _, cell := range row.Cells {
			if p, ok := f.pairBeside(line{row, cell}); ok {
				f.take(p)
			}
		}
	}
	return f
}

func (f *pairFinder) take(p Pair) {
	for _, l := range slices.Concat(p.label, p.value) {
		f.used[line{l.row, l.row.CellOf(l.at.From)}] = true
	}
	f.pairs = append(f.pairs, p)
}

func (f *pairFinder) freeCells(row *layout.Row) (out []line) {
	for _, cell := range row.Cells {
		if l := (line{row, cell}); !f.used[l] {
			out = append(out, l)
		}
	}
	return out
}

func (f *pairFinder) isKnown(lines ...line) bool { return f.known[value.Squash(joinLines(lines))] }

// takeLabelRow records the pairs of a row of labels that have their values below, and reports whether row is one.
//
// A list of labels with their values beside them has the same shape. But in such a list, the text below the first,
// third … cell is another label, so it is neither a figure nor in a larger font.
func (f *pairFinder) takeLabelRow(row *layout.Row) bool {
	cells := f.freeCells(row)
	if len(cells) == 0 || slices.ContainsFunc(cells, func(l line) bool { return !mayBeLabel(l) || endsWithColon(l) != endsWithColon(cells[0]) }) {
		return false
	}
	var pairs []Pair
	isLikely := false
	for i, cell := range cells {
		p, ok := f.pairBelow(cell)
		if !ok && i == 0 {
			return false
		}
		if !ok {
			continue
		}
		pairs = append(pairs, p)
		switch {
		case i%2 == 1:
			isLikely = isLikely || f.isKnown(p.label...) || isNumberLabel(p.Label())
		case f.isLarger(p.value[0], cell), len(p.label) > 1 && f.isKnown(p.label...) && len(cells) == 1:
			isLikely = true
		case len(cells) > 1:
			isLikely = isLikely || isFigure(p.value[0].text()) || len(cells)%2 == 1 && f.followsLabelRow(cell)
		}
	}
	if !isLikely || len(cells) > 1 && len(pairs) < 2 && !f.isLarger(pairs[0].value[0], cells[0]) {
		return false
	}
	for _, p := range pairs {
		f.take(p)
	}
	return true
}

// followsLabelRow reports whether the latest pair on the page of l has its value below its label.
func (f *pairFinder) followsLabelRow(l line) bool {
	n := len(f.pairs)
	return n > 0 && f.pairs[n-1].isBelow && f.pairs[n-1].label[0].row.Page == l.row.Page
}

// pairBelow returns the label that begins with first, and the text below it.
func (f *pairFinder) pairBelow(first line) (Pair, bool) {
	label := f.labelLines(first, func(next line) bool {
		after, ok := f.lineBelow(next, labelValueGap)
		return ok && (startsLowerCase(next) || f.isLarger(after, next))
	})
	start, ok := f.lineBelow(label[len(label)-1], labelValueGap)
	if !ok || !f.mayBeValue(start) {
		return Pair{}, false
	}
	lines := f.valueLines(start, func(next line) bool { return !f.isLarger(start, next) || startsLowerCase(next) })
	return Pair{label: label, value: lines, isBelow: true}, true
}

// pairBeside returns the label that begins the cell first, and the text to its right.
func (f *pairFinder) pairBeside(first line) (Pair, bool) {
	if f.used[first] {
		return Pair{}, false
	}
	colon := slices.IndexFunc(first.row.Tokens[first.at.From:first.at.To-1], func(t layout.Token) bool { return strings.HasSuffix(t.Text, ":") })
	if colon >= 0 {
		end := first.at.From + colon + 1
		label := lineOf(first.row, first.at.From, end)
		return Pair{label: []line{label}, value: []line{lineOf(first.row, end, first.at.To)}}, mayBeLabel(label)
	}
	if !mayBeLabel(first) {
		return Pair{}, false
	}
	label := f.labelLines(first, func(next line) bool {
		return startsLowerCase(next) && !startsLowerCase(first) || endsWithColon(next) && (first.at.To == len(first.row.Tokens) || next.at.To == len(next.row.Tokens))
	})
	start, ok := f.lineBeside(label)
	if !ok || !f.mayBeValue(start) {
		return Pair{}, false
	}
	hasNoLabel := func(l line) bool {
		return !slices.ContainsFunc(f.freeCells(l.row), func(o line) bool {
			return o.at.To <= l.at.From && o.box()[2] > first.box()[0] && !slices.Contains(label, o)
		})
	}
	lines := f.valueLines(start, hasNoLabel)
	if top := start.row.Index - 1; len(lines) > 1 && top >= 0 { // a label may be centred beside its value
		for _, l := range f.freeCells(f.text.Rows[top]) {
			if next, ok := f.lineBelow(l, wrapGap); ok && next == start && l.at.From == 0 && f.mayBeValue(l) && !f.isLarger(l, start) {
				lines = append([]line{l}, lines...)
			}
		}
	}
	return Pair{label: label, value: lines}, true
}

// labelLines returns the lines of the label that begins with first: those that spell a label of the document type, or
// else those for which continues reports true.
func (f *pairFinder) labelLines(first line, continues func(line) bool) []line {
	stack := []line{first}
	for len(stack) < maxLabelLines && !endsWithColon(stack[len(stack)-1]) {
		next, ok := f.lineBelow(stack[len(stack)-1], wrapGap)
		if !ok {
			break
		}
		stack = append(stack, next)
	}
	for n := len(stack); n > 1; n-- {
		if f.isKnown(stack[:n]...) {
			return stack[:n]
		}
	}
	n := 1
	for n < len(stack) && mayBeLabel(stack[n]) && !f.isLarger(stack[n], first) && !f.isKnown(stack[n]) && continues(stack[n]) {
		n++
	}
	return stack[:n]
}

// valueLines returns first and the lines onto which it wraps, as long as continues reports true.
func (f *pairFinder) valueLines(first line, continues func(line) bool) []line {
	lines := []line{first}
	for len(lines) < maxValueLines {
		next, ok := f.lineBelow(lines[len(lines)-1], wrapGap)
		if !ok || !f.mayBeValue(next) || !continues(next) {
			break
		}
		lines = append(lines, next)
	}
	return lines
}

// lineBelow returns the free cell directly below l that is left-aligned with l, at most gap word heights away.
func (f *pairFinder) lineBelow(l line, gap float64) (line, bool) {
	box, h := l.box(), float64(f.text.Heights[l.row.Page])
	for _, row := range f.text.Below(l.row, neighbourRows) {
		if cells := cellsUnder(row, box); len(cells) > 0 {
			next := line{row, cells[0]}
			at := next.box()
			return next, !f.used[next] && float64(at[1]-box[3]) <= gap*h && float64(value.Abs(at[0]-box[0])) < maxIndentDiff*h
		}
	}
	return line{}, false
}

// lineBeside returns the uppermost cell of the nearest column to the right of label.
func (f *pairFinder) lineBeside(label []line) (nearest line, found bool) {
	first, h := label[0].row, f.text.Heights[label[0].row.Page]
	box := candidateFromLines(doc.Text, label...).Box
	reach := box[2] + max(maxLabelGap*h, f.text.Pages[first.Page].Width*3/4)
	for _, row := range f.text.Rows[max(0, first.Index-1):min(len(f.text.Rows), label[len(label)-1].row.Index+2)] {
		for _, cell := range row.Cells {
			if at := row.BoxOf(cell); row.Page == first.Page && layout.Overlap(at, box) > 0 && at[0] > box[2] && at[0] < reach && !(f.used[line{row, cell}] && row != first) {
				nearest, found, reach = line{row, cell}, true, at[0]-h
			}
		}
	}
	return nearest, found && !f.used[nearest]
}

// isLarger reports whether a is in a larger font than b.
func (f *pairFinder) isLarger(a, b line) bool { return f.capHeight(a) >= largerFont*f.capHeight(b) }

// capHeight estimates the height of the capitals of l. In a text layer, a word's box includes its descenders.
func (f *pairFinder) capHeight(l line) float64 {
	var heights []float64
	for _, t := range l.row.Tokens[l.at.From:l.at.To] {
		h := float64(t.Box.H())
		if layout.SourceOf(f.text.Pages[l.row.Page]) == doc.FromText && strings.ContainsAny(t.Text, "gjpqyç(),;@|[]") {
			h *= 1 - descenderShare
		}
		heights = append(heights, h)
	}
	return slices.Max(heights)
}

func (f *pairFinder) mayBeValue(l line) bool {
	return value.HasAlnum(l.text()) && !endsWithColon(l) && !f.isKnown(l) && !hasCheckbox(l.row, l.at) && !containsLabel(l)
}

// containsLabel reports whether l has a label of its own, as "Phone no. : 1234" and "Fax:1234" do, but "9:30" does not.
func containsLabel(l line) bool {
	before, _, found := strings.Cut(l.text(), ":")
	return found && value.HasLetters(before, 2) && !value.HasDigit(before) && len(strings.Fields(before)) < maxInlineLabelWords
}

// mayBeLabel reports whether l is a few words without figures, apart from a note in brackets.
func mayBeLabel(l line) bool {
	words, _, _ := strings.Cut(l.text(), "(")
	return l.at.To-l.at.From <= maxLineWords && value.HasLetters(l.text(), 2) && !value.HasDigit(words) && !hasCheckbox(l.row, l.at) &&
		!strings.ContainsAny(strings.TrimRight(words, ": "), ":@")
}

// isFigure reports whether text is a number, a date or a code, as opposed to words that may contain a digit.
func isFigure(text string) bool {
	digits, letters := value.Counts(text)
	return digits > 0 && 2*digits >= letters
}

func endsWithColon(l line) bool { return strings.HasSuffix(l.row.Tokens[l.at.To-1].Text, ":") }

func startsLowerCase(l line) bool {
	first, _ := utf8.DecodeRuneInString(l.row.Tokens[l.at.From].Text)
	return unicode.IsLower(first) || first == '('
}
