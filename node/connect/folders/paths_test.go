package folders

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

func TestWhichFoldersMayBeWatched(t *testing.T) {
	t.Parallel()
	root := resolvePath(t.TempDir())
	if err := os.Symlink(root, filepath.Join(root, "link")); err != nil {
		t.Fatal(err)
	}
	site := connect.Site{
		Deliver: connect.Intake{DataFolder: root + "/link/recto/data", ProgramFolders: []string{root + "/keys"}},
		How: func() []doc.Connection {
			return []doc.Connection{{Kind: doc.KindFolder, At: root + "/configured"}, {Kind: "backups", At: root + "/backup/"}}
		},
	}
	for path, want := range map[string]string{
		root + "/scans":         "",
		root + "/recto/data2":   "",
		root + "/other/payroll": "",
		"scans":                 "not an absolute path",
		"/":                     "system",
		"/srv/../etc/ssl":       "system",
		"/home/anna/":           "system",
		"/home/anna/.ssh":       "system",
		root + "/recto":         "own files",
		root + "/recto/data/x":  "own files",
		root + "/keys":          "own files",
		root + "/link/scans":    "symbolic link",
		root + "/backup":        "backups",
		root + "/configured/":   "already watched",
		root + "/other/done":    "already watched",
	} {
		folder := Folder{Address: path}
		err := cmp.Or(folder.Check(), checkOnNode(site, "new", map[string]Folder{"new": folder, "other": {Address: root + "/other"}}))
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", path, err, want)
		}
	}
}
