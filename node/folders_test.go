package node

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/config"
)

func TestProgramFoldersHoldTheConfigurationAndItsFiles(t *testing.T) {
	t.Parallel()
	dir, err := filepath.EvalSymlinks(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	file, link := filepath.Join(dir, "recto.toml"), filepath.Join(t.TempDir(), "link.toml")
	if err := os.WriteFile(file, []byte("[blob.s3]\nca_file = \"/srv/ca/s3.pem\"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Symlink(file, link); err != nil {
		t.Fatal(err)
	}
	var n Node
	if n.cfg, err = config.Load(link); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{dir, filepath.Dir(link), "/srv/ca"} {
		if got := n.programFolders(); !slices.Contains(got, want) {
			t.Errorf("got %q, want %s among them", got, want)
		}
	}
}
