package induction

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// This file locates the rows and cells of an answered table.

// tableSample is an answered table on its page.
type tableSample struct {
	*sample
	// isLocated means that each row has a line of its own, in the order of the answer.
	isLocated bool
	rows      []*row
	columns   []*columnSample
	seen      map[hash]int // the number of rows that have each cue
	isMain    map[*line]bool
	isUsed    map[*line]bool // the line holds a cell
	sketches  []sketch
	// added holds the lines that a reviewer has merged into the row above, with the columns whose numbers were added.
	added map[*line][]int
}

// columnSample is one column of a tableSample.
type columnSample struct {
	values []string   // by row
	places [][]*place // by row
	// hits counts the rows in which a cue leads to the cell.
	hits, carriedHits tally[hash]
	blankHits         map[hash]int // the rows without a value in which a cue leads to a zero or a dash
	carried           []*place     // by row: the last place up to the main line, or nil
}

func locateTable(spec doc.FieldSpec, s *sample) *tableSample {
	columns, values := flatColumns(spec), flatten(spec, s.answer)
	t := &tableSample{sample: s, seen: map[hash]int{}, isMain: map[*line]bool{}, isUsed: map[*line]bool{}}
	found := make([]map[string][]*place, len(columns))
	for k, column := range columns {
		c := new(columnSample)
		found[k], t.columns = map[string][]*place{}, append(t.columns, c)
		for _, row := range values {
			if _, ok := found[k][row[k]]; !ok {
				found[k][row[k]] = s.page.locate(column, row[k])
			}
			c.values = append(c.values, row[k])
		}
	}
	mains := matchLines(s.page, len(values), func(i int) map[int]int { return t.voteOnLines(i, found) })
	if t.isLocated = len(mains) == len(values) && s.isAbsent() == (len(values) == 0); !t.isLocated {
		return t
	}
	t.rows, t.sketches = newRows(s.page, mains), sketchLines(s.page)
	for _, r := range t.rows {
		t.isMain[r.main], t.isUsed[r.main] = true, true
		for _, c := range r.cues {
			t.seen[c.digest]++
		}
	}
	t.splitSums(columns, found)
	for k, c := range t.columns {
		t.locateCells(columns[k], c, found[k])
		t.locateCarried(columns[k], c, found[k])
	}
	return t
}

// voteOnLines returns how well each line suits row i as its main line. Numbers count more than text, which may wrap,
// and optional columns less, so that all rows choose the same of their lines.
func (t *tableSample) voteOnLines(i int, found []map[string][]*place) map[int]int {
	const nearby = 8
	votes, hasCell := map[int]int{}, map[int]bool{}
	for k, c := range t.columns {
		own, isOptional := map[int]int{}, slices.Contains(c.values, "")
		for _, p := range found[k][c.values[i]] {
			at, end := p.start().line().index, last(p.tokens).line().index
			for l := at - 3; l <= end+2; l++ {
				own[l] = max(own[l], nearby)
			}
			isWhole := p.start() == p.start().cell.first() && len(last(p.tokens).rest()) == 1
			weight := 8 + 4*bit(p.mode != asText) + 2*bit(isWhole)
			own[at], hasCell[at] = max(own[at], nearby+weight/(1+3*bit(isOptional))), true
		}
		for l, n := range own {
			votes[l] += n
		}
	}
	for l := range votes {
		if !hasCell[l] {
			delete(votes, l)
		}
	}
	return votes
}

// matchLines returns the ascending lines with the most votes, one for each of n rows, or nil if there are none.
func matchLines(p *page, n int, votesOf func(row int) map[int]int) []*line {
	type path struct {
		line, votes int
		before      *path
	}
	paths := []*path{{line: -1}} // by ascending line
	unprinted := 0
	for i := range n {
		var extended []*path
		var best, adjacent *path
		votes := votesOf(i)
		if unprinted += bit(len(votes) == 0); 10*unprinted > n { // a few may be the teacher's slips
			return nil
		}
		for l := range p.lines {
			for ; len(paths) > 0 && paths[0].line < l; paths = paths[1:] {
				if adjacent = paths[0]; best == nil || adjacent.votes >= best.votes {
					best = adjacent
				}
			}
			if (votes[l] > 0 || len(votes) == 0) && best != nil {
				extended = append(extended, &path{l, best.votes + votes[l] + bit(best.line == l-1), best})
			}
		}
		if paths = extended; len(paths) == 0 {
			return nil
		}
	}
	mains, at := make([]*line, n), slices.MaxFunc(paths, func(a, b *path) int { return a.votes - b.votes })
	for i := n - 1; i >= 0; i, at = i-1, at.before {
		mains[i] = p.lines[at.line]
	}
	return mains
}

// distanceTo returns the number of lines between p and l.
func (p *place) distanceTo(l *line) int {
	return max(0, p.start().line().index-l.index, l.index-last(p.tokens).line().index)
}

// leadsTo reports whether reading from t may give the cell at p. A wrapped cell can be read from any of its lines.
func (p *place) leadsTo(t *token) bool {
	isWrapped := t.line() != p.start().line() && p.start() == p.start().cell.first() && p.mode == asText
	return t == p.start() || isWrapped && t == t.cell.first() && slices.Contains(p.tokens, t)
}

func (t *tableSample) locateCells(spec doc.FieldSpec, c *columnSample, found map[string][]*place) {
	c.places, c.blankHits = make([][]*place, len(t.rows)), map[hash]int{}
	for i, r := range t.rows {
		lines := r.lines()
		for _, p := range found[c.values[i]] {
			if slices.Contains(lines, p.start().line()) && !r.endsBefore(last(p.tokens).line()) {
				c.places[i] = append(c.places[i], p.describe(spec, t.sample, r))
			}
		}
		if c.places[i] == nil {
			for _, cue := range r.cues {
				if token := r.tokenOf(cue); token == token.cell.first() && len(token.rest()) <= 3 && isBlank(token) {
					c.blankHits[cue.digest]++
				}
			}
			continue
		}
		slices.SortStableFunc(c.places[i], func(a, b *place) int { return a.distanceTo(r.main) - b.distanceTo(r.main) })
		for _, token := range c.places[i][0].tokens {
			t.isUsed[token.line()] = true
		}
		for _, cue := range r.cues {
			if slices.ContainsFunc(c.places[i], func(p *place) bool { return p.leadsTo(r.tokenOf(cue)) }) {
				c.hits.add(cue.digest, 1)
			}
		}
	}
}

func (t *tableSample) locateCarried(spec doc.FieldSpec, c *columnSample, found map[string][]*place) {
	const maxTried = 8
	c.carried = make([]*place, len(t.rows))
	for i, r := range t.rows {
		above := filter(found[c.values[i]], func(p *place) bool { return p.start().line().index <= r.main.index })
		for _, p := range above[max(0, len(above)-maxTried):] {
			for _, digest := range carriedCues(p.start(), t.isMain[p.start().line()]) {
				if r.followCarried(digest) != p.start() {
					continue
				}
				c.carriedHits.add(digest, 1)
				if old := c.carried[i]; old == nil || len(p.start().cell.tokens) <= len(old.start().cell.tokens) {
					c.carried[i] = p
				}
			}
		}
		p := c.carried[i]
		if p != nil && len(c.places[i]) > 0 && c.places[i][0].start() == p.start() && p.distanceTo(r.main) == 0 {
			c.carried[i] = c.places[i][0]
		} else if p != nil {
			c.carried[i] = p.describe(spec, t.sample, rowOf(p.start()))
		}
	}
}

// rowOf returns a row that confines a carried value to the line of t.
func rowOf(t *token) *row {
	l := t.line()
	return &row{main: l, previous: &line{index: l.index - 1}, next: &line{index: l.index + 1}}
}

// isReproducedBy reports whether rows equal the answer. A few cells that their rows do not print are taken for the
// teacher's slips.
func (t *tableSample) isReproducedBy(rows [][]result) bool {
	if len(rows) != len(t.rows) {
		return false
	}
	slips, doubted := 0, 0
	for i, cells := range rows {
		for k, c := range t.columns {
			got := cells[k]
			if got.value == c.values[i] || !got.isDerived && c.places[i] != nil && c.places[i][0].agreesWith(got.value) {
				continue
			}
			isOverruled := t.answer.Corrected && !slices.ContainsFunc(got.tokens, (*token).isScanned)
			isPrinted := c.places[i] != nil && !got.isDerived && c.places[i][0].distanceTo(t.rows[i].main) <= 1
			switch {
			case isOverruled && got.reason == ReasonContradicted: // by this very cell, so a new text raises no doubt
				return false
			case !got.isPlausible():
				doubted++
			case isPrinted || got.value == "" || isOverruled:
				return false
			default:
				slips++
			}
		}
	}
	return 2*doubted <= len(rows) && float64(slips) <= 0.5+0.06*float64(len(rows)*len(t.columns))
}
