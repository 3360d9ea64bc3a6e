package accept

import (
	"reflect"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Explanation shows how the evidence of a field led to its value and to the decision about it.
type Explanation struct {
	Field      string      `json:"field"`
	Value      string      `json:"value"`
	Confidence float64     `json:"confidence"`
	Accepted   bool        `json:"accepted"`
	Candidates []Candidate `json:"candidates"` // the chosen value first
	Evidence   []Finding   `json:"evidence"`   // about the chosen value, in chronological order
	Rule       Rule        `json:"rule"`
	// Reconstructed reports that the value was stored without evidence, as table cells are. The explanation then
	// rests on the stored checks and outcome.
	Reconstructed bool `json:"reconstructed,omitempty"`
}

// Candidate is a value that a reader found for a field.
type Candidate struct {
	By         doc.EvidenceSource `json:"by"`
	Value      string             `json:"value"`
	Confidence float64            `json:"confidence"` // the reader's own; 0 for a reviewer
	Chosen     bool               `json:"chosen,omitempty"`
}

// Finding is an entry of evidence with its meaning.
type Finding struct {
	doc.Evidence
	Text string `json:"text"`
	// Key is the key of Text in Sentences.
	Key string `json:"-"`
	// NewConfidence is the confidence of the value after this entry, or 0 if the entry did not change it.
	NewConfidence float64 `json:"new_confidence,omitempty"`
	// Superseded reports that later evidence has withdrawn or replaced the entry.
	Superseded bool `json:"superseded,omitempty"`
}

// Threshold returns the confidence that the entry requires for acceptance, or 0 if the entry is no threshold.
func (f Finding) Threshold() float64 {
	if reasonOf(f.Evidence) == Threshold {
		return f.Confidence
	}
	return 0
}

// Explain returns the candidates and the evidence of f, and the rule that decided. It never contradicts f.Accepted.
func Explain(f doc.Field) Explanation {
	recorded, accepted := len(f.Evidence), f.Accepted
	s := subject{field: &f, assessment: load(&f)}
	reconstructed := len(f.Evidence) > recorded
	if reconstructed || f.DecidedBy == "" {
		if s.decide(); f.Accepted && !accepted { // the policy would accept a value that was stored as unverified
			Record(&f, storedUnverified)
			s.assessment = load(&f)
			s.decide()
		}
	}
	rule, _ := findRule(f.DecidedBy)
	return Explanation{
		Field: f.Name, Value: f.Value, Confidence: f.Confidence, Accepted: f.Accepted,
		Candidates: listCandidates(f), Evidence: listFindings(f.Evidence), Rule: rule, Reconstructed: reconstructed,
	}
}

// ExplainCell is like Explain for a cell of table, which is one of the fields fs of a document of type t. A cell is
// stored without its rule, so ExplainCell applies the policy again, and names the rule if it has the stored outcome.
func ExplainCell(t doc.Type, fs []doc.Field, table, cell doc.Field) Explanation {
	stored := Explain(cell)
	if cell.Passed || stored.Rule.Code == "reviewed" {
		return stored
	}
	var amounts []string
	for _, f := range fs {
		if f.Type == doc.Money && f.Accepted {
			amounts = append(amounts, f.Value)
		}
	}
	parent, again := subject{field: &table, assessment: load(&table)}, Reconsider(cell)
	if cell.Accepted && parent.has(TableReviewed) {
		Record(&again, TableReviewed)
	}
	s := subject{field: &again, assessment: load(&again), automatic: len(t.Needed) > 0, table: &parent}
	if columns := table.ColumnsAddingUpTo(amounts); s.automatic {
		s.addsUp = slices.Contains(columns, cell.Name)
		s.isFactor = slices.ContainsFunc(table.Rows, func(row []doc.Field) bool {
			return isConfirmedFactor(cell, row, columns) && slices.ContainsFunc(row, func(f doc.Field) bool { return reflect.DeepEqual(f, cell) })
		})
	}
	if s.decide(); again.Accepted != cell.Accepted {
		return stored
	}
	out := Explain(again)
	out.Reconstructed = true
	return out
}

// listCandidates returns the values that readers found for f, which has evidence. The chosen value is first.
func listCandidates(f doc.Field) []Candidate {
	var a assessment
	out := make([]Candidate, 1)
	for _, e := range f.Evidence {
		c := Candidate{By: e.By, Value: e.Value, Confidence: e.Confidence}
		if e.Effect == doc.EffectProposes && a.yieldsTo(e) {
			out[0] = c
		}
		if e.Effect == doc.EffectProposes || e.Effect == doc.EffectSuggests {
			out = append(out, c)
		}
		a.add(e)
	}
	out[0].Chosen = true
	var unique []Candidate
	for _, c := range out {
		if !slices.ContainsFunc(unique, func(u Candidate) bool { return u.By == c.By && u.Value == c.Value }) {
			unique = append(unique, c)
		}
	}
	for _, other := range f.Alternatives { // the runners-up of the rules
		if !slices.ContainsFunc(unique, func(c Candidate) bool { return c.Value == other.Value }) {
			by := readerOf(doc.Field{Source: other.Source})
			unique = append(unique, Candidate{By: by, Value: other.Value, Confidence: other.Confidence})
		}
	}
	return unique
}

// listFindings returns the entries of evidence that concern the chosen value.
func listFindings(evidence []doc.Evidence) []Finding {
	var a assessment
	out := []Finding{}
	for i, e := range evidence {
		before, chosen := a.confidence, a.yieldsTo(e)
		if a.add(e); e.Effect == doc.EffectProposes {
			if chosen {
				out = out[:0]
			}
			continue
		}
		finding := Finding{Evidence: e}
		finding.Key, finding.Text = describeEvidence(e)
		if reasonOf(e) == Recalibrated && i > 0 && evidence[i-1].Reason == storedMethod { // the cause was not stored
			finding.Key, finding.Text = "stored_adjusted", checkSentences["stored_adjusted"]
		}
		if a.confidence != before {
			finding.NewConfidence = a.confidence
		}
		out = append(out, finding)
	}
	for i, f := range out {
		repeated := slices.ContainsFunc(out[i+1:], func(later Finding) bool {
			return later.Reason == f.Reason && later.Effect == f.Effect && later.Value == f.Value
		})
		out[i].Superseded = repeated || !a.counts(f.Evidence)
	}
	return out
}

// counts reports whether e, which is part of the assessment, still bears on the value.
func (a *assessment) counts(e doc.Evidence) bool {
	switch r := reasonOf(e); {
	case e.Effect == doc.EffectSuggests || e.Effect == doc.EffectWithdraws:
		return true
	case r != nil:
		return a.has(r) && (r.check != Proven || a.hasCheck(Proven))
	case e.Effect == doc.EffectContradicts:
		return slices.Contains(a.failed, e.Reason)
	}
	return a.hasCheck(e.Reason)
}
