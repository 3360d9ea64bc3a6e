package reviewui

import (
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/ui"
)

// useDisplayNames replaces the sign-in names of the colleagues that the review screen mentions with their display names.
func useDisplayNames(r *api.Request, view *ui.Review) {
	view.Holder, view.NoteBy = r.UserDisplayName(view.Holder), r.UserDisplayName(view.NoteBy)
	for i, name := range view.Looks {
		view.Looks[i] = r.UserDisplayName(name)
	}
	for i, finding := range view.Findings {
		view.Findings[i].By = r.UserDisplayName(finding.By)
	}
}
