package bundle

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// TestVerify_FindsEachChangedByte: a bundle is taken as its maker made it, and refused with one byte changed anywhere
// that is read, when it is cut, and with another key.
func TestVerify_FindsEachChangedByte(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.MkdirAll(filepath.Join(dir, "docs"), 0o700); err != nil {
		t.Fatal(err)
	}
	for name, text := range map[string]string{"recto.deb": strings.Repeat("package ", 200), "docs/install.md": "# Install"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	secret, public, err := NewKey()
	if err != nil {
		t.Fatal(err)
	}
	made := Release{Version: "1.2.3", Built: time.Date(2026, 12, 21, 14, 0, 0, 0, time.UTC)}
	var b bytes.Buffer
	if err := Write(&b, dir, made, secret); err != nil {
		t.Fatal(err)
	}
	got, err := Verify(bytes.NewReader(b.Bytes()), string(public))
	if err != nil || got.Version != made.Version || !got.Built.Equal(made.Built) || len(got.Files) != 2 {
		t.Fatalf("%+v, %v", got, err)
	}
	content := bytes.Index(b.Bytes(), []byte("package "))
	for _, at := range []int{0, 600, 1700, content, content + 1500, bytes.Index(b.Bytes(), []byte("# Install"))} {
		changed := bytes.Clone(b.Bytes())
		changed[at] ^= 1
		if _, err := Verify(bytes.NewReader(changed), string(public)); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("byte %d was changed: %v", at, err)
		}
	}
	if _, err := Verify(io.LimitReader(bytes.NewReader(b.Bytes()), int64(content+100)), string(public)); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("it was cut: %v", err)
	}
	_, other, err := NewKey()
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Verify(bytes.NewReader(b.Bytes()), string(other)); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("another maker's key: %v", err)
	}
}
