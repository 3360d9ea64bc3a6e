package final

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// fieldLabels names fields in warnings.
var fieldLabels = map[string]string{
	"invoice_number": "the number", "invoice_date": "the date", "type_code": "the kind of document",
	"seller_name": "the seller", "iban": "the account", accountField: "the account", currencyField: "the currency",
	netField: "the net total", taxField: "the tax", grossField: "the total", dueField: "the amount due",
}

// minConflictConfidence is the confidence at which a value read from a page can contradict structured data.
const minConflictConfidence = 0.5

// checkXMLMatchesPage requires embedded XML to agree with the page on every field that automatic approval needs.
// Otherwise people would approve one version, and programs would pay the other. A page may omit a value.
func (v *invoice) checkXMLMatchesPage() (failures []Failure) {
	isXML := func(f doc.Field) bool { return f.Source == doc.FromXML }
	if len(v.text.Rows) == 0 || !slices.ContainsFunc(v.Fields, isXML) {
		return nil
	}
	page := fields.Pick(doc.Reading{Pages: v.text.Pages}, v.docType)
	for _, f := range v.Fields {
		if !isXML(f) || !v.docType.RequiresVerified(f.Name) && fieldLabels[f.Name] == "" {
			continue
		}
		if shown := v.shownValue(f, page); shown.Value != "" && v.contradicts(shown, f) {
			warning := doc.NewWarning(doc.WarnEInvoiceDiffers,
				max(shown.Page, 1), cmp.Or(shown.Raw, shown.Value), cmp.Or(fieldLabels[f.Name], f.Name), f.Value)
			failures = append(failures, Failure{Field: f.Name, Warning: warning, cause: shown})
		}
	}
	return failures
}

// isAccount reports whether f is the account to pay.
func isAccount(f doc.Field) bool { return f.Type == doc.IBAN || f.Name == accountField }

// shownValue returns what the page shows for the XML field f, or a zero Field. page has the values that the rules read.
func (v *invoice) shownValue(f doc.Field, page []doc.Field) doc.Field {
	if isAccount(f) {
		return v.shownAccount(page)
	}
	if shown := lookup.FieldOrZero(page, f.Name); shown.Confidence >= minConflictConfidence {
		return shown
	}
	return doc.Field{}
}

// shownAccount returns an account to pay that the page prints, or a zero Field.
func (v *invoice) shownAccount(page []doc.Field) doc.Field {
	iban, domestic := lookup.FieldOrZero(page, "iban"), v.field(accountField)
	if iban.Value != "" && iban.Value != v.field(find.DebitedField).Value {
		return iban
	}
	if domestic.Box != nil {
		return domestic
	}
	if i := slices.IndexFunc(v.OtherAccounts, v.hasText); i >= 0 {
		return doc.Field{Value: v.OtherAccounts[i]}
	}
	return doc.Field{}
}

// contradicts reports whether the value shown on the page rules out the XML field f. The rules can misread a page, so a
// value of f that is printed anywhere stands, unless the page confirms that it has another role.
func (v *invoice) contradicts(shown, f doc.Field) bool {
	isAbsent, isConfirmed := f.Page == 0, accept.IsConfirmedByPage(shown)
	switch spec, _ := v.docType.Field(f.Name); {
	case shown.Value == f.Value:
		return false
	case spec.Role() == doc.RoleDocumentKind:
		isPayable := !doc.IsCreditCode(f.Value) && signed(v.field(grossField).Value) > 0
		return f.Value == heading.Invoice.Code() && isPayable && doc.IsCreditCode(shown.Value) &&
			len(shown.FailedChecks) == 0
	case f.Type == doc.Currency:
		printed := findCurrencies(v.rowsAt(v.field(grossField)))
		if !printed.allows(shown.Value) {
			printed = findCurrencies(v.text.Rows)
		}
		return printed.allows(shown.Value) && !printed.allows(f.Value)
	case f.Name == accountField && v.Field("iban") != nil:
		return false // the payment goes to the IBAN
	case isAccount(f):
		return isAbsent && !masterdata.SameAccount(shown.Value, f.Value) && !v.hasText(f.Value)
	case f.Type == doc.Name:
		return (isAbsent || isConfirmed) && !v.isSameCompany(shown.Value, f.Value)
	case f.Type == doc.Money:
		// An unconfirmed net total or tax may be one of several subtotals.
		isMissing := (f.Name == grossField || f.Name == dueField) && signed(f.Value) != 0 && isAbsent &&
			!totals.IsDerived(shown)
		return magnitude(shown.Value) != magnitude(f.Value) && (isMissing || isConfirmed && !v.isInXML(shown))
	}
	return isAbsent
}

// isSameCompany reports whether two names of the seller match. If the page prints the VAT ID of the XML, a trading name
// need only share the word with which either name begins.
func (v *invoice) isSameCompany(a, b string) bool {
	const minLetters = 4 // more than an article has
	startsWithin := func(name, other string) bool {
		first, _, _ := strings.Cut(value.Fold(name), " ")
		return len(first) >= minLetters && slices.Contains(strings.Fields(value.Fold(other)), first)
	}
	hasSameID := v.field("seller_vat_id").Page > 0
	return masterdata.CompareNames(a, b) != masterdata.NamesDiffer || hasSameID && (startsWithin(a, b) || startsWithin(b, a))
}

// hasText reports whether a row of the page contains text, whatever its spaces and punctuation.
func (v *invoice) hasText(text string) bool {
	return slices.ContainsFunc(v.text.Rows, func(row *layout.Row) bool {
		return strings.Contains(value.Compact(row.Text), value.Compact(text))
	})
}

// isInXML reports whether the XML has the amount shown in any of its totals. The rules may name a total differently.
func (v *invoice) isInXML(shown doc.Field) bool {
	return slices.Contains(v.knownAmounts(), magnitude(shown.Value))
}
