package classify

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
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
}

// Values of Paper.Name that other packages act on.
const (
	Proforma          = "pro forma invoice"
	Reminder          = "reminder"
	OrderConfirmation = "order confirmation"
)

// nonInvoiceHeadings lists the headings of documents that are not invoices. A combined kind counts as an invoice
// if the heading also says so, as on a delivery note that doubles as the invoice.
var nonInvoiceHeadings = []struct {
	name     string
	heading  locale.Kind
	combined bool
}{
	{"statement", "statements", false},
	{"proof of payment", "payment proofs", false},
	{"quote", "offers", true},
	{OrderConfirmation, "order confirmations", true},
	{"delivery note", "delivery papers", true},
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
			c := headingCell{r, r.TextOf(span), r.BoxOf(span), 1}
			if ratio := float64(c.box.H()) / float64(l.Heights[0]); ratio >= minHeadingRatio {
				c.relHeight = ratio
			}
			out = append(out, c)
		}
	}
	return out
}

// FindCopyMark reports whether an invoice is marked as a copy of an earlier one. If so, it also returns the heading that
// says so, such as "Rechnungskopie" or "COPY".
func FindCopyMark(pages []doc.Page) (string, bool) {
	for _, c := range firstPageCells(arrangeFirstPage(pages), true) {
		text := strings.Trim(c.text, " .:-–*()")
		at := copyMarker.FindStringIndex(text)
		if at == nil || len(strings.Fields(text)) > maxCopyHeadingWords || locale.Has("originals", c.row.Text) { // "Original / copy" is printed on forms that serve as both
			continue
		}
		standalone := at[0] == 0 && at[1] == len(text) || at[0] > 0 && !strings.Contains(text[:at[0]], " ") // "Rechnungskopie"
		if standalone && (len(c.row.Cells) == 1 || c.relHeight > 1) || invoiceHeading.MatchString(text) {
			return text, true
		}
	}
	return "", false
}

const (
	headingWords    = 7   // maximum, including number and date
	subjectWords    = 4   // maximum words in a letter's subject
	headingLetters  = 5   // minimum; shorter text is a mark or logo
	minHeadingRatio = 1.3 // text this much taller than the body is always a heading
)

// DeniesBeingInvoice reports whether the first page states that the document is not an invoice, whatever its heading.
func DeniesBeingInvoice(pages []doc.Page) bool {
	return slices.ContainsFunc(arrangeFirstPage(pages).Rows, func(r *layout.Row) bool { return locale.Has("disclaimers", r.Text) })
}

// FindNonInvoiceSubject looks for a subject line which suggests that a document is not an invoice. The line may announce a
// reminder or a quote in words that Recto does not know. It must be large text on the first page, between the y
// positions top and bottom. The field labels of t are ignored. The bool is false if there is no such line, or if a
// heading calls the document an invoice.
func FindNonInvoiceSubject(pages []doc.Page, t doc.Type, top, bottom int) (string, bool) {
	l, other := layout.Arrange(doc.Reading{Pages: pages}), ""
	for _, c := range firstPageCells(l, false) {
		if c.relHeight > 1 && (namesInvoice(c.text) || locale.Has("bills", c.text)) || onlyInvoice.MatchString(c.text) {
			return "", false
		}
		if c.relHeight > 1 && other == "" && len(c.row.Cells) == 1 && c.box[1] > top && c.box[3] < bottom && isSubject(c.text) && !isFieldLabel(t, c.text) {
			other = c.text
		}
	}
	return other, other != "" && !isNarrowColumn(l)
}

// isSubject reports whether text could be a letter's subject line: a few words without a digit or colon.
func isSubject(text string) bool {
	return value.HasLetters(text, headingLetters) && len(strings.Fields(text)) <= subjectWords && !strings.ContainsAny(text, ":0123456789")
}

// isFieldLabel reports whether text is a label of a field of t. Labels such as "Amount due" are printed large too.
func isFieldLabel(t doc.Type, text string) bool {
	text = value.Squash(text)
	return slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool {
		return slices.ContainsFunc(f.Labels, func(l string) bool { return value.Squash(l) == text })
	})
}

// HasNonInvoiceHeading reports whether line begins with the heading of a non-invoice document.
func HasNonInvoiceHeading(line string) bool {
	name, _ := parseHeading(line)
	return name != ""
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

// DetectNonInvoice detects from the first page's heading that a document is not an invoice but, for example, a reminder or
// a quote. It returns the kind of document and the heading. found is false if there is no such heading. Words in a
// sentence or in a row of references are ignored, because invoices cite their delivery note and order.
func DetectNonInvoice(pages []doc.Page) (best NonInvoiceHeading, found bool) {
	var tallest float64 // height of the tallest heading so far
	for _, c := range firstPageCells(arrangeFirstPage(pages), true) {
		if len(strings.Fields(c.text)) > headingWords {
			continue
		}
		name, alone := parseHeading(c.text)
		switch heading := (NonInvoiceHeading{Name: name, Page: 1, Box: c.box, Raw: c.text}); {
		case name == Proforma && alone && c.relHeight > 1: // stamped on an invoice form
			return heading, true
		case c.relHeight <= tallest, name == "" && !invoiceHeading.MatchString(c.text):
		case name != "" && c.relHeight == 1 && (!alone || len(c.row.Cells) > 1 && !(name == Proforma && namesInvoice(c.text))): // may be a payment term
		default:
			best, tallest = heading, c.relHeight
		}
	}
	return best, best.Name != ""
}
