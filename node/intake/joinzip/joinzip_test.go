package joinzip

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/recto-edge/recto/node/doc"
)

func pack(order doc.JoinOrder, last error, files ...io.Reader) ([]byte, error) {
	return io.ReadAll(NewReader(order, func() (string, io.Reader, error) {
		if len(files) == 0 {
			return "", nil, last
		}
		file := files[0]
		files = files[1:]
		return "Scan ü.pdf", file, nil
	}))
}

// The ID is fixed, because an upload whose archive changes is no longer a duplicate.
func TestReader_IsDeterministic(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("front", 2*chunkSize)
	b, err := pack(doc.JoinAppend, io.EOF, iotest.HalfReader(strings.NewReader(long)), iotest.DataErrReader(strings.NewReader("back")))
	if id := doc.IDFromDigest(sha256.Sum256(b)); err != nil || id != "g204wffhn110skh3h6wscgtk2a" {
		t.Errorf("the ID is %s, %v", id, err)
	}
	z, err := zip.NewReader(bytes.NewReader(b), int64(len(b)))
	if err != nil {
		t.Fatal(err)
	}
	for name, want := range map[string]string{"001/Scan ü.pdf": long, "002/Scan ü.pdf": "back"} {
		f, err := z.Open(name)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := io.ReadAll(f); err != nil || string(got) != want {
			t.Errorf("%s has %d bytes, want %d: %v", name, len(got), len(want), err)
		}
	}
}

func TestReader_NeverEndsEarly(t *testing.T) {
	t.Parallel()
	if _, err := pack(doc.JoinAppend, io.ErrUnexpectedEOF, strings.NewReader("front")); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("an upload that breaks between files: %v", err)
	}
	broken := io.MultiReader(strings.NewReader("fro"), iotest.ErrReader(io.ErrUnexpectedEOF))
	if _, err := pack(doc.JoinAppend, io.EOF, broken); !errors.Is(err, io.ErrUnexpectedEOF) {
		t.Errorf("an upload that breaks within a file: %v", err)
	}
	if _, err := pack(doc.JoinAppend, io.EOF, strings.NewReader("front"), strings.NewReader("")); doc.DetailOf(err) != doc.DetailEmpty {
		t.Errorf("an empty file: %v", err)
	}
}
