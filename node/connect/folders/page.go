package folders

import (
	"context"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/ui"
)

// addConfiguredFolders adds the folders of the nodes' configuration files and flags to the page.
func addConfiguredFolders(_ context.Context, site connect.Site, _ []connect.SystemState[Folder], view *ui.SectionPage) {
	for _, c := range site.How() {
		if c.Kind == doc.KindFolder {
			view.Configured = append(view.Configured, api.ConnectionView(c))
		}
	}
}
