// Package notice recognises the headings and marks by which a document that resembles an invoice shows that it is
// something else, such as a reminder, a pro forma invoice or a copy.
package notice

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// Notice is the name of the type for documents that resemble invoices but are not. They are archived and never
// booked.
const Notice = "notice"

// IsFiledOnly reports whether documents of type t are only filed and never booked. This is true only of the built-in
// type notice, which covers reminders, statements and quotes. It is false for a custom type of the same name.
func IsFiledOnly(t doc.Type) bool {
	_, hasKind := t.Field("paper")
	_, hasReference := t.Field("about_invoice")
	return t.Name == Notice && hasKind && hasReference
}

// NonInvoiceHeading describes a heading that shows a document not to be an invoice, such as "Payment reminder".
type NonInvoiceHeading struct {
	Name string // the kind of document, such as reminder or statement
	Page int    // 1 for the first
	Box  doc.Box
	// Raw is the heading as printed.
	Raw string
	// Uncertain means that the rest of the document does not bear out the heading.
	Uncertain bool
}

// Values of Paper.Name that other packages act on.
const (
	Proforma          = "pro forma invoice"
	Reminder          = "reminder"
	OrderConfirmation = "order confirmation"
	DeliveryNote      = "delivery note"
	PaymentProof      = "proof of payment"
)

// nonInvoiceHeadings lists the headings of documents that are not invoices. A combined kind counts as an invoice
// if the heading also says so, as on a delivery note that doubles as the invoice.
var nonInvoiceHeadings = []struct {
	name     string
	heading  locale.Kind
	combined bool
}{
	{AccountStatement, "statements", false},
	{PaymentProof, "payment proofs", false},
	{"quote", "offers", true},
	{OrderConfirmation, "order confirmations", true},
	{DeliveryNote, "delivery papers", true},
}

// Patterns for headings that may be preceded by other words.
var (
	reminderHeading = locale.NewPattern(`(?i)^\W*(?:\d+\W+|\pL+\s)?{reminders}`)
	proformaHeading = locale.NewPattern(`(?i)^\W*(?:\pL*(?:{invoices}|{bills})\W+)?{proforma}(?:\W*{invoices})?`)
	invoiceHeading  = locale.NewPattern(`(?i)^\W*(?:\pL+\W+){0,2}(?:{invoices}|{credit notes}|{corrected invoices}|{part invoices})`)
	onlyInvoice     = locale.NewPattern(`(?i)^\W*(?:\pL+\W+)?{invoices}\W*$`)
	copyMarker      = locale.NewPattern(`(?i){copies}`) // marks a reprinted invoice
)

// namesInvoice reports whether text contains a word for any kind of invoice or credit note.
func namesInvoice(text string) bool {
	return slices.ContainsFunc([]locale.Kind{"invoices", "credit notes", "corrected invoices", "part invoices"}, func(k locale.Kind) bool { return locale.Has(k, text) })
}

// maxCopyHeadingWords is the maximum number of words, including number and date, in a heading that marks a copy.
const maxCopyHeadingWords = 5

// headingCell is a cell on the first page that may be a heading.
type headingCell struct {
	row       *layout.Row
	at        layout.Span
	text      string
	box       doc.Box
	relHeight float64 // height relative to the body text; 1 if below minHeadingRatio
}

func arrangeFirstPage(pages []doc.Page) *layout.Text {
	return layout.Arrange(doc.Reading{Pages: pages[:min(1, len(pages))]})
}

// firstPageCells returns the text cells of the first page as candidates for its heading. If upperOnly is true, it
// omits the bottom quarter of the page.
func firstPageCells(l *layout.Text, upperOnly bool) (out []headingCell) {
	for _, r := range l.Rows {
		if r.Page > 0 {
			break
		}
		if height := l.Pages[0].Height; upperOnly && height > 0 && 2*(r.Box[1]+r.Box[3]) > 3*height {
			continue
		}
		for _, span := range r.Cells {
			c := headingCell{r, span, r.TextOf(span), r.BoxOf(span), 1}
			if ratio := float64(c.box.H()) / float64(l.Heights[0]); ratio >= minHeadingRatio {
				c.relHeight = ratio
			}
			out = append(out, c)
		}
	}
	return out
}

// FindCopyMark reports whether an invoice is marked as a copy of an earlier one. If so, it also returns the heading or
// watermark that says so, such as "Rechnungskopie" or "COPY".
func FindCopyMark(pages []doc.Page) (string, bool) {
	for _, c := range firstPageCells(arrangeFirstPage(pages), true) {
		text := strings.Trim(c.text, " .:-–*()")
		at := copyMarker.FindStringIndex(text)
		// "Original / copy" is printed on forms that serve as both.
		if at == nil || value.CountWords(text) > maxCopyHeadingWords || locale.Has("originals", c.row.Text) {
			continue
		}
		standalone := at[0] == 0 && at[1] == len(text) || at[0] > 0 && !strings.Contains(text[:at[0]], " ") // "Rechnungskopie"
		if standalone && (len(c.row.Cells) == 1 || c.relHeight > 1) || invoiceHeading.MatchString(text) {
			return text, true
		}
	}
	return findWatermark(pages, namesCopy)
}

const (
	headingWords    = 7   // maximum, including number and date
	minHeadingRatio = 1.3 // text this much taller than the body is always a heading
)

// DeniesBeingInvoice reports whether the first page states that the document is not an invoice, whatever its heading.
func DeniesBeingInvoice(pages []doc.Page) bool {
	return slices.ContainsFunc(arrangeFirstPage(pages).Rows, func(r *layout.Row) bool { return locale.Has("disclaimers", r.Text) })
}

// HasNonInvoiceHeading reports whether line begins with the heading of a non-invoice document.
func HasNonInvoiceHeading(line string) bool {
	name, _ := parseHeading(line)
	return name != ""
}

// IsNonInvoiceTitle reports whether line is the heading of a non-invoice document, with at most a number after it.
func IsNonInvoiceTitle(line string) bool {
	name, alone := parseHeading(line)
	return name != "" && (alone || value.HasDigit(line))
}

// parseHeading returns the kind of non-invoice document whose heading starts text, or "". alone reports whether
// the heading is the entire text.
func parseHeading(text string) (name string, alone bool) {
	bare, isLabel := strings.TrimRight(text, " .:-–#"), strings.HasSuffix(strings.TrimSpace(text), ":")
	if at := reminderHeading.FindStringIndex(text); at != nil {
		return Reminder, at[1] >= len(bare) && !isLabel || strings.HasPrefix(text[at[1]:], ",") // "Deuxième relance, réf. client 4711"
	}
	if at := proformaHeading.FindStringIndex(text); at != nil {
		return Proforma, at[1] >= len(bare) && !isLabel
	}
	for _, p := range nonInvoiceHeadings {
		if locale.HasPrefix(p.heading, text) && !(p.combined && namesInvoice(text)) {
			last, _ := utf8.DecodeLastRuneInString(bare) // a fill-in line also makes it a label
			return p.name, locale.Is(p.heading, bare) && value.IsAlnum(last) && !isLabel
		}
	}
	return "", false
}

// findNonInvoiceHeading detects from the first page's heading that a document is not an invoice but, for example, a reminder or
// a quote. It returns the kind of document and the heading. found is false if there is no such heading. Words in a
// sentence or in a row of references are ignored, because invoices cite their delivery note and order.
func findNonInvoiceHeading(pages []doc.Page) (best NonInvoiceHeading, found bool) {
	type key struct{}
	text := arrangeFirstPage(pages)
	best = layout.CachedForFirstPage(text, key{}, func() NonInvoiceHeading { return findTallestHeading(text) })
	return best, best.Name != ""
}

// findTallestHeading implements findNonInvoiceHeading. The result has no name if the heading is that of an invoice.
func findTallestHeading(text *layout.Text) (best NonInvoiceHeading) {
	var tallest float64 // height of the tallest heading so far
	for _, c := range firstPageCells(text, true) {
		if value.CountWords(c.text) > headingWords {
			continue
		}
		name, alone := parseHeading(c.text)
		switch found := (NonInvoiceHeading{Name: name, Page: max(1, text.Pages[0].Number), Box: c.box, Raw: c.text}); {
		case name == Proforma && alone && c.relHeight > 1: // stamped on an invoice form
			return found
		case c.relHeight <= tallest, name == "" && !invoiceHeading.MatchString(c.text):
		case name != "" && c.relHeight == 1 && (!alone || len(c.row.Cells) > 1 && !(name == Proforma && namesInvoice(c.text))): // may be a payment term
		case name != "" && heading.Read(text).Cites(c.row, c.at):
		default:
			best, tallest = found, c.relHeight
		}
	}
	return best
}

// IsInvoiceHeading reports whether text starts with a word for an invoice, or is a heading such as "Tax invoice".
func IsInvoiceHeading(text string) bool {
	return locale.HasPrefix("invoices", text) || onlyInvoice.MatchString(text)
}
