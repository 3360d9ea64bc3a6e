package extract

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

const typeReceipt = "receipt"

// Limits of the fallback classification. Longer documents, such as forms or books, are not considered.
const (
	maxFallbackPages    = 2
	maxFallbackWords    = 700
	maxReceiptWords     = 160
	labelOnlyConfidence = 0.5 // for a type supported only by labels
)

// classifyByFields is a fallback for short documents that the classifier could not assign to a specific type.
// verdict is the classifier's result. The document becomes a receipt if it has a paid total and a date. It becomes
// an invoice if it has an invoice number and its taxes add up. Otherwise verdict is returned unchanged.
func classifyByFields(verdict classify.Classification, types []doc.Type, pages []doc.Page) classify.Classification {
	words := 0
	for _, p := range pages {
		words += len(p.Words)
	}
	if verdict.Type != typeGeneric || len(pages) > maxFallbackPages || words == 0 || words > maxFallbackWords {
		return verdict
	}
	reading, _ := layout.Deskew(doc.Reading{Pages: pages})
	rows := layout.Arrange(reading).Rows
	anyRow := func(matches func(string) bool) bool {
		return slices.ContainsFunc(rows, func(r *layout.Row) bool { return matches(r.Text) })
	}
	if anyRow(classify.HasNonInvoiceHeading) {
		return verdict
	}
	headed := anyRow(func(s string) bool { return locale.Has("invoices", s) })
	invoice, receipt := lazyFieldsAs(reading, types, typeInvoice, headed), lazyFieldsAs(reading, types, typeReceipt, words <= maxReceiptWords)
	timed := func() bool { return anyRow(value.TimeOfDay.MatchString) }
	labelled := func(total, other doc.Field) bool {
		return (total.Method == "label" || total.Method == "sum") && other.Method == "label"
	}
	switch {
	case invoice("invoice_number").Value != "" && invoice("invoice_date").Value != "" && slices.Contains(invoice("gross_total").Checks, "sum"):
		verdict.Type, verdict.Confidence = typeInvoice, unverifiedConfidence
	case receipt("date").Value != "" && receipt("total").Value != "" &&
		(receipt("payment_method").Value != "" || receipt("paid").Value != "" || anyRow(taxes.IsServiceCharge) || appearsOnTwoRows(receipt("total").Raw, rows)),
		isPageConfirmed(receipt("total")) && (isPageConfirmed(receipt("date")) && !headed || receipt("date").Value != "" && timed()):
		verdict.Type, verdict.Confidence = typeReceipt, unverifiedConfidence
	case labelled(invoice("gross_total"), invoice("invoice_date")), labelled(invoice("gross_total"), invoice("invoice_number")):
		verdict.Type, verdict.Confidence = typeInvoice, labelOnlyConfidence
	case labelled(receipt("total"), receipt("date")):
		verdict.Type, verdict.Confidence = typeReceipt, labelOnlyConfidence
	}
	return verdict
}

// lazyFieldsAs returns a function that looks up an extracted field of a document by name. The first lookup
// extracts the document as if its type were typeName. Extraction is deferred because it is expensive. Every lookup
// returns a zero Field if enabled is false or types has no such type.
func lazyFieldsAs(reading doc.Reading, types []doc.Type, typeName string, enabled bool) func(field string) doc.Field {
	read := sync.OnceValue(func() []doc.Field {
		if t, ok := findType(types, typeName); ok && enabled {
			return fields.Pick(reading, t)
		}
		return nil
	})
	return func(field string) doc.Field { return fieldOrZero(read(), field) }
}

// appearsOnTwoRows reports whether raw, the printed text of a total, appears on more than one row. For example, a
// receipt repeats its total as the amount paid.
func appearsOnTwoRows(raw string, rows []*layout.Row) bool {
	raw = strings.TrimFunc(raw, func(r rune) bool { return !value.IsDigit(r) })
	return len(raw) > 1 && len(slices.DeleteFunc(slices.Clone(rows), func(r *layout.Row) bool { return !strings.Contains(r.Text, raw) })) > 1
}

// fieldsConfirmType reports whether the extracted fields fs prove that a document is of type t. An invoice needs a
// total and a number, both confirmed by other evidence on the page. A receipt needs a confirmed total and date,
// plus a payment or a time of day. The result is false for other types, and for a document with the heading of
// another kind of document.
func fieldsConfirmType(t doc.Type, fs []doc.Field, pages doc.Reading) bool {
	date := fieldOrZero(fs, "date")
	timed := func(r *layout.Row) bool {
		return date.Raw != "" && strings.Contains(r.Text, date.Raw) && value.TimeOfDay.MatchString(r.Text)
	}
	switch {
	case t.Name == typeInvoice && isPageConfirmed(fieldOrZero(fs, "gross_total")) && isPageConfirmed(fieldOrZero(fs, "invoice_number")):
	case t.Name == typeReceipt && isPageConfirmed(fieldOrZero(fs, "total")) && isPageConfirmed(date) &&
		(fieldOrZero(fs, "payment_method").Value != "" || fieldOrZero(fs, "paid").Value != "" || slices.ContainsFunc(layout.Arrange(pages).Rows, timed)):
	default:
		return false
	}
	_, other := classify.DetectNonInvoice(pages.Pages)
	return !other
}
