package decode_test

import (
	"errors"
	"io/fs"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func FuzzWinmail(f *testing.F) {
	invoice := []byte("<?xml version='1.0'?><a/>")
	f.Add(winmail("a.xml", invoice))
	f.Add(slices.Concat(winmail(`..\..\M`+"\xfc"+`ller.pdf`, []byte("%PDF-1.7\n")), winmail("notes.txt", []byte("text"))[6:]))
	f.Add(winmail("a.zip", zipOf(map[string][]byte{"../a.xml": invoice})))
	f.Add(tnefInProperty)
	f.Add(tnefHTMLBody)
	f.Add(tnefEmbedding(tnefInProperty))
	check := func(t *testing.T, b []byte) {
		file, err := tryOpen(b, tight)
		if err != nil {
			if cause := errors.Unwrap(err); doc.CodeOf(err) == doc.Internal || cause != nil && strings.Contains(cause.Error(), ": panic: ") {
				t.Fatalf("error %v, cause %v", err, cause)
			}
			return
		}
		defer file.Close()
		var size int64
		for _, p := range file.Parts {
			if size += p.Size; !fs.ValidPath(p.Name) {
				t.Fatalf("the part's name %q is not a relative path", p.Name)
			}
		}
		if len(file.Parts) > tight.MaxParts || size > tight.MaxUnpacked {
			t.Fatalf("%d parts with %d bytes exceed the limits", len(file.Parts), size)
		}
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		check(t, withWinmail(b))
		check(t, append(tnefFile(), b[min(len(b), 6):]...))
	})
}
