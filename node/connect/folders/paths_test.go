package folders

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func TestWhichFoldersMayBeWatched(t *testing.T) {
	t.Parallel()
	root := connect.ResolvePath(t.TempDir())
	if err := os.Symlink(root, filepath.Join(root, "link")); err != nil {
		t.Fatal(err)
	}
	state := settingtest.New()
	state.Seed("backups", "nightly", []byte(`{"paused":true,"setting":{"address":"`+root+`/link/backup/daily/"}}`))
	site := connect.Site{
		State:   state,
		Deliver: connect.Intake{DataFolder: root + "/link/recto/data", ProgramFolders: []string{root + "/keys"}},
		How: func() []doc.Connection {
			return []doc.Connection{{Kind: doc.KindFolder, At: root + "/configured"}}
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
		root + "/backup/daily":  "backups",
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
