package lesson

import (
	"math"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/trees"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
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

// memoryEvidence is the evidence from vendor memory about one candidate.
type memoryEvidence struct {
	x        []float32 // see recallColumns; nil for values that vendors repeat
	add      float64   // log-odds from the fixed memory weights
	prior    float64   // add plus the candidate's own log-odds; the model's prior
	supports bool      // memory supports the candidate
}

// rescore adjusts the scores of the candidates in list, for the field at index i, using what reviewers confirmed
// on this vendor's earlier documents. Values that vary per document are scored by model, or by fixed weights if
// model is nil.
//
// Values that a vendor repeats always use fixed weights: most known vendors print one plain address, so a trained
// model would treat an unusual one as an error. A candidate that differs from a confirmed value only by OCR
// confusions is also tried as that value, and marked accordingly. No candidate is removed.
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

// rulesAlwaysWrong reports whether the rules chose a value other than the confirmed one for field on all of the
// vendor's documents.
func (v *VendorMemory) rulesAlwaysWrong(field string) bool {
	return v != nil && v.Notes[field][noteMissed] > 0 && v.Notes[field][noteMissed] == v.Notes[field][noteFound]
}

// defersToRules reports whether spec is a date field that the rules mostly got right for this vendor. Remembered
// positions are then weaker evidence than the rules, because the same date appears in many places for other
// reasons.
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

// setPrior computes m.prior, the log-odds that a candidate is correct, from its rule-based score and m.add.
// missRate, in 0..1, is how often the rules were wrong for this vendor and discounts the score.
func (m *memoryEvidence) setPrior(score, missRate float64) {
	m.prior = (1-weight.Misleading*missRate)*trees.Logit(max(score, minBaseScore)) + m.add
}

// ruleMissRate returns the fraction of a vendor's documents on which the rules did not choose the confirmed value.
func ruleMissRate(notes map[string]int) float64 {
	return float64(notes[noteMissed]) / float64(max(1, notes[noteFound]))
}

// addPositionFeatures adds to m the features and log-odds of how well the position of the candidate c matches the
// positions seen on the vendor's earlier documents. maxCount is the count of the most frequent such position.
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
