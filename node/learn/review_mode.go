package learn

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// maxLayoutPrecision is the accuracy target that confirmed layouts can no longer meet.
const maxLayoutPrecision = 0.99

// ReviewMode returns the review mode in force for the type t. If the stored setting cannot be read, every document is
// reviewed.
func (l *Learner) ReviewMode(t doc.Type) doc.ReviewMode {
	targets, _, err := l.storedTargets().At(t.Name).Get()
	if err != nil {
		return doc.ReviewAll
	}
	return modeInForce(t, targets)
}

// PreviewTargets returns the accuracy targets and the review mode that would be in force for t after
// PutTargets(t, request). An empty request changes nothing. t need not be stored. Errors: Invalid.
func (l *Learner) PreviewTargets(t doc.Type, request doc.Targets) (doc.Targets, error) {
	targets := l.targetsOf(t.Name)
	if request.Review == "" && request.Default == (doc.Target{}) && request.Fields == nil {
		targets.Review = l.ReviewMode(t)
		return targets, nil
	}
	targets, err := mergeTargets(t, targets, request)
	targets.Review = modeInForce(t, targets)
	return targets, err
}

// modeInForce returns the review mode that follows from the stored targets of t.
func modeInForce(t doc.Type, targets doc.Targets) doc.ReviewMode {
	switch {
	case targets.Review == "" && exceedsLayouts(t, targets):
		return doc.ReviewAll
	case targets.Review == "":
		return doc.ReviewUncertain
	case !slices.Contains(types.ReviewModes(t), targets.Review): // the type was replaced, or the mode is unknown
		return doc.ReviewAll
	}
	return targets.Review
}

// exceedsLayouts reports whether t relies on confirmed layouts, and a required field has an accuracy target that
// layouts cannot meet.
func exceedsLayouts(t doc.Type, targets doc.Targets) bool {
	return types.ReliesOnLayouts(t.Name) && slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool {
		return t.RequiresVerified(f.Name) && cmp.Or(targets.Fields[f.Name], targets.Default).Precision >= maxLayoutPrecision
	})
}

// mergeTargets returns what to store for the type t, given the stored targets and a request. A request that raises a
// target beyond what layouts can meet, and names no mode, withdraws the chosen mode, so that every document is reviewed.
// Errors: Invalid.
func mergeTargets(t doc.Type, stored, request doc.Targets) (doc.Targets, error) {
	switch mode := request.Review; {
	case mode == "":
		if stored.Review == doc.ReviewAll || exceedsLayouts(t, stored) || !exceedsLayouts(t, request) {
			request.Review = stored.Review
		}
	case (mode == doc.ReviewAfterwards || mode == doc.ReviewNever) && !slices.Contains(types.ReviewModes(t), mode):
		return request, doc.Errorf(doc.Invalid, "cannot deliver documents of the built-in type %s before their review: choose all or uncertain", t.Name)
	case !slices.Contains(types.ReviewModes(t), mode):
		return request, doc.Errorf(doc.Invalid, "there is no review setting %q: choose all, uncertain, afterwards or never", mode)
	case request.Default == doc.Target{} && request.Fields == nil:
		stored.Review = mode
		return stored, nil
	}
	return request, validateTargets(t, request)
}
