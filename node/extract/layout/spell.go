package layout

import (
	"strings"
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
