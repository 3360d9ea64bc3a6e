package einvoice

import (
	"bytes"
	"fmt"
	"io"
	"strings"
	"testing"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/charset"
)

// lotOf returns a fixture in which element occurs twice. The copy has "2" appended to its invoice number, which
// ends at numberEnd.
func lotOf(t testing.TB, format, element, numberEnd string) []byte {
	t.Helper()
	s := string(fixture(t, format+".xml"))
	end := strings.LastIndex(s, "</"+element+">") + len(element) + 3
	start := max(strings.Index(s, "<"+element+">"), strings.Index(s, "<"+element+" "))
	return []byte(s[:end] + strings.Replace(s[start:end], numberEnd, "2"+numberEnd, 1) + s[end:])
}

func TestSplit(t *testing.T) {
	nfeLot := lotOf(t, "nfe", "NFe", "</nNF>")
	latin1, _ := charmap.ISO8859_1.NewEncoder().Bytes(bytes.Replace(nfeLot, []byte("UTF-8"), []byte("ISO-8859-1"), 1))
	utf16, _ := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().Bytes(bytes.Replace(nfeLot, []byte("UTF-8"), []byte("UTF-16"), 1))
	signed := bytes.Replace(lotOf(t, "facturae", "Invoice", "</InvoiceNumber>"), []byte("</Invoices>"), []byte("</Invoices><Signature>x</Signature>"), 1)
	for _, c := range []struct {
		name           string
		lot            []byte
		number, seller string
	}{
		{"FatturaPA", lotOf(t, "fatturapa", "FatturaElettronicaBody", "</Numero>"), "41/PA", "Gru Impianti S.r.l."},
		{"signed Facturae", signed, "2026041", "Grulla Montajes S.L."},
		{"NF-e in Latin-1", latin1, "9041", "Garça Equipamentos Ltda"},
		{"NF-e in UTF-16", utf16, "9041", "Garça Equipamentos Ltda"},
	} {
		singles, err := Split(c.lot)
		if err != nil || len(singles) != 2 {
			t.Fatalf("%s: %d invoices, %v", c.name, len(singles), err)
		}
		for i, number := range []string{c.number, c.number + "2"} {
			src, _ := io.ReadAll(singles[i].Open())
			fields, _, warnings, err := parseBytes(src)
			if got := flat(fields); err != nil || got["invoice_number"] != number || got["seller_name"] != c.seller || len(warnings) > 0 {
				t.Errorf("%s: invoice %d is %q from %q; %q, %v", c.name, i+1, got["invoice_number"], got["seller_name"], warnings, err)
			}
			if int64(len(src)) != singles[i].Size() || bytes.Contains(src, []byte("<Signature>")) {
				t.Errorf("%s: invoice %d has a wrong size or the lot's signature", c.name, i+1)
			}
		}
	}
}

func TestSplitLeavesOtherFiles(t *testing.T) {
	lot := lotOf(t, "fatturapa", "FatturaElettronicaBody", "</Numero>")
	for name, src := range map[string][]byte{"one invoice": fixture(t, "fatturapa.xml"), "UBL": fixture(t, "ubl_invoice.xml"), "cut off": lot[:len(lot)-10]} {
		if singles, err := Split(src); singles != nil || err != nil {
			t.Errorf("%s: %d invoices, %v", name, len(singles), err)
		}
	}
}

func TestSplitLimitsRepeatedHeaders(t *testing.T) {
	src := edited(t, "fatturapa", "<FatturaElettronicaBody>", "<!--"+strings.Repeat(" ", 1<<20)+"-->"+strings.Repeat("<FatturaElettronicaBody/>", 300)+"<FatturaElettronicaBody>")
	if _, err := Split(src); err == nil || !strings.Contains(err.Error(), "301 invoices") {
		t.Errorf("got %v", err)
	}
}

func FuzzSplit(f *testing.F) {
	f.Add(lotOf(f, "fatturapa", "FatturaElettronicaBody", "</Numero>"))
	f.Add(lotOf(f, "facturae", "Invoice", "</InvoiceNumber>"))
	f.Fuzz(func(t *testing.T, src []byte) {
		singles, _ := Split(src)
		for _, s := range singles {
			one, _ := io.ReadAll(s.Open())
			if again, _ := Split(one); again != nil {
				t.Fatal("an invoice of a lot is a lot again")
			}
		}
	})
}

func TestAttachments(t *testing.T) {
	ubl := func(attributes, data string, times int) []byte {
		reference := "<cac:AdditionalDocumentReference><cbc:ID>R1</cbc:ID><cac:Attachment><cbc:EmbeddedDocumentBinaryObject " + attributes + ">" + data +
			"</cbc:EmbeddedDocumentBinaryObject></cac:Attachment></cac:AdditionalDocumentReference>"
		return edited(t, "ubl_invoice", "<cac:AccountingSupplierParty>", strings.Repeat(reference, times)+"<cac:AccountingSupplierParty>")
	}
	for _, c := range []struct {
		src           []byte
		count         int
		first, warned string
	}{
		{ubl(`filename="hours.pdf"`, "aG91\n cnM=", 1), 1, "hours.pdf hours", ""},
		{ubl(`mimeCode="application/pdf"`, "aG91cnM", 1), 1, "R1.pdf hours", ""},
		{ubl(`filename="..\a/b&#x202e;.csv"`, "aG91cnM=", 1), 1, "b.csv hours", ""},
		{ubl(`filename="hours.pdf"`, "?", 1), 0, "", "hours.pdf is damaged"},
		{ubl(`filename="a.txt"`, "YQ==", MaxAttachments+1), MaxAttachments, "a.txt a", "too many"},
		{edited(t, "fatturapa", "</DatiBeniServizi>", "</DatiBeniServizi><Allegati><NomeAttachment>ore.pdf</NomeAttachment><Attachment>UEsDBA==</Attachment></Allegati>"), 1, "ore.pdf.zip PK\x03\x04", ""},
		{edited(t, "facturae", "</Invoice>", "<AdditionalData><RelatedDocuments><Attachment><AttachmentFormat>xml</AttachmentFormat><AttachmentEncoding>NONE</AttachmentEncoding>"+
			"<AttachmentData>horas</AttachmentData></Attachment></RelatedDocuments></AdditionalData></Invoice>"), 1, "attachment.xml horas", ""},
	} {
		f, err := ParseFile("", c.src, charset.Hints{})
		if err != nil || len(f.Attachments) != c.count {
			t.Fatalf("%s: %d attachments, %v", c.first, len(f.Attachments), err)
		}
		if c.count > 0 && fmt.Sprintf("%s %s", f.Attachments[0].Name, f.Attachments[0].Data) != c.first {
			t.Errorf("got %q, want %q", f.Attachments[0], c.first)
		}
		if all := strings.Join(doc.WarningTexts(f.Warnings), "\n"); !strings.Contains(all, c.warned) || c.warned == "" && all != "" {
			t.Errorf("%s: warnings %q, want %q", c.first, all, c.warned)
		}
	}
}
