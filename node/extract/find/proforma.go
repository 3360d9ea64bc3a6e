package find

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

const noticeDateField = "sent_on"

// The fields of a notice that only a pro forma invoice or another payment request has.
const (
	noticeNumberField  = "document_number"
	noticeDueDateField = "due_date"
)

// headingNumberConfidence is the confidence of a number that only its place in the heading identifies.
const headingNumberConfidence = 0.8

// proFormaFields returns the number, dates and amount of a pro forma invoice, as fields of a notice. read holds the
// fields that the document has if it is read as an invoice. A field that was not found has no value.
func proFormaFields(read []doc.Field, heading notice.NonInvoiceHeading, pages []doc.Page) []doc.Field {
	amount, due := lookup.FieldOrZero(read, "gross_total"), lookup.FieldOrZero(read, "due_total")
	if amount.Value == "" || due.Value != "" && value.Hundredths(due.Value) <= value.Hundredths(amount.Value) {
		amount = due
	}
	number, date := lookup.FieldOrZero(read, "invoice_number"), lookup.FieldOrZero(read, "invoice_date")
	if f, ok := numberInHeading(heading, pages); ok && !strings.Contains(number.Raw, f.Raw) {
		number = f // the labels of invoice numbers do not cover the many names of a pro forma invoice
	}
	amount.Name, number.Name, date.Name = doc.FieldOpenAmount, noticeNumberField, noticeDateField
	return []doc.Field{amount, number, date, lookup.FieldOrZero(read, noticeDueDateField)}
}

// numberInHeading returns the first word with a digit in a heading, or else the next word on the heading's line, unless
// that word is a date or an amount.
func numberInHeading(heading notice.NonInvoiceHeading, pages []doc.Page) (doc.Field, bool) {
	if heading.Page == 0 {
		return doc.Field{}, false
	}
	line := slices.DeleteFunc(slices.Clone(pages[0].Words), func(w doc.Word) bool {
		middle := (w.Box[1] + w.Box[3]) / 2
		return middle < heading.Box[1] || middle > heading.Box[3] || w.Box[2] <= heading.Box[0]
	})
	slices.SortFunc(line, func(a, b doc.Word) int { return a.Box[0] - b.Box[0] })
	for _, w := range line {
		text := strings.Trim(w.Text, "#:.,()")
		if value.HasDigit(text) {
			isNumber := len(text) >= 3 && !strings.Contains(text, ",") && len(value.FindDates(text, value.Hints{})) == 0
			return doc.Field{
				Value: text, Raw: text, Type: doc.Identifier, Confidence: headingNumberConfidence,
				Page: heading.Page, Box: &w.Box, Source: doc.FromText, Method: "heading",
			}, isNumber
		}
		if w.Box[0] >= heading.Box[2] {
			break
		}
	}
	return doc.Field{}, false
}
