package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// IsConfirmedByPage reports whether an exact source states the value of f, or a cross-check on the page confirms it.
// What reviewers, templates and the supplier list contribute does not count.
func IsConfirmedByPage(f doc.Field) bool {
	a := load(&f)
	if len(a.failed) > 0 {
		return false
	}
	return isExact(f.Source) && a.confidence >= MinExactConfidence || slices.ContainsFunc(a.reasons, func(code string) bool {
		r := reasonsByCode[code]
		return r.By == doc.ByCheck && r.check == Proven && a.hasCheck(Proven)
	})
}

// DependsOnTemplate reports whether a template supplied the value of f, or f would not be accepted without the
// evidence from the supplier's confirmed documents. t is the type of the document.
func DependsOnTemplate(t doc.Type, f doc.Field) bool {
	if a := load(&f); a.reader == doc.ByTemplate {
		return true
	}
	others := slices.DeleteFunc(slices.Clone(f.Evidence), func(e doc.Evidence) bool { return e.By == doc.ByTemplate })
	if !f.Accepted || len(others) == len(f.Evidence) {
		return false
	}
	s := subject{field: &f, assessment: assess(others), automatic: len(t.Needed) > 0}
	s.decide()
	return !f.Accepted
}

// DependsOnThreshold reports whether f is accepted only for its confidence. A review that left f unchecked does not
// change that.
func DependsOnThreshold(f doc.Field) bool {
	if a := load(&f); !f.Accepted || !a.has(Threshold) {
		return false
	}
	others := slices.DeleteFunc(slices.Clone(f.Evidence), func(e doc.Evidence) bool {
		return e.Reason == Threshold.Code || e.Reason == Kept.Code
	})
	s := subject{field: &f, assessment: assess(others), automatic: true}
	s.decide()
	return !f.Accepted
}

// IsContested reports whether f has failed a check, or has a doubt other than the ignored ones.
func IsContested(f doc.Field, ignored ...*Reason) bool {
	a := load(&f)
	return len(a.failed) > 0 || a.hasDoubt(ignored...)
}

// WithUndoneReview returns a copy of result, a document of type t, in which the values that depend on an undone
// review are unverified. It returns nil if there are none.
func WithUndoneReview(t doc.Type, result doc.Result, depends func(doc.Field) bool) *doc.Result {
	if !slices.ContainsFunc(result.Fields, depends) {
		return nil
	}
	fs := slices.Clone(result.Fields)
	for i := range fs {
		if depends(fs[i]) {
			Record(&fs[i], ReviewUndone)
		}
	}
	result.Fields = Decide(t, fs)
	result.DeriveRoute(t, nil, result.Route)
	return &result
}
