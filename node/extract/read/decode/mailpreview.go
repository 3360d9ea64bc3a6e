package decode

import (
	"bytes"
	"encoding/xml"
	"errors"
	"io"
	"net/mail"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Limits on reading attachments in advance, to compare them with each other and with the body.
const (
	maxPreviews     = 50 // per container
	maxPreviewPages = 20
	maxPreviewSize  = 16 << 20 // bytes
)

// preview is what is known of a PDF or XML attachment without OCR.
type preview struct {
	data []byte
	text string // empty if any of the text is unknown
	// number and total are those of a UBL or CII invoice. total has two decimals.
	number, total string
}

// previewOf returns the preview of p, which is empty if p has another kind, exceeds a limit or is unreadable.
func (u *unpacker) previewOf(p Part) preview {
	if p.Kind != KindPDF && p.Kind != KindXML || p.Size > maxPreviewSize || u.previews >= maxPreviews {
		return preview{}
	}
	u.previews++
	r, err := p.Open()
	if err != nil {
		return preview{}
	}
	defer func() { _ = r.Close() }()
	data, err := io.ReadAll(r)
	switch {
	case err != nil:
		return preview{}
	case p.Kind == KindXML:
		return previewXML(data)
	}
	return preview{data: data, text: u.pdfText(data)}
}

// pdfText returns the text layer of a PDF. It returns "" if a page has no text or the PDF embeds other documents.
func (u *unpacker) pdfText(data []byte) string {
	ctx, budget := withCPULimit(u.ctx, u.limits.PageTimeout/4)
	defer budget.stop()
	f := &File{limits: u.limits}
	defer func() { _ = f.Close() }()
	var words []string
	err := guard("preview PDF", func() error {
		if err := f.openPDF(ctx, Input{R: bytes.NewReader(data), Size: int64(len(data))}, u.engine); err != nil {
			return err
		}
		pages, ok := f.pages.(*pdfPages)
		if !ok || f.NumPages > maxPreviewPages || len(f.Parts) > 0 {
			return nil
		}
		for i := range f.NumPages {
			page, err := pages.d.Page(ctx, i)
			if err != nil || len(page.Words) == 0 || page.Truncated {
				words = nil
				return err
			}
			for _, w := range page.Words {
				words = append(words, w.Text)
			}
		}
		return nil
	})
	if ctx.Err() != nil { // one slow PDF must not use up the time of the whole e-mail
		u.previews = maxPreviews
	}
	if err != nil {
		return ""
	}
	return strings.Join(words, " ")
}

// previewXML returns the preview of an XML file. Only UBL and CII invoices have a text.
func previewXML(data []byte) preview {
	out := preview{data: data}
	var open, words []string
	for d := xml.NewDecoder(bytes.NewReader(data)); len(open) < 100; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) && out.number != "" && out.total != "" {
			out.text = strings.Join(words, " ")
			return out
		}
		if err != nil {
			break
		}
		switch t := token.(type) {
		case xml.StartElement:
			open = append(open, t.Name.Local)
		case xml.EndElement:
			open = open[:len(open)-1]
		case xml.CharData:
			text := string(bytes.TrimSpace(t))
			if text == "" || len(text) > 1000 || len(open) < 2 {
				continue
			}
			parent, name := open[len(open)-2], open[len(open)-1]
			if amount, err := strconv.ParseFloat(text, 64); err == nil && strings.HasSuffix(name, "Amount") {
				text = strconv.FormatFloat(amount, 'f', 2, 64)
			}
			switch parent + "/" + name {
			case "Invoice/ID", "CreditNote/ID", "ExchangedDocument/ID":
				out.number = text
			case "LegalMonetaryTotal/TaxInclusiveAmount", "SpecifiedTradeSettlementHeaderMonetarySummation/GrandTotalAmount":
				out.total = text
			}
			words = append(words, text)
		}
	}
	return preview{}
}

// textOfAll returns the text of parts that is known without OCR, and whether that is all of their text.
func (u *unpacker) textOfAll(parts []Part) (text string, complete bool) {
	var texts []string
	for _, p := range parts {
		texts = append(texts, u.previewOf(p).text)
	}
	return strings.Join(texts, " ; "), !slices.Contains(texts, "")
}

// showsInvoice reports whether pdf shows the number and the total of the e-invoice, names no other invoice, and is
// not a payment reminder.
func showsInvoice(pdf, invoice preview) bool {
	isNumber := func(word string) bool { return strings.Trim(word, "#:.,;()") == invoice.number }
	totals := amountsIn(invoice.total)
	return len(invoice.number) > 2 && len(totals) == 1 && slices.ContainsFunc(strings.Fields(pdf.text), isNumber) &&
		containsAll(amountsIn(pdf.text), totals) && invoicePattern.MatchString(pdf.text) && !reminderPattern.MatchString(pdf.text) &&
		!slices.ContainsFunc(invoiceNumbersIn(pdf.text), func(number string) bool { return !isNumber(number) })
}

// invoicePair is the PDF and the XML of one invoice.
type invoicePair struct{ pdf, xml mailFile }

// mergeInvoiceCopies replaces the PDF and the XML of one invoice in u.parts[first:] with one e-mail that contains
// both files. Open reads that e-mail like a PDF with embedded invoice data, so neither file is dropped and
// extraction compares the two. An XML file that matches several PDFs stays separate.
func (u *unpacker) mergeInvoiceCopies(header mail.Header, first int) {
	parts := u.parts[first:]
	hasKind := func(kind Kind) bool { return slices.ContainsFunc(parts, func(p Part) bool { return p.Kind == kind }) }
	if !hasKind(KindXML) || !hasKind(KindPDF) || len(parts) > maxPreviews {
		return
	}
	previews := make([]preview, len(parts))
	for i, p := range parts {
		previews[i] = u.previewOf(p)
	}
	for x, invoice := range previews {
		var matches []int
		for i, p := range parts {
			if p.Kind == KindPDF && invoice.number != "" && showsInvoice(previews[i], invoice) {
				matches = append(matches, i)
			}
		}
		if len(matches) != 1 {
			continue
		}
		at := matches[0]
		pair := invoicePair{
			mailFile{name: path.Base(parts[at].Name), mediaType: "application/pdf", data: previews[at].data},
			mailFile{name: path.Base(parts[x].Name), mediaType: "application/xml", data: invoice.data},
		}
		u.warn(doc.WarnPartsMerged, parts[at].Name, parts[x].Name)
		parts[at] = memoryPart(parts[at].Name+".eml", KindMail, composeMail(header, "mixed", []mailFile{pair.pdf, pair.xml}))
		parts[x], u.pair = Part{}, &pair
	}
	u.dropClearedParts(first)
}

// dropClearedParts removes the zero values from u.parts[first:].
func (u *unpacker) dropClearedParts(first int) {
	kept := slices.DeleteFunc(u.parts[first:], func(p Part) bool { return p.open == nil })
	u.parts = u.parts[:first+len(kept)]
}
