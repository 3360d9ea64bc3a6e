package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Evidence from comparing the answers of two language models. Each is also a named check, which a table cell keeps.
var (
	// ModelsAgree withdraws doubts, but accepts nothing: the checks that the value has failed still withhold acceptance.
	ModelsAgree = define(Reason{Code: "models-agree", By: doc.ByModel, Effect: doc.EffectSupports, check: "models-agree",
		Text: "Two language models gave the same answer independently. That withdraws the doubt about the value, but does not confirm it."})
	ModelsDiffer = misreading("models-differ", "Two language models read different values.")
)

// settledByAgreement are the failed checks that only suspect a model of a slip, which a second model would hardly repeat.
// Arithmetic, check digits, an ambiguous notation, another value at the field's label and findings about the document are not
// among them.
var settledByAgreement = []string{
	"value-cut-off", "end-before-start",
	FoundOnPage, "passage-differs", "other-label", "accepted-differs", "shared-value", "misplaced-cell", "other-heading",
	"row-missing", "cell-missing", "clear-row-boundaries", "total-as-row", "cell-differs", "cell-shortened", "excluded-row",
}

// isSettledByAgreement reports whether the check that a value has failed no longer disputes it. passed are its other checks.
func isSettledByAgreement(passed []string, failed string) bool {
	return slices.Contains(passed, ModelsAgree.check) && slices.Contains(settledByAgreement, failed)
}

// RecordAgreement withdraws the doubts about f that the agreement of two models settles, if f has any. A value that is not
// on the page then counts as unchecked.
func RecordAgreement(f *doc.Field) {
	if IsSoleReading(*f) {
		SetInkDoubt(f, Illegible, false)
		Record(f, ModelsAgree)
	}
	isAbsentFromPage := f.Value != "" && f.Type != doc.Table && (StatusOf(*f) == doc.ValueNotOnPage || slices.Contains(f.FailedChecks, FoundOnPage))
	if isAbsentFromPage {
		Record(f, Unchecked)
	}
	if isAbsentFromPage || slices.ContainsFunc(f.FailedChecks, func(name string) bool { return slices.Contains(settledByAgreement, name) }) {
		Record(f, ModelsAgree)
	}
}

// OpenChecks returns the failed checks of f that the agreement of two models has not settled.
func OpenChecks(f doc.Field) []string {
	return slices.DeleteFunc(slices.Clone(f.FailedChecks), func(name string) bool { return isSettledByAgreement(f.Checks, name) })
}
