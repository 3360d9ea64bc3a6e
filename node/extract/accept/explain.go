package accept

import (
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
}

// Candidate is a value that a reader found for a field.
type Candidate struct {
	By         doc.EvidenceSource `json:"by"`
	Value      string             `json:"value"`
	Confidence float64            `json:"confidence"` // the reader's own
	Chosen     bool               `json:"chosen,omitempty"`
}

// Finding is an entry of evidence with its meaning.
type Finding struct {
	doc.Evidence
	// Text is the sentence of a Reason. It is empty if the entry passes, fails or withdraws a named check.
	Text string `json:"text,omitempty"`
}

// Explain returns the candidates and the evidence of f, and the rule that decided.
func Explain(f doc.Field) Explanation {
	recorded := len(f.Evidence)
	if s := (subject{field: &f, assessment: load(&f)}); len(f.Evidence) > recorded || f.DecidedBy == "" {
		s.decide()
	}
	rule, _ := findRule(f.DecidedBy)
	out := Explanation{Field: f.Name, Value: f.Value, Confidence: f.Confidence, Accepted: f.Accepted, Evidence: []Finding{}, Rule: rule}
	var a assessment
	chosen := 0
	for _, e := range f.Evidence {
		if e.Effect == doc.EffectProposes && a.yieldsTo(e) {
			chosen, out.Evidence = len(out.Candidates), out.Evidence[:0]
		}
		if e.Effect == doc.EffectProposes || e.Effect == doc.EffectSuggests {
			out.Candidates = append(out.Candidates, Candidate{By: e.By, Value: e.Value, Confidence: e.Confidence})
		}
		if r := reasonOf(e); r != nil {
			out.Evidence = append(out.Evidence, Finding{e, r.Text})
		} else if e.Effect != doc.EffectProposes {
			out.Evidence = append(out.Evidence, Finding{Evidence: e})
		}
		a.add(e)
	}
	first := out.Candidates[chosen]
	first.Chosen = true
	out.Candidates = slices.Insert(slices.Delete(out.Candidates, chosen, chosen+1), 0, first)
	for _, other := range f.Alternatives { // the runners-up of the rules
		if !slices.ContainsFunc(out.Candidates, func(c Candidate) bool { return c.Value == other.Value }) {
			by := readerOf(doc.Field{Source: other.Source})
			out.Candidates = append(out.Candidates, Candidate{By: by, Value: other.Value, Confidence: other.Confidence})
		}
	}
	return out
}
