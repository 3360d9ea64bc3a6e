package lesson

import (
	"math"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/trees"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// recallColumns names the features of the vendor memory model, for fields whose value differs on each document.
var recallColumns = []string{
	"kind", "seen", "score", "lead", // the candidate, before memory is applied
	"place", "place bare", "place words", // its position
	"missed", "first by rules",
	"twin", "rounded before",
}

const (
	minBaseScore   = 0.01 // score floor, so that memory can raise candidates that the rules reject
	maxColumnShift = 0.2  // fraction of the page width; scans of one form shift by less
)

// memoryEvidence describes how strongly a vendor's earlier, reviewed documents support one candidate value.
type memoryEvidence struct {
	x        []float32 // model features, named by recallColumns; nil for values that vendors repeat
	add      float64   // log-odds adjustment, computed with fixed weights
	prior    float64   // the candidate's own log-odds plus add; the starting point for the trained model
	supports bool      // the earlier documents support the candidate
}

// rescore adjusts the scores of a field's candidate values, using what reviewers confirmed on this vendor's
// earlier documents. list holds the candidates, and i is the field's index in the document type. No candidate is
// removed. A candidate that looks like an OCR misreading of a confirmed value is also added in corrected form.
//
// The adjustments are fixed weights. A model with Recall trees refines them for values that vary per document.
func (v *VendorMemory) rescore(r *Reader, i int, list []page.Scored, model *Model) []page.Scored {
	spec, evidenceFor := r.Page.Fields[i], v.positionEvidence
	if !v.hasField(spec.Name) || !isMemorisable(spec) {
		return list
	}
	if isConstantPerVendor(spec.Type) {
		evidenceFor = v.valueEvidence
	}
	list = v.addCorrectedCandidates(r, spec, list)
	for k, m := range evidenceFor(r, spec, list) {
		c, odds := &list[k], m.prior
		if model != nil && model.Recall != nil && m.x != nil {
			odds = model.Recall.LogOdds(m.x, odds)
		}
		if c.Recalled = m.supports; model != nil || !v.defersToRules(spec) {
			c.Unaided, c.Score = c.Score, trees.Sigmoid(odds)
		}
	}
	return list
}

// hasField reports whether v has any data for field. v may be nil.
func (v *VendorMemory) hasField(field string) bool {
	return v != nil && len(v.Lasts[field])+len(v.Habits[field])+len(v.Notes[field]) > 0
}

// rulesAlwaysWrong reports whether the built-in extraction rules have never worked for the named field of this
// vendor. That is, on every reviewed document they chose a value other than the one the reviewer confirmed.
func (v *VendorMemory) rulesAlwaysWrong(field string) bool {
	return v != nil && v.Notes[field][noteMissed] > 0 && v.Notes[field][noteMissed] == v.Notes[field][noteFound]
}

// defersToRules reports whether a field should be left to the built-in extraction rules, ignoring the positions
// learned for this vendor. This applies to date fields that the rules mostly got right for the vendor. Positions
// are weak evidence for dates, because the same date is often printed in several places.
func (v *VendorMemory) defersToRules(spec doc.FieldSpec) bool {
	return spec.Type == doc.Date && 2*v.Notes[spec.Name][noteMissed] <= v.Notes[spec.Name][noteFound]
}

// valueEvidence returns, for each candidate in list, how strongly the values confirmed on this vendor's earlier
// documents support it. It is for fields that a vendor repeats, such as its name or address.
func (v *VendorMemory) valueEvidence(r *Reader, spec doc.FieldSpec, list []page.Scored) []memoryEvidence {
	pastValues, notes := v.Lasts[spec.Name], v.Notes[spec.Name]
	confirmed := 0
	byForm := map[string]int{}
	for val, n := range pastValues {
		byForm[value.CompareForm(spec.Type, val)] += n
		confirmed += n
	}
	var bestFit float64
	fits := make([]lineFit, len(list))
	for k := range list {
		fits[k] = r.fitOf(&list[k], notes)
		bestFit = max(bestFit, fits[k].whole)
	}
	out := make([]memoryEvidence, len(list))
	for k := range list {
		c, m := &list[k], &out[k]
		n := byForm[value.CompareForm(spec.Type, c.Value)]
		switch {
		case c.Near == page.NearInPart:
			m.add, m.supports = weight.NearLine, true
		case c.Near == page.NearInAll:
			m.add, m.supports = weight.NearValue, true
		case n > 0: // on unusual lines, weight the value by its frequency
			m.add, m.supports = weight.SameValue*max(float64(n)/float64(confirmed), 1-bestFit+fits[k].whole), true
		case len(pastValues) == 1 && v.Seen > 1:
			m.add = -weight.OtherValue
		}
		if fits[k].ends > 0 {
			m.add, m.supports = m.add+weight.SameRun*fits[k].ends+weight.WholeRun*fits[k].whole, true
		} else if fits[k].known {
			m.add -= weight.OtherRun
		}
		m.setPrior(c.Score, max(bestFit, ruleMissRate(notes)))
	}
	return out
}

// positionEvidence returns, for each candidate in list, how strongly its position matches where the field was on
// this vendor's earlier documents. It is for fields whose value varies per document, such as a date or total.
func (v *VendorMemory) positionEvidence(r *Reader, spec doc.FieldSpec, list []page.Scored) []memoryEvidence {
	positions, notes := v.Habits[spec.Name], v.Notes[spec.Name]
	placed, best := 0, bestScore(list)
	for _, h := range positions {
		placed = max(placed, h.N)
	}

	out := make([]memoryEvidence, len(list))
	for k := range list {
		c, m := &list[k], &out[k]
		m.x = append(m.x, float32(kindNumber[spec.Type]), float32(min(v.Seen, 9)), float32(c.Score), float32(c.Score-best))
		m.addPositionFeatures(r, c, positions, placed)
		m.x = append(m.x, float32(ruleMissRate(notes)), trees.Flag(k == 0), r.moneyFeatures(c)[0], float32(notes[noteRounded]-notes[noteExact]))
		m.setPrior(c.Score, ruleMissRate(notes))
	}
	return out
}

func bestScore(list []page.Scored) (best float64) {
	for k := range list {
		best = max(best, list[k].Score)
	}
	return best
}

// setPrior sets m.prior, the initial log-odds that a candidate value is correct. It combines score, the
// candidate's score from the built-in rules, with the adjustment m.add. missRate (0..1) is how often the rules
// were wrong for this vendor. A higher missRate reduces the influence of score.
func (m *memoryEvidence) setPrior(score, missRate float64) {
	m.prior = (1-weight.Misleading*missRate)*trees.Logit(max(score, minBaseScore)) + m.add
}

// ruleMissRate returns the fraction of a vendor's reviewed documents on which the built-in rules chose the wrong
// value for a field. notes holds the field's counters from VendorMemory.Notes.
func ruleMissRate(notes map[string]int) float64 {
	return float64(notes[noteMissed]) / float64(max(1, notes[noteFound]))
}

// addPositionFeatures compares the position of the candidate c with where the field appeared on the vendor's
// earlier documents. It adds the outcome to the features and log-odds in m. known holds the earlier positions,
// keyed by the words that preceded the value. maxCount is the number of times that the most frequent of them was
// seen.
func (m *memoryEvidence) addPositionFeatures(r *Reader, c *page.Scored, known map[string]habit, maxCount int) {
	if maxCount == 0 {
		m.x = append(m.x, trees.Missing, trees.Missing, trees.Missing)
		return
	}
	var worded, bare float64
	hasWords := false
	for _, at := range r.positions(r.equalCandidates(c.Candidate)) {
		hasWords = hasWords || at.words != ""
		if h, ok := known[at.words]; ok && math.Abs(at.x-h.X) < maxColumnShift {
			share := float64(h.N) / float64(maxCount)
			if at.words == "" {
				bare = max(bare, share)
			} else {
				worded = max(worded, share)
			}
		}
	}
	m.x = append(m.x, float32(worded), float32(bare), trees.Flag(hasWords))
	if logOdds := max(weight.SamePlace*worded, weight.BarePlace*bare); logOdds > 0 {
		m.add, m.supports = m.add+logOdds, true
	} else {
		m.add -= weight.OtherPlace
	}
}

// prefersExactAmount reports whether reviewers mostly confirmed this vendor's exact amount where a rounded one was
// also printed.
func (v *VendorMemory) prefersExactAmount(field string) bool {
	return v != nil && v.Notes[field][noteExact] > v.Notes[field][noteRounded]
}
