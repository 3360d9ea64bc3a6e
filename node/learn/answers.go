package learn

import (
	"slices"

	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/internal/extract/find/induction"
	"github.com/recto-edge/recto/node/doc"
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
	return r.State != doc.StateFailed && result != nil && len(result.NeedsModel) > 0 && !isReadByLayout(*result) &&
		result.Split == nil && !slices.ContainsFunc(flawedAnswer, result.HasWarning)
}

// isOnlyAnswered reports whether r teaches by a model's answer that nobody has confirmed.
func isOnlyAnswered(r doc.Record) bool { return r.Review == nil && !r.IsAgreed() && teachesByAnswer(r) }

// hasAllValues reports whether a model or a learned layout has read r, so that a missing value is absent.
func hasAllValues(r doc.Result) bool { return len(r.NeedsModel) > 0 || isReadByLayout(r) }

func isReadByLayout(r doc.Result) bool { return slices.Contains(r.Models, induction.Reader) }

// exampleInputs returns what the example of r depends on besides its fields and its review, or nil for a built-in type.
func exampleInputs(r doc.Record) []any {
	if r.Result == nil || !hasAllValues(*r.Result) && !types.ReliesOnLayouts(r.Result.Type) {
		return nil
	}
	return []any{induction.Version, r.Result.TypeRevision, hasAllValues(*r.Result), isReadByLayout(*r.Result), r.Result.Empty}
}

// learnExample returns the example of the teacher r, or nil. Values for an earlier definition of the type teach nothing,
// because they lack a new field and may have another format.
//
// Without a model's answer, an imported type learns only the values that a reviewer has entered, because a schema may demand
// another format than the printed one. Any other user-defined type learns all values of an approval.
func learnExample(r doc.Record, t doc.Type, words doc.Reading) *induction.Example {
	if r.Result == nil || r.Result.Type != t.Name || r.Result.TypeRevision != t.Revision() {
		return nil
	}
	at, _ := taughtAt(r)
	a := induction.Answer{ID: r.ID, At: at, Result: *r.Result}
	a.IsReviewed = r.Review != nil && (len(r.Review.ConfirmedValues()) > 0 || len(tablesOf(r.Result)) > 0) // and not approved in bulk
	a.IsConfirmed = a.IsReviewed || r.IsAgreed()
	switch {
	case !a.IsReviewed && (isReadByLayout(a.Result) || !hasAllValues(a.Result)): // a layout must not confirm itself
		return nil
	case hasAllValues(a.Result):
		a.Corrected = correctedFields(r, t)
	case len(t.Schema) > 0:
		a.IsPartial = true
	case types.IsCustom(t) && r.IsApproved():
		a.Unknown = unreviewedFields(r, t)
	default:
		return nil
	}
	return induction.Learn(t, words, a)
}

// correctedFields returns the single fields of r to which a reviewer has given another value than the one that was shown.
func correctedFields(r doc.Record, t doc.Type) (names []string) {
	if r.Review == nil {
		return nil
	}
	for _, s := range t.Fields {
		label := r.Review.Labels[s.Name]
		shown := slices.IndexFunc(r.Review.Read, func(p doc.Pick) bool { return p.Field == s.Name })
		if label != "" && !s.Repeated && s.Type != doc.Table && (shown < 0 || r.Review.Read[shown].Value != label) {
			names = append(names, s.Name)
		}
	}
	return names
}

// unreviewedFields returns the fields of t that the approval of r does not cover, such as those that were added later.
func unreviewedFields(r doc.Record, t doc.Type) (names []string) {
	stands := r.Review.Stands()
	for _, s := range t.Fields {
		f := r.Result.Field(s.Name)
		if _, ok := stands[s.Name]; !ok && (f == nil || !f.Accepted) {
			names = append(names, s.Name)
		}
	}
	return names
}
