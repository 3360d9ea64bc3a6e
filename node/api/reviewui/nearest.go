package reviewui

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/ui"
)

// offerEntries adds the nearest entries of reference lists to the values that are unknown keys, and to the first rule
// that each key fails, so that the reviewer sees them before overruling it.
func offerEntries(view *ui.Review, rec doc.Record, suggestions []reflist.Suggestion) {
	failures := rec.OpenRuleFailures()
	for _, s := range suggestions {
		i := slices.IndexFunc(view.RuleFailures, func(shown ui.RuleFailure) bool {
			return slices.ContainsFunc(failures, func(f doc.RuleFailure) bool { return f.ID == shown.ID && f.List == s.List && f.KeyField == s.Field })
		})
		if i >= 0 && len(s.Rows) > 0 {
			view.RuleFailures[i].Nearest = append(view.RuleFailures[i].Nearest, s)
		}
	}
	offer := func(values []ui.Value) {
		for i := range values {
			for _, s := range suggestions {
				if s.Field == values[i].Name && len(s.Rows) > 0 {
					values[i].Nearest = append(values[i].Nearest, s)
				}
			}
		}
	}
	offer(view.Check)
	for _, group := range view.Groups {
		offer(group.Values)
	}
}
