package induction

import (
	"cmp"
	"slices"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file guards answers that may depend on the size of a number: "out of range", "the highest reading", or "the
// rows above the limit". Such rules are not learned. A gate closes if the numbers compare unlike those of the examples.

// parseQuantity returns the value of a number in either notation. A decimal point is tried first.
func parseQuantity(text string) (float64, bool) {
	for _, f := range []locate.NumberFormat{{}, {HasComma: true}} {
		if v, ok := (locate.Figure{Printed: text}).Value(f, 0); ok {
			n, err := strconv.ParseFloat(v, 64)
			return n, err == nil
		}
	}
	return 0, false
}

// quantities returns the number or the range in c. It returns nil for a date.
func (c *cell) quantities() (all []float64) {
	numbers := filter(c.tokens, (*token).isNumber)
	if len(numbers) > 2 || slices.ContainsFunc(c.tokens, func(t *token) bool { return t.key == calendar }) {
		return nil
	}
	for _, t := range numbers {
		if n, ok := parseQuantity(t.text); ok {
			all = append(all, n*float64(1-2*bit(signsOf(t) == "-")))
		}
	}
	return all
}

// quantity is a number with the digests of its place in the form, and of its column if that has a heading.
type quantity struct {
	size          float64
	place, column hash
}

func (l *line) quantities() (all []quantity) {
	for _, c := range l.cells {
		for i, size := range c.quantities() {
			all = append(all, quantity{size, l.head.with(c.index, i), c.Heading.with(i) * hash(bit(c.Heading != 0))})
		}
	}
	return all
}

// limits holds the numbers with which a teacher may have compared the others.
type limits struct {
	general []float64              // zero, those of the field's description, and constants with a line of their own
	sizes   tallies[hash, float64] // by place
}

func newLimits(spec doc.FieldSpec, samples []*sample) limits {
	m := limits{[]float64{0}, tallies[hash, float64]{}}
	for _, text := range tokenPattern.FindAllString(spec.Name+" "+spec.Description, -1) {
		if n, ok := parseQuantity(text); ok {
			m.general = append(m.general, n)
		}
	}
	for _, s := range samples {
		for _, l := range s.page.lines {
			for _, q := range l.quantities() {
				m.sizes.of(q.place).add(q.size, 1)
			}
		}
	}
	for _, l := range samples[0].page.lines {
		isLabelled := len(l.cells) == 2 || slices.ContainsFunc(l.tokens, (*token).endsLabel)
		if own := l.quantities(); len(own) == 1 && isLabelled && m.isConstant(own[0]) {
			m.general = append(m.general, own[0].size)
		}
	}
	return m
}

func (m limits) isConstant(q quantity) bool {
	seen := m.sizes[q.place]
	return seen != nil && seen.votes[q.size] >= minConfirmed && 2*seen.votes[q.size] > seen.total
}

// compare calls visit with the order of each number in l and each of its possible limits.
func (m limits) compare(l *line, visit func(pair hash, order int)) {
	own := l.quantities()
	for _, q := range own {
		for i, limit := range m.general {
			visit(cmp.Or(q.column, q.place).with(0, i), cmp.Compare(q.size, limit))
		}
		for _, other := range own {
			if q.column != 0 && other.column != 0 {
				visit(q.column.with(1).mix(other.column), cmp.Compare(q.size, other.size))
			}
			if m.isConstant(other) && q.size != other.size {
				visit(q.place.with(2).mix(other.place), cmp.Compare(q.size, other.size))
			}
		}
	}
}

// checkLimits doubts f if a number in lines is on a side of a limit on which it is in no supporting example. Only
// lines with the same verdict are compared; verdicts may be nil.
func (f *finding) checkLimits(spec doc.FieldSpec, lines []*line, verdicts map[*line]string) {
	if !f.isPlausible() || len(f.supporters) == 0 {
		return
	}
	m, orders := newLimits(spec, f.supporters), tallies[hash, int]{}
	for _, s := range f.supporters {
		for _, l := range s.page.lines {
			m.compare(l, func(pair hash, order int) { orders.of(pair.mix(hashOf(verdicts[l]))).add(order, 1) })
		}
	}
	for _, l := range lines {
		m.compare(l, func(pair hash, order int) {
			seen := orders[pair.mix(hashOf(verdicts[l]))]
			if seen != nil && seen.total >= minConfirmed && seen.votes[order] == 0 {
				f.reason, f.quoted = ReasonContext, l.tokens
			}
		})
	}
}

// checkJudgedColumn applies checkLimits to column k, whose options are looked up. It trusts a column that is printed,
// or whose value has changed several times along with a mark in the row.
func (f *finding) checkJudgedColumn(spec doc.FieldSpec, k int, c *lookupColumn, tables []*tableSample) {
	verdicts, previous, changed := map[*line]string{}, map[hash]string{}, map[hash]bool{}
	for _, t := range tables {
		for i, r := range t.rows {
			v := t.columns[k].values[i]
			if old, ok := previous[r.main.head]; ok && old != v {
				changed[r.main.head] = true
			}
			verdicts[r.main], previous[r.main.head] = v, v
		}
	}
	if slices.ContainsFunc(c.sources, func(s lookupSource) bool {
		return 2*s.spelled > s.values.total || len(changed) >= minSupport && len(s.byText) <= 2*len(s.values.keys)
	}) {
		return
	}
	for i, l := range f.lines {
		verdicts[l] = f.rows[i][k].value
	}
	f.checkLimits(spec, f.lines, verdicts)
}

// extremesOf reports whether t is the least or the greatest of at least three numbers in the data rows of its column.
func extremesOf(t *token) (isLeast, isGreatest bool) {
	own := t.cell.quantities()
	if t.cell.Heading == 0 || t.cell.RowKind != structure.RowData || len(own) != 1 {
		return false, false
	}
	var sizes []float64
	for at, cells := range t.line().text.gridCells {
		if at.Table == t.cell.Table && at.Column == t.cell.Column && at.RowKind == structure.RowData {
			sizes = append(sizes, cells[0].quantities()...)
		}
	}
	if len(sizes) < minSupport {
		return false, false
	}
	return own[0] == slices.Min(sizes), own[0] == slices.Max(sizes)
}

// losesRank reports whether all places hold the least or the greatest number of their column, and t does not. A word
// has the rank of any number in its row.
func losesRank(t *token, places []*place) bool {
	return slices.ContainsFunc(t.line().cells, func(c *cell) bool {
		if c.Heading == 0 || c != t.cell && !t.isWord() {
			return false
		}
		isLeast, isGreatest := extremesOf(c.first())
		wasLeast, wasGreatest := !isLeast, !isGreatest
		for _, p := range places {
			cells, i := p.start().line().cells, p.start().cell.index+c.index-t.cell.index
			if i < 0 || i >= len(cells) || !wasLeast && !wasGreatest {
				return false
			}
			isLeast, isGreatest = extremesOf(cells[i].first())
			wasLeast, wasGreatest = wasLeast && isLeast, wasGreatest && isGreatest
		}
		return wasLeast || wasGreatest
	})
}

// findAcrossThreshold returns the lines that may be chosen wrongly, if the numbers of a column separate the rows
// of the examples from the like lines that they leave out.
func findAcrossThreshold(mains []*line, tables []*tableSample) (unclear []*line) {
	if len(mains) == 0 {
		return nil
	}
	sizes := [2]map[int][]float64{{}, {}} // of omitted lines and of rows, by cell
	for _, t := range filter(tables, func(t *tableSample) bool { return len(t.rows) > 0 }) {
		if alike := linesLike(t.rows[0].main); slices.ContainsFunc(alike, func(l *line) bool { return !t.isUsed[l] }) {
			for _, l := range alike {
				for i, c := range l.cells {
					sizes[bit(t.isUsed[l])][i] = append(sizes[bit(t.isUsed[l])][i], c.quantities()...)
				}
			}
		}
	}
	for i := range mains[0].cells {
		omitted, chosen := sizes[0][i], sizes[1][i]
		if len(omitted) < minConfirmed || len(chosen) == 0 {
			continue
		}
		low, high, choosesHigh := slices.Max(omitted), slices.Min(chosen), true
		if mayBeTotals := len(omitted) <= len(chosen); low >= high && !mayBeTotals {
			low, high, choosesHigh = slices.Max(chosen), slices.Min(omitted), false
		}
		unclear = append(unclear, filter(linesLike(mains[0]), func(l *line) bool {
			isHigh := slices.Contains(mains, l) == choosesHigh
			return low < high && slices.ContainsFunc(l.cells[i].quantities(), func(n float64) bool {
				return isHigh && n < high || !isHigh && n > low
			})
		})...)
	}
	return unclear
}

func linesLike(row *line) []*line {
	return filter(row.text.lines, func(l *line) bool { return isLike(l, row) })
}
