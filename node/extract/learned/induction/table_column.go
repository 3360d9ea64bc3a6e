package induction

import (
	"math"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// columnReader reads one cell of each row.
type columnReader interface {
	readCell(r *row) result
}

// newColumnReader returns the reader that suits column k of the examples.
func newColumnReader(spec doc.FieldSpec, k int, tables []*tableSample) columnReader {
	filled, printed, carried, isEmpty := 0, 0, 0, true
	for _, t := range tables {
		c := t.columns[k]
		for i, v := range c.values {
			isEmpty = isEmpty && v == ""
			if isDash := c.places[i] == nil && isNumeric(spec.Type) && isZero(v); v != "" && !isDash {
				filled, printed, carried = filled+1, printed+bit(c.places[i] != nil), carried+bit(c.carried[i] != nil)
			}
		}
	}
	switch {
	case isEmpty:
		return newEmptyColumn(tables)
	case 10*carried > 9*filled && 20*(carried-printed) > filled:
		return newPrintedColumn(spec, k, tables, true)
	case 5*printed > 4*filled && !hasOptions(spec):
		return newPrintedColumn(spec, k, tables, false)
	}
	lookup := newLookupColumn(spec, k, tables)
	if len(lookup.sources) == 0 && 5*printed > 4*filled {
		return newPrintedColumn(spec, k, tables, false)
	}
	return lookup
}

// printedColumn reads a column whose values are printed in their rows, or are carried down from above.
type printedColumn struct {
	reader     *placeReader
	weights    map[hash]float64
	carried    []hash // the cues, if the values are carried down
	hits       tally[hash]
	usual      float64
	precedents precedents
	equals     equalColumns
	// blanks holds the values of the cells that do not print their value, such as "n/a", by their text.
	blanks tallies[string, string]
}

func newPrintedColumn(spec doc.FieldSpec, k int, tables []*tableSample, isCarried bool) *printedColumn {
	c := &printedColumn{weights: map[hash]float64{}, blanks: tallies[string, string]{}, precedents: precedents{}}
	c.weighCues(k, tables, isCarried)
	if !isCarried {
		c.equals = findEqualColumns(k, tables)
	}
	var places []*place
	var scores []float64
	for _, t := range tables {
		own := t.columns[k]
		for i, r := range t.rows {
			candidates := filter(own.places[i], func(p *place) bool { return !c.equals.isRefuted[p.start().cell.Heading] })
			if isCarried {
				candidates = filter(own.carried[i:i+1], func(p *place) bool { return p != nil })
			}
			c.precedents[r.main.key] = append(c.precedents[r.main.key], candidates)
			if len(candidates) == 0 {
				c.blanks.of(c.textInPlace(r)).add(own.values[i], 1)
				continue
			}
			winner, score := c.score(r).best()
			at := slices.IndexFunc(candidates, func(p *place) bool { return winner != nil && p.leadsTo(winner) })
			if at >= 0 {
				places, scores = append(places, candidates[at]), append(scores, score)
			} else if len(candidates) == 1 && candidates[0].mode == asText {
				places = append(places, candidates[0])
			}
		}
	}
	for _, p := range places { // a text that is a value elsewhere was left out by mistake
		if len(c.blanks) > 0 {
			if votes := c.blanks[textOf(withLeadingSigns(p.start().rest()))]; votes != nil {
				votes.add(p.value, 1)
			}
		}
	}
	if slices.Sort(scores); len(scores) > 0 {
		c.usual = scores[len(scores)/10]
	}
	c.reader = newPlaceReader(spec, places)
	c.keepReadableRivals(k, tables)
	return c
}

// weighCues weighs each cue by a high power of its precision, and by the share of the rows in which it finds the cell.
func (c *printedColumn) weighCues(k int, tables []*tableSample, isCarried bool) {
	rows := 0
	for _, t := range tables {
		hits := &t.columns[k].hits
		if rows += len(t.rows); isCarried {
			hits = &t.columns[k].carriedHits
		}
		for _, digest := range hits.keys {
			c.hits.add(digest, hits.votes[digest])
		}
	}
	if isCarried {
		c.carried = c.hits.keys
	}
	for digest, hits := range c.hits.votes {
		seen := rows * bit(isCarried)
		for _, t := range tables {
			seen += t.seen[digest] - t.columns[k].blankHits[digest]
		}
		c.weights[digest] = math.Pow(hits/(0.3+float64(seen)), 8) * math.Pow(hits/float64(rows), 0.25)
	}
}

func (c *printedColumn) score(r *row) *tally[*token] {
	scores := new(tally[*token])
	for _, digest := range c.carried {
		if t := r.followCarried(digest); t != nil {
			scores.add(t, c.weights[digest])
		}
	}
	for _, cue := range r.cues {
		if weight := c.weights[cue.digest]; weight > 0 && !c.equals.isRefuted[r.tokenOf(cue).cell.Heading] {
			scores.add(r.tokenOf(cue), weight)
		}
	}
	return scores
}

// textInPlace returns what r prints where the column's cells usually are, or "".
func (c *printedColumn) textInPlace(r *row) string {
	var scores tally[*token]
	for _, cue := range r.cues {
		if hits := c.hits.votes[cue.digest]; cue.isPositional && hits > 0 {
			scores.add(r.tokenOf(cue), hits)
		}
	}
	_, most := c.hits.best()
	if t, score := scores.best(); t != nil && score >= most/2 {
		return textOf(withLeadingSigns(t.rest()))
	}
	return ""
}

func (c *printedColumn) readCell(r *row) result {
	out := c.readByCuesOrPrecedent(r)
	out.doubtIf(c.hasDifferingRival(r, out), ReasonAmbiguous)
	return out
}

func (c *printedColumn) readByCuesOrPrecedent(r *row) result {
	out := c.readByCues(r)
	if c.carried != nil || out.reason == "" && (c.reader.mode != asText || out.isKnown) {
		return out
	}
	switch known, tokens := c.precedents.find(r); {
	case known == nil:
	case known.mode != asText:
		return c.readAt(tokens[0], r)
	case textOf(tokens) == textOf(known.tokens) && isSubset(linesOf(out.tokens), linesOf(tokens)):
		if texts, ok := c.reader.valueReader.(*textReader); ok {
			if usual := texts.spell(tokens); usual.isKnown || usual.isPlausible() && known.agreesWith(usual.value) {
				return usual
			}
		}
		return result{value: known.value, tokens: tokens, isKnown: true}
	}
	return out
}

func linesOf(tokens []*token) (lines []*line) {
	for _, t := range tokens {
		lines = append(lines, t.line())
	}
	return slices.Compact(lines)
}

func (c *printedColumn) readByCues(r *row) (out result) {
	scores := c.score(r)
	winner, most := scores.best()
	if len(c.blanks) > 0 {
		text := c.textInPlace(r)
		if votes := c.blanks[text]; votes != nil && (text != "" || most < unusualBelow*c.usual) {
			v, agrees := votes.consensus()
			if agrees && (isPlaceholder(text) && isZero(v) || votes.total > 1 && text != "") {
				return result{value: v, isDerived: true}
			}
			if winner != nil { // the teacher may have made something else of this very text
				own := c.readAt(winner, r)
				out.doubtIf(2*votes.votes[own.value] <= votes.total, ReasonContradicted)
			}
		}
	}
	if winner == nil || most < absentBelow*c.usual {
		return result{reason: ReasonNotFound}
	}
	reason := out.reason
	out = c.readAt(winner, r)
	out.doubtIf(true, reason)
	out.doubtIf(most < unusualBelow*c.usual && !out.isKnown, ReasonContext)
	for _, t := range scores.keys {
		if t != winner && scores.votes[t] >= 2*rivalFrom*most {
			rival := c.readAt(t, r)
			out.doubtIf(rival.value != out.value && rival.reason != ReasonHeading, ReasonAmbiguous)
		}
	}
	return out
}

func (c *printedColumn) readAt(t *token, r *row) result {
	if c.carried != nil && t.line() != r.main {
		r = rowOf(t)
	}
	return c.reader.readChecked(t, r)
}

// emptyColumn reads a column that no example fills. A row with a further cell may have its first value.
type emptyColumn struct {
	// texts holds the keys of the examples' cells, by their column.
	texts tallies[hash, hash]
}

func columnOf(c *cell) hash {
	if c.Heading != 0 {
		return c.Heading
	}
	return hash(c.index)
}

func contentOf(c *cell) hash {
	return c.key.with(bit(slices.ContainsFunc(c.tokens, (*token).isAmount)))
}

func newEmptyColumn(tables []*tableSample) emptyColumn {
	e := emptyColumn{tallies[hash, hash]{}}
	for _, t := range tables {
		for _, r := range t.rows {
			for _, c := range r.main.cells {
				e.texts.of(columnOf(c)).add(contentOf(c), 1)
			}
		}
	}
	return e
}

func (e emptyColumn) readCell(r *row) result {
	for _, c := range r.main.cells {
		if seen := e.texts[columnOf(c)]; seen == nil || len(seen.keys) == 1 && seen.keys[0] != contentOf(c) {
			return result{reason: ReasonNewText, tokens: c.tokens}
		}
	}
	return result{}
}
