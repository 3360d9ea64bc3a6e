package doc

import "slices"

// This file derives the route, the flags and the review reasons of a result from its holds and fields. Apart from
// migrations, no other code writes Result.Route, Result.Flags or Result.Holds.

// DeriveRoute updates the route and the flags of r after its fields or holds have changed. t is the type of the
// document, or the zero Type for a file that only contains other documents. labels holds the values that a reviewer has
// entered, and may be nil. answeredBy becomes the route if r needed a review until now, and no longer does.
func (r *Result) DeriveRoute(t Type, labels map[string]string, answeredBy Route) {
	holds, route := r.holdsAs(t, labels), r.Route
	if len(r.reviewReasons(t, holds, labels)) > 0 {
		route = RouteReview
	} else if route == "" || route == RouteReview {
		route = answeredBy
	}
	r.derive(holds, route)
}

// derive stores holds with the route and the flags that follow from them. route applies if no hold requires a review.
func (r *Result) derive(holds []ReviewHold, route Route) {
	r.Holds, r.Route, r.Inferred.Holds = append([]ReviewHold{}, holds...), route, false
	if slices.ContainsFunc(holds, func(h ReviewHold) bool { return !h.Deferred && !h.IsUnasked() }) {
		r.Route = RouteReview
	}
	r.Flags = r.ControlReasons()
}

// ControlReasons returns the payment controls that the holds of r yield, also those that a reviewer has acknowledged.
// [Result.Flags] is a copy of them for outputs, on which no decision depends.
func (r Result) ControlReasons() (reasons []ReviewReason) {
	for _, h := range r.Holds {
		if h.Code.Reason().IsControl() && !h.IsUnasked() {
			reasons = append(reasons, r.reasonFor(h))
		}
	}
	return reasons
}

// ReviewReasons returns why r needs a review before any reviewer has acted: its holds, and then its missing and
// unverified fields. t is as for DeriveRoute.
func (r Result) ReviewReasons(t Type) []ReviewReason {
	return r.reviewReasons(t, r.holdsAs(t, nil), nil)
}

// ExtractionReasons returns the reasons for review that follow from the open holds and the fields of r, which must have
// a result. t is as for [Result.DeriveRoute].
func (r Record) ExtractionReasons(t Type) []ReviewReason {
	if r.isReviewed() {
		return r.Result.reviewReasons(t, r.OpenHolds(), r.Review.Stands())
	}
	holds := r.OpenHolds()
	if r.Result.Inferred.Holds {
		if r.Result.Route != RouteReview {
			return nil
		}
		if r.Paid == nil { // otherwise the account, whose warning has been removed since, explains the route
			holds = r.openOf(r.Result.holdsAs(t, nil))
		}
	}
	return r.Result.reviewReasons(t, holds, nil)
}

// holdsAs returns the holds of r as a document of type t. Inferred holds may be incomplete, so if neither they nor a field
// explain why r was routed to review, it returns HoldUnspecified.
func (r Result) holdsAs(t Type, labels map[string]string) []ReviewHold {
	if r.Inferred.Holds && r.Route == RouteReview && len(labels) == 0 && len(r.reviewReasons(t, r.Holds, nil)) == 0 {
		return []ReviewHold{{Code: HoldUnspecified, Text: HoldUnspecified.Sentence()}}
	}
	return r.Holds
}

// reviewReasons returns the reasons for the given open holds and for the fields of r that the holds do not cover. It
// includes ReasonApprovalRequired only if no other reason applies.
func (r Result) reviewReasons(t Type, open []ReviewHold, labels map[string]string) []ReviewReason {
	var reasons []ReviewReason
	needsApproval := false
	for _, h := range open {
		switch reason := r.reasonFor(h); {
		case h.Deferred || h.IsUnasked() || slices.Contains(reasons, reason):
		case reason.Code == ReasonApprovalRequired:
			needsApproval = true
		default:
			reasons = append(reasons, reason)
		}
	}
	slices.SortStableFunc(reasons, func(a, b ReviewReason) int { return b.Code.spec().priority - a.Code.spec().priority })
	if t.Name != "" {
		ofFields := r.withAddedFields(t.ReviewReasons(r.Fields, labels), labels)
		reasons = append(reasons, slices.DeleteFunc(ofFields, func(reason ReviewReason) bool {
			return reason.Code == ReasonUnverifiedField && r.IsCovered(reason.Field, open)
		})...)
	}
	if needsApproval && len(reasons) == 0 {
		return []ReviewReason{{Code: ReasonApprovalRequired}}
	}
	return reasons
}

// reasonFor returns the review reason that the hold h of r yields.
func (r Result) reasonFor(h ReviewHold) ReviewReason {
	reason := ReviewReason{Code: h.Code.Reason()}
	if evidence := reason.Code.spec().evidence; evidence != nil {
		reason.Field, reason.Value = evidence(r, h)
	}
	return reason
}

// IsCovered reports whether the named field is unverified only because of one of the given holds, or of an unasked
// payment question. A field is not covered if it fails a check, or if a language model has read another value or none.
func (r Result) IsCovered(field string, holds []ReviewHold) bool {
	isDisputed := func(e Evidence) bool {
		return e.By == ByModel && e.Effect != EffectSupports
	}
	hasOwnDoubt := func(f Field) bool {
		return f.Name == field && (len(f.FailedChecks) > 0 || slices.ContainsFunc(f.Evidence, isDisputed))
	}
	covers := func(h ReviewHold) bool { return slices.Contains(h.Covers, field) }
	coversUnasked := func(h ReviewHold) bool {
		return h.IsUnasked() && (covers(h) || h.Warning == WarnPayeeUnconfirmed && h.Field == field)
	}
	return (slices.ContainsFunc(holds, covers) || slices.ContainsFunc(r.Holds, coversUnasked)) &&
		!slices.ContainsFunc(r.Fields, hasOwnDoubt)
}

// OpenHolds returns the holds of r that no reviewer has cleared, including deferred holds.
func (r Record) OpenHolds() []ReviewHold {
	if r.Result == nil {
		return nil
	}
	return r.openOf(r.Result.Holds)
}

func (r Record) openOf(holds []ReviewHold) []ReviewHold {
	return slices.DeleteFunc(slices.Clone(holds), func(h ReviewHold) bool { return r.clearanceOf(h) != "" })
}

// MarkClearedHolds sets ClearedBy in the holds of r, which must have a result. It replaces the result by a copy.
func (r *Record) MarkClearedHolds() {
	result := *r.Result
	result.DescribeHolds(func(h *ReviewHold) { h.ClearedBy = r.clearanceOf(*h) })
	r.Result = &result
}

// clearanceOf returns the event that has cleared h, or "". It depends only on the decisions in r, so an
// undo opens the hold again, and reprocessing does not.
func (r Record) clearanceOf(h ReviewHold) Clearance {
	if r.PaymentUnchecked && h.IsPaymentQuestion() {
		return ClearedByPaymentsOff
	}
	spec := h.Code.spec()
	if spec.answer != nil && spec.answer(r, h) {
		return ClearedByAnswer
	}
	if !r.isReviewed() {
		return ""
	}
	if r.Result.asksForMethod(h) {
		return r.Review.clearanceOfSettlement()
	}
	if spec.clearedBy&byApproval != 0 && r.IsApproved() {
		return ClearedByApproval
	}
	if _, entered := r.Review.Labels[h.Field]; spec.clearedBy&byCorrection != 0 && entered {
		return ClearedByCorrection
	}
	if f := r.Result.Field(h.Field); h.Code == HoldModelsDiffer && f != nil && f.Type == Table && f.Source == FromPerson {
		return ClearedByCorrection // a table has no label
	}
	return ""
}

// IsApproved reports whether a reviewer has approved r as its current type.
func (r Record) IsApproved() bool { return r.isReviewed() && !r.Review.Unapproved }

// isReviewed reports whether a reviewer has corrected or approved r as its current type.
func (r Record) isReviewed() bool {
	return r.Review != nil && r.Result != nil && r.Review.Type == r.Result.Type
}
