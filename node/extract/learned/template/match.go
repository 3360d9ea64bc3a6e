package template

import (
	"cmp"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/tablelayout"
)

const (
	maxCandidates = 24 // samples that are compared with a document
	maxSamples    = 5  // samples that make up a template

	minSupplierSimilarity = 0.4  // for a layout of the document's supplier
	minSimilarity         = 0.55 // for a layout on its own
	minSharedWords        = 5
	maxColumnShift        = 36 // thousandths of the page width
)

// Match is what a Set holds about one document.
type Match struct {
	// Supplier is the confirmed name of the document's issuer, or "" if the issuer is unknown.
	Supplier string
	// Certain means that the document shows the supplier's name and an identifier, or whichever of them the
	// supplier prints, and that no other supplier fits as well.
	Certain bool
	// Displaced means that the document has a known supplier's layout and prints its name, but not where the
	// supplier stood before. Another company has probably issued the document.
	Displaced bool
	// Issuer is the Sample.Issuer of the document's issuer, who may have no confirmed name, or "".
	Issuer string
	// Samples are the newest samples of that supplier in the document's layout, newest first. If the issuer is
	// unknown, they are the samples in that layout that name no supplier.
	Samples []*Sample
	// Similar are the newest samples in the document's layout, whoever issued them, and Similarity rates the
	// closest from 0 to 1.
	Similar    []*Sample
	Similarity float64

	set  *Set
	page *Page
}

// Match returns the supplier and the layout of a document. Its cost does not depend on the size of s.
func (s *Set) Match(p *Page) *Match {
	m := &Match{set: s, page: p}
	if s.Len() == 0 {
		return m
	}
	cells, words := p.cells(false), p.fingerprint()
	candidates := s.findCandidates(p, cells)
	similar := map[*Sample]float64{}
	for _, c := range candidates {
		similar[c] = similarity(c.Words, words)
	}
	if best, certain, displaced := s.identifyIssuer(p, cells, candidates, similar); best != nil {
		m.Supplier, m.Issuer, m.Certain, m.Displaced = best.Supplier, best.Issuer(), certain, displaced
	}
	for _, c := range candidates {
		own := SupplierKey(c.Supplier) == SupplierKey(m.Supplier)
		if own && len(m.Samples) < maxSamples && (similar[c] >= minSimilarity || m.Supplier != "" && similar[c] >= minSupplierSimilarity) {
			m.Samples = append(m.Samples, c)
		}
		if similar[c] >= minSimilarity && len(m.Similar) < maxSamples {
			m.Similar, m.Similarity = append(m.Similar, c), max(m.Similarity, similar[c])
		}
	}
	for _, c := range candidates { // the text of a long list hides a form's layout
		if c.Outline != nil && len(m.Samples) < maxSamples && SupplierKey(c.Supplier) == SupplierKey(m.Supplier) && !slices.Contains(m.Samples, c) &&
			(len(m.Samples) < minWitnesses && similar[c] >= minSupplierSimilarity || p.hasLabelsOf(c)) {
			m.Samples = append(m.Samples, c)
		}
	}
	slices.SortFunc(m.Samples, newestFirst)
	return m
}

// TableLesson returns the corrections that reviewers made to the named table in the document's layout, or nil.
func (m *Match) TableLesson(table string) *tablelayout.Lesson {
	var lessons []*tablelayout.Lesson
	for _, s := range m.Samples {
		if l := s.Tables[table]; l != nil {
			lessons = append(lessons, l)
		}
	}
	return tablelayout.Combine(lessons)
}

// hasLabelsOf reports whether the document has most labels of a sample's values, in about the same columns.
func (p *Page) hasLabelsOf(s *Sample) bool {
	const minLabels = 3
	labels := map[hash]bool{}
	for _, f := range s.Fields {
		if len(f.Slots) == 0 || f.Slots[0].Label == 0 {
			continue
		}
		at := f.Slots[0]
		labels[at.Label] = slices.ContainsFunc(p.spansOf(textSpan).byLabel[at.Label], func(c *span) bool {
			return c.page == at.Page && value.Abs(c.x0-at.X0) <= 2*maxColumnShift
		})
	}
	all := len(labels)
	maps.DeleteFunc(labels, func(_ hash, isFound bool) bool { return !isFound })
	return len(labels) >= minLabels && 2*len(labels) > all
}

// IsScan reports whether the first page of the matched document was read by OCR.
func (m *Match) IsScan() bool { return m.page != nil && m.page.isScan() }

// findCandidates returns the samples that share the most distinctive cells and identifiers with a document,
// newest first.
func (s *Set) findCandidates(p *Page, cells map[hash][]rect) []*Sample {
	const unit = 840 // divisible by every length of a posting list
	votes := map[*Sample]int{}
	vote := func(key uint64, weight int) {
		postings := s.lookup(key)
		for _, sample := range postings {
			votes[sample] += weight * unit / countSuppliers(postings)
		}
	}
	for cell := range cells {
		vote(cellIndexKey(cell), 1)
	}
	const markWeight = 4
	for mark := range p.identifiers() {
		vote(markIndexKey(mark), markWeight)
	}
	out := slices.SortedFunc(maps.Keys(votes), func(a, b *Sample) int { return cmp.Or(votes[b]-votes[a], newestFirst(a, b)) })
	out = out[:min(len(out), maxCandidates)]
	slices.SortFunc(out, newestFirst)
	return out
}

func countSuppliers(samples []*Sample) (n int) {
	for i, s := range samples {
		if !slices.ContainsFunc(samples[:i], func(o *Sample) bool { return o.Supplier == s.Supplier }) {
			n++
		}
	}
	return n
}

// similarity returns the share of the shorter fingerprint's words that the other has in the same column. All
// columns may be shifted by the same distance, as on a scan.
func similarity(a, b []placedWord) float64 {
	if len(a) > len(b) {
		a, b = b, a
	}
	var shifts []int
	forEachPair(a, b, func(w placedWord, others []placedWord) {
		if len(others) == 1 {
			shifts = append(shifts, w.x()-others[0].x())
		}
	})
	if len(shifts) == 0 {
		return 0
	}
	slices.Sort(shifts)
	shift, shared := shifts[len(shifts)/2], 0
	forEachPair(a, b, func(w placedWord, others []placedWord) {
		if slices.ContainsFunc(others, func(o placedWord) bool { return value.Abs(w.x()-o.x()-shift) <= maxColumnShift }) {
			shared++
		}
	})
	if shared < minSharedWords {
		return 0
	}
	return float64(shared) / float64(len(a))
}

// forEachPair calls fn for each word of a with its occurrences in b. Both lists must be sorted.
func forEachPair(a, b []placedWord, fn func(w placedWord, others []placedWord)) {
	for _, w := range a {
		for len(b) > 0 && b[0].key() < w.key() {
			b = b[1:]
		}
		n := 0
		for n < len(b) && b[n].key() == w.key() {
			n++
		}
		fn(w, b[:n])
	}
}
