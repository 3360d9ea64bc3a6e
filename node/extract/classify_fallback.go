package extract

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/kind"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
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

// classifyByFields reclassifies a short document of the generic type as a receipt or an invoice if its values fit:
// a paid total with a date, or a numbered invoice whose taxes add up. Otherwise it returns verdict, the
// classifier's result, unchanged.
func classifyByFields(verdict kind.Verdict, types []doc.Type, pages []doc.Page) kind.Verdict {
	words := 0
	for _, p := range pages {
		words += len(p.Words)
	}
	if verdict.Type != typeGeneric || len(pages) > maxFallbackPages || words == 0 || words > maxFallbackWords {
		return verdict
	}
	reading, _ := layout.Straight(doc.Reading{Pages: pages})
	rows := layout.Of(reading).Rows
	anyRow := func(matches func(string) bool) bool {
		return slices.ContainsFunc(rows, func(r *layout.Row) bool { return matches(r.Text) })
	}
	if anyRow(kind.HeadsOther) {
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
		(receipt("payment_method").Value != "" || receipt("paid").Value != "" || anyRow(taxes.Served) || appearsOnTwoRows(receipt("total").Raw, rows)),
		isPageConfirmed(receipt("total")) && (isPageConfirmed(receipt("date")) && !headed || receipt("date").Value != "" && timed()):
		verdict.Type, verdict.Confidence = typeReceipt, unverifiedConfidence
	case labelled(invoice("gross_total"), invoice("invoice_date")), labelled(invoice("gross_total"), invoice("invoice_number")):
		verdict.Type, verdict.Confidence = typeInvoice, labelOnlyConfidence
	case labelled(receipt("total"), receipt("date")):
		verdict.Type, verdict.Confidence = typeReceipt, labelOnlyConfidence
	}
	return verdict
}

// lazyFieldsAs returns a function that looks up a field of the document as extracted with the named type. The
// fields are empty if enabled is false or the type does not exist. Extraction is expensive, so it runs only on the
// first lookup.
func lazyFieldsAs(reading doc.Reading, types []doc.Type, typeName string, enabled bool) func(field string) doc.Field {
	read := sync.OnceValue(func() []doc.Field {
		if t, ok := findType(types, typeName); ok && enabled {
			return fields.Pick(reading, t)
		}
		return nil
	})
	return func(field string) doc.Field { return fieldOrZero(read(), field) }
}

// appearsOnTwoRows reports whether a total appears on more than one row, as when a receipt repeats it as the
// amount paid.
func appearsOnTwoRows(raw string, rows []*layout.Row) bool {
	raw = strings.TrimFunc(raw, func(r rune) bool { return !value.IsDigit(r) })
	return len(raw) > 1 && len(slices.DeleteFunc(slices.Clone(rows), func(r *layout.Row) bool { return !strings.Contains(r.Text, raw) })) > 1
}

// fieldsConfirmType reports whether the extracted values that the page itself confirms show that a document is of
// type t. An invoice needs its total and number; a receipt needs its total, its date and a payment or time of day.
// The heading of another kind of document rules out both.
func fieldsConfirmType(t doc.Type, fs []doc.Field, pages doc.Reading) bool {
	date := fieldOrZero(fs, "date")
	timed := func(r *layout.Row) bool {
		return date.Raw != "" && strings.Contains(r.Text, date.Raw) && value.TimeOfDay.MatchString(r.Text)
	}
	switch {
	case t.Name == typeInvoice && isPageConfirmed(fieldOrZero(fs, "gross_total")) && isPageConfirmed(fieldOrZero(fs, "invoice_number")):
	case t.Name == typeReceipt && isPageConfirmed(fieldOrZero(fs, "total")) && isPageConfirmed(date) &&
		(fieldOrZero(fs, "payment_method").Value != "" || fieldOrZero(fs, "paid").Value != "" || slices.ContainsFunc(layout.Of(pages).Rows, timed)):
	default:
		return false
	}
	_, other := kind.PaperOf(pages.Pages)
	return !other
}
