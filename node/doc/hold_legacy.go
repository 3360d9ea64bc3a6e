package doc

// This file derives the holds of a result that Recto 0.10.0 or earlier wrote: a stored record, a record that such a
// node has rewritten in a mixed cluster, or the response of such a remote worker.

// predatesHolds reports whether r has a route, but no list of holds. A result that is being built has neither.
func (r Result) predatesHolds() bool { return r.Holds == nil && r.Route != "" }

// legacyHolds returns the holds that the route, the flags and the warnings of r imply. Warnings count only if r was
// routed to review, so a finished document stays finished.
func legacyHolds(r Result) []ReviewHold {
	var holds []ReviewHold
	for _, flag := range r.Flags {
		code := HoldCode(flag.Code)
		holds = append(holds, ReviewHold{Code: code, Quote: flag.Value, Text: code.Sentence()})
	}
	if r.Route != RouteReview {
		return holds
	}
	holds = append(holds, holdsOf(r.AllWarnings())...)
	if r.Split != nil && len(r.Split.Documents) == 0 && len(r.Split.Proposed) > 0 &&
		!r.HasWarning(WarnPossibleSplit) && !r.HasWarning(WarnLLMSplit) {
		holds = append(holds, ReviewHold{Code: HoldPossibleSplit, Page: r.Split.Proposed[0].Page, Text: HoldPossibleSplit.Sentence()})
	}
	return holds
}

// holdsAs is like AllHolds for a document of type t. If an earlier release routed r to review, and neither a hold nor a
// field explains why, it returns HoldUnspecified.
func (r Result) holdsAs(t Type, labels map[string]string) []ReviewHold {
	holds := r.AllHolds()
	if r.predatesHolds() && r.Route == RouteReview && len(labels) == 0 && len(r.reviewReasons(t, holds, nil)) == 0 {
		return []ReviewHold{{Code: HoldUnspecified, Text: HoldUnspecified.Sentence()}}
	}
	return holds
}
