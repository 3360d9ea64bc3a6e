package final

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/find/fields"
)

// checkSeller requires the page to print the name of an accepted seller, or an identifier of that seller.
func (v *invoice) checkSeller() []Failure {
	seller := v.field("seller_name")
	if !seller.Accepted || seller.Value == "" || isExact(seller) || v.printsName(seller) || v.printsIdentifier(seller) {
		return nil
	}
	return []Failure{newFailure(seller, doc.WarnSellerNotPrinted, seller.Value)}
}

// printsName reports whether the name f is on the page. In the place from which f was read, the name may be shortened
// or misread, or be another name that a user has entered for the supplier.
func (v *invoice) printsName(f doc.Field) bool {
	isOtherName := f.Method == accept.MethodSupplier && slices.Contains(f.Checks, accept.FoundOnPage)
	if f.Box != nil && (isOtherName || masterdata.RelatedNames(f.Raw, f.Value)) {
		return true
	}
	var text strings.Builder // a name may wrap
	for _, row := range v.text.Rows {
		text.WriteString(value.Squash(row.Text))
	}
	return strings.Contains(text.String(), value.Squash(f.Value)) || strings.Contains(text.String(), masterdata.NameKey(f.Value))
}

// printsIdentifier reports whether a number or a domain on the page has identified the seller f.
func (v *invoice) printsIdentifier(f doc.Field) bool {
	if f.Method == fields.ByTemplate {
		return true // a template supplies an unprinted name only if the page has the identifiers of its samples
	}
	digits, _ := value.Counts(f.Raw)
	isDomain := strings.Contains(strings.Trim(f.Raw, "."), ".") && !strings.Contains(f.Raw, " ")
	return f.Method == accept.MethodSupplier && (digits >= masterdata.LeastDigits || isDomain) && v.hasText(f.Raw)
}
