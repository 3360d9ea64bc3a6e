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

// sellerTaxNo is the field of the shipped invoice for the seller's number at a tax office.
const sellerTaxNo = "seller_tax_no"

// senderOf says who sent a document by its fields, where an exact source gave them and nothing was read off the pages.
func senderOf(s *site.Site, t doc.Type, fs []doc.Field) party.Sender {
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
		case f.Type == doc.IBAN && f.Value != copyOf(fs, debitedField).Value:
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

// AtSite holds the finished result of a document against what the site knows: whom it is from and for, and whether the account
// is one that the sender had before. It does so whatever source the account came from.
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
			name = f.Value // as the document's facts have it
		}
	}
	out.Supplier = &doc.Supplier{Number: s.Number, Name: name}
	if CheckAccounts(out, at, s.Supplier) {
		out.Warnings = append(out.Warnings, changedAccount(s.Supplier))
	} else if paysOtherAccount(out, s.Supplier) {
		out.Route, out.Warnings = doc.RouteReview, append(out.Warnings, changedAccount(s.Supplier))
	}
	if s.IsBlocked() && t.Name == typeInvoice {
		out.Route = doc.RouteReview
		out.Warnings = append(out.Warnings, s.Supplier.Name+site.BlockedWarning)
	}
}

// CheckAccounts notes on the accounts of a result whether its sender had them before: one that is new fails, and is not accepted,
// nor is one of the site's own. It says whether one fails. Whoever changes a result that was read calls it again, with what the site
// knows of the sender; nil for nothing.
func CheckAccounts(out *doc.Result, at *site.Site, s *site.Supplier) (changed bool) {
	for i := range out.Fields {
		f := &out.Fields[i]
		if f.Type != doc.IBAN || f.Value == "" || f.Value == copyOf(out.Fields, debitedField).Value {
			continue
		}
		trusted, other := s.Pays(f.Value)
		other = other || at.Ours(site.Mark{Kind: site.ByAccount, Value: f.Value}) != nil
		f.FailedChecks = without(f.FailedChecks, site.AccountChanged)
		switch {
		case other:
			f.FailedChecks, f.Accepted, changed = append(f.FailedChecks, site.AccountChanged), false, true
			f.Checks = without(f.Checks, page.Proven)
		case trusted && len(f.FailedChecks) == 0:
			f.Checks = with(f.Checks, page.Proven)
		}
	}
	return changed
}

// Completed holds a result that a language model completed against what the site knows, as AtSite did when it was read: an account
// that a model gives is as new as one that was read, whatever name the model gives the sender.
func Completed(out *doc.Result, at *site.Site) {
	f := out.Facts()
	var s *site.Supplier
	if out.Supplier != nil {
		s = at.Supplier(out.Supplier.Number, out.Supplier.Name)
		out.Supplier = &doc.Supplier{Number: out.Supplier.Number, Name: f.Vendor} // who is proven stays, as the facts have it now
	}
	if s == nil {
		s = at.Sender([]site.Mark{{Kind: site.ByVAT, Value: f.TaxID, Captioned: true}, {Kind: site.ByName, Value: f.Vendor}}).Supplier
	}
	if s == nil && out.Supplier != nil {
		return // removed since the document was read: what was found then stands
	}
	out.Fields = slices.Clone(out.Fields)
	if !CheckAccounts(out, at, s) {
		return
	}
	out.Route = doc.RouteReview
	if s != nil {
		out.Warnings = with(out.Warnings, changedAccount(s))
	}
}

// changedAccount says what to do before anything is paid to an account that is new.
func changedAccount(s *site.Supplier) string {
	if len(s.Phones) == 0 {
		return fmt.Sprintf("the account is not one that %s had before: ask them before you pay, by a way that you know from elsewhere", s.Name)
	}
	return fmt.Sprintf("the account is not one that %s had before: call them on %s before you pay", s.Name, s.Phones[0])
}
