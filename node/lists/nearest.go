package lists

import (
	"cmp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc/accents"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/doc/textmatch"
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
	sameKeys := l.Similar(key, reflist.Verified)
	key = textmatch.Key(key)
	bareKey, limit := strings.TrimLeft(key, "0"), min(maxKeyDistance, len(key)/2)
	wanted := make([]string, len(l.Columns()))
	for k, column := range l.Columns() {
		wanted[k] = accents.Fold(printed[column])
	}
	var best []candidate
	m := matcher{wanted: wanted, letters: map[rune]string{}}
	for i, row := range l.Rows() {
		c := candidate{row: row, matches: m.countMatches(row)}
		switch other := l.Key(i); {
		case other == key:
		case key != "" && strings.TrimLeft(other, "0") == bareKey, slices.Contains(sameKeys, i):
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

// matcher compares the cells of many rows with the same values.
type matcher struct {
	wanted  []string        // the folded values by column, or ""
	letters map[rune]string // caches accents.Fold
	buffer  []byte
}

// countMatches returns candidate.matches of row.
func (m *matcher) countMatches(row []string) (matches int) {
	const minFuzzyLength = 6
	for k, text := range m.wanted {
		if text == "" {
			continue
		}
		switch cell := m.fold(row[k]); {
		case string(cell) == text:
			matches += 2
		case len(text) >= minFuzzyLength && text[0] > '9' && differsInOneCharacter(text, cell): // a similar date or number is another one
			matches++
		}
	}
	return matches
}

// fold returns accents.Fold(cell) in a buffer that the next call reuses.
func (m *matcher) fold(cell string) []byte {
	m.buffer = m.buffer[:0]
	for _, r := range cell {
		if r < utf8.RuneSelf {
			m.buffer = append(m.buffer, byte(unicode.ToLower(r)))
			continue
		}
		folded, ok := m.letters[r]
		if !ok {
			folded = accents.Fold(string(r))
			m.letters[r] = folded
		}
		m.buffer = append(m.buffer, folded...)
	}
	return m.buffer
}

// differsInOneCharacter reports whether one insertion, deletion or substitution turns a into b.
func differsInOneCharacter(a string, b []byte) bool {
	for len(a) > 0 && len(b) > 0 && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for len(a) > 0 && len(b) > 0 && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return utf8.RuneCountInString(a) <= 1 && utf8.RuneCount(b) <= 1
}
