package kind

import (
	"regexp"
	"slices"
	"strings"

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

const proforma = "pro forma invoice"

// papers are the headings of papers that are no invoices. Those that are combined are invoices if their heading says
// that too: a delivery note that is the invoice as well.
var papers = []struct {
	name     string
	heading  *locale.Pattern
	combined bool
}{
	{"reminder", locale.NewPattern(`(?i)^\W*(?:\d+\W+|\pL+\s)?{reminders}`), false},
	{"statement", locale.NewPattern(`(?i)^\W*{statements}`), false},
	{"proof of payment", locale.NewPattern(`(?i)^\W*{payment proofs}`), false},
	{proforma, locale.NewPattern(`(?i)^\W*(?:\pL*(?:{invoices}|{bills})\W+)?{proforma}(?:\W*{invoices})?`), false},
	{"quote", locale.NewPattern(`(?i)^\W*{offers}`), true},
	{"order confirmation", locale.NewPattern(`(?i)^\W*{order confirmations}`), true},
	{"delivery note", locale.NewPattern(`(?i)^\W*{delivery papers}`), true},
}

var (
	invoiced     = locale.NewPattern(`(?i)(?:{invoices}|{credit notes}|{corrected invoices}|{part invoices})`)
	namesInvoice = locale.NewPattern(`(?i){invoices}|{credit notes}|{corrected invoices}|{part invoices}|{bills}`)
	onlyInvoice  = locale.NewPattern(`(?i)^\W*(?:\pL+\W+)?{invoices}\W*$`)
	headsInvoice = locale.NewPattern(`(?i)^\W*(?:\pL+\W+){0,2}(?:{invoices}|{credit notes}|{corrected invoices}|{part invoices})`)
)

// copied is said of an invoice that was printed again.
var copied = locale.NewPattern(`(?i){copies}`)

// firstOne is said beside it on a form that serves as both: "Original / copy".
var firstOne = locale.NewPattern(`(?i){originals}`)

// copyWords is how many words a heading has that speaks of a copy, with a number and a date.
const copyWords = 5

// CopyOf gives the heading by which an invoice calls itself a copy of one that was sent before: "Rechnungskopie", "COPY".
func CopyOf(pages []doc.Page) (string, bool) {
	l := layout.Of(doc.Reading{Pages: pages})
	for _, r := range l.Rows {
		if r.Page > 0 || 2*(r.Box[1]+r.Box[3]) > 3*l.Pages[0].Height && l.Pages[0].Height > 0 {
			break
		}
		for _, c := range r.Cells {
			text := strings.Trim(r.TextOf(c), " .:-–*()")
			at := copied.FindStringIndex(text)
			if at == nil || len(strings.Fields(text)) > copyWords || firstOne.MatchString(r.Text) {
				continue
			}
			whole := at[0] == 0 && at[1] == len(text) || at[0] > 0 && !strings.Contains(text[:at[0]], " ") // "Rechnungskopie"
			large := len(r.Cells) == 1 || float64(r.BoxOf(c).H()) >= taller*float64(l.Heights[0])
			if whole && large || headsInvoice.MatchString(text) {
				return text, true
			}
		}
	}
	return "", false
}

const (
	headingWords   = 7   // of a heading, with number and date; more are a sentence
	headingLetters = 5   // fewer are a mark or a logo
	taller         = 1.3 // than the text: what is printed so is a heading, whatever stands beside it
)

var disclaimer = locale.NewPattern(`(?i){disclaimers}`)

// Disclaims gives the words by which a paper says that it is no invoice, whatever heads it.
func Disclaims(pages []doc.Page) (string, bool) {
	for _, r := range layout.Of(doc.Reading{Pages: pages}).Rows {
		if said := disclaimer.FindString(r.Text); said != "" && r.Page == 0 {
			return said, true
		}
	}
	return "", false
}

// subject is a few words without a number or a colon.
var subject = regexp.MustCompile(`^[^\d:\s]+(?: [^\d:\s]+){0,3}$`)

// OtherHeading gives the large words that stand where the subject of a letter does, between the heights from and to of the first
// page, on a paper that no heading calls an invoice. It may be a reminder or an offer, in words that no list has.
func OtherHeading(pages []doc.Page, t doc.Type, from, to int) (string, bool) {
	l, other := layout.Of(doc.Reading{Pages: pages}), ""
	for _, r := range l.Rows {
		if r.Page > 0 {
			break
		}
		for _, c := range r.Cells {
			text, box := r.TextOf(c), r.BoxOf(c)
			large := float64(box.H()) >= taller*float64(l.Heights[0])
			if large && namesInvoice.MatchString(text) || onlyInvoice.MatchString(text) {
				return "", false
			}
			if large && other == "" && len(r.Cells) == 1 && box[1] > from && box[3] < to && value.HasLetters(text, headingLetters) && subject.MatchString(text) && !isCaption(t, text) {
				other = text
			}
		}
	}
	return other, other != "" && !narrow(l)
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
	for _, p := range papers {
		if p.heading.MatchString(line) && !(p.combined && invoiced.MatchString(line)) {
			return true
		}
	}
	return false
}

// PaperOf gives what a paper calls itself in its heading, where that is no invoice. A word in a sentence, or beside a
// number among others, says nothing: invoices name the delivery note and the order that they are about.
func PaperOf(pages []doc.Page) (Paper, bool) {
	l := layout.Of(doc.Reading{Pages: pages})
	var best Paper
	tallest, found := 0.0, false // of all headings
	for _, r := range l.Rows {
		if r.Page > 0 {
			break
		}
		if 2*(r.Box[1]+r.Box[3]) > 3*l.Pages[0].Height && l.Pages[0].Height > 0 { // the upper three quarters
			continue
		}
		for _, c := range r.Cells {
			text := r.TextOf(c)
			box := r.BoxOf(c)
			if len(strings.Fields(text)) > headingWords {
				continue
			}
			high := float64(box.H()) / float64(l.Heights[0])
			if high < taller {
				high = 1
			}
			name, alone := "", true
			for _, p := range papers {
				if at := p.heading.FindStringIndex(text); at != nil && !(p.combined && invoiced.MatchString(text)) {
					name, alone = p.name, strings.Trim(text[at[1]:], " .:-–#") == "" && !strings.HasSuffix(strings.TrimSpace(text), ":")
					alone = alone || p.name == "reminder" && strings.HasPrefix(text[at[1]:], ",") // "Deuxième relance, réf. client 4711"
					break
				}
			}
			if name == proforma && alone && high > 1 { // stamped on the form of an invoice
				return Paper{Name: name, Page: 1, Box: box, Raw: text}, true
			}
			switch {
			case name == "" && !headsInvoice.MatchString(text), high <= tallest:
			case name != "" && high == 1 && (!alone || len(r.Cells) > 1 && !(name == proforma && invoiced.MatchString(text))): // it may be a term of payment
			default:
				tallest, found = high, name != ""
				best = Paper{Name: name, Page: 1, Box: box, Raw: text}
			}
		}
	}
	return best, found
}
