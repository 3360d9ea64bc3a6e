package induction

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/structure"
)

// This file accounts for the printed rows that reviewers delete, or merge into other rows.

// omittedLines returns the lines that look like the rows with the given main lines, but are none of those rows.
func omittedLines(mains []*line) []*line {
	isMain, firstOfTable := map[*line]bool{}, map[int]*line{}
	for _, l := range slices.Backward(mains) {
		isMain[l], firstOfTable[l.cells[0].Table] = true, l
	}
	if len(mains) == 0 {
		return nil
	}
	return filter(mains[0].text.lines, func(l *line) bool {
		first := firstOfTable[l.cells[0].Table]
		return !isMain[l] && first != nil && isLike(l, first)
	})
}

func (t *tableSample) mainLines() []*line {
	return filter(t.page.lines, func(l *line) bool { return t.isMain[l] })
}

// deletionMark is a word, such as "Backorder", with which one cell of each deleted row begins.
type deletionMark struct {
	cell, cells int
	word        hash
}

// matches reports whether l has the mark. No line has the zero mark.
func (m deletionMark) matches(l *line) bool {
	return len(l.cells) == m.cells && l.cells[m.cell].first().key == m.word
}

// learnDeletionMark returns the mark that all deleted rows and no other row have, or the zero mark. Two reviews must
// show the mark before different texts. Whole cells, such as a status, are left to rowFinder.learnSelection.
func learnDeletionMark(tables []*tableSample) deletionMark {
	var kept, deleted []*line
	reviews := 0
	for _, t := range tables {
		mains := t.mainLines()
		own := filter(omittedLines(mains), func(l *line) bool { return !t.isUsed[l] })
		kept, deleted = append(kept, mains...), append(deleted, own...)
		reviews += bit(t.Reviewed && len(own) > 0)
	}
	if reviews < minConfirmed {
		return deletionMark{}
	}
	for i, c := range deleted[0].cells {
		m := deletionMark{i, len(deleted[0].cells), c.first().key}
		if c.first().isWord() && count(deleted, m.matches) == len(deleted) && !slices.ContainsFunc(kept, m.matches) &&
			slices.ContainsFunc(deleted, func(l *line) bool { return l.cells[i].words != c.words }) {
			return m
		}
	}
	return deletionMark{}
}

// findMerged returns the lines whose numbers may have to be added to the rows above them, because a reviewer has
// merged such a line. These lines are unclear unless their sums are learned.
func findMerged(rows []*row, columns []doc.FieldSpec, tables []*tableSample) (unclear []*line) {
	merged := map[hash]bool{}
	for _, t := range filter(tables, func(t *tableSample) bool { return t.answer.Corrected || len(t.added) > 0 }) {
		for i, r := range t.rows {
			if l := r.numbersBelow(); l != nil && (t.added[l] != nil || t.mayInclude(i, l, columns)) {
				merged[kindsOfCells(l)] = true
			}
		}
	}
	for _, r := range rows {
		if l := r.numbersBelow(); l != nil && merged[kindsOfCells(l)] {
			unclear = append(unclear, l)
		}
	}
	return unclear
}

// mayInclude reports whether row i has a number that is not printed, in a column in which the line l has a number.
func (t *tableSample) mayInclude(i int, l *line, columns []doc.FieldSpec) bool {
	isInColumn := func(cell []*place) bool {
		return len(cell) > 0 && slices.ContainsFunc(l.tokens, func(n *token) bool {
			return n.isAmount() && n.overlap(cell[0].start().cell.span) > 0
		})
	}
	for k, c := range t.columns {
		isUnprinted := c.values[i] != "" && !isZero(c.values[i]) && c.places[i] == nil
		isLocated := len(c.hits.keys)+len(c.carriedHits.keys) > 0 // otherwise the column may be anywhere
		if isNumeric(columns[k].Type) && isUnprinted && (!isLocated || slices.ContainsFunc(c.places, isInColumn)) {
			return true
		}
	}
	return false
}

// numbersBelow returns the first line of data with a number between r and the next row, or nil.
func (r *row) numbersBelow() *line {
	for _, l := range r.main.text.lines[r.main.index+1:] {
		if l == r.next || r.next == nil && l.cells[0].Table != r.main.cells[0].Table {
			break
		}
		isData := len(l.cells) > 1 && l.cells[0].RowKind != structure.RowTotal
		if isData && slices.ContainsFunc(l.tokens, (*token).isAmount) {
			return l
		}
	}
	return nil
}

func kindsOfCells(l *line) (kinds hash) {
	for _, c := range l.cells {
		kinds = kinds.mix(c.first().kind)
	}
	return kinds
}
