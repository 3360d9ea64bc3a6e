package decode_test

import (
	"bytes"
	"encoding/base64"
	"fmt"
	"io"
	"runtime"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// tryOpenArrived opens b as a file that no user chose.
func tryOpenArrived(t *testing.T, b []byte) (*decode.File, error) {
	return decode.Open(t.Context(), decode.Input{R: bytes.NewReader(b), Size: int64(len(b)), RefuseText: true}, decode.Limits{}, port{engine})
}

func partContent(t *testing.T, p decode.Part) []byte {
	t.Helper()
	r, err := p.Open()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()
	content, err := io.ReadAll(r)
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func inUTF16(t *testing.T, order unicode.Endianness, b []byte) []byte {
	t.Helper()
	b, err := unicode.UTF16(order, unicode.UseBOM).NewEncoder().Bytes(b)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func replaced(b []byte, old, with string) []byte {
	return bytes.Replace(b, []byte(old), []byte(with), 1)
}

func TestIrregularMailKeepsItsAttachment(t *testing.T) {
	file := append(textPDF("Total 7.00"), '\r')
	const header = "Content-Type: application/pdf; name=a.pdf\r\nContent-Transfer-Encoding: "
	regular := mixed(textPart("Our invoice is attached."), namedPart("a.pdf", file))
	var pieces strings.Builder
	for piece := range slices.Chunk(file, 100) {
		pieces.WriteString(base64.StdEncoding.EncodeToString(piece) + "\r\n")
	}
	padded := append(bytes.Clone(file), "  "[:(4-len(file)%3)%3]...) // so that its base64 ends with padding
	for name, tt := range map[string]struct {
		mail, want []byte
		holds      string
	}{
		"byte order mark":    {mail: append([]byte("\ufeff"), regular...)},
		"UTF-16LE":           {mail: inUTF16(t, unicode.LittleEndian, regular)},
		"UTF-16BE":           {mail: inUTF16(t, unicode.BigEndian, regular)},
		"LF":                 {mail: bytes.ReplaceAll(regular, []byte("\r\n"), []byte("\n"))},
		"CR":                 {mail: bytes.ReplaceAll(regular, []byte("\r\n"), []byte("\r"))},
		"no part header":     {mail: mixed("\r\nHello", namedPart("a.pdf", file))},
		"binary":             {mail: mixed(header + "binary\r\n\r\n" + string(file))},
		"padded pieces":      {mail: mixed(header + "base64\r\n\r\n" + pieces.String())},
		"quoted delimiter":   {mail: mixed(textPart(">--frontier\r\n>--frontier--"), namedPart("a.pdf", file))},
		"footer":             {mail: mixed(namedPart("a.pdf", padded) + "\r\nSent by a list."), want: padded, holds: "a.pdf is cut off"},
		"header line":        {mail: replaced(regular, "Subject: Invoice", "Subject: Invoice\r\nand a second line"), holds: "message header"},
		"part header line":   {mail: replaced(regular, "attachment; ", "attachment;\r\n"), holds: "message header"},
		"unreadable part":    {mail: mixed("no header", namedPart("a.pdf", file)), holds: "unnamed is damaged"},
		"part after the end": {mail: append(bytes.Clone(regular), "--frontier\r\n"+namedPart("b.pdf", file)+"\r\n--frontier--\r\n"...), holds: "may be missing"},
		"epilogue":           {mail: append(bytes.Clone(regular), "Sent by a list.\r\n--frontier--\r\n"...)},
		"cut in the text":    {mail: bytes.TrimSuffix(mixed(namedPart("a.pdf", file), textPart("Hello")), []byte("\r\n--frontier--\r\n")), holds: "may be missing"},
	} {
		t.Run(name, func(t *testing.T) {
			f := open(t, tt.mail)
			if tt.want == nil {
				tt.want = file
			}
			if !slices.Equal(names(f), []string{"a.pdf"}) || !bytes.Equal(partContent(t, f.Parts[0]), tt.want) {
				t.Errorf("parts %q, or their content, differ from what was sent", names(f))
			}
			if isIncomplete(f) != (tt.holds != "") || !strings.Contains(strings.Join(f.Warnings, "\n"), tt.holds) {
				t.Errorf("incomplete %v, warnings %q", isIncomplete(f), f.Warnings)
			}
		})
	}
}

func TestUTF16MailIgnoresTheDeclaredEncoding(t *testing.T) {
	mail := inUTF16(t, unicode.LittleEndian, []byte(mailHead+"Content-Type: text/plain; charset=iso-8859-1\r\n\r\nMüller 12,50"))
	if got := texts(firstPage(t, mail)); !strings.HasPrefix(got, "Müller 12,50") {
		t.Error(got)
	}
}

func TestIrregularMemoIsText(t *testing.T) {
	const memo = "From: ida@example.com\nTo: office@example.com\nSubject: Damage\n"
	for _, b := range [][]byte{[]byte(memo + "A pipe burst.\n\nIda"), inUTF16(t, unicode.LittleEndian, []byte(memo+"\nA pipe burst."))} {
		if f := open(t, b); f.Kind != decode.KindText {
			t.Errorf("%q is %s", b, f.Kind)
		}
	}
}

func TestChosenMailNeedsNoAmount(t *testing.T) {
	report := []byte("From: ida@example.com\r\nTo: office@example.com\r\nSubject: Damage report\r\n\r\nPolicy number: HX-20417\r\n")
	if got := texts(firstPage(t, report)); !strings.Contains(got, "HX-20417") {
		t.Error(got)
	}
	if f := open(t, fixture(t, "mail/link-only.eml")); f.NumPages == 0 || !isIncomplete(f) {
		t.Errorf("link: %d pages, warnings %q", f.NumPages, f.Warnings)
	}
	if f := open(t, mixed(textPart("See the file."), namedPart("a.rar", []byte("Rar!\x1a\x07\x00rest")))); f.NumPages == 0 || !isIncomplete(f) {
		t.Errorf("unreadable attachment: %d pages, warnings %q", f.NumPages, f.Warnings)
	}
}

func TestContainerRefusalsNameTheCause(t *testing.T) {
	for want, b := range map[string][]byte{
		"its text contains no amount":   []byte(mailHead + "\r\nHello"),
		"message text was left out":     mixed(textPart("Hello"), namedPart("a.ics", []byte("BEGIN:VCALENDAR"))),
		"no text and no attachment":     []byte(mailHead + "\r\n"),
		"header of the e-mail":          []byte(" indented\r\n" + mailHead + "\r\n"),
		"the ZIP file contains no file": zipOf(nil),
	} {
		if _, err := tryOpenArrived(t, b); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v", want, err)
		}
	}
	encrypted := []byte(mailHead + "Content-Type: multipart/encrypted; boundary=x\r\n\r\n--x--\r\n")
	in := decode.Input{R: bytes.NewReader(encrypted), Size: int64(len(encrypted)), Password: "secret"}
	if _, err := decode.Open(t.Context(), in, decode.Limits{}, port{engine}); err == nil || !strings.Contains(err.Error(), "e-mail is encrypted") {
		t.Errorf("with a password: %v", err)
	}
}

func TestMailLimits(t *testing.T) {
	deep := []byte(mailHead)
	for i := range 1500 {
		deep = fmt.Appendf(deep, "Content-Type: multipart/mixed; boundary=b%dx\r\n\r\n--b%[1]dx\r\n", i)
	}
	if _, err := tryOpen(deep, decode.Limits{}); doc.DetailOf(err) != doc.DetailDepth {
		t.Errorf("depth: %v", err)
	}
	if _, err := tryOpen(mixed(slices.Repeat([]string{textPart("x")}, 20)...), decode.Limits{MaxParts: 10}); doc.CodeOf(err) != doc.TooLarge {
		t.Errorf("parts: %v", err)
	}
	for _, content := range []string{"AAAA", "AA==", "!!!!"} {
		mail := mixed("Content-Type: application/pdf\r\nContent-Transfer-Encoding: base64\r\n\r\n" + strings.Repeat(content, 1<<20))
		var before, after runtime.MemStats
		runtime.ReadMemStats(&before)
		_, _ = tryOpen(mail, decode.Limits{}) // the content is no document
		runtime.ReadMemStats(&after)
		if used := after.TotalAlloc - before.TotalAlloc; used > 10*uint64(len(mail)) {
			t.Errorf("%s: %d bytes allocated for a message of %d", content, used, len(mail))
		}
	}
}
