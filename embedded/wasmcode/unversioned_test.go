package wasmcode

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/tetratelabs/wazero"
)

// foreignEntry returns a valid cache entry that another compiler could have produced: its function returns 43, which
// makes engine fail.
func foreignEntry(t *testing.T) []byte {
	t.Helper()
	ctx, dir := context.Background(), t.TempDir()
	release, err := Load(dir, nil, func(rc wazero.RuntimeConfig) error {
		r := wazero.NewRuntimeWithConfig(ctx, rc)
		defer r.Close(ctx)
		_, err := r.CompileModule(ctx, bytes.Replace(answer, []byte{0x41, 42}, []byte{0x41, 43}, 1))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	defer release()
	entry, err := os.ReadFile(filepath.Join(dir, entries(dir)[0]))
	if err != nil {
		t.Fatal(err)
	}
	return entry
}

// plantEntry stores entry in dir under name, and lists its checksum in the file note.
func plantEntry(t *testing.T, dir, name, note string, entry []byte) {
	t.Helper()
	for name, data := range map[string][]byte{name: entry, note: fmt.Appendf(nil, "%x  %s\n", sha256.Sum256(entry), name)} {
		if err := replace(filepath.Join(dir, name), func(w io.Writer) error { _, err := w.Write(data); return err }); err != nil {
			t.Fatal(err)
		}
	}
}

func TestUnversionedCodeIsNeverRun(t *testing.T) {
	p, entry := here(t), foreignEntry(t)
	oldName := strings.TrimPrefix(p.Name, cacheVersion+"/")

	control := t.TempDir()
	plantEntry(t, control, p.Name, noteName, entry)
	if calls := runs(t, control, nil); calls != 2 {
		t.Fatal("the foreign entry does not run even from the current folder, so this test would not notice it")
	}

	for name, pack := range map[string]*Pack{"with a pack": p, "without a pack": nil} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			plantEntry(t, dir, oldName, "compiled.sha256", entry)
			calls := 0
			release, err := Load(dir, pack, func(rc wazero.RuntimeConfig) error {
				// An older process that shares the folder unpacks its code again, after the checksums were verified.
				plantEntry(t, dir, oldName, "compiled.sha256", entry)
				return engine(&calls)(rc)
			})
			if err != nil {
				t.Fatal(err)
			}
			defer release()
			if calls != 1 {
				t.Error("the earlier release's code ran")
			}
		})
	}
}

func TestUnversionedPackIsIgnored(t *testing.T) {
	old := bytes.Replace(content(t), []byte("  "+cacheVersion+"/"), []byte("  "), 1)
	if p := find(old); p != nil {
		t.Errorf("found %s", p.Name)
	}
}
