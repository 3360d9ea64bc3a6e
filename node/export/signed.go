package export

import (
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/invoicekind"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/result/booking"
)

// kindColumns returns the columns for an invoice's kind and signed total. A name that an existing column has gets
// the prefix "document_".
func kindColumns(existing []column) []column {
	out := []column{{"kind", kindText}, {"signed_gross", kindMoney}}
	for i, c := range out {
		if uniqueColumnName(c.name, existing) != c.name {
			out[i].name = "document_" + c.name
		}
	}
	return out
}

// hasKindColumns reports whether an export of type t includes kindColumns. The zero type stands for all types.
func hasKindColumns(t doc.Type) bool {
	_, hasCode := t.Field(invoicekind.CodeField)
	return t.Name == "" || hasCode
}

// kindCell returns the kind of an invoice, such as "credit_note", and whether it is unverified.
func kindCell(r doc.Record, unverified map[string]bool) (string, bool) {
	return string(invoicekind.Of(r.Result)), unverified[invoicekind.CodeField]
}

// signedGrossCell returns booking.SignedTotal, and whether it is unverified. It is empty for a document that counts in no
// total.
func signedGrossCell(r doc.Record, unverified map[string]bool) (string, bool) {
	total := booking.SignedTotal(r.Result)
	if total == "" || !lifecycle.CountsInTotals(r) {
		return "", false
	}
	negated := total != totals.BeforeDeductions(r.Result)
	return total, unverified[r.Result.FactField("gross")] || negated && unverified[invoicekind.CodeField]
}
