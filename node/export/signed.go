package export

import (
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/invoicekind"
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

// kindCell is the cellFunc for the kind of an invoice, such as "credit_note".
func kindCell(r doc.Record, unverified map[string]bool) (string, bool) {
	return string(invoicekind.Of(r.Result)), unverified[invoicekind.CodeField]
}

// signedGrossCell is the cellFunc for the total of an invoice or a receipt, negative for a credit note. The value
// is empty if the document is not payable. It is also empty for a printed correction with a positive total,
// because suppliers use that form both for refunds and for replacement invoices.
func signedGrossCell(r doc.Record, unverified map[string]bool) (string, bool) {
	kind, gross := invoicekind.Of(r.Result), r.Result.Facts().Gross
	if !doc.IsDecimal(gross) || !kind.Payable() && r.Result.Type != "receipt" {
		return "", false
	}
	isUnverified := unverified[r.Result.FactField("gross")]
	switch {
	case strings.HasPrefix(gross, "-") || strings.Trim(gross, "0.") == "":
	case kind == invoicekind.CreditNote:
		return "-" + gross, isUnverified || unverified[invoicekind.CodeField]
	case kind == invoicekind.Correction && r.Result.Field(invoicekind.CodeField).Source != doc.FromXML:
		return "", false
	}
	return gross, isUnverified
}

// readableKindColumns returns kindColumns with translated headings and kinds.
func readableKindColumns(translate Translator) []readableColumn {
	return []readableColumn{
		{column{translate("excel", "kind"), kindText}, func(r doc.Record, unverified map[string]bool) (string, bool) {
			kind, isUnverified := kindCell(r, unverified)
			if kind == "" {
				return "", false
			}
			return translate("excel", "kind_"+kind), isUnverified
		}},
		{column{translate("excel", "signed_gross"), kindMoney}, signedGrossCell},
	}
}
