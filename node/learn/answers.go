package learn

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/internal/induction"
)

// A language model's answer about a document of a user's type teaches an example of its layout, whether the document then
// waits or finishes. It teaches nothing else: no template sample, vendor memory, label, calibration or model. A review
// replaces the example by a confirmed one, and reopening, rejecting or erasing the document ends it.

// maxRememberedAnswers is like maxRemembered for the documents that only a model has read.
const maxRememberedAnswers = 1000

// flawedAnswer lists the warnings by which an answer may be incomplete, or about another kind of document.
var flawedAnswer = []doc.WarningCode{
	doc.WarnLLMFailed, doc.WarnLLMPagesUnread, doc.WarnLLMPageLimit, doc.WarnLLMValueInvalid, doc.WarnLLMOtherKind, doc.WarnTypeSuggested,
}

// teachesByAnswer reports whether a model has read all of r, and has answered something that the layout did not reproduce.
func teachesByAnswer(r doc.Record) bool {
	result := r.Result
	return r.State != doc.StateFailed && result != nil && len(result.NeedsModel) > 0 && !slices.Contains(result.Models, induction.Reader) &&
		result.Split == nil && !slices.ContainsFunc(flawedAnswer, result.HasWarning)
}

// isOnlyAnswered reports whether r teaches by a model's answer that nobody has confirmed.
func isOnlyAnswered(r doc.Record) bool { return r.Review == nil && !r.IsAgreed() && teachesByAnswer(r) }

// hasAllValues reports whether a model or a learned layout has read r, so that a missing value is absent.
func hasAllValues(r doc.Result) bool {
	return len(r.NeedsModel) > 0 || slices.Contains(r.Models, induction.Reader)
}

// exampleInputs returns what the example of r depends on besides its fields and its review, or nil for a built-in type.
func exampleInputs(r doc.Record) []any {
	if r.Result == nil || !hasAllValues(*r.Result) && !types.ReliesOnLayouts(r.Result.Type) {
		return nil
	}
	return []any{induction.Version, hasAllValues(*r.Result), r.Result.Empty}
}

// learnExample returns the example of the teacher r, or nil. Without a model's answer, only the values that a reviewer has
// entered for an imported type are learned, because a schema may demand another format than the printed one.
func learnExample(r doc.Record, t doc.Type, words doc.Reading) *induction.Example {
	if r.Result == nil || r.Result.Type != t.Name || !hasAllValues(*r.Result) && (len(t.Schema) == 0 || r.Review == nil) {
		return nil
	}
	at, _ := taughtAt(r)
	isReviewed := r.Review != nil && (len(r.Review.ConfirmedValues()) > 0 || len(tablesOf(r.Result)) > 0) // and not approved in bulk
	return induction.Learn(t, words, induction.Answer{
		ID: r.ID, At: at, Result: *r.Result, IsConfirmed: isReviewed || r.IsAgreed(), IsPartial: !hasAllValues(*r.Result),
	})
}
