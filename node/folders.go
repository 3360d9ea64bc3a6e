package node

import (
	"context"

	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/intake"
	"github.com/recto-edge/recto/node/sys/background"
)

// partFolder begins the names of watched folders among the parts.
const partFolder = "folder "

// startFolders watches the configured folders. One that is not there (a mount
// that is late) is named by readiness and tried again; it does not end the start.
func (n *Node) startFolders(context.Context) error {
	watchers := background.New()
	n.onStop("folders", func(context.Context) error { watchers.Stop(); return nil })
	for _, f := range n.cfg.Folder {
		part := partFolder + f.Path
		n.parts.set(part, partStarting, "")
		watchers.Retry(func(ctx context.Context) error {
			folder, err := intake.NewFolder(n.folderConfig(f), documents{n})
			if n.parts.check(part, err); err != nil {
				return err
			}
			folder.Run(ctx)
			return nil
		}, func(err error) {
			n.log.Warn("cannot watch folder; retrying in a second", "folder", f.Path, "error", err)
		})
	}
	return nil
}

// outcomes are how a folder hears what became of its files.
type outcomes struct {
	documents
	events
}

func (n *Node) folderConfig(f config.Folder) intake.FolderConfig {
	c := intake.FolderConfig{
		Dir: f.Path, Type: f.Type, SubType: n.types.Has, Quiet: f.Quiet, Delete: f.Delete, NoEvents: f.Polling,
		Logger: n.log.With("component", "folder"), Outcomes: outcomes{documents{n}, events{n}},
		Report: func(trouble string) {
			state := partOK
			if trouble != "" { // the rest of the folder is read all the same
				state = partBehind
			}
			n.parts.set(partFolder+f.Path, state, trouble)
		},
	}
	if f.Batch {
		c.Priority = doc.Batch
	}
	return c
}
