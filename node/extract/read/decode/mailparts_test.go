package decode_test

import (
	"bytes"
	"fmt"
	"image"
	"image/jpeg"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// unpackedDocument is a document that a file yields, with the text layer of its first page.
type unpackedDocument struct {
	name, text  string
	attachments int
}

// unpackAll opens b and, like a worker, each of its parts. It returns the documents and the opened outer file.
func unpackAll(t *testing.T, name string, b []byte) ([]unpackedDocument, *decode.File) {
	t.Helper()
	f := open(t, b)
	if len(f.Parts) == 0 {
		d := unpackedDocument{name: name, attachments: len(f.Attachments)}
		if f.Kind == decode.KindMail {
			p, err := f.Page(t.Context(), 1)
			if err != nil {
				t.Fatal(err)
			}
			d.text = texts(p)
		}
		return []unpackedDocument{d}, f
	}
	var all []unpackedDocument
	for _, p := range f.Parts {
		if p.Kind != decode.KindMail {
			all = append(all, unpackedDocument{name: p.Name})
			continue
		}
		r, err := p.Open()
		if err != nil {
			t.Fatal(err)
		}
		content, err := io.ReadAll(r)
		if err != nil {
			t.Fatal(err)
		}
		inner, _ := unpackAll(t, p.Name, content)
		all = append(all, inner...)
	}
	return all, f
}

func documentNames(documents []unpackedDocument) (all []string) {
	for _, d := range documents {
		all = append(all, d.name)
	}
	return all
}

func TestMailFixtures(t *testing.T) {
	for file, want := range map[string]struct {
		documents    []string // "" is the e-mail itself
		text, listed string
		review       bool
	}{
		"body-invoice.eml":                {documents: []string{""}, text: "KB-2026-4114"},
		"body-invoice-and-terms.eml":      {documents: []string{"AGB.pdf", "message text.eml"}, text: "KB-2026-4115"},
		"body-invoice-large-logo.eml":     {documents: []string{""}, text: "654,50", listed: "image001.png"},
		"empty-attachment.eml":            {documents: []string{"Rechnung-1.pdf"}, listed: "Rechnung-2.pdf was left out: the file is empty", review: true},
		"forwarded-body-invoice.eml":      {documents: []string{"Ihre Rechnung.eml/message text.eml"}, text: "523,60", listed: "covering note"},
		"html-attached.eml":               {documents: []string{"Rechnung.html.eml"}, text: "476,00"},
		"html-attached-and-terms.eml":     {documents: []string{"Rechnung.html.eml", "AGB.pdf"}, text: "487,90"},
		"mbox-two.mbox":                   {documents: []string{"message 1/Rechnung-1.pdf", "message 2/Rechnung-2.pdf"}},
		"name-2231-latin1.eml":            {documents: []string{"Rechnung März.pdf"}},
		"name-unquoted.eml":               {documents: []string{"Rechnung November.pdf"}},
		"narrow-receipt-beside-pdf.eml":   {documents: []string{"Kassenbon.jpg", "Rechnung.pdf"}},
		"sideways-receipt-beside-pdf.eml": {documents: []string{"Scan_0002.jpg", "Rechnung.pdf"}},
		"outlook.msg":                     {documents: []string{"Rechnung.pdf"}, listed: "covering note"},
		"with-msg.eml":                    {documents: []string{"Rechnung.msg/Rechnung.pdf"}},
		"pdf-and-xml.eml":                 {documents: []string{""}, text: "KB-2026-4141", listed: "Rechnung.pdf and Rechnung.xml"},
		"relayed-thrice.eml":              {documents: []string{"Rechnung.pdf"}},
		"signature-large-logo.eml":        {documents: []string{"Rechnung.pdf"}, listed: "image001.png"},
		"signature-small-logo.eml":        {documents: []string{"Rechnung.pdf"}, listed: "image001.png"},
		"two-forwarded-one-body.eml":      {documents: []string{"Rechnung 1.eml/Rechnung.pdf", "Rechnung 2.eml/message text.eml"}, text: "535,50"},
		"txt-attached-beside-pdf.eml":     {documents: []string{"Rechnung-2.txt.eml", "Rechnung-1.pdf"}, text: "499,80"},
		"zip-with-body-mail.zip":          {text: "904,40"},
	} {
		t.Run(file, func(t *testing.T) {
			got, f := unpackAll(t, "", fixture(t, "mail/"+file))
			if d := cmp.Diff(want.documents, documentNames(got)); want.documents != nil && d != "" {
				t.Error(d)
			}
			if !slices.ContainsFunc(got, func(d unpackedDocument) bool { return strings.Contains(d.text, want.text) }) {
				t.Errorf("no document contains %q: %+v", want.text, got)
			}
			if slices.ContainsFunc(got, func(d unpackedDocument) bool { return strings.Contains(d.text, "Date:") }) {
				t.Errorf("the Date header competes with the invoice date: %+v", got)
			}
			if !strings.Contains(strings.Join(f.Warnings, "\n"), want.listed) || isIncomplete(f) != want.review {
				t.Errorf("incomplete %v, warnings %q", isIncomplete(f), f.Warnings)
			}
		})
	}
}

func TestLinkOnlyMailNamesTheLink(t *testing.T) {
	link := fixture(t, "mail/link-only.eml")
	if _, err := tryOpenArrived(t, link); err == nil || !strings.Contains(err.Error(), "behind a link") {
		t.Errorf("alone: %v", err)
	}
	f := open(t, mixed(namedPart("R.pdf", textPDF("Total 119.00")), namedPart("link.eml", link)))
	if !isIncomplete(f) || !strings.Contains(strings.Join(f.Warnings, "\n"), "behind a link") {
		t.Errorf("forwarded: incomplete %v, warnings %q", isIncomplete(f), f.Warnings)
	}
}

func TestSkewedSidewaysReceiptIsNoLogo(t *testing.T) {
	r, err := open(t, fixture(t, "mail/sideways-receipt-beside-pdf.eml")).Parts[0].Open()
	if err != nil {
		t.Fatal(err)
	}
	straight, err := jpeg.Decode(r)
	if err != nil {
		t.Fatal(err)
	}
	skewed := image.NewGray(straight.Bounds())
	for y := range skewed.Rect.Dy() {
		for x := range skewed.Rect.Dx() {
			skewed.Set(x, y, straight.At((x+y/6)%skewed.Rect.Dx(), y))
		}
	}
	var b bytes.Buffer
	if err := jpeg.Encode(&b, skewed, nil); err != nil {
		t.Fatal(err)
	}
	if f := open(t, mixed(namedPart("scan.jpg", b.Bytes()), namedPart("R.pdf", textPDF("Total 7.00")))); len(f.Parts) != 2 {
		t.Errorf("parts %q, warnings %q", names(f), f.Warnings)
	}
}

func namedPart(name string, content []byte) string {
	return attachment("Content-Type: application/octet-stream\r\nContent-Disposition: attachment; filename=\""+name+`"`, content)
}

func textPart(text string) string { return "Content-Type: text/plain; charset=utf-8\r\n\r\n" + text }

func textPDF(text string) []byte {
	return pdf(page{text: "BT /F 10 Tf 40 700 Td (" + text + ") Tj ET"})
}

func TestCoveringNoteOrInvoice(t *testing.T) {
	invoice, terms := textPDF("Invoice no. A-17 Net 1,000.00 VAT 190.00 Total 1,190.00"), textPDF("Terms and conditions")
	for _, tt := range []struct {
		body      string
		attached  []byte
		isInvoice bool
	}{
		{"Anbei unsere Rechnung vom 09.11.2026. Stammkapital 25.000,00 EUR", invoice, false},
		{"Invoice no. A-17: net 1,000.00, VAT 190.00, total 1,190.00", invoice, false},
		{"Facture, montant 1 190,00 EUR", invoice, false},
		{"The invoice is attached. Total: 119.00", photo(t, 900, 1200), false},
		{"View your invoice online: https://example.com/1", invoice, false},
		{"Invoice no. A-18: net 1,000.00, VAT 190.00, total 1,190.00", invoice, true},
		{"Rechnung. Gesamtbetrag 80,00 EUR. Anbei unsere AGB.", terms, true},
		{"Invoice: net 100.00, VAT 19.00, total 119.00. Photo attached.", photo(t, 900, 1200), true},
	} {
		f := open(t, mixed(textPart(tt.body), namedPart("file", tt.attached)))
		if len(f.Parts) == 2 != tt.isInvoice || len(f.Parts)+len(f.Warnings) != 2 || isIncomplete(f) {
			t.Errorf("%q: parts %q, warnings %q", tt.body, names(f), f.Warnings)
		}
	}
}

func TestPDFAndXMLMergeOnlyIfTheyMatch(t *testing.T) {
	xml := namedPart("e.xml", []byte(`<Invoice><ID>A-17</ID><LegalMonetaryTotal><TaxInclusiveAmount>119</TaxInclusiveAmount></LegalMonetaryTotal></Invoice>`))
	for text, merged := range map[string]bool{
		"Invoice no. A-17 Total 119.00":                             true,
		"Invoice no. A-17 Total 129.00":                             false,
		"Invoice no. A-170 Total 119.00":                            false,
		"Reminder for invoice no. A-17 Total 119.00":                false,
		"Invoice no. A-17 Total 119.00 Invoice no. A-18 Total 5.00": false,
	} {
		got, _ := unpackAll(t, "", mixed(xml, namedPart("e.pdf", textPDF(text)), namedPart("terms.pdf", textPDF("Terms"))))
		if len(got) == 2 != merged || merged && (got[0].attachments != 1 || got[0].text != text) {
			t.Errorf("%q: %+v", text, got)
		}
	}
}

// randomMail builds e-mails and records what must become of each part.
type randomMail struct {
	*rand.Rand
	pdf, logo, outlook []byte
	count              int
	documents, skipped []string // a unique piece of the name or text of each part
}

// file returns a random file with a unique name. depth is the number of containers that enclose it.
func (r *randomMail) file(depth int, inZIP bool) (string, []byte) {
	r.count++
	id := fmt.Sprintf("part%dx", r.count)
	choice := r.IntN(13)
	if depth == 3 {
		choice = r.IntN(9)
	}
	switch {
	case choice < 3, choice == 3 && inZIP:
		r.documents = append(r.documents, id)
	case choice < 9:
		r.skipped = append(r.skipped, id)
	}
	switch choice {
	case 0:
		return id + ".pdf", r.pdf
	case 1:
		return id + ".html", []byte("<div>Invoice</div><table><tr><td>Total<td>12.50</table>")
	case 2:
		return id + ".txt", []byte("Rechnung f\xfcr Mai\r\nSumme 12,50")
	case 3:
		return id + ".jpg", r.logo
	case 4:
		return id + ".pdf", nil
	case 5:
		return "._" + id + ".pdf", []byte("\x00\x05\x16\x07\x00\x02\x00\x00 %PDF-")
	case 6:
		return id + ".rar", []byte("Rar!\x1a\x07\x00rest")
	case 7:
		return id + ".csv", []byte("item;price\r\nink;12,50")
	case 8:
		return id + ".txt", []byte("No amount here.")
	case 9:
		r.documents = append(r.documents, id+".msg/Rechnung.pdf")
		return id + ".msg", r.outlook
	case 10:
		name, content := r.file(depth+1, true)
		return id + ".zip", zipOf(map[string][]byte{name: content})
	case 11:
		const separator = "From a@example.com Mon Nov 16 09:12:00 2026\n"
		first, second := r.message(id+".mbox/message 1/", depth+1), r.message(id+".mbox/message 2/", depth+1)
		return id + ".mbox", slices.Concat([]byte(separator), first, []byte("\n"+separator), second)
	}
	return id + ".eml", r.message(id+".eml/", depth+1)
}

// message returns a random e-mail whose parts are named with the prefix folder.
func (r *randomMail) message(folder string, depth int, parts ...string) []byte {
	switch r.count++; r.IntN(3) {
	case 0:
		number := fmt.Sprintf("body%dx", r.count)
		r.documents = append(r.documents, number)
		parts = append(parts, textPart("Invoice "+number+"\r\nNet 100.00\r\nVAT 19.00\r\nTotal 119.00"))
	case 1:
		r.skipped = append(r.skipped, folder+"message text")
		parts = append(parts, textPart("Please see the attachments."))
	default:
		r.skipped = append(r.skipped, folder+"message text")
		parts = append(parts, textPart("Download your invoice: https://example.com/1"))
	}
	for range r.IntN(5) {
		parts = append(parts, namedPart(r.file(depth, false)))
	}
	r.Shuffle(len(parts), func(i, j int) { parts[i], parts[j] = parts[j], parts[i] })
	return mixed(parts...)
}

func TestEveryPartIsADocumentOrListed(t *testing.T) {
	one, logo, outlook := textPDF("Total 7.00"), photo(t, 200, 60), fixture(t, "mail/outlook.msg")
	for seed := range uint64(60) {
		r := &randomMail{Rand: testenv.Rand(t, seed, 0), pdf: one, logo: logo, outlook: outlook, documents: []string{"first.pdf"}}
		got, f := unpackAll(t, "", r.message("", 1, namedPart("first.pdf", one)))
		if len(got) != len(r.documents) {
			t.Errorf("seed %d: documents %q, want %q", seed, documentNames(got), r.documents)
		}
		for _, id := range r.documents {
			if !slices.ContainsFunc(got, func(d unpackedDocument) bool { return strings.Contains(d.name+d.text, id) }) {
				t.Errorf("seed %d: %s is not among the documents %q", seed, id, documentNames(got))
			}
		}
		for _, id := range r.skipped {
			if !slices.ContainsFunc(f.Warnings, func(w string) bool { return strings.Contains(w, id) && strings.Contains(w, " was left out: ") }) {
				t.Errorf("seed %d: %s is not listed in %q", seed, id, f.Warnings)
			}
		}
	}
}

func TestLongHeaderBeforeFrom(t *testing.T) {
	header := "X-Spam-Report: none\r\n" + strings.Repeat("\tanother line of the report\r\n", 300)
	if f := open(t, append([]byte(header), mailWith("R.pdf", textPDF("Total 7.00"))...)); len(f.Parts) != 1 {
		t.Errorf("parts %q", names(f))
	}
}

func FuzzOutlook(f *testing.F) {
	f.Add(fixture(f, "mail/outlook.msg"))
	f.Fuzz(func(t *testing.T, b []byte) {
		if bytes.HasPrefix(b, []byte("\xd0\xcf\x11\xe0")) {
			walk(t, b)
		}
	})
}

func FuzzMbox(f *testing.F) {
	f.Add(fixture(f, "mail/mbox-two.mbox"))
	f.Fuzz(func(t *testing.T, b []byte) { walk(t, append([]byte("From "), b[min(len(b), 5):]...)) })
}

func TestUUEncodedAttachment(t *testing.T) {
	content, encoded := textPDF("Invoice no. A-17"), "begin 644 other-name.pdf\r\n"
	for line := range slices.Chunk(content, 45) {
		encoded += string(rune(' ' + len(line)))
		for b := range slices.Chunk(append(slices.Clone(line), make([]byte, (3-len(line)%3)%3)...), 3) {
			encoded += string([]byte{' ' + b[0]>>2, ' ' + (b[0]<<4|b[1]>>4)&63, ' ' + (b[1]<<2|b[2]>>6)&63, ' ' + b[2]&63})
		}
		encoded += "\r\n"
	}
	for end, isCut := range map[string]bool{"`\r\nend\r\n": false, "": true} {
		f := open(t, mixed("Content-Type: application/pdf; name=invoice.pdf\r\nContent-Transfer-Encoding: X-UUEncode\r\n\r\n"+encoded+end))
		if !slices.Equal(names(f), []string{"invoice.pdf"}) || isIncomplete(f) != isCut {
			t.Fatalf("parts %q, warnings %q", names(f), f.Warnings)
		}
		r, err := f.Parts[0].Open()
		if err != nil {
			t.Fatal(err)
		}
		if got, err := io.ReadAll(r); err != nil || !bytes.Equal(got, content) {
			t.Errorf("the attachment has changed: %v", err)
		}
	}
}
