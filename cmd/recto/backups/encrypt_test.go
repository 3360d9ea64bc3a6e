package backups

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestEncryptedBackups open with their key alone.
func TestEncryptedBackups(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	at := func(name string) string { return filepath.Join(dir, name) }
	to, err := newBackupKey(at("key"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := newBackupKey(at("key")); err == nil {
		t.Error("a key was written over")
	}
	if _, err := newBackupKey(at("other")); err != nil {
		t.Fatal(err)
	}
	body := bytes.Repeat([]byte("a backup "), 50_000)
	var out bytes.Buffer
	w, err := encryptTo(&out, to)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := w.Write(body); err != nil {
		t.Fatal(err)
	}
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string][]byte{"sealed": out.Bytes(), "plain": body, "cut": out.Bytes()[:out.Len()/2], "short": []byte("x")} {
		if err := os.WriteFile(at(name), content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, x := range []struct{ file, key, wrong string }{
		{"sealed", "key", ""}, {"plain", "", ""}, {"plain", "key", ""}, {"sealed", "", "--identity"}, {"sealed", "other", "does not open"}, {"cut", "key", "does not open"},
	} {
		key := x.key
		if key != "" {
			key = at(key)
		}
		f, err := openBackup(at(x.file), key)
		if x.wrong != "" {
			if err == nil || !strings.Contains(err.Error(), x.wrong) {
				t.Errorf("%+v: %v", x, err)
			}
			continue
		}
		if err != nil {
			t.Errorf("%+v: %v", x, err)
			continue
		}
		got, err := io.ReadAll(f)
		if err != nil || !bytes.Equal(got, body) || f.size != int64(len(body)) {
			t.Errorf("%+v: %d bytes, %v", x, len(got), err)
		}
		f.Close()
	}
	if _, err := encryptTo(io.Discard, "age1nonsense"); err == nil {
		t.Error("encrypted to nobody")
	}
}
