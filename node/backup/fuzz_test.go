package backup

import (
	"archive/tar"
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

const tarBlock = 512

// packBackup returns a backup that contains one object.
func packBackup(f *testing.F, key, body string) []byte {
	f.Helper()
	var out bytes.Buffer
	tw := tar.NewWriter(&out)
	for _, e := range [][2]string{{objectsPrefix + key, body}, {controlName, "control"}, {endName, `{"format":1,"at":"2026-01-02T03:04:05Z","objects":1}`}} {
		if err := tw.WriteHeader(&tar.Header{Name: e[0], Size: int64(len(e[1])), Format: tar.FormatGNU}); err != nil {
			f.Fatal(err)
		}
		io.WriteString(tw, e[1])
	}
	if err := tw.Flush(); err != nil {
		f.Fatal(err)
	}
	return out.Bytes()
}

// withChecksums returns a copy of stream in which each block that looks like a tar header has a valid checksum.
func withChecksums(stream []byte) []byte {
	stream = bytes.Clone(stream)
	for b := stream; len(b) >= tarBlock; b = b[tarBlock:] {
		if !bytes.HasPrefix(b[257:], []byte("ustar")) {
			continue
		}
		copy(b[148:], "        ")
		sum := 0
		for _, c := range b[:tarBlock] {
			sum += int(c)
		}
		copy(b[148:], fmt.Sprintf("%06o\x00", sum))
	}
	return stream
}

// FuzzBackup checks that a backup cannot expand, and that a backup that passes Verify is restored unchanged and
// only into the store's folder.
func FuzzBackup(f *testing.F) {
	f.Add(packBackup(f, "records/a/1-x.json", "{}"))
	f.Add(packBackup(f, blob.OriginalKey(sha256.Sum256([]byte("scan"))), "scan"))
	f.Add(packBackup(f, "../outside.json", "{}"))
	sparse := packBackup(f, "records/a/1-x.json", "")
	sparse[156] = tar.TypeGNUSparse
	copy(sparse[483:], "00004000000\x00") // the declared size, 1 MB
	f.Add(sparse)
	f.Fuzz(func(t *testing.T, stream []byte) {
		stream = withChecksums(stream)
		objects := map[string][]byte{}
		Scan(t.Context(), bytes.NewReader(stream), func(_ context.Context, key string, _ int64, r io.Reader) (err error) {
			if objects[key], err = io.ReadAll(io.LimitReader(r, int64(len(stream)))); len(objects[key]) == len(stream) {
				t.Fatalf("the object %q is larger than the backup", key)
			}
			return err
		})
		ReadManifest(bytes.NewReader(stream))
		contents, err := Verify(t.Context(), bytes.NewReader(stream))
		if err == nil {
			checkRestore(t, stream, contents, objects)
		} else if doc.CodeOf(err) != doc.Invalid {
			t.Fatalf("error with code %s: %v", doc.CodeOf(err), err)
		}
	})
}

// checkRestore restores a verified backup into an empty store and compares the result with contents and objects.
func checkRestore(t *testing.T, stream []byte, contents Contents, objects map[string][]byte) {
	t.Helper()
	parent := t.TempDir()
	root := filepath.Join(parent, "store")
	store, err := blob.OpenFiles(root)
	if err != nil {
		t.Fatal(err)
	}
	n, control, err := restoreAll(t.Context(), bytes.NewReader(stream), store)
	if entries, _ := os.ReadDir(parent); len(entries) != 1 {
		t.Fatalf("files were written outside the store: %v", entries)
	}
	if err != nil && doc.CodeOf(err) != doc.Invalid {
		return // objects can conflict with each other, which Verify does not detect
	}
	if err != nil || n != contents.Objects || !bytes.Equal(control, contents.Control) {
		t.Fatalf("a verified backup of %d objects was restored with %d objects: %v", contents.Objects, n, err)
	}
	for key, want := range objects {
		if got, err := os.ReadFile(filepath.Join(root, key)); err != nil || !bytes.Equal(got, want) {
			t.Fatalf("the object %q was restored as %q, want %q: %v", key, got, want, err)
		}
	}
}
