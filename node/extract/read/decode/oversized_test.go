package decode

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"
)

// startWatcher records whether the first bytes of an archive's first file are read by themselves.
type startWatcher struct {
	io.ReaderAt
	dataOffset int64
	wasRead    bool
}

func (w *startWatcher) ReadAt(p []byte, offset int64) (int, error) {
	w.wasRead = w.wasRead || offset == w.dataOffset
	return w.ReaderAt.ReadAt(p, offset)
}

func TestOversizedArchiveIsRefusedUnread(t *testing.T) {
	const zipHeaderBytes = 30
	for first, limit := range map[string]string{"notes.txt": "256 MB", "word/document.xml": "1024 MB", "xl/workbook.xml": "1024 MB"} {
		var b bytes.Buffer
		z := zip.NewWriter(&b)
		for i := range 20 {
			name := first
			if i > 0 {
				name = fmt.Sprintf("part%d.xml", i)
			}
			w, err := z.CreateRaw(&zip.FileHeader{Name: name, Method: zip.Deflate, CompressedSize64: 100, UncompressedSize64: 60 << 20})
			if err == nil {
				_, err = w.Write(make([]byte, 100))
			}
			if err != nil {
				t.Fatal(err)
			}
		}
		if err := z.Close(); err != nil {
			t.Fatal(err)
		}
		r := &startWatcher{ReaderAt: bytes.NewReader(b.Bytes()), dataOffset: int64(zipHeaderBytes + len(first))}
		_, err := Open(t.Context(), Input{Name: "a.zip", R: r, Size: int64(b.Len())}, Limits{}, nil)
		if err == nil || !strings.Contains(err.Error(), limit) || r.wasRead {
			t.Errorf("%s: got %v, inflated: %t; want the limit of %s, and nothing inflated", first, err, r.wasRead, limit)
		}
	}
}
