package induction

import (
	"math/bits"
	"slices"

	"github.com/recto-edge/recto/node/extract/structure"
)

// This file decides which lines are the rows of a table: those whose most similar line in the examples is one.

// sketch is the form and the words of a line, as a set of bits.
type sketch [16]uint64

func (s *sketch) add(features ...hash) {
	for _, h := range features {
		s[h/64%hash(len(s))] |= 1 << (h % 64)
	}
}

func sketchLines(p *page) []sketch {
	const step = 30
	sketches := make([]sketch, len(p.lines))
	for i, l := range p.lines {
		var kinds hash
		for _, c := range l.cells {
			kind, x := c.first().kind, c.left
			if c.words == 0 {
				kind, x = number, c.right
			}
			kinds = kinds.mix(kind)
			sketches[i].add(c.words.with(0), kind.with(1, c.index), kind.with(2, x/step), kind.with(3, (x+step/2)/step))
			if c.Table > 0 {
				sketches[i].add(c.Heading.with(4, int(c.RowKind)))
			}
		}
		sketches[i].add(kinds, l.head.with(5), l.cells[0].first().key.with(6))
	}
	return sketches
}

// lineClass is all that the choice of rows looks at.
type lineClass struct {
	sketch sketch
	text   hash
	// section is the last line above that all examples have outside their rows, and title the last that they have only
	// once. They tell similar tables apart.
	section, title hash
	isTotal        bool
}

func (c *lineClass) distance(o *lineClass) float64 {
	differing, either := 0, 0
	for i, own := range &c.sketch {
		differing, either = differing+bits.OnesCount64(own^o.sketch[i]), either+bits.OnesCount64(own|o.sketch[i])
	}
	elsewhere := bit(c.section != o.section || c.title != o.title)*2 + bit(c.section != o.section && c.title != o.title)
	return float64(differing)/float64(either) + 0.1*float64(elsewhere+bit(c.isTotal != o.isTotal))
}

// rowFinder holds the lines of the examples.
type rowFinder struct {
	fixed, repeated map[hash]bool
	byText          tallies[hash, bool] // whether the lines with a text and a section are rows
	byClass         tallies[lineClass, bool]
	classes         [2][]lineClass // of other lines, and of rows
	// outside holds the keys of the lines that hold no cell. skipsLines means that such lines vary among the rows.
	outside    map[hash]bool
	skipsLines bool
	// varyingEnds counts the examples that have text of their own where a further row would be.
	varyingEnds int
	titles      map[hash]bool // below which rows stand
	hasTotals   bool
	// byCell is set if the examples take only some rows of a printed table. For each column whose words decide that, it
	// holds whether the lines with those words are rows.
	byCell  map[int]tallies[hash, bool]
	deleted deletionMark
	maxGap  int // between two rows of a page that no line separates
}

func newRowFinder(tables []*tableSample) *rowFinder {
	f := &rowFinder{
		fixed: map[hash]bool{}, repeated: map[hash]bool{}, outside: map[hash]bool{}, titles: map[hash]bool{},
		byText: tallies[hash, bool]{}, byClass: tallies[lineClass, bool]{}, deleted: learnDeletionMark(tables),
	}
	documents := map[hash]int{}
	for _, t := range tables {
		own := map[hash]bool{}
		for _, l := range t.page.lines {
			f.repeated[l.key] = f.repeated[l.key] || own[l.key]
			if !t.isUsed[l] && !own[l.key] && !f.deleted.matches(l) {
				own[l.key], f.outside[l.key] = true, true
				documents[l.key]++
				f.fixed[l.key] = l.head != 0 && documents[l.key] == len(tables)
			}
		}
	}
	for _, t := range tables {
		for l := range t.isUsed {
			delete(f.fixed, l.key)
		}
	}
	varying := 0
	for _, t := range tables {
		for i, class := range f.classify(t.page, t.sketches) {
			if f.deleted.matches(t.page.lines[i]) {
				continue
			}
			isRow := t.isMain[t.page.lines[i]]
			if f.byClass.of(class).votes[isRow] == 0 {
				f.classes[bit(isRow)] = append(f.classes[bit(isRow)], class)
			}
			f.byClass.of(class).add(isRow, 1)
			f.byText.of(class.text.mix(class.section, class.title)).add(isRow, 1)
			f.titles[class.title] = f.titles[class.title] || isRow
			f.hasTotals = f.hasTotals || isRow && class.isTotal
		}
		for _, r := range t.rows {
			f.maxGap = max(f.maxGap, r.gap())
		}
		varying += bit(slices.ContainsFunc(linesAround(t.rows), func(l *line) bool {
			return !t.isUsed[l] && documents[l.key] == 1
		}))
	}
	for _, t := range tables {
		f.varyingEnds += bit(slices.ContainsFunc(f.linesAtEnds(t.rows), func(l *line) bool {
			return !t.isUsed[l] && documents[l.key] == 1
		}))
	}
	f.skipsLines = varying > 1
	f.learnSelection(tables)
	return f
}

// learnSelection sets f.byCell if varying lines that look like rows are left out.
func (f *rowFinder) learnSelection(tables []*tableSample) {
	byCell, omitted := map[int]tallies[hash, bool]{}, map[hash]bool{}
	for _, t := range tables {
		classes := f.classify(t.page, t.sketches)
		for _, l := range t.page.lines {
			isAmongRows := len(t.rows) > 0 && !f.fixed[l.key] && f.titles[classes[l.index].title]
			if isAmongRows && !t.isUsed[l] && isLike(l, t.rows[0].main) && !f.deleted.matches(l) {
				omitted[l.key] = true
			} else if !t.isMain[l] {
				continue
			}
			for _, c := range l.cells {
				if byCell[c.index] == nil {
					byCell[c.index] = tallies[hash, bool]{}
				}
				byCell[c.index].of(contentOf(c)).add(t.isMain[l], 1)
			}
		}
	}
	for i, column := range byCell {
		for _, votes := range column {
			if _, agrees := votes.consensus(); !agrees {
				delete(byCell, i)
			}
		}
	}
	if len(omitted) > 1 {
		f.byCell = byCell
	}
}

// isLike reports whether the line a is in the table of the row b, and has the same kinds of cells.
func isLike(a, b *line) bool {
	return slices.EqualFunc(a.cells, b.cells, func(x, y *cell) bool {
		return x.Table > 0 && x.Table == y.Table && x.RowKind == y.RowKind && x.overlap(y.span) > 0 &&
			x.first().kind == y.first().kind
	})
}

// confirmsSelection reports whether a cell of l has had this verdict in several examples, and none the opposite.
func (f *rowFinder) confirmsSelection(l *line, isRow bool) bool {
	hasVotes := func(verdict bool, least float64) bool {
		return slices.ContainsFunc(l.cells, func(c *cell) bool {
			votes := f.byCell[c.index][contentOf(c)]
			return votes != nil && votes.votes[verdict] >= least
		})
	}
	return hasVotes(isRow, minSupport) && !hasVotes(!isRow, minConfirmed)
}

// gap returns the distance to the row in the line above, or 0 if that line is not a row.
func (r *row) gap() int {
	if r.previous == nil || r.previous.page != r.main.page || r.previous.index+1 != r.main.index {
		return 0
	}
	return r.main.y - r.previous.y
}

func (f *rowFinder) classify(p *page, sketches []sketch) []lineClass {
	classes := make([]lineClass, len(p.lines))
	var section, title hash
	for i, l := range p.lines {
		hasAmount := slices.ContainsFunc(l.tokens[len(l.cells[0].tokens):], (*token).isAmount)
		isTotal := l.cells[0].RowKind == structure.RowTotal
		classes[i] = lineClass{sketches[i], l.key.with(bit(hasAmount)), section, title, isTotal}
		if f.fixed[l.key] {
			if section = l.key; !f.repeated[l.key] {
				title = l.key
			}
		}
	}
	return classes
}

// isRow classifies a line, and reports whether the examples leave no doubt.
func (f *rowFinder) isRow(l *line, class lineClass) (isRow, isCertain bool) {
	const maxDistance, margin = 0.75, 0.75
	if f.deleted.matches(l) {
		return false, true
	}
	votes := f.byText[class.text.mix(class.section, class.title)]
	if votes != nil && len(votes.keys) == 1 && l.head != 0 {
		return votes.keys[0], true
	}
	if votes := f.byClass[class]; votes != nil {
		return votes.consensus()
	}
	nearest := [2]float64{1, 1}
	for i, classes := range f.classes {
		for k := range classes {
			nearest[i] = min(nearest[i], class.distance(&classes[k]))
		}
	}
	other, row := nearest[0], nearest[1]
	isRow = row < min(other, maxDistance)
	isNewTotal := isRow && class.isTotal && !f.hasTotals
	return isRow, !isNewTotal && (row >= maxDistance || min(row, other) < margin*max(row, other))
}

// findRows returns the main lines of the rows, and the lines that may or may not be one.
func (f *rowFinder) findRows(p *page) (mains, unclear []*line) {
	classes := f.classify(p, sketchLines(p))
	for i, class := range classes {
		isRow, isCertain := f.isRow(p.lines[i], class)
		if isRow {
			mains = append(mains, p.lines[i])
		}
		if !isCertain {
			unclear = append(unclear, p.lines[i])
		}
	}
	for _, l := range p.lines {
		isCandidate := f.byCell != nil && len(mains) > 0 && !f.fixed[l.key] && isLike(l, mains[0])
		if isCandidate && !f.confirmsSelection(l, slices.Contains(mains, l)) {
			unclear = append(unclear, l)
		}
	}
	return mains, unclear
}

// linesAround returns the lines of an example that touch a row, lie between two rows of a page, or are data of the rows'
// tables. An example stores no pages, so package coverage cannot find them.
func linesAround(rows []*row) (lines []*line) {
	if len(rows) == 0 {
		return nil
	}
	all, tables := rows[0].main.text.lines, map[int]bool{}
	for _, r := range rows {
		end := r.main.index + 1
		if r.next != nil && r.next.page == r.main.page {
			end = r.next.index
		} else if end < len(all) && all[end].isCloseTo(r.main) {
			end++
		}
		lines, tables[r.main.cells[0].Table] = append(lines, all[r.main.index+1:end]...), true
	}
	if first := rows[0].main; first.index > 0 && all[first.index-1].isCloseTo(first) {
		lines = append(lines, all[first.index-1])
	}
	return append(lines, filter(all, func(l *line) bool {
		c := l.cells[0]
		return (c.Heading != 0 || isLike(l, rows[0].main)) && tables[c.Table] && c.RowKind == structure.RowData
	})...)
}

// linesAtEnds returns the lines that stand where a row before the first or after the last row of a page would be.
func (f *rowFinder) linesAtEnds(rows []*row) (lines []*line) {
	for _, r := range rows {
		all := r.main.text.lines
		for side, adjacent := range []*line{r.previous, r.next} {
			step := 2*side - 1
			i, isEnd := r.main.index+step, adjacent == nil || adjacent.page != r.main.page
			if isEnd && i >= 0 && i < len(all) && all[i].page == r.main.page && step*(all[i].y-r.main.y) <= f.maxGap+r.main.height/4 {
				lines = append(lines, all[i])
			}
		}
	}
	return lines
}

// findDistantRows returns the rows that are much further below the previous row than in any example.
func (f *rowFinder) findDistantRows(rows []*row) (lines []*line) {
	for _, r := range rows {
		if f.maxGap > 0 && r.gap() > 2*f.maxGap+r.main.height {
			lines = append(lines, r.main)
		}
	}
	return lines
}
