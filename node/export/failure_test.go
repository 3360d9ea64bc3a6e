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

func TestFailedExportReleasesFilesAndStaysUnfinished(t *testing.T) {
	defer debug.SetGCPercent(debug.SetGCPercent(-1)) // the collector would close leaked files
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	f, err := New(shelf{}, doc.Export{Format: doc.ExportXLSX}, invoice)
	if err != nil {
		t.Fatal(err)
	}
	failure := errors.New("the store is unavailable")
	f.next = func(_ context.Context, cursor string) ([]doc.Record, string, error) {
		if cursor != "" {
			return nil, "", failure
		}
		return []doc.Record{bill(1)}, "more", nil
	}
	var out bytes.Buffer
	if err := f.Write(t.Context(), &out); !errors.Is(err, failure) {
		t.Fatalf("error %v, want %v", err, failure)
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
