package blob

import (
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/store/blob/walk"
)

func TestListReadsOnlyTheFolderOfThePrefix(t *testing.T) {
	t.Parallel()
	s, err := OpenFiles(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for i := range 50 {
		for revision := range 2 {
			if err := s.Put(t.Context(), fmt.Sprintf("records/document%02d/%d.json", i, revision), strings.NewReader("{}"), 2); err != nil {
				t.Fatal(err)
			}
		}
	}
	read := 0 // names
	s.readDir = func(dir string, fn func(fs.DirEntry)) error {
		return walk.OSReadDir(dir, func(e fs.DirEntry) { read++; fn(e) })
	}
	for _, tc := range []struct {
		prefix      string
		found, read int
	}{
		{"records/document07/", 2, 2},
		{"records/document07/1", 1, 2},
		{"records/document07/1.json/", 0, 0},
		{"records/document99/", 0, 0},
		{"records/document0", 20, 50 + 20},
	} {
		found := 0
		read = 0
		if err := s.List(t.Context(), tc.prefix, "", func(Info) error { found++; return nil }); err != nil {
			t.Errorf("List(%q): %v", tc.prefix, err)
		}
		if found != tc.found || read != tc.read {
			t.Errorf("List(%q) found %d objects and read %d names, want %d and %d", tc.prefix, found, read, tc.found, tc.read)
		}
	}
}
