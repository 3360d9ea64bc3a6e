package decode_test

import (
	"bytes"
	"encoding/base64"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
	"github.com/recto-edge/recto/node/extract/read/envelope/envelopetest"
)

func TestSignedFile_IsReadLikeItsContent(t *testing.T) {
	const invoice = `<?xml version="1.0"?><p:FatturaElettronica xmlns:p="http://ivaservizi.agenziaentrate.gov.it/docs/xsd/fatture/v1.2"/>`
	letter := pdf(page{text: visible})
	for kind, content := range map[decode.Kind][]byte{
		decode.KindPDF: letter, decode.KindXML: []byte(invoice), decode.KindJPEG: photo(t, 300, 500), decode.KindText: []byte("Referral\n"),
		decode.KindArchive: zipOf(map[string][]byte{"R.pdf": letter}),
	} {
		binary := envelopetest.Sign(content, 50)
		for _, file := range [][]byte{binary, envelopetest.Sign(content, 60_000), []byte(base64.StdEncoding.EncodeToString(binary))} {
			f := open(t, file)
			if got, _ := io.ReadAll(f.Content()); f.Kind != kind || !bytes.Equal(got, content) {
				t.Errorf("a signed %s is opened as %s, with %d of %d bytes", kind, f.Kind, len(got), len(content))
			}
		}
	}
	signed := envelopetest.Sign(letter, 50)
	if got, want := texts(firstPage(t, signed)), texts(firstPage(t, letter)); got != want || got == "" {
		t.Errorf("the signed PDF has the text %q, want %q", got, want)
	}
	if _, err := tryOpen(signed[:len(letter)/2], decode.Limits{}); doc.DetailOf(err) != doc.DetailDamaged || !strings.Contains(err.Error(), "signed") {
		t.Errorf("a truncated file gives %v", err)
	}
}

func TestSignedAttachment_KeepsItsEnvelope(t *testing.T) {
	letter := pdf(page{text: visible})
	signed := envelopetest.Sign(letter, 50)
	for name, container := range map[string][]byte{
		"e-mail": mixed(attachment("Content-Type: application/pkcs7-mime; name=R.pdf.p7m", signed)), "ZIP": zipOf(map[string][]byte{"R.pdf.p7m": signed}),
	} {
		f := open(t, container)
		if len(f.Parts) != 1 || f.Parts[0].Kind != decode.KindPDF || f.Parts[0].Size != int64(len(signed)) {
			t.Errorf("%s: parts %+v, warnings %q", name, f.Parts, f.Warnings)
		}
	}
	archive := envelopetest.Sign(zipOf(map[string][]byte{"R.pdf": letter}), 50)
	f := open(t, mixed(attachment("Content-Type: application/pkcs7-mime; name=all.zip.p7m", archive)))
	if !slices.Equal(names(f), []string{"all.zip/R.pdf"}) {
		t.Errorf("a signed archive gives %q, warnings %q", names(f), f.Warnings)
	}
}

func TestSignedPDF_GivesItsPages(t *testing.T) {
	stack := pdf(page{text: visible}, page{text: visible})
	take := func(file []byte) []byte {
		in := decode.Input{R: bytes.NewReader(file), Size: int64(len(file))}
		r, err := decode.PagesOf(in, decode.KindPDF, decode.Limits{}, port{engine}, "part.pdf", []int{2}).Open()
		if err != nil {
			t.Fatal(err)
		}
		defer r.Close()
		part, _ := io.ReadAll(r)
		return part
	}
	if !bytes.Equal(take(envelopetest.Sign(stack, 50)), take(stack)) {
		t.Error("the page of the signed PDF differs")
	}
}
