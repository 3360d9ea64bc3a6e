package fields

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/template"
)

// checkIssuer returns match, or a match without a supplier if the document's addresses or the organisation's
// settings show that the matched supplier did not issue the document.
func (r *reader) checkIssuer(match *template.Match) *template.Match {
	if match.Supplier == "" {
		return match
	}
	own, issuer := r.page.Site.CompanyByName(match.Supplier), r.party.Sender().Own
	switch {
	case issuer != nil && issuer != own,
		own != nil && !match.Certain: // the buyer's name is in its place on the documents of all suppliers
		return match.WithoutIssuer()
	case match.Displaced, r.party.IsLabelledBuyer(match.Supplier) && !match.ConfirmsAsSupplier(true):
		other := match.WithoutIssuer()
		other.Displaced = len(match.Samples) > 0
		return other
	}
	return match
}

// scanNamesOtherCompany reports whether seller, the name that the rules found on a scan in a known layout, is a new
// company rather than a misreading of supplier. Positions on a scan are too inexact to show that the supplier has moved.
func (r *reader) scanNamesOtherCompany(seller doc.Field, supplier string) bool {
	if !r.match.IsScan() || len(r.match.Samples) == 0 || !value.LegalForm.MatchString(seller.Value) {
		return false
	}
	const lettersPerError = 4
	known := value.Squash(supplier)
	limit := len(known) / lettersPerError
	return value.Distance(known, value.Squash(seller.Value), limit) > limit && !isVariant(seller, doc.Field{Value: supplier}) &&
		r.match.IsNewText(seller.Value)
}

// doubtOtherIssuer holds a document that has a known supplier's layout, but another name or VAT ID in that
// supplier's place. It updates fs in place. unaided are the fields without any review.
func (r *reader) doubtOtherIssuer(fs, unaided []doc.Field) {
	otherVAT := r.match.Supplier != "" && slices.ContainsFunc(fs, func(f doc.Field) bool {
		return r.specOf(f).Role() == doc.RoleSellerVAT && f.Source == doc.FromText && r.match.IsOtherVATID(f.Value)
	})
	for i, f := range fs {
		if !isSenderName(r.specOf(f)) {
			continue
		}
		replaced := f.Method == ByTemplate && r.scanNamesOtherCompany(fieldNamed(unaided, f.Name), f.Value)
		if r.match.Displaced || otherVAT || replaced {
			accept.Record(&fs[i], accept.OtherIssuer)
		}
	}
}

// doubtBuyerAsSeller holds an invoice whose page suggests that the extracted seller is its buyer, whichever reader chose
// that name. Only reviews that confirmed the supplier in the same place settle the doubt. It updates fs in place.
func (r *reader) doubtBuyerAsSeller(fs []doc.Field) {
	i := slices.IndexFunc(fs, func(f doc.Field) bool { return isSenderName(r.specOf(f)) })
	if i < 0 || !r.isInvoice() || r.numbersOnly || r.party.Sender().Own != nil || len(fs[i].FailedChecks) > 0 {
		return
	}
	name := fs[i].Value
	isLabelled := r.party.IsLabelledBuyer(name)
	isReviewed := template.Same(doc.Name, name, r.match.Supplier) && r.match.ConfirmsAsSupplier(isLabelled)
	if !isReviewed && (isLabelled || r.party.MayBeOwnCustomer(name)) {
		accept.Record(&fs[i], accept.MayBeBuyer)
	}
}
