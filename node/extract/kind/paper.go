package kind

import (
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// Notice is the name of the type of papers that look like invoices and are none: they are filed, and never booked.
const Notice = "notice"

// Files says whether a type is the shipped one of notices, and not one of that name that an admin made.
func Files(t doc.Type) bool {
	_, paper := t.Field("paper")
	_, about := t.Field("about_invoice")
	return t.Name == Notice && paper && about
}

// Paper is what a paper calls itself.
type Paper struct {
	Name string // reminder, statement …
	Page int    // 1 for the first
	Box  doc.Box
	Raw  string
}

// Values of Paper.Name that other packages act on.
const (
	Proforma          = "pro forma invoice"
	Reminder          = "reminder"
	OrderConfirmation = "order confirmation"
)

// papers are the kinds of words that head papers which are no invoices. Those that are combined are invoices if their
// heading says that too: a delivery note that is the invoice as well.
var papers = []struct {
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

// Headings that may have other words before them.
var (
	headsReminder = locale.NewPattern(`(?i)^\W*(?:\d+\W+|\pL+\s)?{reminders}`)
	headsProforma = locale.NewPattern(`(?i)^\W*(?:\pL*(?:{invoices}|{bills})\W+)?{proforma}(?:\W*{invoices})?`)
	headsInvoice  = locale.NewPattern(`(?i)^\W*(?:\pL+\W+){0,2}(?:{invoices}|{credit notes}|{corrected invoices}|{part invoices})`)
	onlyInvoice   = locale.NewPattern(`(?i)^\W*(?:\pL+\W+)?{invoices}\W*$`)
	copied        = locale.NewPattern(`(?i){copies}`) // is said of an invoice that was printed again
)

// namesInvoice says whether a text has a word for an invoice of any kind.
func namesInvoice(text string) bool {
	return slices.ContainsFunc([]locale.Kind{"invoices", "credit notes", "corrected invoices", "part invoices"}, func(k locale.Kind) bool { return locale.Has(k, text) })
}

// copyWords is how many words a heading has that speaks of a copy, with a number and a date.
const copyWords = 5

// cell is a cell of the first page, which may be a heading.
type cell struct {
	row  *layout.Row
	text string
	box  doc.Box
	high float64 // how many times as high as the text it is printed; 1 where that is too little to tell
}

// firstPage gives the cells of the first page; with upper only those of its upper three quarters.
func firstPage(l *layout.Text, upper bool) (out []cell) {
	for _, r := range l.Rows {
		if r.Page > 0 {
			break
		}
		if height := l.Pages[0].Height; upper && height > 0 && 2*(r.Box[1]+r.Box[3]) > 3*height {
			continue
		}
		for _, span := range r.Cells {
			c := cell{r, r.TextOf(span), r.BoxOf(span), 1}
			if high := float64(c.box.H()) / float64(l.Heights[0]); high >= taller {
				c.high = high
			}
			out = append(out, c)
		}
	}
	return out
}

// CopyOf gives the heading by which an invoice calls itself a copy of one that was sent before: "Rechnungskopie", "COPY".
func CopyOf(pages []doc.Page) (string, bool) {
	for _, c := range firstPage(layout.Of(doc.Reading{Pages: pages}), true) {
		text := strings.Trim(c.text, " .:-–*()")
		at := copied.FindStringIndex(text)
		if at == nil || len(strings.Fields(text)) > copyWords || locale.Has("originals", c.row.Text) { // "Original / copy" stands on a form that serves as both
			continue
		}
		whole := at[0] == 0 && at[1] == len(text) || at[0] > 0 && !strings.Contains(text[:at[0]], " ") // "Rechnungskopie"
		if whole && (len(c.row.Cells) == 1 || c.high > 1) || headsInvoice.MatchString(text) {
			return text, true
		}
	}
	return "", false
}

const (
	headingWords   = 7   // of a heading, with number and date; more are a sentence
	subjectWords   = 4   // of the subject of a letter
	headingLetters = 5   // fewer are a mark or a logo
	taller         = 1.3 // than the text: what is printed so is a heading, whatever stands beside it
)

// Disclaims says whether the first page says that the paper is no invoice, whatever heads it.
func Disclaims(pages []doc.Page) bool {
	return slices.ContainsFunc(layout.Of(doc.Reading{Pages: pages}).Rows, func(r *layout.Row) bool { return r.Page == 0 && locale.Has("disclaimers", r.Text) })
}

// OtherHeading gives the large words that stand where the subject of a letter does, between the heights from and to of the first
// page, on a paper that no heading calls an invoice. It may be a reminder or an offer, in words that no list has.
func OtherHeading(pages []doc.Page, t doc.Type, from, to int) (string, bool) {
	l, other := layout.Of(doc.Reading{Pages: pages}), ""
	for _, c := range firstPage(l, false) {
		if c.high > 1 && (namesInvoice(c.text) || locale.Has("bills", c.text)) || onlyInvoice.MatchString(c.text) {
			return "", false
		}
		if c.high > 1 && other == "" && len(c.row.Cells) == 1 && c.box[1] > from && c.box[3] < to && isSubject(c.text) && !isCaption(t, c.text) {
			other = c.text
		}
	}
	return other, other != "" && !narrow(l)
}

// isSubject says whether a text is a few words without a number or a colon.
func isSubject(text string) bool {
	return value.HasLetters(text, headingLetters) && len(strings.Fields(text)) <= subjectWords && !strings.ContainsAny(text, ":0123456789")
}

// isCaption says whether a text is the caption of one of a type's fields: "Amount due" is printed large, too.
func isCaption(t doc.Type, text string) bool {
	text = value.Squash(text)
	return slices.ContainsFunc(t.Fields, func(f doc.FieldSpec) bool {
		return slices.ContainsFunc(f.Labels, func(l string) bool { return value.Squash(l) == text })
	})
}

// HeadsOther says whether a line begins as the heading of a paper that is no invoice.
func HeadsOther(line string) bool {
	name, _ := headingOf(line)
	return name != ""
}

// headingOf names the paper whose heading a text begins with, "" for none, and says whether that is all of the text.
func headingOf(text string) (name string, alone bool) {
	bare, caption := strings.TrimRight(text, " .:-–#"), strings.HasSuffix(strings.TrimSpace(text), ":")
	if at := headsReminder.FindStringIndex(text); at != nil {
		return Reminder, at[1] >= len(bare) && !caption || strings.HasPrefix(text[at[1]:], ",") // "Deuxième relance, réf. client 4711"
	}
	if at := headsProforma.FindStringIndex(text); at != nil {
		return Proforma, at[1] >= len(bare) && !caption
	}
	for _, p := range papers {
		if locale.Begins(p.heading, text) && !(p.combined && namesInvoice(text)) {
			last, _ := utf8.DecodeLastRuneInString(bare) // a line to write on makes a caption of it, too
			return p.name, locale.Is(p.heading, bare) && value.IsAlnum(last) && !caption
		}
	}
	return "", false
}

// PaperOf gives what a paper calls itself in its heading, where that is no invoice. A word in a sentence, or beside a
// number among others, says nothing: invoices name the delivery note and the order that they are about.
func PaperOf(pages []doc.Page) (best Paper, found bool) {
	var tallest float64 // of all headings
	for _, c := range firstPage(layout.Of(doc.Reading{Pages: pages}), true) {
		if len(strings.Fields(c.text)) > headingWords {
			continue
		}
		name, alone := headingOf(c.text)
		switch paper := (Paper{Name: name, Page: 1, Box: c.box, Raw: c.text}); {
		case name == Proforma && alone && c.high > 1: // stamped on the form of an invoice
			return paper, true
		case c.high <= tallest, name == "" && !headsInvoice.MatchString(c.text):
		case name != "" && c.high == 1 && (!alone || len(c.row.Cells) > 1 && !(name == Proforma && namesInvoice(c.text))): // it may be a term of payment
		default:
			best, tallest = paper, c.high
		}
	}
	return best, best.Name != ""
}
