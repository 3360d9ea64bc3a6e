package induction

import (
	"strconv"

	"github.com/recto-edge/recto/node/doc"
)

// pageNumber is the end of a cell that may number its page, such as "Page 2 of 3" or "2/3".
type pageNumber struct {
	*cell
	total int
}

// findPageNumbers returns the first such cell of p for each wording.
func findPageNumbers(p *page) (numbers []pageNumber) {
	isSeen := map[hash]bool{}
	for _, l := range p.lines {
		for _, c := range l.cells {
			n := len(c.tokens)
			if n < 3 || isSeen[c.key] || !c.tokens[n-2].isWord() && (c.tokens[n-2].text != "/" || n > 3 && !c.tokens[n-4].isWord()) {
				continue
			}
			own, _ := strconv.Atoi(c.tokens[n-3].text)
			if total, _ := strconv.Atoi(c.tokens[n-1].text); 0 < own && own <= total {
				numbers, isSeen[c.key] = append(numbers, pageNumber{c, total}), true
			}
		}
	}
	return numbers
}

// findMissingPages returns a change if the text that states the number of pages in most examples states more pages than
// the document has.
func (r *reader) findMissingPages(examples []*neighbour) []change {
	complete := map[hash]int{}
	for _, e := range examples {
		for _, n := range findPageNumbers(e.page) {
			complete[n.key] += bit(n.total == e.Pages)
		}
	}
	for _, n := range findPageNumbers(r.page) {
		if n.total > len(r.pages) && 2*complete[n.key] > len(examples) {
			return []change{{code: doc.HoldPageCount, tokens: n.tokens}}
		}
	}
	return nil
}
