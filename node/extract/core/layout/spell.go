package layout

import (
	"strings"

	"github.com/recto-edge/recto/node/extract/core/value"
)

// MatchTokens checks how much of the text want is spelled by consecutive tokens of row r, starting at index from.
// want must be normalised by value.Squash, and only whole tokens match. to is the index after the last matching
// token. rest is the unmatched end of want, so "" means a full match. A match cannot start at punctuation.
func MatchTokens(r *Row, from int, want string) (to int, rest string) {
	if r.Tokens[from].Squash == "" {
		return from, want
	}
	for to, rest = from, want; to < len(r.Tokens) && rest != ""; to++ {
		next, ok := strings.CutPrefix(rest, r.Tokens[to].Squash)
		if !ok {
			break
		}
		rest = next
	}
	return to, rest
}

// WithSigns extends s over the signs beside it in its cell that belong to its text, as in "< 5 %".
func (r *Row) WithSigns(s Span) Span {
	first, last := r.Tokens[s.From].Text, r.Tokens[s.To-1].Text
	if cell := r.CellOf(s.From); cell.From < s.From {
		sign := value.SignBefore(r.TextOf(Span{cell.From, s.From}), first)
		if sign != "" && sign == r.Tokens[s.From-1].Text {
			s.From--
		}
	}
	if value.SignAfter(last, r.TextOf(Span{s.To, r.CellOf(s.To - 1).To})) != "" {
		s.To++
	}
	return s
}
