package documents

import (
	"io"
	"os"
	"path/filepath"
	"reflect"
	"testing"

	"github.com/recto-edge/recto/cmd/recto/cli"
	"github.com/recto-edge/recto/node/doc"
)

func TestGroupUploads(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	path := func(name string) string { return filepath.Join(dir, name) }
	os.Mkdir(path("pages"), 0o700)
	for _, name := range []string{"z.pdf", "pages/10.jpg", "pages/2.jpg"} {
		os.WriteFile(path(name), []byte(name), 0o600)
	}
	s := cli.Session{Err: io.Discard}
	want := [][]string{{path("z.pdf"), path("pages/2.jpg"), path("pages/10.jpg")}}
	if got, failed := groupUploads(s, []string{path("z.pdf"), path("pages")}, doc.JoinAppend); !reflect.DeepEqual(got, want) || failed > 0 {
		t.Errorf("got %q with %d failures, want %q", got, failed, want)
	}
	if got, failed := groupUploads(s, []string{path("z.pdf"), path("missing.pdf")}, doc.JoinAppend); got != nil || failed != 1 {
		t.Errorf("with a missing file: got %q with %d failures, want no upload", got, failed)
	}
	if got, failed := groupUploads(s, []string{path("pages"), path("missing.pdf")}, ""); len(got) != 2 || failed != 1 {
		t.Errorf("without a join: got %q with %d failures, want two uploads", got, failed)
	}
}
