package extract

import (
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/site"
)

// sellerTaxNo is the field of the built-in invoice type that holds the seller's tax number.
const sellerTaxNo = "seller_tax_no"

// senderFromFields identifies a document's sender from its fields, for when an exact source supplied them and the
// pages were not analysed.
func senderFromFields(s *site.Site, t doc.Type, fs []doc.Field) party.Sender {
	if s == nil {
		return party.Sender{}
	}
	kinds := map[string]site.Kind{"seller vat": site.ByVAT, "seller name": site.ByName, "seller postcode": site.ByPostcode, "buyer vat": site.ByVAT, "buyer name": site.ByName}
	var marks []site.Mark
	var sellerOurs, buyerOurs *site.Company
	for _, f := range fs {
		spec, _ := t.Field(f.Name)
		k := kinds[spec.Hint]
		switch {
		case f.Type == doc.IBAN && f.Value != fieldOrZero(fs, debitedField).Value:
			k = site.ByAccount
		case f.Name == sellerTaxNo:
			k = site.ByNumber
		}
		if k == "" || f.Value == "" {
			continue
		}
		m := site.Mark{Kind: k, Value: f.Value, Buyer: strings.HasPrefix(spec.Hint, "buyer"), Captioned: true}
		marks = append(marks, m)
		if c := s.Ours(m); c != nil && m.Buyer {
			buyerOurs = c
		} else if c != nil && k != site.ByAccount {
			sellerOurs = c
		}
	}
	if sellerOurs != nil && buyerOurs == nil {
		return party.Sender{Own: sellerOurs}
	}
	return party.Sender{Sender: s.Sender(marks), For: buyerOurs}
}

// AtSite checks a finished result against the master data. It sets the supplier and the receiving company, and
// routes the document to review if it is your organisation's own, has a new bank account or is from a blocked
// supplier. The account is checked whatever its source.
func AtSite(t doc.Type, out *doc.Result, at *site.Site, s party.Sender) {
	if s.For != nil {
		out.Company = s.For.Name
	}
	if s.Own != nil {
		out.Company, out.Route = s.Own.Name, doc.RouteReview
		out.Warnings = append(out.Warnings, fmt.Sprintf("%s wrote this document itself: it is not an invoice to pay", s.Own.Name))
		return
	}
	if s.Supplier == nil || !s.Proven {
		CheckAccounts(out, at, nil)
		return
	}
	name := s.Supplier.Name
	for _, f := range out.Fields {
		if spec, _ := t.Field(f.Name); f.Type == doc.Name && (spec.Hint == "seller name" || spec.Hint == "top") {
			name = f.Value // match the name in the document's facts
		}
	}
	out.Supplier = &doc.Supplier{Number: s.Number, Name: name}
	if CheckAccounts(out, at, s.Supplier) {
		out.Warnings = append(out.Warnings, changedAccountWarning(s.Supplier))
	} else if paysOtherAccount(out, s.Supplier) {
		out.Route, out.Warnings = doc.RouteReview, append(out.Warnings, changedAccountWarning(s.Supplier))
	}
	if s.IsBlocked() && t.Name == typeInvoice {
		out.Route = doc.RouteReview
		out.Warnings = append(out.Warnings, s.Supplier.Name+site.BlockedWarning)
	}
}

// CheckAccounts checks the result's bank accounts against the supplier s, which may be nil, and reports whether
// any fails. An account that is new for the supplier or belongs to your organisation fails and is not accepted.
// Call it again after modifying a result.
func CheckAccounts(out *doc.Result, at *site.Site, s *site.Supplier) (changed bool) {
	for i := range out.Fields {
		f := &out.Fields[i]
		if f.Type != doc.IBAN || f.Value == "" || f.Value == fieldOrZero(out.Fields, debitedField).Value {
			continue
		}
		trusted, other := s.Pays(f.Value)
		other = other || at.Ours(site.Mark{Kind: site.ByAccount, Value: f.Value}) != nil
		f.FailedChecks = withoutChecks(f.FailedChecks, site.AccountChanged)
		switch {
		case other:
			f.FailedChecks, f.Accepted, changed = append(f.FailedChecks, site.AccountChanged), false, true
			f.Checks = withoutChecks(f.Checks, page.Proven)
		case trusted && len(f.FailedChecks) == 0:
			f.Checks = withCheck(f.Checks, page.Proven)
		}
	}
	return changed
}

// Completed repeats the bank account check of AtSite after an LLM has completed a result. An account from the LLM
// is checked like an extracted one, whatever sender name the LLM returned.
func Completed(out *doc.Result, at *site.Site) {
	f := out.Facts()
	var s *site.Supplier
	if out.Supplier != nil {
		s = at.Supplier(out.Supplier.Number, out.Supplier.Name)
		out.Supplier = &doc.Supplier{Number: out.Supplier.Number, Name: f.Vendor} // keep the confirmed supplier, with the current name
	}
	if s == nil {
		s = at.Sender([]site.Mark{{Kind: site.ByVAT, Value: f.TaxID, Captioned: true}, {Kind: site.ByName, Value: f.Vendor}}).Supplier
	}
	if s == nil && out.Supplier != nil {
		return // the supplier has been removed: keep the earlier findings
	}
	out.Fields = slices.Clone(out.Fields)
	if !CheckAccounts(out, at, s) {
		return
	}
	out.Route = doc.RouteReview
	if s != nil {
		out.Warnings = withCheck(out.Warnings, changedAccountWarning(s))
	}
}

// changedAccountWarning returns the warning that tells the reviewer to verify a new bank account with the supplier
// before paying.
func changedAccountWarning(s *site.Supplier) string {
	if len(s.Phones) == 0 {
		return fmt.Sprintf("the account is not one that %s had before: ask them before you pay, by a way that you know from elsewhere", s.Name)
	}
	return fmt.Sprintf("the account is not one that %s had before: call them on %s before you pay", s.Name, s.Phones[0])
}
