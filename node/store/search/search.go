// Package search matches search queries against the values of documents and the text of their pages, and locates
// the matches. It does no I/O; node/store/search/pages stores the page text.
//
// On pages, matching ignores case and accents and treats punctuation as a space, so R-2041 also finds "R 2041". A
// word matches as a prefix; words in quotes match as an exact phrase. IndexText lists the other spellings that are
// found.
package search

import (
	"bytes"
	"encoding/binary"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/width"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/digits"
)

// Query is a parsed search. A document matches if it contains all terms. An empty Query has no conditions.
type Query []Term

// Term is a search word or a quoted phrase.
type Term struct {
	Values [][]byte // lower-case variants to match in values; at least one
	Pages  [][]byte // folded variants to match on pages; none if the term is all punctuation
}

var quotes = strings.NewReplacer("„", `"`, "“", `"`, "”", `"`, "«", `"`, "»", `"`)

// Parse parses a search string. Terms are sorted longest first, since the longest is usually the rarest.
func Parse(text string) Query {
	var q Query
	for i, part := range strings.Split(quotes.Replace(strings.Map(digits.ASCII, width.Fold.String(text))), `"`) {
		words := strings.Fields(strings.ToLower(part))
		if i%2 == 1 && len(words) > 0 { // in quotes
			phrase := strings.Join(words, " ")
			t := Term{Values: [][]byte{[]byte(phrase)}}
			if folded := Fold([]byte(phrase)); len(folded) > 1 {
				t.Pages = [][]byte{folded}
			}
			t.addPhraseSpellings(phrase)
			q = append(q, t)
			continue
		}
		for _, word := range words {
			var t Term
			for _, form := range valueVariants(word) {
				t.Values = append(t.Values, []byte(form))
			}
			for _, form := range pageVariants(word) {
				t.Pages = append(t.Pages, []byte(" "+form))
			}
			t.addWordSpellings(word)
			q = append(q, t)
		}
	}
	slices.SortStableFunc(q, func(a, b Term) int { return len(b.Values[0]) - len(a.Values[0]) })
	return q
}

// MatchesValues reports whether all terms occur in text, the lower-case values of a document.
func (q Query) MatchesValues(text []byte) bool {
	for _, t := range q {
		if !slices.ContainsFunc(t.Values, func(form []byte) bool { return bytes.Contains(text, form) }) {
			return false
		}
	}
	return true
}

// MatchesPages reports whether all search terms occur in text, the IndexText of a document's pages.
func (q Query) MatchesPages(text []byte) bool {
	for _, t := range q {
		if len(t.Pages) > 0 && !slices.ContainsFunc(t.Pages, func(form []byte) bool { return bytes.Contains(text, form) }) {
			return false
		}
	}
	return true
}

// Key returns a sort key that orders documents by time of receipt, then by ID.
func Key(received time.Time, id doc.ID) []byte {
	k := binary.BigEndian.AppendUint64(make([]byte, 0, 8+len(id)), uint64(received.UnixNano()))
	return append(k, id...)
}
