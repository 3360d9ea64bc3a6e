package result

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
)

// ReviewReasons returns the reasons for review that follow from the result of r, which has the type t. It returns none
// only if r, once finished, is accepted, has no verdict, or is to be reviewed afterwards. The reasons that depend on
// other documents, such as a duplicate, are not its concern.
//
// An approval ends every reason that no hold, failed rule or missing answer causes, so no finding keeps a document for ever.
func ReviewReasons(t doc.Type, r doc.Record) []doc.ReviewReason {
	var reasons []doc.ReviewReason
	if r.Review != nil || r.Result.Route == doc.RouteReview {
		reasons = r.ExtractionReasons(t)
	}
	r.State = doc.StateDone // of a copy that is never stored
	_, e := build([]doc.Type{t}, r, false)
	return withFindings(reasons, t, r, e)
}

// withFindings returns reasons, those of the holds and the required fields of r, with the reasons for which e is not
// accepted.
func withFindings(reasons []doc.ReviewReason, t doc.Type, r doc.Record, e doc.Extraction) []doc.ReviewReason {
	if e.Verdict == "" || e.Verdict == doc.VerdictAccepted {
		return reasons
	}
	holds, others := r.OpenHolds(), []doc.ReviewReason{}
	reasons = append(ruleReasons(r), reasons...)
	for _, finding := range slices.Concat(e.Problems, e.Doubts) {
		switch reason := reasonFor(t, finding); {
		case isHold(finding, holds), finding.Code == string(doc.HoldRuleFailed), slices.Contains(reasons, reason):
		case reason.Code == doc.ReasonWarning && reason.Field == "":
			others = append(others, reason)
		case reason.Code != doc.ReasonUnverifiedField || !isAsked(reason.Field, *r.Result, holds):
			reasons = append(reasons, reason)
		}
	}
	if payment.MixesCurrencies(r.Result) {
		reasons = append(reasons, doc.ReviewReason{Code: doc.ReasonWarning, Field: totals.FieldDue, Value: mixedCurrenciesText})
	}
	isRoutine := func(reason doc.ReviewReason) bool { return reason.Code == doc.ReasonApprovalRequired }
	specific := slices.DeleteFunc(slices.Clone(reasons), isRoutine)
	switch {
	case len(specific) > 0: // the reviewer opens the document anyway, and sees the others as remarks
		return specific
	case len(others) > 0:
		return slices.Compact(others)
	}
	return reasons
}

// reasonFor returns the review reason that asks about finding.
func reasonFor(t doc.Type, finding doc.ExtractionProblem) doc.ReviewReason {
	field := fieldAt(t, finding.Pointer)
	isOwnValue := field != "" && pointerOf(t, field) == finding.Pointer
	switch reason := finding.Reason(); {
	case finding.Code == doc.ProblemEmpty: // it concerns all fields
		return doc.ReviewReason{Code: reason}
	case reason == doc.ReasonMissingField && isOwnValue, reason == doc.ReasonUnverifiedField && field != "":
		return doc.ReviewReason{Code: reason, Field: field}
	case reason != doc.ReasonUnverifiedField && finding.IsAboutValue(): // the value breaks the schema
		return doc.ReviewReason{Code: doc.ReasonWarning, Field: field, Value: invalidDataText}
	}
	return doc.ReviewReason{Code: doc.ReasonWarning, Value: finding.Message}
}

// isHold reports whether finding repeats one of holds, which has a reason of its own or is deferred.
func isHold(finding doc.ExtractionProblem, holds []doc.ReviewHold) bool {
	return finding.Code == doc.ProblemMixed || slices.ContainsFunc(holds, func(h doc.ReviewHold) bool {
		return finding.Code == string(h.Code) || finding.Code == string(h.Warning)
	})
}

// isAsked reports whether one of holds already asks about the named field of r.
func isAsked(field string, r doc.Result, holds []doc.ReviewHold) bool {
	return r.IsCovered(field, holds) || slices.ContainsFunc(holds, func(h doc.ReviewHold) bool { return h.Field == field })
}

// pointerOf returns the JSON pointer of the named field in the data of a document of type t.
func pointerOf(t doc.Type, field string) string {
	if spec, _ := t.Field(field); len(t.Schema) > 0 {
		return spec.Pointer
	}
	return "/" + field
}

// fieldAt returns the name of the field that holds the value at pointer in the data of a document of type t, or "".
func fieldAt(t doc.Type, pointer string) (name string) {
	if len(t.Schema) == 0 {
		name, _, _ = strings.Cut(strings.TrimPrefix(pointer, "/"), "/")
		return name
	}
	longest := -1
	for _, spec := range t.Fields {
		isImported := spec.Pointer != "" || pointer != "" && (spec.Type == doc.Table || spec.Repeated) // the top level may be a list
		if isImported && len(spec.Pointer) > longest && strings.HasPrefix(pointer+"/", spec.Pointer+"/") {
			name, longest = spec.Name, len(spec.Pointer)
		}
	}
	return name
}
