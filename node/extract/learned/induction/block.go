package induction

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file checks a text without a label, which only its position in a block of lines identifies.

// maxBlockLines is the length of the longest address.
const maxBlockLines = 8

// blockPosition holds the numbers of lines above and below a value in its block.
type blockPosition struct{ above, below int }

func locateInBlock(tokens []*token) (at blockPosition) {
	for c := tokens[0].cell; c.above != nil && c.continues(c.above); c = c.above {
		at.above++
	}
	for c := last(tokens).cell; c.below != nil && c.below.continues(c); c = c.below {
		at.below++
	}
	return at
}

// mayBeDisplaced reports whether f is a new text without a label, in a block with another number of lines than in the
// supporting examples. A further line, such as a contact person above a company, may have taken the value's place.
func mayBeDisplaced(spec doc.FieldSpec, f *finding, samples []*sample) bool {
	if f.reason != "" || len(f.tokens) == 0 || len(f.rows) > 0 || hasOptions(spec) || spec.Type == doc.Date {
		return false
	}
	start := f.tokens[0]
	if start != start.cell.first() || !isWording(spec, f.tokens) {
		return false
	}
	at := locateInBlock(f.tokens)
	if at.above+at.below >= maxBlockLines || isInLabelledRows(start.cell) || isIdentifiedByRepetition(f) {
		return false
	}
	// If a reviewer has chosen another line of an equal block, nothing tells the two kinds of block apart.
	isOtherLine := func(p *place) bool {
		other := locateInBlock(p.tokens)
		return other != at && other.above+other.below == at.above+at.below && p.start().cell.overlap(start.cell.span) > 0
	}
	isDisputed := slices.ContainsFunc(samples, func(s *sample) bool {
		return s.answer.Corrected && !slices.Contains(f.supporters, s) && slices.ContainsFunc(s.places, isOtherLine)
	})
	return !slices.ContainsFunc(f.supporters, func(s *sample) bool {
		return s.answer.Value == f.value || !isDisputed && slices.ContainsFunc(s.places, func(p *place) bool {
			usual := locateInBlock(p.tokens)
			return usual == at || usual == blockPosition{}
		})
	})
}

// isWording reports whether tokens are a name, or a line such as a street or a town with its postcode. The shape of a
// code, a date or a quantity already shows whether the right line was read.
func isWording(spec doc.FieldSpec, tokens []*token) bool {
	const minLetters = 3
	if !slices.ContainsFunc(tokens, (*token).isNumber) {
		return tokens[0].isWord()
	}
	return !isNumeric(spec.Type) && !isNamed(spec, tokens[0]) && slices.ContainsFunc(tokens, func(t *token) bool {
		isPartOfCode := t.isAttached() && t != tokens[0] || len(t.rest()) > 1 && t.rest()[1].isAttached()
		return t.isWord() && t.key != calendar && !isPartOfCode && value.HasLetters(t.text, minLetters)
	})
}

// isIdentifiedByRepetition reports whether the examples have the name of f on varying lines of its block, and the
// page, like each of them, repeats the name elsewhere, as in a reference.
func isIdentifiedByRepetition(f *finding) bool {
	offsets := map[int]bool{}
	for _, s := range f.supporters {
		if s.answer.Corrected || len(s.places) == 0 || !isOnAnotherLine(s.places[0].start()) {
			return false
		}
		for _, p := range s.places {
			if p.start() == p.start().cell.first() {
				offsets[locateInBlock(p.tokens).above] = true
				break
			}
		}
	}
	return len(offsets) > 1 && isOnAnotherLine(f.tokens[0])
}

// isOnAnotherLine reports whether another line of the page has the word t, in any letter case.
func isOnAnotherLine(t *token) bool {
	return slices.ContainsFunc(t.line().text.lines, func(l *line) bool {
		return l != t.line() && slices.ContainsFunc(l.tokens, func(other *token) bool { return strings.EqualFold(other.text, t.text) })
	})
}

// isInLabelledRows reports whether c and the cell that continues it each follow a label, and so are separate entries.
func isInLabelledRows(c *cell) bool {
	hasLabel := func(c *cell) bool { return c.index > 0 && last(c.line.cells[c.index-1].tokens).endsLabel() }
	return hasLabel(c) && (c.below == nil || !c.below.continues(c) || hasLabel(c.below))
}
