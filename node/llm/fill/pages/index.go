package pages

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/layout"
)

// wordAt is the position of a word in layout.Text.
type wordAt struct{ row, token int }

// wordIndex finds the words at which a text may begin, so that locating a cell does not scan the document.
type wordIndex struct {
	// starts holds the words by the normalised text from each word to the end of its cell.
	starts  map[string][]wordAt
	keys    []string // of starts, sorted
	longest int      // length of the longest key
	// signs holds the words without letters and digits that stand for a value, such as a dash or a tick, by their text.
	signs map[string][]Location
}

var plainDashes = strings.NewReplacer("–", "-", "—", "-", "−", "-", "‐", "-")

// isSign reports whether word k of a line has no letter or digit, and is a cell of its own or ends one after a label.
func isSign(line *layout.Row, k int) bool {
	cell := line.CellOf(k)
	return line.Tokens[k].Squash == "" && (cell.To-cell.From == 1 || k == cell.To-1 && strings.HasSuffix(line.Tokens[k-1].Text, ":"))
}

// words returns the index of the document's words, which it builds on first use.
func (f *Finder) words() *wordIndex {
	if f.index != nil {
		return f.index
	}
	x := &wordIndex{starts: map[string][]wordAt{}, signs: map[string][]Location{}}
	for _, rw := range f.text.Rows {
		for _, cell := range rw.Cells {
			var b strings.Builder
			for _, t := range rw.Tokens[cell.From:cell.To] {
				b.WriteString(t.Squash)
			}
			rest := b.String()
			x.longest = max(x.longest, len(rest))
			for i := cell.From; i < cell.To; i++ {
				if n := len(rw.Tokens[i].Squash); n > 0 {
					x.starts[rest], rest = append(x.starts[rest], wordAt{rw.Index, i}), rest[n:]
				} else if word := rw.Tokens[i]; isSign(rw, i) {
					key := plainDashes.Replace(word.Text)
					x.signs[key] = append(x.signs[key], Location{Value: key, Raw: word.Text, Page: rw.Page, Row: rw.Index, Box: word.Box})
				}
			}
		}
	}
	for key := range x.starts {
		x.keys = append(x.keys, key)
	}
	slices.Sort(x.keys)
	f.index = x
	return x
}

// candidates returns, in reading order, the words at which the normalised text want may begin: the rest of their cell
// either starts with want, or is the beginning of want.
func (x *wordIndex) candidates(want string) (out []wordAt) {
	for n := 1; n < len(want) && n <= x.longest; n++ {
		out = append(out, x.starts[want[:n]]...)
	}
	for i, _ := slices.BinarySearch(x.keys, want); i < len(x.keys) && strings.HasPrefix(x.keys[i], want); i++ {
		out = append(out, x.starts[x.keys[i]]...)
	}
	slices.SortFunc(out, func(a, b wordAt) int { return cmp.Or(a.row-b.row, a.token-b.token) })
	return out
}

// onLines returns the locations on the lines [from, to). places must be sorted by line.
func onLines(places []Location, from, to int) []Location {
	return places[firstFrom(places, from):firstFrom(places, max(from, to))]
}

// firstFrom returns the index of the first location on or below the given line. places must be sorted by line.
func firstFrom(places []Location, line int) int {
	i, _ := slices.BinarySearchFunc(places, line, func(p Location, line int) int { return p.Row - line })
	return i
}
