package extract

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/kind"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/taxes"
	"github.com/recto-edge/recto/node/extract/value"
)

const typeReceipt = "receipt"

// Bounds of what is tried as another type: a form or a book is none.
const (
	plainPages    = 2
	plainWords    = 700
	receiptWords  = 160
	byFieldsAlone = 0.6 // the confidence in a type that only its fields speak for: a person is asked
	byCaptions    = 0.5 // the same where only captions do
)

var (
	invoiceHead   = locale.NewPattern(`(?i)(?:^|\s){invoices}`)
	printedAmount = regexp.MustCompile(`\d.*\d`)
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
	read := map[string]map[string]doc.Field{} // by type: reading the fields is most of the work
	as := func(name string, fits func(fs map[string]doc.Field) bool) bool {
		i := slices.IndexFunc(types, func(t doc.Type) bool { return t.Name == name })
		if i < 0 {
			return false
		}
		if read[name] == nil {
			read[name] = map[string]doc.Field{}
			for _, f := range fields.Pick(reading, types[i]) {
				read[name][f.Name] = f
			}
		}
		if !fits(read[name]) {
			return false
		}
		v.Type, v.Confidence = name, byFieldsAlone
		return true
	}
	again := func(raw string) bool { // with what was paid
		raw, n := printedAmount.FindString(raw), 0
		return said(func(s string) bool {
			if raw != "" && strings.Contains(s, raw) {
				n++
			}
			return n > 1
		})
	}
	invoiced := func(fs map[string]doc.Field) bool {
		return fs["invoice_number"].Value != "" && fs["invoice_date"].Value != "" && slices.Contains(fs["gross_total"].Checks, "sum")
	}
	paid := func(fs map[string]doc.Field) bool {
		return fs["date"].Value != "" && fs["total"].Value != "" && (fs["payment_method"].Value != "" || fs["paid"].Value != "" || said(taxes.Served) || again(fs["total"].Raw))
	}
	proven := func(fs map[string]doc.Field) bool {
		return slices.Contains(fs["total"].Checks, page.Proven) && (slices.Contains(fs["date"].Checks, page.Proven) || fs["date"].Value != "" && said(value.TimeOfDay.MatchString))
	}
	headed := said(invoiceHead.MatchString)
	if headed && as(typeInvoice, invoiced) || words <= receiptWords && (as(typeReceipt, paid) || (!headed || said(value.TimeOfDay.MatchString)) && as(typeReceipt, proven)) {
		return v
	}
	captioned := func(fs map[string]doc.Field, total, day string) bool { // a total and a day that their captions lead to
		return slices.Contains([]string{"label", "sum"}, fs[total].Method) && fs[day].Method == "label"
	}
	if headed && as(typeInvoice, func(fs map[string]doc.Field) bool {
		return captioned(fs, "gross_total", "invoice_date") || captioned(fs, "gross_total", "invoice_number")
	}) ||
		words <= receiptWords && as(typeReceipt, func(fs map[string]doc.Field) bool { return captioned(fs, "total", "date") }) {
		v.Confidence = byCaptions
	}
	return v
}

// provesKind says whether a document of which all needed values are proven is of the type that it was read as: a receipt says how it
// was paid, or at what time, and an invoice has its number. What heads another paper speaks against both.
func provesKind(t doc.Type, fs []doc.Field, pages doc.Reading) bool {
	proven := func(name string) bool {
		return slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Name == name && slices.Contains(f.Checks, page.Proven) })
	}
	found := func(name string) bool {
		return slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Name == name && f.Value != "" })
	}
	rows := layout.Of(pages).Rows
	timed := slices.ContainsFunc(fs, func(f doc.Field) bool {
		return f.Name == "date" && f.Raw != "" && slices.ContainsFunc(rows, func(r *layout.Row) bool {
			return strings.Contains(r.Text, f.Raw) && value.TimeOfDay.MatchString(r.Text)
		})
	})
	switch t.Name {
	case typeReceipt:
		if !proven("total") || !proven("date") || !found("payment_method") && !found("paid") && !timed {
			return false
		}
	case typeInvoice:
		if !proven("gross_total") || !proven("invoice_number") {
			return false
		}
	default:
		return false
	}
	_, other := kind.PaperOf(pages.Pages)
	return !other
}
