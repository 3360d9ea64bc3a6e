package induction

import (
	"slices"
	"strings"
)

// flow is a way in which a text continues from its first token.
type flow uint8

const (
	inCell     flow = iota
	alongLine       // through the following cells
	hanging         // down the column, as far as the lines have no label of their own
	downColumn      // down the column, as far as the lines are close
	inGridCell      // through the lines of a table's cell
	paragraph       // through whole lines
	// The following flows take the whole cell of a row, also above the token. A line between two rows belongs to the
	// row above it, to the row below it, or to the nearer row.
	wrapsDown
	wrapsUp
	wrapsAround
	wholeGridCell
	// The following flows take tick boxes.
	singleBox
	rowOfBoxes
	columnOfBoxes
)

const maxTextLines = 24

// tokens returns the text from start onwards. r is the row of a table in which start is read, or nil.
func (f flow) tokens(start *token, r *row) []*token {
	switch {
	case f == inCell:
		return start.rest()
	case f == alongLine:
		return start.restOfLine()
	case f >= singleBox:
		return groupOf(start, f)
	case f == paragraph:
		tokens, above := slices.Clone(start.restOfLine()), start.line()
		for _, l := range firstN(above.text.lines[above.index+1:], maxTextLines) {
			if !l.isCloseTo(above) || r.endsBefore(l) {
				break
			}
			tokens, above = append(tokens, l.tokens...), l
		}
		return tokens
	}
	var tokens []*token
	for _, c := range f.cells(start.cell, r) {
		tokens = append(tokens, c.tokens...)
	}
	if f >= wrapsDown && start == start.cell.first() && len(tokens) > 0 {
		start = tokens[0].cell.first()
	}
	return tokens[max(0, slices.Index(tokens, start)):]
}

func (f flow) cells(first *cell, r *row) []*cell {
	if f == inGridCell || f == wholeGridCell {
		return first.line.text.gridCells[first.gridPosition]
	}
	if f >= wrapsDown && !r.owns(first.line, f) {
		return nil
	}
	continues := func(c, next *cell) bool {
		switch {
		case next == nil || !next.line.isCloseTo(c.line):
			return false
		case f >= wrapsDown:
			return r.owns(next.line, f)
		}
		return !r.endsBefore(next.line) && (f == downColumn || !hasOwnLabel(next, first))
	}
	cells := []*cell{first}
	for f >= wrapsDown && continues(cells[0], cells[0].above) {
		cells = slices.Insert(cells, 0, cells[0].above)
	}
	for len(cells) < maxTextLines && continues(last(cells), last(cells).below) {
		cells = append(cells, last(cells).below)
	}
	return cells
}

// hasOwnLabel reports whether c, which is below first, contains a label or has text below the label of first.
func hasOwnLabel(c, first *cell) bool {
	return slices.ContainsFunc(c.tokens, (*token).endsLabel) ||
		c.index > 0 && first.index > 0 && c.line.cells[c.index-1].right > first.line.cells[first.index-1].left
}

// stop is a way in which a text ends within its flow.
type stop uint8

const (
	atEnd stop = iota
	beforeKey
	beforeLine // that begins with the key
	afterWords
	afterCells
	beforeLastWords
)

// extent determines the tokens of a text from its first token.
type extent struct {
	flow  flow
	stop  stop
	key   hash
	n     int
	trims bool // punctuation at the end is left out
}

func (e extent) tokens(start *token, r *row) []*token { return e.cut(e.flow.tokens(start, r)) }

// cut returns the part of a flow that e takes, or nil if e does not apply.
func (e extent) cut(tokens []*token) []*token {
	if len(tokens) == 0 {
		return nil
	}
	tokens = tokens[:e.length(tokens)]
	for e.trims && len(tokens) > 1 && strings.Contains(".,;:-–*/_", last(tokens).text) {
		tokens = tokens[:len(tokens)-1]
	}
	return tokens
}

func (e extent) length(tokens []*token) int {
	remaining := e.n
	if e.stop == beforeLastWords {
		if remaining = countWords(tokens) - e.n; remaining < 1 {
			return 0
		}
	}
	for i := 1; i < len(tokens) && e.stop != atEnd; i++ {
		t, previous := tokens[i], tokens[i-1]
		switch e.stop {
		case beforeKey, beforeLine:
			if stopKey(t) == e.key && (e.stop == beforeKey || t.line() != previous.line()) {
				return i
			}
			continue
		case afterCells:
			remaining -= bit(t.cell != previous.cell)
		default:
			remaining -= bit(!t.isAttached())
		}
		if remaining == 0 {
			return i
		}
	}
	if remaining > 1 || e.key != 0 && e.flow != inCell {
		return 0
	}
	return len(tokens)
}

// stopKey distinguishes a dash between words from a hyphen within a word.
func stopKey(t *token) hash { return t.key.with(bit(t.isAttached())) }

func countWords(tokens []*token) int { return len(tokens) - count(tokens[1:], (*token).isAttached) }

func countCells(tokens []*token) int {
	return 1 + count(tokens[1:], func(t *token) bool { return t == t.cell.tokens[0] })
}

// extentsOf returns the plausible extents that give exactly the tokens of a text. For a text that fills its cell, they
// include those that would notice a second line.
func extentsOf(tokens []*token, r *row) (extents []extent) {
	start, end := tokens[0], last(tokens)
	fillsCell := !slices.ContainsFunc(end.rest()[1:], (*token).isText)
	flows := []flow{inCell}
	switch {
	case start.line() != end.line():
		flows = []flow{hanging, downColumn, inGridCell, paragraph}
	case start.cell != end.cell:
		flows = []flow{alongLine, inGridCell}
	case fillsCell && r == nil:
		flows = append(flows, hanging)
	}
	if r != nil && fillsCell {
		flows = filter(flows, func(f flow) bool { return f <= alongLine })
		flows = append(flows, wrapsDown, wrapsUp, wrapsAround, wholeGridCell)
	}
	for _, f := range flows {
		all := f.tokens(start, r)
		if !slices.Equal(firstN(all, len(tokens)), tokens) {
			continue
		}
		for _, e := range stopsAfter(tokens, all[len(tokens):], f) {
			e.flow = f
			if e.trims = len(e.cut(all)) != len(tokens); len(e.cut(all)) == len(tokens) {
				extents = append(extents, e)
			}
		}
	}
	return extents
}

// stopsAfter returns the stops that may separate a text from the rest of its flow.
func stopsAfter(text, rest []*token, f flow) []extent {
	next := slices.IndexFunc(rest, (*token).isText)
	switch {
	case len(rest) == 0:
		return []extent{{}}
	case next < 0:
		return []extent{{}, {stop: beforeKey, key: stopKey(rest[0])}}
	case rest[0].line() != last(text).line():
		return []extent{{stop: beforeLine, key: stopKey(rest[0])}, {stop: afterCells, n: countCells(text)}}
	}
	stops := []extent{{stop: beforeKey, key: stopKey(rest[0])}, {stop: afterWords, n: countWords(text)}}
	if next > 0 {
		stops = append(stops, extent{stop: beforeKey, key: stopKey(rest[next])})
	}
	if rest[0].cell != last(text).cell {
		return append(stops, extent{stop: afterCells, n: countCells(text)})
	}
	if n := countWords(rest); f == inCell && n <= 2 {
		stops = append(stops, extent{stop: beforeLastWords, n: n})
	}
	return stops
}
