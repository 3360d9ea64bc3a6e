package export

import (
	"archive/zip"
	"bytes"
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

var errUnavailable = errors.New("the store is unavailable")

// failingShelf fails after its first page.
type failingShelf struct{}

func (failingShelf) Select(_ context.Context, _ doc.Query, after doc.ID, _ int) ([]doc.Record, doc.ID, error) {
	if after != "" {
		return nil, "", errUnavailable
	}
	return []doc.Record{bill(1)}, "more", nil
}

func TestFailedExportReleasesFilesAndStaysUnfinished(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(-1)) // the collector would close leaked files
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	f, err := New(failingShelf{}, doc.Export{Format: doc.ExportXLSX}, invoice)
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	if err := f.Write(t.Context(), &out); !errors.Is(err, errUnavailable) {
		t.Fatalf("error %v, want %v", err, errUnavailable)
	}
	if _, err := zip.NewReader(bytes.NewReader(out.Bytes()), int64(out.Len())); err == nil {
		t.Error("the failed export is a valid workbook")
	}
	descriptors, _ := filepath.Glob("/proc/self/fd/*")
	for _, fd := range descriptors {
		if target, _ := os.Readlink(fd); strings.HasPrefix(target, dir) {
			t.Errorf("%s is still open", target)
		}
	}
}
