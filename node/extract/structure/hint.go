package structure

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// HeadingHint describes the headings of a table that white space and rulings alone may not show.
type HeadingHint struct {
	// Match returns the expected column that a heading names, or the zero Expected.
	Match func(heading string) Expected
	// MinColumns is the number of expected columns that a header must name, at least 1.
	MinColumns int
	// IsField reports whether text is the label of a value that is not part of the table.
	IsField func(text string) bool
}

// Expected is a column that a HeadingHint expects.
type Expected struct {
	Name string
	// IsExact reports whether the whole heading is a label of the column.
	IsExact bool
	// HoldsText and HoldsFigures describe the values. Both are false for codes.
	HoldsText, HoldsFigures bool
}

// FindHintedTables is like FindTables, but begins a table at each header that hint describes, and takes the columns
// from the headings. It omits the tables that the file states, and its result is not cached.
func FindHintedTables(text *layout.Text, hint HeadingHint) *TableSet {
	pages := arrangePages(text)
	a := assembler{running: findRunningText(pages)}
	for n, page := range pages {
		if page.sheet != nil {
			a.addHintedPage(hintedSheet{page.sheet, hint, n})
		}
	}
	return newTableSet(a.finish(), pages)
}

// hintedSheet is a page on which the tables of a hint are sought.
type hintedSheet struct {
	*sheet
	HeadingHint
	index int
}

func (a *assembler) addHintedPage(s hintedSheet) {
	lines, done := groupLines(s.words), 0
	addText := func(to int) {
		if done == 0 && a.open != nil { // the table of the previous page may continue
			a.addLines(lines[:to], s.sheet, s.index)
			return
		}
		for _, l := range lines[done:to] {
			a.addPending(s.newTextRow(l, s.index))
		}
	}
	for i := 0; i < len(lines); i++ {
		h := s.findHeader(lines[done:i], lines[i:])
		if h == nil {
			continue
		}
		from := i - h.above
		body := lines[from+len(h.lines):]
		if body = body[:s.countBodyLines(h, body)]; len(body) == 0 {
			continue
		}
		addText(from)
		for _, p := range s.newPiece(h, body).divideSideways() {
			a.addPiece(p)
		}
		done = from + len(h.lines) + len(body)
		i = done - 1
	}
	addText(len(lines))
}

// hintedHeader is a header that has expected headings.
type hintedHeader struct {
	tiers []tier // one for each printed line of an entry
	lines []line
	above int // the number of lines above the line by which the header was found
}

// tier holds the headings for one printed line of an entry, from left to right.
type tier []hintedHeading

type hintedHeading struct {
	Expected
	lines []line
	box   doc.Box
	left  int // the left edge of the column, whose values may begin before a centred heading
}

// countNamed returns the number of different expected columns in t.
func (t tier) countNamed() int {
	names := map[string]bool{"": true}
	for _, h := range t {
		names[h.Name] = true
	}
	return len(names) - 1
}

// over returns the index of the first heading of t that overlaps box horizontally, or -1.
func (t tier) over(box doc.Box) int {
	return slices.IndexFunc(t, func(h hintedHeading) bool { return layout.InColumn(h.box, box) })
}

// splitPhrases divides l at gaps and at vertical rulings. A figure that an overlong text runs into is a phrase too.
func (s *sheet) splitPhrases(l line) (phrases []line) {
	var rest line
	for i, w := range l {
		overlap := func(other *word) int { return min(w.Box[2], other.Box[2]) - max(w.Box[0], other.Box[0]) }
		covers := func(other *word) bool { return overlap(other) > s.ems(0.5) && !value.HasDigit(other.Text) }
		if slices.ContainsFunc(l[max(0, i-1):min(len(l), i+2)], covers) && (line{w}).isFigure() {
			phrases = append(phrases, line{w})
		} else {
			rest = append(rest, w)
		}
	}
	walls := filter(s.down, l.box().Overlaps)
	isBoundary := func(a, b *word) bool { return areSeparateValues(a, b) || hasWallBetween(a, b, walls) }
	for _, p := range rest.parts(s.phraseGap) {
		for _, part := range split(p, isBoundary) {
			phrases = append(phrases, part)
		}
	}
	slices.SortStableFunc(phrases, func(a, b line) int { return a.left() - b.left() })
	return phrases
}

func (s hintedSheet) newHeading(lines ...line) hintedHeading {
	box := slices.Concat(lines...).box()
	return hintedHeading{s.Match(s.newCell(lines, cellFormat{}).Value()), lines, box, box[0]}
}

// readHeadings returns the phrases of l as headings, or nil if l holds values or running text.
func (s hintedSheet) readHeadings(l line) (t tier) {
	const maxWords = 40
	phrases := s.splitPhrases(l)
	if len(l) > maxWords || MinCells*count(phrases, line.isFigure) >= len(phrases) {
		return nil
	}
	for _, p := range phrases {
		t = append(t, s.splitLabels(p)...)
	}
	return t
}

// splitLabels returns phrase as one heading, or as several if it mostly consists of the labels of different columns.
func (s hintedSheet) splitLabels(phrase line) (t tier) {
	const maxLabelWords = 4
	whole := s.newHeading(phrase)
	for rest := phrase; len(rest) > 0 && !whole.IsExact; {
		n := min(len(rest), maxLabelWords)
		for n > 1 && !s.Match(rest[:n].text()).IsExact {
			n--
		}
		t, rest = append(t, s.newHeading(rest[:n])), rest[n:]
	}
	if named := t.countNamed(); named < 2 || 2*named <= len(t) {
		return tier{whole}
	}
	return t
}

// findHeader returns the header that includes the first of lines, or nil. above holds the preceding lines.
func (s hintedSheet) findHeader(above, lines []line) *hintedHeader {
	t := s.readHeadings(lines[0])
	if t.countNamed() == 0 || len(t) < s.MinColumns {
		return nil
	}
	if len(lines) > 1 && (lines[1].base()-lines[0].base() < s.ems(2.3) || s.isRuledOff(lines[0], lines[1])) {
		if lower := s.readHeadings(lines[1]); s.areTiers(t, lower) {
			return &hintedHeader{tiers: []tier{t, lower}, lines: lines[:2]}
		}
	}
	up, down := 0, 1
	for down < min(len(lines), maxHeaderRows) && s.addWrappedHeadings(&t, lines[down], lines[down-1]) {
		down++
	}
	for top := lines[0]; up < min(len(above), 2) && s.addWrappedHeadings(&t, above[len(above)-up-1], top); {
		up++
		top = above[len(above)-up]
	}
	if t.countNamed() < s.MinColumns {
		return nil
	}
	return &hintedHeader{[]tier{t}, slices.Concat(above[len(above)-up:], lines[:down]), up}
}

// areTiers reports whether headings that stand above each other name different columns, so that each entry has two
// printed lines.
func (s hintedSheet) areTiers(upper, lower tier) bool {
	all := slices.Concat(upper, lower)
	return len(upper) > 1 && all.countNamed() == len(all) && slices.ContainsFunc(lower, func(h hintedHeading) bool {
		k := upper.over(h.box)
		return k >= 0 && h.IsExact && !s.newHeading(upper[k].lines[0], h.lines[0]).IsExact
	})
}

// addWrappedHeadings adds l to t if l is a further line of the headings, and reports whether it is. neighbour is the
// adjoining line of the header. Words in a column of texts or codes are an entry, unless they complete a label.
func (s hintedSheet) addWrappedHeadings(t *tier, l, neighbour line) bool {
	distance := value.Abs(l.base() - neighbour.base())
	if distance > s.ems(1.8) || value.HasDigit(l.text()) || slices.ContainsFunc(l, isLabelEnd) {
		return false
	}
	merged, isEntry, hasLabel := slices.Clone(*t), false, false
	for _, h := range s.readHeadings(l) {
		k := merged.over(h.box)
		if k < 0 {
			merged, isEntry, hasLabel = append(merged, h), true, hasLabel || h.IsExact
			continue
		}
		if merged[k+1:].over(h.box) >= 0 { // a title, or a heading of several columns
			isEntry = true
			continue
		}
		old := merged[k]
		merged[k] = s.newHeading(groupLines(slices.Concat(slices.Concat(old.lines...), h.lines[0]))...)
		hasLabel = hasLabel || h.IsExact && h.Name == old.Name || merged[k].IsExact && value.HasAlnum(h.lines[0].text())
		isEntry = isEntry || !old.HoldsFigures && (old.Name != "" || k == 0)
		if merged[k].Name == "" {
			merged[k].Expected = old.Expected
		}
	}
	if isInterleaved := distance < s.ems(0.85); isEntry && !hasLabel && !isInterleaved {
		return false
	}
	slices.SortStableFunc(merged, func(a, b hintedHeading) int { return centreX(a.box) - centreX(b.box) })
	*t = merged
	return true
}
