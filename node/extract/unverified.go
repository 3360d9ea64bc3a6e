package extract

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/ocr/legible"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/rules/split"
)

// doubtUnreliablePages records a doubt about the values in fs that were read from an unreliable page: a
// scan in a script that OCR cannot read, or a sheet with several receipts. It returns a warning for each such page.
// t is the document's type.
func doubtUnreliablePages(t doc.Type, fs []doc.Field, pages []doc.Page) (warnings []doc.Warning) {
	for _, p := range pages {
		var code doc.WarningCode
		switch {
		case t.Name != typeIdentity && legible.HasUnsupportedScript(p): // a passport is read from its machine-readable zone
			code = doc.WarnUnsupportedScript
		case t.Name == typeReceipt && holdsSeveralReceipts(t, p):
			code = doc.WarnSeveralReceipts
		default:
			continue
		}
		warnings = append(warnings, doc.NewWarning(code).OnPage(p.Number))
		doubtPage(fs, p.Number)
	}
	return warnings
}

// doubtPage records a doubt about the values and cells in fs that were read from the words of the given page.
func doubtPage(fs []doc.Field, pageNumber int) {
	for i := range fs {
		f := &fs[i]
		if f.Page == pageNumber && (f.Source == doc.FromOCR || f.Source == doc.FromText) {
			accept.Record(f, accept.UnreliablePage)
		}
		for _, row := range f.Rows {
			doubtPage(row, pageNumber)
		}
	}
}

// holdsSeveralReceipts reports whether a gap divides p into two parts that are each a receipt of type t, with a date
// and a labelled total. The parts must differ in date or total, because a card slip repeats both.
func holdsSeveralReceipts(t doc.Type, p doc.Page) bool {
	return slices.ContainsFunc(split.Halves(p), func(halves [2]doc.Page) bool {
		first, ok := summariseReceipt(t, halves[0])
		if !ok {
			return false
		}
		second, ok := summariseReceipt(t, halves[1])
		return ok && first != second
	})
}

// receiptSummary holds the values that tell two receipts apart.
type receiptSummary struct{ date, total string }

// summariseReceipt reads p as a receipt of type t. It returns false if p lacks a name, a date or a labelled total.
func summariseReceipt(t doc.Type, p doc.Page) (receiptSummary, bool) {
	fs := fields.Pick(doc.Reading{Pages: []doc.Page{p}}, t)
	date, total := fieldOrZero(fs, "date"), fieldOrZero(fs, "total")
	labelled := total.Method == "label" || total.Method == "sum"
	return receiptSummary{date.Value, total.Value}, date.Value != "" && labelled && fieldOrZero(fs, "company").Value != ""
}
