package lists

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc/accents"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/extract/core/value"
)

const (
	maxNearest     = 5
	maxKeyDistance = 2 // covers two swapped characters
)

// candidate is a row that resembles a document's values.
type candidate struct {
	row      []string
	matches  int // 2 for each equal value, and 1 for each value that differs in one character
	distance int // of the keys, in half characters
}

// Nearest returns the few rows of l that most resemble a key and the other printed values, which are given by column. Rows
// that match more values come first, and among those the rows with a more similar key.
func Nearest(l *reflist.List, key string, printed map[string]string) [][]string {
	key = reflist.NormaliseKey(key)
	bareKey, limit := strings.TrimLeft(key, "0"), min(maxKeyDistance, len(key)/2)
	wanted := make([]string, len(l.Columns()))
	for k, column := range l.Columns() {
		wanted[k] = accents.Fold(printed[column])
	}
	var best []candidate
	for i, row := range l.Rows() {
		c := candidate{row: row, matches: countMatches(row, wanted)}
		switch other := l.Key(i); {
		case other == key:
		case key != "" && strings.TrimLeft(other, "0") == bareKey:
			c.distance = 1
		default:
			c.distance = 2*value.Distance(key, other, limit) + 1
		}
		if c.matches == 0 && c.distance > 2*limit+1 {
			continue
		}
		at := len(best)
		for at > 0 && cmp.Or(best[at-1].matches-c.matches, c.distance-best[at-1].distance) < 0 {
			at--
		}
		if at < maxNearest {
			best = slices.Insert(best[:min(len(best), maxNearest-1)], at, c)
		}
	}
	rows := [][]string{}
	for _, c := range best {
		rows = append(rows, c.row)
	}
	return rows
}

// countMatches returns candidate.matches of row. wanted holds the folded values by column, or "".
func countMatches(row, wanted []string) (matches int) {
	const minFuzzyLength = 6
	for k, text := range wanted {
		if text == "" {
			continue
		}
		switch cell := accents.Fold(row[k]); {
		case cell == text:
			matches += 2
		case len(text) >= minFuzzyLength && text[0] > '9' && value.Distance(text, cell, 1) <= 1: // a similar date or number is another one
			matches++
		}
	}
	return matches
}
