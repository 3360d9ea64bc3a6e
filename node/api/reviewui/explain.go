package reviewui

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/ui"
)

// partialLayoutChecks are the keys of findings that compare one value with earlier documents. The verdict on the whole
// layout includes them, and they seem to contradict a negative verdict.
var partialLayoutChecks = []string{"vendor_passed", "template_passed", "same-form_passed"}

// isLayoutVerdict reports whether f states how the document compares with the confirmed documents in its layout.
func isLayoutVerdict(f accept.Finding) bool { return strings.HasPrefix(f.Key, "layout-") }

// explanationView returns the view model of why field has its value, and why that is accepted or unverified. field
// must be as stored: evidence no longer accounts for a field whose checks were edited for display.
func explanationView(docType doc.Type, field doc.Field) *ui.Explanation {
	x, approved := accept.Explain(field), accept.Has(field, accept.Shown)
	view := &ui.Explanation{
		Name: field.Name, Kind: string(field.Type), Verified: field.IsVerified(), Confidence: x.Confidence,
		Rule: x.Rule.Key(), Reconstructed: x.Reconstructed, Approved: approved,
	}
	if missing := accept.ExplainMissing(docType, field, types.ReliesOnLayouts(docType.Name)); missing != nil {
		view.Rule = missing.Key
	}
	if !x.Accepted && isSettledByModels(field) {
		view.Rule = accept.ModelsAgree.Code
	}
	for _, c := range x.Candidates {
		view.Candidates = append(view.Candidates, ui.Candidate{By: string(c.By), Value: c.Value, Chosen: c.Chosen})
	}
	hasLayoutVerdict := slices.ContainsFunc(x.Evidence, func(f accept.Finding) bool { return !f.Superseded && isLayoutVerdict(f) })
	for _, f := range x.Evidence {
		if f.Reason == view.Rule && f.Reason == accept.ModelsAgree.Code {
			continue // the rule has the same sentence
		}
		if hasLayoutVerdict && slices.Contains(partialLayoutChecks, f.Key) || approved && (isLayoutVerdict(f) || f.By == doc.ByReviewer) {
			continue // a later finding has settled the question
		}
		if f.Superseded && f.Effect != doc.EffectContradicts {
			continue // only a failure that was resolved is of interest to a reviewer
		}
		if f.Reason == accept.Scored.Code || f.Key == "stored-accepted" {
			continue // the confidence and the rule show these
		}
		if f.Effect == doc.EffectContradicts && slices.Contains(field.FailedChecks, f.Reason) && !slices.Contains(accept.OpenChecks(field), f.Reason) {
			f.Superseded = true // by the agreement of two models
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

// unverifiedReason returns the reason to show for an unverified value that failed no check: the evidence that it lacks, or
// else the latest objection to it.
func unverifiedReason(x *ui.Explanation) ui.ReviewReason {
	if x.Rule == accept.ModelsAgree.Code {
		return ui.ReviewReason{Key: "evidence", About: x.Rule}
	}
	if kind, ok := strings.CutPrefix(x.Rule, "missing_"); ok {
		return ui.ReviewReason{Key: "unverified_" + kind}
	}
	for _, f := range slices.Backward(x.Findings) {
		if f.Effect == string(doc.EffectDoubts) {
			return ui.ReviewReason{Key: "evidence", About: f.Key}
		}
	}
	return ui.ReviewReason{Key: "unverified_other"}
}
