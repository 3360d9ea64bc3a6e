package locate

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Index finds values among the words of one document. It is not safe for concurrent use.
type Index struct {
	text  *layout.Text
	hints value.Hints

	starts  map[string][]start    // by the normalised text from each start to the end of its cell
	keys    []string              // of starts, sorted
	longest int                   // length of the longest key
	signs   map[string][]Location // see IsSign
	pieces  *fragmentIndex

	typed         map[doc.FieldType]map[string][]Location // results of Values
	texts         map[[2]string][]Location                // results of Find, by type and text
	searchedLines int                                     // by FindMisread
}

// New returns an Index of text, which is built on first use. The hints describe the document's number and date formats.
func New(text *layout.Text, hints value.Hints) *Index {
	return &Index{text: text, hints: hints, typed: map[doc.FieldType]map[string][]Location{}, texts: map[[2]string][]Location{}}
}

// start is a byte offset in a word at which a text may begin.
type start struct{ row, token, offset int }

var plainDashes = strings.NewReplacer("–", "-", "—", "-", "−", "-", "‐", "-")

// IsSign reports whether word k of a line has no letter or digit, and is a cell of its own or ends one after a label.
func IsSign(line *layout.Row, k int) bool {
	cell := line.CellOf(k)
	return line.Tokens[k].Squash == "" && (cell.To-cell.From == 1 || k == cell.To-1 && strings.HasSuffix(line.Tokens[k-1].Text, ":"))
}

func (x *Index) indexWords() {
	if x.starts != nil {
		return
	}
	x.starts, x.signs = map[string][]start{}, map[string][]Location{}
	for _, row := range x.text.Rows {
		for _, cell := range row.Cells {
			var b strings.Builder
			for _, t := range row.Tokens[cell.From:cell.To] {
				b.WriteString(t.Squash)
			}
			x.longest = max(x.longest, b.Len())
			for k, rest := cell.From, b.String(); k < cell.To; k++ {
				x.addWord(row, k, rest)
				rest = rest[len(row.Tokens[k].Squash):]
			}
		}
	}
	x.keys = slices.Sorted(maps.Keys(x.starts))
}

// addWord indexes word k of row, and its parts that follow punctuation or begin a number. rest is the word's key.
func (x *Index) addWord(row *layout.Row, k int, rest string) {
	const maxOffset = 128
	word, previous := row.Tokens[k], ' '
	if word.Squash != "" {
		x.starts[rest] = append(x.starts[rest], start{row.Index, k, 0})
	} else if key := plainDashes.Replace(word.Text); IsSign(row, k) {
		x.signs[key] = append(x.signs[key], Location{Value: key, Raw: word.Text, Page: row.Page, Row: row.Index, Box: word.Box})
	}
	for i, r := range word.Text[:min(len(word.Text), maxOffset)] {
		if value.IsAlnum(r) && isSeparator(previous) || value.IsDigit(r) && !value.IsDigit(previous) {
			if n := len(value.Squash(word.Text[:i])); n > 0 && n < len(word.Squash) {
				x.starts[rest[n:]] = append(x.starts[rest[n:]], start{row.Index, k, i})
			}
		}
		previous = r
	}
}

// candidates returns, in reading order, where the normalised text want may begin: the rest of the cell either starts
// with want, or is the beginning of want.
func (x *Index) candidates(want string) []start {
	x.indexWords()
	out := Starts(x.starts, min(x.longest, len(want)-1), want)
	for i, _ := slices.BinarySearch(x.keys, want); want != "" && i < len(x.keys) && strings.HasPrefix(x.keys[i], want); i++ {
		out = append(out, x.starts[x.keys[i]]...)
	}
	slices.SortFunc(out, func(a, b start) int { return cmp.Or(a.row-b.row, a.token-b.token, a.offset-b.offset) })
	return out
}

const (
	maxLineGap = 3   // to the next line of a text; lines of other columns may lie between
	maxWraps   = 120 // line breaks that are tried for one occurrence
)

// Match is an occurrence of the letters and digits of a text.
type Match struct {
	Location
	Lines []layout.Piece
	// Prefix and Suffix are the parts of the first and last word that are outside the text, such as "No." in "No.4711".
	Prefix, Suffix string
}

// FindText returns the occurrences of text of all grades, in reading order. The text may wrap within its column.
func (x *Index) FindText(text string) (out []Match) {
	want := value.Squash(text)
	for _, at := range x.candidates(want) {
		row, wraps := x.text.Rows[at.row], maxWraps
		m := Match{Prefix: row.Tokens[at.token].Text[:at.offset]}
		m.Lines, m.Suffix = x.follow(row, at.token, value.Squash(m.Prefix)+want, row.BoxOf(row.CellOf(at.token)), &wraps)
		if m.Lines != nil {
			m.Location = locationOf(m.Lines...)
			m.Grade = Rate(value.Squash(m.Prefix), m.Raw, value.Squash(m.Suffix), text)
			out = append(out, m)
		}
	}
	return out
}

// follow returns the lines that spell want from a word of row on, or nil, and the remainder of their last word.
func (x *Index) follow(row *layout.Row, from int, want string, column doc.Box, wraps *int) (_ []layout.Piece, suffix string) {
	own, rest := spellLine(row, from, want)
	if rest == "" {
		return []layout.Piece{own}, ""
	}
	if own.Row != nil {
		*wraps--
		column = column.Union(row.BoxOf(own.At))
		for _, next := range x.text.Below(row, maxLineGap) {
			for k, word := range next.Tokens {
				if k == next.CellOf(k).From { // a centred line may begin left of the column
					word.Box = next.BoxOf(next.CellOf(k))
				}
				if *wraps < 0 || word.Squash == "" || word.Box[0] > column[2] || word.Box[2] < column[0] {
					continue
				}
				if more, suffix := x.follow(next, k, rest, column, wraps); more != nil {
					return slices.Insert(more, 0, own), suffix
				}
			}
		}
	}
	if to, rest := layout.MatchTokens(row, from, want); to < len(row.Tokens) && strings.HasPrefix(row.Tokens[to].Squash, rest) {
		for i, r := range row.Tokens[to].Text {
			if isSeparator(r) && value.Squash(row.Tokens[to].Text[:i]) == rest {
				return []layout.Piece{NewPiece(row, layout.Span{From: from, To: to + 1})}, row.Tokens[to].Text[i:]
			}
		}
	}
	return nil, ""
}

// spellLine returns the words from an index on that spell want, or else its beginning up to the end of a cell, and the
// rest of want. The piece is zero if there are no such words.
func spellLine(row *layout.Row, from int, want string) (_ layout.Piece, rest string) {
	for to, _ := layout.MatchTokens(row, from, want); to > from; to = row.CellOf(to - 1).From {
		_, rest = Spell(row.Tokens[from:to], func(t layout.Token) string { return t.Squash }, want)
		if cell := row.CellOf(to - 1); rest == "" || to == cell.To && value.HasAlnum(row.TextOf(cell)) {
			return NewPiece(row, layout.Span{From: from, To: to}), rest
		}
	}
	return layout.Piece{}, want
}

// FirstLines returns the runs of whole words in row that are text, or may be its first line.
func FirstLines(row *layout.Row, text string) (out []layout.Piece) {
	const minStart = 3 // bytes
	for from, want := 0, value.Squash(text); from < len(row.Tokens); from++ {
		if own, rest := spellLine(row, from, want); own.Row != nil && (rest == "" || len(want)-len(rest) >= minStart) {
			out, from = append(out, own), own.At.To-1
		}
	}
	return out
}
