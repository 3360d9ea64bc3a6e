package decode_test

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"image"
	"image/jpeg"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

const mailHead = "From: seller@example.com\r\nTo: buyer@example.com\r\nSubject: Invoice\r\nMIME-Version: 1.0\r\n"

// mixed is a message of several parts, each with its headers.
func mixed(parts ...string) []byte {
	return []byte(mailHead + "Content-Type: multipart/mixed; boundary=frontier\r\n\r\n--frontier\r\n" + strings.Join(parts, "\r\n--frontier\r\n") + "\r\n--frontier--\r\n")
}

func attachment(headers string, body []byte) string {
	return headers + "\r\nContent-Transfer-Encoding: base64\r\n\r\n" + base64.StdEncoding.EncodeToString(body)
}

func photo(t *testing.T, w, h int) []byte {
	t.Helper()
	var b bytes.Buffer
	if err := jpeg.Encode(&b, image.NewGray(image.Rect(0, 0, w, h)), nil); err != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func uuencode(name string, b []byte) string {
	var out strings.Builder
	fmt.Fprintf(&out, "begin 644 %s\r\n", name)
	for ; len(b) > 0; b = b[min(45, len(b)):] {
		row := append(bytes.Clone(b[:min(45, len(b))]), 0, 0)
		out.WriteByte(byte(' ' + min(45, len(b))))
		for i := 0; i < len(row)-2; i += 3 {
			for _, c := range []byte{row[i] >> 2, row[i]<<4&48 | row[i+1]>>4, row[i+1]<<2&60 | row[i+2]>>6, row[i+2] & 63} {
				out.WriteByte(' ' + c)
			}
		}
		out.WriteString("\r\n")
	}
	return out.String() + "`\r\nend\r\n"
}

// winmail is what Outlook makes of an attachment for people without Outlook.
func winmail(name string, body []byte) []byte {
	b := binary.LittleEndian.AppendUint32(nil, 0x223e9f78)
	b = append(b, 1, 0)
	for _, a := range []struct {
		id   uint32
		body []byte
	}{{0x00069002, make([]byte, 14)}, {0x00018010, append([]byte(name), 0)}, {0x0006800f, body}} {
		b = binary.LittleEndian.AppendUint32(append(b, 2), a.id)
		b = binary.LittleEndian.AppendUint32(b, uint32(len(a.body)))
		b = append(append(b, a.body...), 0, 0)
	}
	return b
}

// signed packs a message into a signature as OpenSSL does: without lengths, the text in pieces.
func signed(message []byte) []byte {
	octets := func(b []byte) []byte { return append([]byte{4, 0x82, byte(len(b) >> 8), byte(len(b))}, b...) }
	pieces := append(octets(message[:100]), octets(message[100:])...)
	data := append([]byte{0x30, 0x80, 6, 9, 0x2a, 0x86, 0x48, 0x86, 0xf7, 13, 1, 7, 1, 0xa0, 0x80, 0x24, 0x80}, pieces...)
	data = append(data, 0, 0, 0, 0, 0, 0)
	out := append([]byte{0x30, 0x80, 6, 9, 0x2a, 0x86, 0x48, 0x86, 0xf7, 13, 1, 7, 2, 0xa0, 0x80, 0x30, 0x80, 2, 1, 1, 0x31, 0}, data...)
	return append(out, make([]byte, 8)...)
}

func TestFilesOfAMessageHoweverTheyArePacked(t *testing.T) {
	one := pdf(page{text: visible})
	pdfPart := attachment("Content-Type: application/pdf\r\nContent-Disposition: inline; filename=R.pdf", one)
	inner := mixed(pdfPart)
	for name, tt := range map[string]struct {
		mail []byte
		want []string
	}{
		"in the text":           {[]byte(mailHead + "\r\nSee below\r\n\r\n" + uuencode("R.pdf", one)), []string{"R.pdf"}},
		"in a signature":        {[]byte(mailHead + attachment("Content-Type: application/pkcs7-mime; name=smime.p7m", signed(inner))), []string{"R.pdf"}},
		"in winmail.dat":        {mixed(attachment("Content-Type: application/ms-tnef; name=winmail.dat", winmail("R.pdf", one))), []string{"R.pdf"}},
		"a type that is broken": {bytes.Replace(inner, []byte("boundary=frontier"), []byte("boundary=frontier; charset"), 1), []string{"R.pdf"}},
		"mentions a PDF":        {mixed("Content-Type: text/plain\r\n\r\nIt begins with %PDF-1.4.", pdfPart), []string{"R.pdf"}},
		"a photograph": {mixed("Content-Type: text/html\r\n\r\n<img src=cid:1>",
			attachment("Content-Type: image/jpeg; name=image0.jpeg\r\nContent-Disposition: inline\r\nContent-Id: <1>", photo(t, 900, 1200)), pdfPart), []string{"image0.jpeg", "R.pdf"}},
		"a logo and a banner": {mixed(attachment("Content-Type: image/jpeg; name=logo.jpg\r\nContent-Disposition: attachment", photo(t, 300, 80)),
			attachment("Content-Type: image/jpeg; name=banner.jpg", photo(t, 1600, 450)), pdfPart), []string{"R.pdf"}},
		"nothing but a small picture": {mixed(attachment("Content-Type: image/jpeg; name=bon.jpg", photo(t, 300, 500))), []string{"bon.jpg"}},
	} {
		f, err := tryOpen(tt.mail, decode.Limits{})
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if d := cmp.Diff(tt.want, names(f)); d != "" || isIncomplete(f) {
			t.Errorf("%s: incomplete %v, %q %s", name, isIncomplete(f), f.Warnings, d)
		}
		for _, p := range f.Parts {
			rc, err := p.Open()
			if err != nil {
				t.Fatal(err)
			}
			if got, err := io.ReadAll(rc); err != nil || p.Kind == decode.KindPDF && !bytes.Equal(got, one) {
				t.Errorf("%s: %s is not what was sent: %v", name, p.Name, err)
			}
		}
	}
}

func TestWhatIsLeftOutOfAMessageIsNamed(t *testing.T) {
	one := attachment("Content-Type: application/pdf; name=R.pdf", pdf(page{text: visible}))
	f, err := tryOpen(mixed(one, attachment("Content-Type: application/octet-stream; name=Beleg.rar", []byte("Rar!\x1a\x07\x00rest"))), decode.Limits{})
	if err != nil || !isIncomplete(f) || len(f.Warnings) != 1 || !strings.Contains(f.Warnings[0], "Beleg.rar") || !strings.Contains(f.Warnings[0], "RAR") {
		t.Errorf("%v, %+v", err, f)
	}
	f, err = tryOpen(mixed(one, attachment("Content-Type: text/calendar; name=invite.ics", []byte("BEGIN:VCALENDAR"))), decode.Limits{})
	if err != nil || isIncomplete(f) {
		t.Errorf("a calendar entry needs nobody: %v, %+v", err, f)
	}
}

func TestRefusalsNameTheCause(t *testing.T) {
	for want, b := range map[string][]byte{
		"encrypted":  []byte(mailHead + "Content-Type: multipart/encrypted; protocol=\"application/pgp-encrypted\"; boundary=x\r\n\r\n--x--\r\n"),
		"7z":         []byte("7z\xbc\xaf\x27\x1c\x00\x04"),
		"Outlook":    append([]byte("\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"), make([]byte, 600)...),
		"Pages":      zipOf(map[string][]byte{"Index/Document.iwa": []byte("x"), "preview.jpg": photo(t, 900, 1200)}),
		"PowerPoint": zipOf(map[string][]byte{"[Content_Types].xml": []byte("<x/>"), "ppt/presentation.xml": []byte("<x/>")}),
		"Beleg.rar":  mixed(attachment("Content-Type: application/octet-stream; name=Beleg.rar", []byte("Rar!\x1a\x07\x00rest"))),
		"PostScript": []byte("%!PS-Adobe-3.0\n"),
		"RTF":        []byte(`{\rtf1\ansi Hello}`),
	} {
		if _, err := tryOpen(b, decode.Limits{}); err == nil || !strings.Contains(err.Error(), want) || doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%s: %v", want, err)
		}
	}
}

func TestInvoiceWrittenInAMessage(t *testing.T) {
	p := firstPage(t, []byte(mailHead+"Content-Type: text/plain; charset=iso-8859-1\r\n\r\nRechnung f\xfcr Oktober\r\nNetto    400,00\r\nGesamt   476,00\r\n"))
	if want := "Rechnung für Oktober Netto 400,00 Gesamt 476,00 From: seller@example.com Subject: Invoice"; !p.TextOK || texts(p) != want {
		t.Errorf("ok %v, %q, want %q", p.TextOK, texts(p), want)
	}
	img, err := p.Image(t.Context())
	if err != nil || !inked(img, p.Words[0].Box) {
		t.Errorf("the page does not show its words: %v", err)
	}
}

// isIncomplete reports whether a warning says that something which may be a document was left out of f.
func isIncomplete(f *decode.File) bool {
	return slices.ContainsFunc(f.WarningDetails, func(w doc.Warning) bool { _, holds := w.Hold(); return holds })
}
