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
	filled, printed, carried := 0, 0, 0
	for _, t := range tables {
		c := t.columns[k]
		for i, v := range c.values {
			if isDash := c.places[i] == nil && isNumeric(spec.Type) && isZero(v); v != "" && !isDash {
				filled, printed, carried = filled+1, printed+bit(c.places[i] != nil), carried+bit(c.carried[i] != nil)
			}
		}
	}
	switch {
	case !slices.ContainsFunc(tables, func(t *tableSample) bool { return slices.Max(append([]string{""}, t.columns[k].values...)) != "" }):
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
	reader  *placeReader
	weights map[hash]float64
	carried []hash // the cues, if the values are carried down
	hits    tally[hash]
	usual   float64
	// blanks holds the values of the cells that do not print their value, such as "n/a", by their text.
	blanks tallies[string, string]
}

func newPrintedColumn(spec doc.FieldSpec, k int, tables []*tableSample, isCarried bool) *printedColumn {
	c := &printedColumn{weights: map[hash]float64{}, blanks: tallies[string, string]{}}
	c.weighCues(k, tables, isCarried)
	var places []*place
	var scores []float64
	for _, t := range tables {
		own := t.columns[k]
		for i, r := range t.rows {
			candidates := own.places[i]
			if isCarried {
				candidates = filter(own.carried[i:i+1], func(p *place) bool { return p != nil })
			}
			if len(candidates) == 0 {
				c.blanks.of(c.textInPlace(r)).add(own.values[i], 1)
				continue
			}
			winner, score := c.score(r).best()
			at := slices.IndexFunc(candidates, func(p *place) bool { return winner != nil && p.leadsTo(winner) })
			if at >= 0 {
				places, scores = append(places, candidates[at]), append(scores, score)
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
			seen += t.seen[digest]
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
		if weight := c.weights[cue.digest]; weight > 0 {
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

func (c *printedColumn) readCell(r *row) (out result) {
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
			if rival.value != out.value {
				debugf("rival %q %q", out.value, rival.value)
			}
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

// lookupColumn reads a column whose values are not printed, from the cells whose text determines them.
type lookupColumn struct {
	sources []lookupSource
	// constant is the value of all rows of the examples, or "".
	constant string
}

// lookupSource is a text that a cue finds: the rest of a cell, or only its signs and first word.
type lookupSource struct {
	digest   hash
	isMasked bool
	*meanings
}

func (s lookupSource) textIn(r *row) (string, []*token) {
	t := r.follow(s.digest)
	switch {
	case t == nil:
		return "", nil
	case s.isMasked && t.isNumber():
		return withoutDigits(textOf(withLeadingSigns(t.rest()))) + "#", t.rest()
	case s.isMasked:
		return t.text, t.rest()[:1]
	}
	return textOf(withLeadingSigns(t.rest())), t.rest()
}

// lookupCues returns the most frequent cues of the cells in the rows, and of the lines that head their groups.
func lookupCues(tables []*tableSample) []hash {
	const maxCues, maxCarried = 64, 16
	var within, carried tally[hash]
	for _, t := range tables {
		for _, r := range t.rows {
			for _, cue := range r.cues {
				token := r.tokenOf(cue)
				isEnd := token.isWord() && len(token.rest()) == 1
				if token.line() == r.main && (cue.isPositional && token == token.cell.first() || isEnd) {
					within.add(cue.digest, 1)
				}
			}
			for _, l := range r.lines() {
				if r.previous != nil && l.index < r.main.index {
					for _, digest := range carriedCues(l.cells[0].first(), false) {
						carried.add(digest, 1)
					}
				}
			}
		}
	}
	return append(within.top(2*maxCues), carried.top(maxCarried)...)
}

// newLookupColumn chooses the sources that predict most rows when each row is left out in turn.
func newLookupColumn(spec doc.FieldSpec, k int, tables []*tableSample) *lookupColumn {
	var values tally[string]
	eachRow := func(visit func(r *row, v string, t *tableSample)) {
		for _, t := range tables {
			for i, r := range t.rows {
				visit(r, t.columns[k].values[i], t)
			}
		}
	}
	eachRow(func(_ *row, v string, _ *tableSample) { values.add(v, 1) })
	c, most := new(lookupColumn), 0.0
	_, byChance := values.best()
	if len(values.keys) == 1 {
		c.constant = values.keys[0]
	}
	for _, digest := range lookupCues(tables) {
		for _, isMasked := range []bool{false, true} {
			s, pairs := lookupSource{digest: digest, isMasked: isMasked}, tallies[string, string]{}
			eachRow(func(r *row, v string, _ *tableSample) { text, _ := s.textIn(r); pairs.of(text).add(v, 1) })
			right := 0.0
			for _, votes := range pairs {
				_, n := votes.best()
				right += n
			}
			errors := values.total - right
			score := right - float64(len(pairs)) - 2*errors
			if errors > 0.06*values.total || 2*errors > values.total-byChance || score < max(most, values.total/3) {
				continue
			} else if score > most {
				c.sources, most = nil, score
			}
			c.sources = append(c.sources, s)
		}
	}
	for i := range c.sources {
		s := &c.sources[i]
		s.meanings = newMeanings(spec)
		eachRow(func(r *row, v string, t *tableSample) { text, _ := s.textIn(r); s.add(text, v, t.sample) })
	}
	return c
}

// readCell requires that the sources agree. A source whose cue finds nothing abstains, unless half of them do.
func (c *lookupColumn) readCell(r *row) (out result) {
	votes := 0
	for _, s := range c.sources {
		text, tokens := s.textIn(r)
		own := s.lookUp(text)
		if own.tokens = tokens; text == "" && own.reason == ReasonNewOption {
			continue
		}
		if votes++; votes == 1 {
			out = own
		}
		out.doubtIf(true, own.reason)
		out.doubtIf(own.value != out.value, ReasonAmbiguous)
	}
	out.doubtIf(2*votes <= len(c.sources), ReasonNotFound)
	out.doubtIf(c.constant != "" && out.value != c.constant, ReasonNewOption)
	return out
}
