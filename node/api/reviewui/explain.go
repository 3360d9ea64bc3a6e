package reviewui

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/ui"
)

// explanationView returns the view model of why field has its value, and why that is accepted or unverified. field
// must be as stored: evidence no longer accounts for a field whose checks were edited for display.
func explanationView(field doc.Field) *ui.Explanation {
	x := accept.Explain(field)
	view := &ui.Explanation{
		Name: field.Name, Kind: string(field.Type), Verified: x.Accepted && !field.Passed, Confidence: x.Confidence,
		Rule: x.Rule.Key(), Reconstructed: x.Reconstructed,
	}
	for _, c := range x.Candidates {
		view.Candidates = append(view.Candidates, ui.Candidate{By: string(c.By), Value: c.Value, Chosen: c.Chosen})
	}
	for _, f := range x.Evidence {
		if f.Superseded && f.Effect != doc.EffectContradicts {
			continue // only a failure that was resolved is of interest to a reviewer
		}
		if f.Reason == accept.Scored.Code || f.Key == "stored-accepted" {
			continue // the confidence and the rule show these
		}
		if f.Reason == accept.Derived || f.Key == "not-on-page_passed" {
			f.Effect = "" // recorded as passed checks, although they confirm nothing
		}
		view.Findings = append(view.Findings, ui.Evidence{
			Key: f.Key, Check: f.Reason, Effect: string(f.Effect), Value: f.Value,
			Threshold: f.Threshold(), NewConfidence: f.NewConfidence, Superseded: f.Superseded,
		})
	}
	return view
}
