package lesson

import (
	"math"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/trees"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// recallColumns are what the judge of memory sees of a candidate whose value is another one on
// each document.
var recallColumns = []string{
	"kind", "seen", "score", "lead", // of the candidate, before anything is remembered
	"place", "place bare", "place words", // of where it stands
	"missed", "first by rules",
	"twin", "rounded before",
}

const (
	leastScore = 0.01 // that memory begins from, so that it can raise what the rules think nothing of
	sameColumn = 0.2  // of a page's width: scans and photographs of one form shift by less
)

// recollection is what memory says of a candidate.
type recollection struct {
	x      []float32 // see recallColumns; nil for a value that vendors repeat
	add    float64   // log odds by the weights of memory
	prior  float64   // with those of the candidate: what is believed before learning
	speaks bool      // memory speaks for it
}

// recall gives candidates of field i the scores that memory adds: of values that a vendor
// repeats weighed by hand, of others as the model says, by hand too where it is nil. How vendors
// repeat themselves is not learned from the vendors that a site knows: most print one address
// in the plainest way, and what is learned from these takes the odd one for an error. A
// candidate that differs from a confirmed value only by what OCR confuses is tried as that value
// too, and says so. Memory orders what stands on the page: it takes no answer away.
func (v *VendorMemory) recall(r *Reader, i int, list []page.Scored, model *Model) []page.Scored {
	spec, recollect := r.Page.Fields[i], v.recollectPlaces
	if !v.knows(spec.Name) || !remembers(spec) {
		return list
	}
	if repeats(spec.Type) {
		recollect = v.recollectValues
	}
	list = v.withNear(r, spec, list)
	for k, m := range recollect(r, spec, list) {
		c, odds := &list[k], m.prior
		if model != nil && model.Recall != nil && m.x != nil {
			odds = model.Recall.LogOdds(m.x, odds)
		}
		if c.Recalled = m.speaks; model != nil || !v.leaves(spec) {
			c.Unaided, c.Score = c.Score, trees.Sigmoid(odds)
		}
	}
	return list
}

// knows says whether something is remembered of a field.
func (v *VendorMemory) knows(field string) bool {
	return v != nil && len(v.Lasts[field])+len(v.Habits[field])+len(v.Notes[field]) > 0
}

// misled says whether, on all documents of this vendor, another value was confirmed
// than the rules would have taken.
func (v *VendorMemory) misled(field string) bool {
	return v != nil && v.Notes[field][noteMissed] > 0 && v.Notes[field][noteMissed] == v.Notes[field][noteFound]
}

// leaves says whether the rules are to be left alone with a date: where they were right at
// this vendor as a rule, the places of a confirmed date say less than they do, since
// the same days stand all over a page for other reasons.
func (v *VendorMemory) leaves(spec doc.FieldSpec) bool {
	return spec.Type == doc.Date && 2*v.Notes[spec.Name][noteMissed] <= v.Notes[spec.Name][noteFound]
}

// recollectValues says what memory knows of each candidate for a value that a vendor repeats.
func (v *VendorMemory) recollectValues(r *Reader, spec doc.FieldSpec, list []page.Scored) []recollection {
	lasts, notes := v.Lasts[spec.Name], v.Notes[spec.Name]
	confirmed := 0
	byForm := map[string]int{}
	for val, n := range lasts {
		byForm[value.CompareForm(spec.Type, val)] += n
		confirmed += n
	}
	var whole float64
	fits := make([]lineFit, len(list))
	for k := range list {
		fits[k] = r.fitOf(&list[k], notes)
		whole = max(whole, fits[k].whole)
	}
	out := make([]recollection, len(list))
	for k := range list {
		c, m := &list[k], &out[k]
		n := byForm[value.CompareForm(spec.Type, c.Value)]
		switch {
		case c.Near == page.NearInPart:
			m.add, m.speaks = weight.NearLine, true
		case c.Near == page.NearInAll:
			m.add, m.speaks = weight.NearValue, true
		case n > 0: // of other lines than usual: as rare as it was
			m.add, m.speaks = weight.SameValue*max(float64(n)/float64(confirmed), 1-whole+fits[k].whole), true
		case len(lasts) == 1 && v.Seen > 1:
			m.add = -weight.OtherValue
		}
		if fits[k].ends > 0 {
			m.add, m.speaks = m.add+weight.SameRun*fits[k].ends+weight.WholeRun*fits[k].whole, true
		} else if fits[k].known {
			m.add -= weight.OtherRun
		}
		m.weigh(c.Score, max(whole, missed(notes)))
	}
	return out
}

// recollectPlaces does the same for what is another value on each document, of which memory
// knows where it stood.
func (v *VendorMemory) recollectPlaces(r *Reader, spec doc.FieldSpec, list []page.Scored) []recollection {
	habits, notes := v.Habits[spec.Name], v.Notes[spec.Name]
	placed, best := 0, bestScore(list)
	for _, h := range habits {
		placed = max(placed, h.N)
	}

	out := make([]recollection, len(list))
	for k := range list {
		c, m := &list[k], &out[k]
		m.x = append(m.x, float32(kindNumber[spec.Type]), float32(min(v.Seen, 9)), float32(c.Score), float32(c.Score-best))
		m.placeOf(r, c, habits, placed)
		m.x = append(m.x, float32(missed(notes)), trees.Flag(k == 0), r.moneyView(c)[0], float32(notes[noteRounded]-notes[noteExact]))
		m.weigh(c.Score, missed(notes))
	}
	return out
}

func bestScore(list []page.Scored) (best float64) {
	for k := range list {
		best = max(best, list[k].Score)
	}
	return best
}

// weigh makes the prior of a candidate's score, which counts the less the more misled,
// 0..1, what is usual was at this vendor.
func (m *recollection) weigh(score, misled float64) {
	m.prior = (1-weight.Misleading*misled)*trees.Logit(max(score, leastScore)) + m.add
}

// missed says on how many of a vendor's documents, 0..1, the rules would have taken another
// value than the confirmed one.
func missed(notes map[string]int) float64 {
	return float64(notes[noteMissed]) / float64(max(1, notes[noteFound]))
}

// placeOf adds what memory knows of where a candidate stands.
func (m *recollection) placeOf(r *Reader, c *page.Scored, habits map[string]habit, placed int) {
	if placed == 0 {
		m.x = append(m.x, trees.Missing, trees.Missing, trees.Missing)
		return
	}
	var worded, bare float64
	any := false
	for _, at := range r.positions(r.equals(c.Candidate)) {
		any = any || at.words != ""
		if h, ok := habits[at.words]; ok && math.Abs(at.x-h.X) < sameColumn {
			share := float64(h.N) / float64(placed)
			if at.words == "" {
				bare = max(bare, share)
			} else {
				worded = max(worded, share)
			}
		}
	}
	m.x = append(m.x, float32(worded), float32(bare), trees.Flag(any))
	if says := max(weight.SamePlace*worded, weight.BarePlace*bare); says > 0 {
		m.add, m.speaks = m.add+says, true
	} else {
		m.add -= weight.OtherPlace
	}
}

// exact says whether people confirmed the exact sum of this vendor where a rounded
// one stood beside it.
func (v *VendorMemory) exact(field string) bool {
	return v != nil && v.Notes[field][noteExact] > v.Notes[field][noteRounded]
}
