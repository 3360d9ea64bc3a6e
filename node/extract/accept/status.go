package accept

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// Evidence that limits the status of a value in a user-defined type.
var (
	GuessedLabel = define(Reason{Code: "guessed-label", By: doc.ByRules, Effect: doc.EffectDoubts,
		Text: "The printed label only resembles the name of the field."})
	ModelTaught = define(Reason{Code: "model-taught", By: doc.ByTemplate, Effect: doc.EffectSupports,
		Text: "The value was read as a language model read it on earlier documents in this layout. Nobody has confirmed those."})
)

// StatusOf returns the status of f, which is a field, a table cell or a part of a structured value.
func StatusOf(f doc.Field) doc.ValueStatus {
	a := load(&f)
	switch {
	case f.Accepted:
		return doc.ValueConfirmed
	case len(f.FailedChecks) > 0 || slices.ContainsFunc([]*Reason{ModelDisputes, ModelFindsNone}, a.has):
		return doc.ValueDisputed
	case a.has(GuessedLabel):
		return doc.ValueGuessed
	case a.hasCheck(Derived):
		return doc.ValueDerived
	case f.Box != nil || isExact(f.Source):
		return doc.ValuePrinted
	}
	return doc.ValueNotOnPage
}
