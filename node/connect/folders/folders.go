// Package folders imports documents from the watched folders that admins add while Recto runs.
//
// The cluster's leader watches these folders, so each must be mounted at the same path on every node. Importing
// moves or deletes files, and so the package refuses system folders and the folders that hold Recto's own data.
package folders

import (
	"context"
	"embed"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

//go:embed *.json
var texts embed.FS

// What happens to an imported file.
const (
	afterMove   = "move"
	afterDelete = "delete"
)

// Kind is the connection kind for watched folders.
var Kind = connect.Named[Folder]{
	Name: kindName, Summary: "import the files that are saved in a folder", Texts: texts, Apart: true,
	Listing: connect.Listing{Group: connect.Inputs, Icon: "folder", Manual: "inputs.md#watched-folders"},
	Fields: []connect.Field{
		{Name: "address", Example: "/srv/scans", Form: connect.Text, About: "absolute path of the folder"},
		{Name: "type", Form: connect.Text, Control: connect.TypeChoice, About: "document type of the files (default: detected)"},
		{Name: "after", Form: connect.Text, Control: connect.Choice, Choices: []string{afterMove, afterDelete}, About: "move imported files to done/, or delete them (default: move)"},
	},
	CheckOnNode: checkOnNode, Prepare: rememberPath, ExtendPage: addConfiguredFolders,
}.Kind()

// Folder holds the settings of a watched folder.
type Folder struct {
	Address string `json:"address"`         // absolute path
	Type    string `json:"type,omitempty"`  // document type; empty: detect it
	After   string `json:"after,omitempty"` // move or delete; empty: move
	// FormerPaths lists the paths that the folder had before. Recto sets it.
	FormerPaths []string `json:"former_paths,omitempty"`
}

// DisplayAddress returns the folder's path in its shortest form. It implements connect.System.
func (f Folder) DisplayAddress() string { return filepath.Clean(f.Address) }

// Check returns Invalid if the path is not absolute or names a system folder. It implements connect.System.
func (f Folder) Check() error {
	switch {
	case !filepath.IsAbs(f.Address):
		return doc.Errorf(doc.Invalid, "%q is not an absolute path: enter a folder on the server, such as /srv/scans", f.Address)
	case isSystemFolder(f.DisplayAddress()):
		return doc.Errorf(doc.Invalid, "%s cannot be watched because it is a system, home or hidden folder: choose a folder that holds only incoming documents", f.DisplayAddress())
	case f.After != "" && f.After != afterMove && f.After != afterDelete:
		return doc.Errorf(doc.Invalid, "unknown action %q for imported files: use move or delete", f.After)
	}
	return nil
}

// Test reports an error unless this node can read the folder and create files in it. It implements connect.System.
func (f Folder) Test(context.Context) error {
	dir, err := os.Open(f.Address)
	if err == nil {
		err = dir.Close()
	}
	if err == nil {
		var probe string
		if probe, err = os.MkdirTemp(f.Address, ".recto-test-"); err == nil { // watchers ignore hidden names
			err = os.Remove(probe)
		}
	}
	if pathErr := new(fs.PathError); errors.As(err, &pathErr) {
		return doc.NewCause("folder_unusable", "the folder %[1]s cannot be watched (%[2]s)", "create or mount it on every node, and give the service write access", f.DisplayAddress(), pathErr.Err.Error())
	}
	return err
}

// checkInterval is how often a running watcher's settings are checked and its status is saved.
const checkInterval = 2 * time.Second

// Run imports the folder's files until ctx is done or the folder may no longer be watched. It implements
// connect.System.
func (f Folder) Run(ctx context.Context, t *connect.Task) error {
	if err := t.CheckOnNode(); err != nil {
		return err
	}
	if err := f.Test(ctx); err != nil {
		return err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	watcher := background.New()
	defer watcher.Stop()
	defer cancel(nil)
	var problem atomic.Value
	watcher.Go(func(context.Context) {
		cancel(t.WatchFolder(ctx, connect.FolderWatch{
			Path: f.DisplayAddress(), Type: f.Type, Delete: f.After == afterDelete,
			Allow: t.CheckOnNode, Report: func(text string) { problem.Store(text) },
		}))
	})
	for background.Sleep(ctx, checkInterval) {
		if err := t.CheckOnNode(); err != nil {
			return err
		}
		if text, _ := problem.Load().(string); text != "" {
			t.MarkDegraded(ctx, connect.CauseFromText(text))
		} else {
			t.MarkHealthy(ctx)
		}
	}
	return context.Cause(ctx)
}
