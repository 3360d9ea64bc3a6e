package filing

import (
	"context"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/ui"
)

// heldOnPage is the number of held documents that the page lists for one filing.
const heldOnPage = 50

// heldList is the data of the template's list of held documents.
type heldList struct {
	Filing string
	HeldDocuments
	Total int
}

// addHeldLists adds the held documents of each filing to the page.
func addHeldLists(ctx context.Context, site connect.Site, systems []connect.SystemState[Filing], view *ui.SectionPage) {
	var lists []heldList
	for _, system := range systems {
		held := undecided(ctx, site, system)
		total := len(held.Documents)
		if held.Documents = held.Documents[:min(total, heldOnPage)]; total == 0 {
			continue
		}
		if view.Selected {
			addFiles(ctx, site, system, held.Documents)
		}
		lists = append(lists, heldList{system.Name, held, total})
	}
	view.Details = lists
}
