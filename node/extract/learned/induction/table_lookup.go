package induction

import (
	"github.com/recto-edge/recto/node/doc"
)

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
			// A row's name predicts a status that seldom changes, so a source with many texts must be free of errors.
			isUnreliable := errors > 0.06*values.total || 2*errors > values.total-byChance ||
				errors > 0 && len(pairs) > 2*len(values.keys)+2
			if isUnreliable || score < max(most, values.total/3) {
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
