package layout

import (
	"strings"
)

// SpellOut matches whole tokens of the row r, starting at index from, against a prefix of want, a text normalised
// by value.Squash. It returns the index after the last matching token and the unmatched rest of want. A match
// cannot start at punctuation.
func SpellOut(r *Row, from int, want string) (to int, rest string) {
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
