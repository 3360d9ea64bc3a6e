package decode_test

import (
	"bytes"
	"crypto/sha256"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/sys/charset"
)

const bodyInvoice = "\r\nInvoice no. B-2\r\nNet 400.00\r\nVAT 76.00\r\nTotal 476.00"

func openWithEncoding(t *testing.T, b []byte, hints charset.Hints) *decode.File {
	t.Helper()
	f, err := decode.Open(t.Context(), decode.Input{R: bytes.NewReader(b), Size: int64(len(b)), Encoding: hints}, decode.Limits{}, port{engine})
	if err != nil {
		t.Fatal(err)
	}
	return f
}

// bodyPart returns the part that is made of the pieces of a body beside an attached invoice.
func bodyPart(t *testing.T, hints charset.Hints, pieces ...string) decode.Part {
	t.Helper()
	f := openWithEncoding(t, mixed(append(pieces, namedPart("a.pdf", textPDF("Total 7.00")))...), hints)
	if len(f.Parts) != 2 {
		t.Fatalf("parts %q", names(f))
	}
	return f.Parts[1]
}

func bodyIn(declared, text string) string {
	return "Content-Type: text/plain; charset=" + declared + "\r\n\r\n" + text + bodyInvoice
}

func TestBodyPartKeepsItsBytes(t *testing.T) {
	const footer = "\r\nGr\xfc\xdfe"
	for name, tt := range map[string]struct {
		pieces       []string
		chosen, want string
		isUnused     bool
	}{
		"undeclared":        {pieces: []string{"\r\nPeri\xe6" + bodyInvoice}, chosen: "windows-1250", want: "Perić"},
		"declared":          {pieces: []string{bodyIn("windows-1250", "Peri\xe6")}, want: "Perić"},
		"wrongly declared":  {pieces: []string{bodyIn("iso-8859-1", "Peri\xe6")}, chosen: "windows-1250", want: "Perić"},
		"UTF-8 as Latin-1":  {pieces: []string{bodyIn("iso-8859-1", "Perić")}, chosen: "utf-8", want: "Perić"},
		"footer":            {pieces: []string{bodyIn("utf-8", "Łódź"), footer}, want: "Łódź"},
		"choice for footer": {pieces: []string{bodyIn("utf-8", "Łódź"), footer}, chosen: "windows-1252", want: "Łódź"},
		"UTF-8":             {pieces: []string{bodyIn("utf-8", "Łódź")}, chosen: "windows-1250", want: "Łódź", isUnused: true},
	} {
		t.Run(name, func(t *testing.T) {
			content := partContent(t, bodyPart(t, charset.Hints{}, tt.pieces...))
			for _, hints := range []charset.Hints{{Chosen: "windows-1250"}, {Chosen: "utf-8"}, {Default: "windows-1251"}} {
				if !bytes.Equal(content, partContent(t, bodyPart(t, hints, tt.pieces...))) {
					t.Errorf("the part has other bytes with %+v", hints)
				}
			}
			f := openWithEncoding(t, content, charset.Hints{Chosen: tt.chosen})
			page, err := f.Page(t.Context(), 1)
			if err != nil {
				t.Fatal(err)
			}
			if got := texts(page); !strings.Contains(got, tt.want) {
				t.Errorf("the page %q lacks %s", got, tt.want)
			}
			if strings.Contains(strings.Join(f.Warnings, "\n"), "the chosen encoding") != tt.isUnused {
				t.Errorf("warnings %q", f.Warnings)
			}
		})
	}
}

func TestBodyPartNamesItsIDInUTF8(t *testing.T) {
	want := doc.IDFromDigest(sha256.Sum256(partContent(t, bodyPart(t, charset.Hints{}, bodyIn("utf-8", "Müller")))))
	r, err := bodyPart(t, charset.Hints{}, bodyIn("iso-8859-1", "M\xfcller")).Open()
	if pruned, _ := r.(decode.PrunedPart); err != nil || pruned.FormerID != want {
		t.Errorf("former ID %q, error %v; want %s", pruned.FormerID, err, want)
	}
}
