package learn

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// optionalLastPage returns the habit of the hold about the last page of r, if a reviewer has approved r and stated that
// the page is not needed. Otherwise it returns "".
func optionalLastPage(r doc.Record) string {
	if !r.IsApproved() || !r.Review.LastPageNotNeeded {
		return ""
	}
	hold, _ := r.Result.LastPageHold()
	return hold.Habit
}

// restorePageHolds returns result, or a copy with the holds about missing pages whose dismissal has ended since memory
// was last rebuilt.
func (l *Learner) restorePageHolds(result *doc.Result) *doc.Result {
	hasEnded := func(d doc.DismissedHold) bool {
		if d.Hold.Warning != doc.WarnPagesMissing && d.Hold.Warning != doc.WarnStatementPagesMissing || len(d.Templates) == 0 {
			return false
		}
		s := l.templatesOf(result.Type).Find(strings.TrimPrefix(d.Templates[0], template.ModelPrefix))
		if s == nil {
			return false
		}
		source, ok := l.cfg.Documents.Known(doc.ID(s.ID))
		_, teaches := taughtAt(source)
		return ok && (!teaches || optionalLastPage(source) == "")
	}
	restored := *result
	restored.DismissedHolds = nil
	for _, d := range result.DismissedHolds {
		if !hasEnded(d) {
			restored.DismissedHolds = append(restored.DismissedHolds, d)
			continue
		}
		restored.AddWarnings(doc.Warning{Code: d.Hold.Warning, Text: d.Hold.Text, Params: d.Params})
		restored.DescribeHolds(func(h *doc.ReviewHold) {
			if h.Warning == d.Hold.Warning {
				*h = d.Hold
			}
		})
	}
	if len(restored.DismissedHolds) == len(result.DismissedHolds) {
		return result
	}
	return &restored
}
