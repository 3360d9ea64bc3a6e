// Package invoicekind classifies invoices by their document type code (UNTDID 1001), so that all exports agree on
// what is owed, what is refunded and what is not payable.
package invoicekind

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Kind is the accounting meaning of an invoice's type code. Its values appear in exported files.
type Kind string

// The kinds of invoice.
const (
	Invoice    Kind = "invoice"
	CreditNote Kind = "credit_note"
	Correction Kind = "correction" // replaces, cancels or amends an earlier invoice
	Advance    Kind = "advance"    // a deposit or an instalment, which a final invoice deducts
	ProForma   Kind = "pro_forma"
	Other      Kind = "other" // a code that is unknown or requests no payment, such as that of a customs invoice
)

// CodeField is the name of the extracted field that holds the type code.
const CodeField = "type_code"

// codes lists the type codes of each kind. Those of credit notes are defined by doc.Facts.
var codes = map[Kind][]string{
	Invoice: {
		"71", "80", "82", "84", "102", "218", "219", "295", "331", "380", "382", "383", "385", "387", "388", "389", "390", "393", "394",
		"456", "501", "527", "575", "623", "633", "751", "780", "877",
	},
	Correction: {"384", "471", "472", "473"},
	Advance:    {"326", "386", "500", "875", "876"},
	ProForma:   {"325"},
}

// Of returns the kind of the document that r was extracted from. An invoice without a type code is an Invoice. Of
// returns "" if r is nil, or is of another document type and has no type code.
func Of(r *doc.Result) Kind {
	if r == nil {
		return ""
	}
	code := ""
	if f := r.Field(CodeField); f != nil {
		code = strings.TrimSpace(f.Value)
	}
	switch {
	case code == "" && r.Type == doc.TypeBooked:
		return Invoice
	case code == "":
		return ""
	case r.Facts().Credit:
		return CreditNote
	}
	for kind, list := range codes {
		if slices.Contains(list, code) {
			return kind
		}
	}
	return Other
}

// Payable reports whether a document of this kind changes what is owed to its supplier.
func (k Kind) Payable() bool { return k != "" && k != ProForma && k != Other }

// SignedTotal returns the total of an invoice or a receipt, negative for a credit note. It returns "" if the
// document is not payable. It also returns "" for a printed correction with a positive total, because suppliers use
// that form both for refunds and for replacement invoices.
func SignedTotal(r *doc.Result) string { return WithSign(r, r.Facts().Gross) }

// WithSign returns gross, a total of r, as SignedTotal describes.
func WithSign(r *doc.Result, gross string) string {
	kind := Of(r)
	if !doc.IsDecimal(gross) || !kind.Payable() && r.Type != "receipt" {
		return ""
	}
	switch {
	case strings.HasPrefix(gross, "-") || strings.Trim(gross, "0.") == "":
	case kind == CreditNote:
		return "-" + gross
	case kind == Correction && r.Field(CodeField).Source != doc.FromXML:
		return ""
	}
	return gross
}
