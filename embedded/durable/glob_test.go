package durable_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/recto-edge/recto/embedded/durable"
)

func TestGlobTakesTheFolderLiterally(t *testing.T) {
	root, names := t.TempDir(), []string{"data 1", "data [1]", "data [", "data ?", "data *", `data \1`}
	for _, name := range names {
		if err := os.MkdirAll(filepath.Join(root, name, "streams", "a"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range names {
		dir := filepath.Join(root, name)
		if got, err := durable.Glob(dir, "streams/*"); err != nil || !slices.Equal(got, []string{dir + "/streams/a"}) {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
}
