package search

import (
	"bytes"
	"iter"
	"slices"
	"sort"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// pageEnd separates the pages of a text.
const pageEnd = '\f'

// Text returns the words of pages in their stored form: words separated by spaces and pages by form feeds.
func Text(pages []doc.Page) string {
	var b strings.Builder
	for i, p := range pages {
		if i > 0 {
			b.WriteByte(pageEnd)
		}
		for j, w := range p.Words {
			if j > 0 {
				b.WriteByte(' ')
			}
			b.WriteString(w.Text)
		}
	}
	return b.String()
}

// SplitPages returns the pages of a Text.
func SplitPages(text []byte) iter.Seq[[]byte] { return bytes.SplitSeq(text, []byte{pageEnd}) }

// span is the half-open byte range [from, to) of a text.
type span struct{ from, to int }

// matchSpans returns the spans of text that match any term, extended to whole words, in text order.
func (q Query) matchSpans(text []byte) []span {
	folded, at := foldWithOffsets(make([]byte, 0, len(text)+2), make([]int, 0, len(text)+2), text)
	var out []span
	for _, t := range q {
		for _, form := range t.Pages {
			for from := 0; ; {
				i := bytes.Index(folded[from:], form)
				if i < 0 {
					break
				}
				first, last := from+i+1, from+i+len(form)-1 // either end may be a space
				if folded[last] == ' ' {
					last--
				}
				for folded[last+1] != ' ' {
					last++
				}
				out = append(out, span{at[first], at[last+1]})
				from = last + 1
			}
		}
	}
	slices.SortFunc(out, bySpanStart)
	direct := len(out)
	deriveSpellings(text, func(spelling []byte, at span) {
		// A spelling can cover more words than the query, so prefer a direct match that starts at the same place.
		if _, found := slices.BinarySearchFunc(out[:direct], at, bySpanStart); found {
			return
		}
		if slices.ContainsFunc(q, func(t Term) bool {
			return slices.ContainsFunc(t.Pages, func(form []byte) bool { return bytes.Contains(spelling, form) })
		}) {
			out = append(out, at)
		}
	})
	slices.SortStableFunc(out, bySpanStart)
	return out
}

func bySpanStart(a, b span) int { return a.from - b.from }

// Boxes returns the box of each word on a page that matches a term.
func (q Query) Boxes(words []doc.Word) []doc.Box {
	if len(q) == 0 {
		return nil
	}
	var text []byte
	starts := make([]int, len(words))
	for i, w := range words {
		starts[i] = len(text)
		text = append(append(text, w.Text...), ' ')
	}
	marked := make([]bool, len(words))
	for _, s := range q.matchSpans(text) {
		i := sort.SearchInts(starts, s.from+1) - 1
		for ; i < len(words) && starts[i] < s.to; i++ {
			marked[i] = true
		}
	}
	var out []doc.Box
	for i, isMarked := range marked {
		if isMarked {
			out = append(out, words[i].Box)
		}
	}
	return out
}

// excerptContext is how many bytes an excerpt shows before and after the match.
const excerptContext = 60

// Excerpt returns the first match in a document's text with its context, or nil if no term matches. It prefers the
// longest term, which is the most informative.
func (q Query) Excerpt(text []byte) *doc.Excerpt {
	for _, t := range q {
		all := Query{t}.matchSpans(text)
		if len(all) == 0 {
			continue
		}
		at := all[0]
		page := bytes.Count(text[:at.from], []byte{pageEnd})
		from, to := bytes.LastIndexByte(text[:at.from], pageEnd)+1, len(text)
		if end := bytes.IndexByte(text[at.to:], pageEnd); end >= 0 {
			to = at.to + end
		}
		return &doc.Excerpt{
			Page: page + 1, Text: strings.TrimSpace(string(text[at.from:at.to])),
			Before: lastWords(string(text[from:at.from])), After: firstWords(string(text[at.to:to])),
		}
	}
	return nil
}

// lastWords returns the whole words in the last excerptContext bytes of s, with an ellipsis if s was shortened.
func lastWords(s string) string {
	if s = strings.TrimLeft(s, " "); len(s) <= excerptContext {
		return s
	}
	_, last, _ := strings.Cut(s[len(s)-excerptContext:], " ") // the part before the space may start inside a character
	return "… " + last
}

// firstWords returns the whole words in the first excerptContext bytes of s, with an ellipsis if s was shortened.
func firstWords(s string) string {
	if s = strings.TrimRight(s, " "); len(s) <= excerptContext {
		return s
	}
	return s[:max(strings.LastIndex(s[:excerptContext], " "), 0)] + " …"
}
