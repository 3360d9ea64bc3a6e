package request

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

// origin is where a part found an entry, judging by the lines that share the most words with the entry.
type origin int

const (
	printedRow origin = iota // on a line of its own in the part, or unknown
	inContext                // at least partly in the context, which belongs to another part
	mentioned                // in running text, which may mention the same thing in several parts
)

// locateEntries sets the origin and the source of entries, which are in the order of their parts.
func locateEntries(entries []*entry) {
	var current *locator
	for _, e := range entries {
		if e.from == nil {
			continue
		}
		if current == nil || current.part != e.from {
			current = newLocator(e.from)
		}
		current.locate(e)
	}
}

// locator finds the entries of one part in its lines.
type locator struct {
	part         *part
	own, context wordIndex
	contextRows  wordIndex      // the context without the headings and text whose values a table's rows may inherit
	seen         map[string]int // the number of equal entries so far
}

func newLocator(p *part) *locator {
	context := slices.Concat(p.before, p.after)
	rows := filter(context, func(l line) bool { return l.tableRow.is(structure.RowData, structure.RowTotal) })
	return &locator{p, indexWords(p.lines), indexWords(context), indexWords(rows), map[string]int{}}
}

// locate sets the origin and the source of e.
func (c *locator) locate(e *entry) {
	text := strings.Join(slices.Collect(maps.Values(e.leaves)), " ")
	words := slices.Sorted(maps.Keys(toWords(text)))
	inPart, outside := c.own.bestMatch(words), c.context.bestMatch(words)
	earlier := c.seen[string(e.JSON)]
	c.seen[string(e.JSON)]++
	var source line
	if len(inPart.lines) > 0 {
		source = c.part.lines[inPart.lines[min(earlier, len(inPart.lines)-1)]]
	}
	if source.tableRow.is(structure.RowData) && len(outside.words) < len(words) {
		outside = c.contextRows.bestMatch(words)
	}
	switch isPrintedInBoth := slices.Equal(inPart.words, outside.words) && earlier < len(inPart.lines); {
	case len(outside.words) >= max(1, len(inPart.words)) && !isPrintedInBoth:
		e.origin = inContext
	case len(inPart.words) == 0:
		if !value.HasDigit(text) && loadOf(c.part.lines).images == 0 { // in the model's own words
			e.origin = mentioned
		}
	case source.tableRow.is(structure.RowData, structure.RowTotal) || len(source.row.Cells) > 1:
		e.source = source
	case !value.HasDigit(text) || len(toWords(source.row.Text)) > 2*len(inPart.words)+proseWords:
		e.origin, e.source = mentioned, source
	}
}

// proseWords is the number of words, beyond twice those of an entry, from which the entry's line is running text.
const proseWords = 4

// match describes the lines that contain the most words of an entry.
type match struct {
	lines []int    // indexes, in ascending order
	words []string // those on the first of the lines
}

// wordIndex holds, for each word, the indexes of the lines that contain it, in ascending order.
type wordIndex map[string][]int

func indexWords(lines []line) wordIndex {
	index := wordIndex{}
	for i, l := range lines {
		for word := range toWords(l.row.Text) {
			index[word] = append(index[word], i)
		}
	}
	return index
}

// bestMatch returns the lines that contain the most of words, and at least one.
func (index wordIndex) bestMatch(words []string) (best match) {
	counts, most := map[int]int{}, 0
	for _, word := range words {
		for _, i := range index[word] {
			counts[i]++
			most = max(most, counts[i])
		}
	}
	if most == 0 {
		return match{}
	}
	maps.DeleteFunc(counts, func(_, count int) bool { return count < most })
	best.lines = slices.Sorted(maps.Keys(counts))
	best.words = filter(words, func(word string) bool { return slices.Contains(index[word], best.lines[0]) })
	return best
}

// toWords returns the words of text in a form in which 1.250,50 equals 1250.5.
func toWords(text string) map[string]bool {
	words := map[string]bool{}
	for _, w := range strings.Fields(text) {
		if w = value.Squash(w); strings.Trim(w, "0123456789") == "" {
			w = strings.Trim(w, "0")
		}
		if w != "" {
			words[w] = true
		}
	}
	return words
}
