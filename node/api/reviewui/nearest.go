package reviewui

import (
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/ui"
)

// offerEntries adds the nearest entries of reference lists to the values that are unknown keys.
func offerEntries(view *ui.Review, suggestions []reflist.Suggestion) {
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
