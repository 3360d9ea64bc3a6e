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

// Bounds of what is tried as another type: a form or a book is none.
const (
	plainPages   = 2
	plainWords   = 700
	receiptWords = 160
	byCaptions   = 0.5 // the confidence in a type that only captions speak for; inDoubt where its numbers do
)

// plainly gives the type of a document of few words that is of no known type by them, and whose numbers are
// those of one: a total that was paid, on a day, or a numbered invoice whose taxes add up.
func plainly(v kind.Verdict, types []doc.Type, pages []doc.Page) kind.Verdict {
	words := 0
	for _, p := range pages {
		words += len(p.Words)
	}
	if v.Type != typeGeneric || len(pages) > plainPages || words == 0 || words > plainWords {
		return v
	}
	reading, _ := layout.Straight(doc.Reading{Pages: pages})
	rows := layout.Of(reading).Rows
	said := func(matches func(string) bool) bool {
		return slices.ContainsFunc(rows, func(r *layout.Row) bool { return matches(r.Text) })
	}
	if said(kind.HeadsOther) {
		return v
	}
	headed := said(func(s string) bool { return locale.Has("invoices", s) })
	invoice, receipt := fieldsAs(reading, types, typeInvoice, headed), fieldsAs(reading, types, typeReceipt, words <= receiptWords)
	timed := func() bool { return said(value.TimeOfDay.MatchString) }
	captioned := func(total, other doc.Field) bool {
		return (total.Method == "label" || total.Method == "sum") && other.Method == "label"
	}
	switch {
	case invoice("invoice_number").Value != "" && invoice("invoice_date").Value != "" && slices.Contains(invoice("gross_total").Checks, "sum"):
		v.Type, v.Confidence = typeInvoice, inDoubt
	case receipt("date").Value != "" && receipt("total").Value != "" &&
		(receipt("payment_method").Value != "" || receipt("paid").Value != "" || said(taxes.Served) || standsTwice(receipt("total").Raw, rows)),
		proven(receipt("total")) && (proven(receipt("date")) && !headed || receipt("date").Value != "" && timed()):
		v.Type, v.Confidence = typeReceipt, inDoubt
	case captioned(invoice("gross_total"), invoice("invoice_date")), captioned(invoice("gross_total"), invoice("invoice_number")):
		v.Type, v.Confidence = typeInvoice, byCaptions
	case captioned(receipt("total"), receipt("date")):
		v.Type, v.Confidence = typeReceipt, byCaptions
	}
	return v
}

// fieldsAs gives the fields of a document as one of the types by their names, empty ones where it cannot be of that type.
// They are read when the first is asked for: that is most of the work.
func fieldsAs(reading doc.Reading, types []doc.Type, name string, may bool) func(field string) doc.Field {
	read := sync.OnceValue(func() []doc.Field {
		if t, ok := typeNamed(types, name); ok && may {
			return fields.Pick(reading, t)
		}
		return nil
	})
	return func(field string) doc.Field { return copyOf(read(), field) }
}

// standsTwice says whether the digits of a total stand on two rows: once more as what was paid.
func standsTwice(raw string, rows []*layout.Row) bool {
	raw = strings.TrimFunc(raw, func(r rune) bool { return !value.IsDigit(r) })
	return len(raw) > 1 && len(slices.DeleteFunc(slices.Clone(rows), func(r *layout.Row) bool { return !strings.Contains(r.Text, raw) })) > 1
}

// provesKind says whether a document of which all needed values are proven is of the type that it was read as: a receipt says how it
// was paid, or at what time, and an invoice has its number. What heads another paper speaks against both.
func provesKind(t doc.Type, fs []doc.Field, pages doc.Reading) bool {
	day := copyOf(fs, "date")
	timed := func(r *layout.Row) bool {
		return day.Raw != "" && strings.Contains(r.Text, day.Raw) && value.TimeOfDay.MatchString(r.Text)
	}
	switch {
	case t.Name == typeInvoice && proven(copyOf(fs, "gross_total")) && proven(copyOf(fs, "invoice_number")):
	case t.Name == typeReceipt && proven(copyOf(fs, "total")) && proven(day) &&
		(copyOf(fs, "payment_method").Value != "" || copyOf(fs, "paid").Value != "" || slices.ContainsFunc(layout.Of(pages).Rows, timed)):
	default:
		return false
	}
	_, other := kind.PaperOf(pages.Pages)
	return !other
}
