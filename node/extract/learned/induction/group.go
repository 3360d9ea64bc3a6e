package induction

import (
	"cmp"
	"encoding/binary"
	"math/bits"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// fingerprint is a set of bits for the words and column headings of a document's first page.
type fingerprint []byte

const fingerprintBytes = 1024

// fingerprintOf leaves out the later rows of tables, which would outweigh the form around them.
func fingerprintOf(p *page) fingerprint {
	const maxRows = 12
	f := make(fingerprint, fingerprintBytes)
	set := func(h hash) { f[h/8%fingerprintBytes] |= 1 << (h % 8) }
	for _, t := range p.tokens {
		if t.line().page != p.lines[0].page {
			break
		}
		if c := t.cell; t.isWord() && (c.Heading == 0 || c.Row < maxRows) {
			set(t.key.with(0))
		} else if t.isNumber() && c.Heading != 0 && !t.isScanned() {
			set(c.Heading.with(c.Column))
		}
	}
	return f
}

// similarity returns the Jaccard index of f and o.
func (f fingerprint) similarity(o fingerprint) float64 {
	if len(f) != fingerprintBytes || len(o) != fingerprintBytes {
		return 0
	}
	both, either := 0, 0
	for i := 0; i < fingerprintBytes; i += 8 {
		a, b := binary.LittleEndian.Uint64(f[i:]), binary.LittleEndian.Uint64(o[i:])
		both, either = both+bits.OnesCount64(a&b), either+bits.OnesCount64(a|b)
	}
	return float64(both) / float64(max(1, either))
}

const (
	maxNeighbours = 12
	// maxCandidates limits the choice to recent examples, so that consecutive documents share cached neighbours.
	maxCandidates = 36
	minSimilarity = 0.25
	// minOfNearest and variantOfNearest are shares of the nearest example's similarity: the least that a neighbour
	// has, and the least that an example of the same variant has.
	minOfNearest, variantOfNearest = 0.5, 0.8
	// layoutSimilarity is the similarity from which two documents have one layout.
	layoutSimilarity = 0.4
)

// nearest returns the neighbours of a document, nearest first. Besides the most similar examples, they include the
// latest corrections, reviews and answers of the layout.
func nearest(examples []*Example, id doc.ID, own fingerprint) []*Example {
	similarity, best := make(map[*Example]float64, len(examples)), 0.0
	for _, e := range examples {
		if e.ID != id {
			similarity[e] = own.similarity(e.Fingerprint)
			best = max(best, similarity[e])
		}
	}
	least := max(minSimilarity, min(minOfNearest*best, layoutSimilarity))
	similar := filter(examples, func(e *Example) bool { return similarity[e] >= least })
	slices.Reverse(similar)
	slices.SortStableFunc(similar, func(a, b *Example) int { return compareAge(b, a) })
	bySimilarity := func(a, b *Example) int { return cmp.Or(cmp.Compare(similarity[b], similarity[a]), compareAge(b, a)) }
	variant := filter(similar, func(e *Example) bool { return similarity[e] >= variantOfNearest*best })
	candidates := slices.Concat(firstN(variant, maxNeighbours), firstN(similar, maxCandidates))
	recent := firstN(similar, maxCandidates)
	if len(variant) >= minRecent && slices.Contains(recent, variant[minRecent-1]) {
		candidates = slices.Clone(recent)
	}
	slices.SortFunc(candidates, bySimilarity)
	var chosen []*Example
	for _, e := range slices.Concat(
		firstN(filter(similar, func(e *Example) bool { return e.Corrected }), 3),
		firstN(filter(similar, func(e *Example) bool { return e.Confirmed }), 3),
		firstN(variant, minRecent), candidates,
	) {
		if len(chosen) < maxNeighbours && !slices.Contains(chosen, e) {
			chosen = append(chosen, e)
		}
	}
	slices.SortFunc(chosen, bySimilarity)
	return chosen
}

// founder returns the index of the example that has founded the layout of examples[i]. Each example joins the layout of
// the oldest one that it resembles, so later examples never change the result.
func founder(examples []*Example, i int) int {
	for k, older := range examples[:i] {
		if older.Fingerprint.similarity(examples[i].Fingerprint) >= layoutSimilarity {
			return founder(examples, k)
		}
	}
	return i
}

// Group returns the documents of the examples by layout, newest first. The examples are ordered oldest first.
func Group(examples []*Example) (layouts [][]doc.ID) {
	byFounder := map[int]int{}
	for i, e := range slices.Backward(examples) {
		first := founder(examples, i)
		if _, ok := byFounder[first]; !ok {
			byFounder[first], layouts = len(layouts), append(layouts, nil)
		}
		layouts[byFounder[first]] = append(layouts[byFounder[first]], e.ID)
	}
	return layouts
}
