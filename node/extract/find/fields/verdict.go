package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/learned/induction"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/rules/validate"
)

// This file turns the doubts of the confirmed examples into holds and unverified values. It compares nothing itself.

// minExamples is the number of confirmed documents that show what may vary in a layout.
const minExamples = 2

// layoutHolds returns a hold for each change from the confirmed documents, given the extracted fields fs.
func (r *reader) layoutHolds(t doc.Type, fs []doc.Field) (holds []doc.ReviewHold) {
	for _, change := range r.changes {
		holds = append(holds, change.Hold())
	}
	if r.examples.Examples < minExamples {
		return holds
	}
	for _, d := range r.examples.Doubts {
		h, isHeld := r.holdOf(t, d, validate.HasField(fs, d.Field))
		if isHeld && !slices.ContainsFunc(holds, func(other doc.ReviewHold) bool { return covers(other, h) }) {
			holds = append(holds, h)
		}
	}
	return holds
}

// holdOf returns the hold for d, and reports whether d needs one. Any other doubt leaves a value unverified.
func (r *reader) holdOf(t doc.Type, d induction.Doubt, hasValue bool) (doc.ReviewHold, bool) {
	h, isChange := d.Hold()
	if d.Field == "" {
		return h, isChange
	}
	if isChange && h.Code != doc.HoldMissingValue {
		return h, t.RequiresVerified(d.Field) || lesson.ReadsByExamples(t)
	}
	isUntaught := d.Reason == induction.ReasonFewExamples && r.examples.Values[d.Field].State == induction.Unread
	hasOwnHold := d.Reason == induction.ReasonNewText && r.examples.HasGeneralDoubt()
	h.Code = doc.HoldMissingValue
	return h, !hasValue && !isUntaught && !hasOwnHold && t.RequiresVerified(d.Field)
}

// covers reports whether a review of the hold h also answers other, which concerns no field.
func covers(h, other doc.ReviewHold) bool {
	if other.Field != "" || h.Code.IsDeferrable() {
		return false
	}
	if h.Box == nil || other.Box == nil {
		return h.Code == other.Code
	}
	return h.Page == other.Page && h.Box.Overlaps(*other.Box)
}

// recordVerdict records on the values in fs whether the examples confirm them. Only the values that automatic approval
// requires are confirmed.
func (r *reader) recordVerdict(t doc.Type, fs []doc.Field, holds []doc.ReviewHold) {
	if !types.ReliesOnLayouts(t.Name) {
		return
	}
	for _, spec := range t.Fields {
		reason, quote := r.verdictOn(spec, induction.ValuesOf(doc.Result{Fields: fs}, spec), holds)
		if reason == accept.LayoutConfirmed && !t.RequiresVerified(spec.Name) {
			continue
		}
		for i := range fs {
			if fs[i].Name != spec.Name {
				continue
			}
			accept.RecordValue(&fs[i], reason, quote, 0)
			if reason == accept.LayoutConfirmed {
				accept.ForCells(&fs[i], func(cell *doc.Field) { accept.Record(cell, reason) })
			} else if reason == accept.LayoutDiffers && lesson.ReadsByExamples(t) {
				accept.Withdraw(&fs[i], accept.Proven)
			}
		}
	}
}

// listWitnesses returns the confirmed documents with which the document was compared, beginning with the newest
// example. Any of them may be the only one to show that a label, a sentence or a stamp is harmless.
func (r *reader) listWitnesses() []doc.ID {
	if r.examples.Values == nil {
		return nil
	}
	ids := append([]doc.ID{r.examples.Newest}, r.examples.Neighbours...)
	for _, s := range r.match.Samples {
		ids = append(ids, doc.ID(s.ID))
	}
	return ids
}

// verdictOn returns the evidence for own, the extracted values of a field, with the text that has caused a doubt.
func (r *reader) verdictOn(spec doc.FieldSpec, own []doc.Field, holds []doc.ReviewHold) (_ *accept.Reason, quote string) {
	if i := slices.IndexFunc(holds, func(h doc.ReviewHold) bool { return h.Field == spec.Name }); i >= 0 {
		return accept.LayoutDiffers, holds[i].Quote
	}
	v := r.examples.Values[spec.Name]
	isUnfamiliar := r.examples.Examples < minExamples ||
		slices.ContainsFunc(r.examples.Doubts, func(d induction.Doubt) bool { return d.Field == "" && d.Change == "" })
	isAgreed := v.State == induction.Verified && v.IsConfirmed() && HaveSameData(own, v.Fields)
	switch {
	case isUnfamiliar, len(own) == 0:
		return accept.LayoutUnconfirmed, ""
	case spec.Type == doc.IBAN, spec.Role() == doc.RoleDocumentKind: // no place vouches for these
		isAgreed = len(own) == 1 && r.match.IsUsualValue(own[0])
	case len(v.Doubts) > 0 && !slices.Contains(lacksEvidence, v.Doubts[0].Reason):
		return accept.LayoutDiffers, v.Doubts[0].Text
	}
	if !isAgreed || slices.ContainsFunc(own, hasFailedCheck) {
		return accept.LayoutUnconfirmed, ""
	}
	return accept.LayoutConfirmed, ""
}

// lacksEvidence lists the doubts that do not speak against a value. A cross-check on the page may still confirm that
// value, as it may in an unknown layout.
var lacksEvidence = []induction.Reason{induction.ReasonFewExamples, induction.ReasonNotPrinted, induction.ReasonIllegible}

// mapHoldsToOriginal moves holds to their places on the pages as they were before transform, and returns holds.
func mapHoldsToOriginal(holds []doc.ReviewHold, transform layout.Transform) []doc.ReviewHold {
	for i, h := range holds {
		if h.Box != nil {
			holds[i].Box = new(transform.ToOriginal(doc.Place{Page: h.Page, Box: *h.Box}).Box)
		}
		if a := h.Area; a != nil {
			holds[i].Area = &doc.TextArea{ID: a.ID, Page: a.Page, Box: transform.ToOriginal(doc.Place{Page: a.Page, Box: a.Box}).Box}
		}
	}
	return holds
}

// hasFailedCheck reports whether f or one of its cells failed a check.
func hasFailedCheck(f doc.Field) bool {
	return len(f.FailedChecks) > 0 || slices.ContainsFunc(slices.Concat(f.Rows...), hasFailedCheck)
}
