package pdffile

import (
	"bytes"
	"io"
	"testing"
)

// writeLoopedTree returns a file with one page, in an array of children that contains itself twice.
func writeLoopedTree(t testing.TB) []byte {
	t.Helper()
	var b bytes.Buffer
	w := NewWriter(&b)
	kids := w.Reserve()
	w.Set(kids, Array{w.Add(Dict{"Contents": &Stream{Data: []byte("/A Do")}}), Dict{"Kids": kids}, Dict{"Kids": kids}})
	if err := w.Close(w.Add(Dict{"Pages": Dict{"Kids": kids}}), nil); err != nil {
		t.Fatal(err)
	}
	return bytes.ReplaceAll(b.Bytes(), []byte("\nstream\n"), []byte("stream\r\n")) // as PDFium writes it
}

func TestPagesEndsAtALoop(t *testing.T) {
	file, err := Parse(writeLoopedTree(t))
	if err != nil {
		t.Fatal(err)
	}
	if pages := file.Pages(); len(pages) != 1 {
		t.Errorf("got %d pages", len(pages))
	}
}

func FuzzCopyFile(f *testing.F) {
	f.Add(writeLoopedTree(f))
	f.Fuzz(func(t *testing.T, data []byte) {
		file, err := Parse(data)
		if err != nil {
			return
		}
		for _, page := range file.Pages() {
			budget := 1 << 20
			_, _ = ParseContent(page["Contents"], &budget)
			_ = visitNames(page["Contents"], &budget, func(Name) {})
		}
		if err := NewWriter(io.Discard).Close(file.Trailer["Root"], nil); err != nil {
			t.Error(err)
		}
	})
}
