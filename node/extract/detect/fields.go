package detect

import (
	"slices"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect/classify"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/taxes"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// Limits on the documents that are recognised by their fields. Longer documents, such as forms or books, are not considered.
const (
	maxFallbackPages = 2
	maxFallbackWords = 700
	maxReceiptWords  = 160
)

// addFields reads a short document that the model does not recognise as an invoice and as a receipt, and records the
// type whose values it has. An invoice has a number and a confirmed total. A receipt has a paid total and a date.
func (g *gatherer) addFields() {
	words := 0
	for _, p := range g.pages {
		words += len(p.Words)
	}
	if g.model().Type != classify.Generic || len(g.pages) > maxFallbackPages || words == 0 || words > maxFallbackWords || g.hasRow(notice.HasNonInvoiceHeading) {
		return
	}
	headed := g.hasRow(func(s string) bool { return locale.Has("invoices", s) })
	asInvoice, asReceipt := g.lazyFieldsAs(invoice, headed), g.lazyFieldsAs(receipt, words <= maxReceiptWords)
	labelled := func(total, other doc.Field) bool {
		return (total.Method == "label" || total.Method == "sum") && other.Method == "label"
	}
	switch total := asInvoice("gross_total"); {
	case asInvoice("invoice_number").Value != "" && asInvoice("invoice_date").Value != "" && (slices.Contains(total.Checks, "sum") || isConfirmed(total)):
		g.add(Fields, invoice, "", likelyConfidence)
	case g.isPaidReceipt(asReceipt, headed):
		g.add(Fields, receipt, "", likelyConfidence)
	case labelled(total, asInvoice("invoice_date")), labelled(total, asInvoice("invoice_number")):
		g.add(Fields, invoice, "", guessConfidence)
	case labelled(asReceipt("total"), asReceipt("date")):
		g.add(Fields, receipt, "", guessConfidence)
	}
}

// isPaidReceipt reports whether the fields of a receipt show a date and a total that was paid. headed means that the
// page has a word for an invoice.
func (g *gatherer) isPaidReceipt(field func(string) doc.Field, headed bool) bool {
	date, total := field("date"), field("total")
	if date.Value == "" || total.Value == "" {
		return false
	}
	return field("payment_method").Value != "" || field("paid").Value != "" || g.hasRow(taxes.IsServiceCharge) ||
		appearsOnTwoRows(total.Raw, g.text().Rows) || isConfirmed(total) && (isConfirmed(date) && !headed || g.hasRow(value.TimeOfDay.MatchString))
}

func (g *gatherer) hasRow(matches func(string) bool) bool {
	return slices.ContainsFunc(g.text().Rows, func(r *layout.Row) bool { return matches(r.Text) })
}

// lazyFieldsAs returns a function that looks up a field by name. The first lookup extracts the document as the named
// type. Every lookup returns a zero Field if enabled is false or there is no such type.
func (g *gatherer) lazyFieldsAs(typeName string, enabled bool) func(field string) doc.Field {
	read := sync.OnceValue(func() []doc.Field {
		if t, ok := lookup.Type(g.types, typeName); ok && enabled {
			return fields.PickNumbers(doc.Reading{Pages: g.text().Pages}, t)
		}
		return nil
	})
	return func(field string) doc.Field { return lookup.FieldOrZero(read(), field) }
}

// isConfirmed reports whether other evidence on the page, such as amounts that add up, confirms the value of f.
func isConfirmed(f doc.Field) bool { return slices.Contains(f.Checks, page.Proven) }

// appearsOnTwoRows reports whether raw, the printed text of a total, appears on more than one row. For example, a
// receipt repeats its total as the amount paid.
func appearsOnTwoRows(raw string, rows []*layout.Row) bool {
	raw = strings.TrimFunc(raw, func(r rune) bool { return !value.IsDigit(r) })
	return len(raw) > 1 && len(slices.DeleteFunc(slices.Clone(rows), func(r *layout.Row) bool { return !strings.Contains(r.Text, raw) })) > 1
}

// WithFields returns the decision after the document was extracted as its type, with the fields fs. They settle an
// uncertain invoice that has a total and a number, and an uncertain receipt that has a total, a date and a payment or a
// time of day. The page must confirm these values, and must not be headed as another kind of document.
func (d Decision) WithFields(fs []doc.Field, pages []doc.Page) Decision {
	date := lookup.FieldOrZero(fs, "date")
	timed := func(r *layout.Row) bool {
		return date.Raw != "" && strings.Contains(r.Text, date.Raw) && value.TimeOfDay.MatchString(r.Text)
	}
	switch {
	case d.IsSure() || record(d.Evidence).has(Title):
		return d
	case d.Type == invoice && isConfirmed(lookup.FieldOrZero(fs, "gross_total")) && isConfirmed(lookup.FieldOrZero(fs, "invoice_number")):
	case d.Type == receipt && isConfirmed(lookup.FieldOrZero(fs, "total")) && isConfirmed(date) &&
		(lookup.FieldOrZero(fs, "payment_method").Value != "" || lookup.FieldOrZero(fs, "paid").Value != "" || slices.ContainsFunc(arrange(pages).Rows, timed)):
	default:
		return d
	}
	if _, other := notice.DetectNonInvoice(pages); other {
		return d
	}
	return Decide(append(slices.Clone(d.Evidence), doc.TypeEvidence{Reason: ConfirmedFields, Type: d.Type}))
}
