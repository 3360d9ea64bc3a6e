package extract

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/party"
	"github.com/recto-edge/recto/node/extract/site"
)

// sellerTaxNo is the field of the built-in invoice type that holds the seller's tax number.
const sellerTaxNo = "seller_tax_no"

// senderFromFields identifies a document's sender by matching the extracted fields fs against the master data s.
// It is used when the fields came from an exact source, such as e-invoice XML, and the pages were not analysed.
func senderFromFields(s *site.MasterData, t doc.Type, fs []doc.Field) party.Sender {
	if s == nil {
		return party.Sender{}
	}
	kinds := map[doc.Role]site.Kind{
		doc.RoleSellerVAT: site.ByVAT, doc.RoleSellerName: site.ByName, doc.RoleSellerPostcode: site.ByPostcode,
		doc.RoleBuyerVAT: site.ByVAT, doc.RoleBuyerName: site.ByName,
	}
	var marks []site.Identifier
	var sellerOurs, buyerOurs *site.Company
	for _, f := range fs {
		spec, _ := t.Field(f.Name)
		k := kinds[spec.Role()]
		switch {
		case f.Type == doc.IBAN && f.Value != fieldOrZero(fs, debitedField).Value:
			k = site.ByAccount
		case f.Name == sellerTaxNo:
			k = site.ByNumber
		}
		if k == "" || f.Value == "" {
			continue
		}
		m := site.Identifier{Kind: k, Value: f.Value, Buyer: spec.Role().Party() == doc.PartyBuyer, Captioned: true}
		marks = append(marks, m)
		if c := s.CompanyByIdentifier(m); c != nil && m.Buyer {
			buyerOurs = c
		} else if c != nil && k != site.ByAccount {
			sellerOurs = c
		}
	}
	if sellerOurs != nil && (buyerOurs == nil || buyerOurs == sellerOurs) {
		return party.Sender{Own: sellerOurs}
	}
	return party.Sender{Sender: s.Sender(marks), For: buyerOurs}
}

// ApplyMasterData applies your organisation's master data (its companies and suppliers) to the extraction result out. It
// copies the supplier and the receiving company from sender into out. It routes the document to review if your
// organisation issued it, its bank account is new, or the supplier is blocked. The bank account is checked
// wherever it was extracted from.
func ApplyMasterData(t doc.Type, out *doc.Result, masterData *site.MasterData, sender party.Sender) {
	if sender.For != nil {
		out.Company = sender.For.Name
	}
	if own := ownSeller(t, out.Fields, masterData); sender.Own == nil && own != nil && (sender.For == nil || sender.For == own) {
		sender.Own = own // named by a source that the page's addresses do not show, such as a payment code
	}
	if sender.Own != nil {
		doubtSeller(t, out.Fields)
		out.Company = sender.Own.Name
		out.AddWarnings(doc.NewWarning(doc.WarnOwnInvoice, sender.Own.Name))
		return
	}
	if sender.Supplier == nil || !sender.Proven {
		CheckAccounts(out, masterData, nil)
		return
	}
	name := sender.Supplier.Name
	for _, f := range out.Fields {
		if spec, _ := t.Field(f.Name); f.Type == doc.Name && (spec.Role() == doc.RoleSellerName || spec.Role() == doc.RoleLetterhead) {
			name = f.Value // match the name in the document's facts
		}
	}
	out.Supplier = &doc.Supplier{Number: sender.Number, Name: name}
	if CheckAccounts(out, masterData, sender.Supplier) || paysOtherAccount(out, sender.Supplier) {
		out.AddWarnings(changedAccountWarning(sender.Supplier))
	}
	if sender.IsBlocked() && t.Name == typeInvoice {
		out.AddWarnings(doc.NewWarning(doc.WarnSupplierBlocked, sender.Supplier.Name))
	}
}

// ownSeller returns the organisation's own company that the fields fs name as the seller of an invoice, or nil.
func ownSeller(t doc.Type, fs []doc.Field, masterData *site.MasterData) *site.Company {
	if i := sellerIndex(t, fs); i >= 0 {
		return masterData.CompanyByName(fs[i].Value)
	}
	return nil
}

// doubtSeller marks the seller in fs as one of the organisation's own companies, so that only a reviewer who opens the
// document can approve it.
func doubtSeller(t doc.Type, fs []doc.Field) {
	if i := sellerIndex(t, fs); i >= 0 {
		accept.Record(&fs[i], accept.OwnCompany)
	}
}

// sellerIndex returns the index of the seller's name in fs, the fields of an invoice, or -1.
func sellerIndex(t doc.Type, fs []doc.Field) int {
	return slices.IndexFunc(fs, func(f doc.Field) bool {
		spec, _ := t.Field(f.Name)
		return t.Name == typeInvoice && spec.Role() == doc.RoleSellerName
	})
}

// CheckAccounts validates the IBANs in out against the accounts on file for supplier, which may be nil. An IBAN
// fails if it is new for the supplier or belongs to your organisation. A failed IBAN is marked in out and is not
// accepted. The result reports whether any IBAN failed. Call CheckAccounts again after modifying out.
func CheckAccounts(out *doc.Result, masterData *site.MasterData, supplier *site.Supplier) (anyFailed bool) {
	for i := range out.Fields {
		f := &out.Fields[i]
		if f.Type != doc.IBAN || f.Value == "" || f.Value == fieldOrZero(out.Fields, debitedField).Value {
			continue
		}
		trusted, other := supplier.CheckAccountToday(f.Value)
		other = other || masterData.CompanyByIdentifier(site.Identifier{Kind: site.ByAccount, Value: f.Value}) != nil
		if other {
			accept.Record(f, accept.NewAccount)
			*f, anyFailed = accept.Decide(doc.Type{}, out.Fields[i:i+1])[0], true // no type accepts a new account
			continue
		}
		if accept.Withdraw(f, accept.AccountChanged); trusted && len(f.FailedChecks) == 0 {
			accept.Record(f, accept.KnownAccount)
		}
	}
	return anyFailed
}

// RecheckAccounts rechecks the bank accounts in out against the master data after an LLM has filled in values. It routes
// the document to review if an account is new. An account from the LLM is checked like any extracted account,
// whatever sender name the LLM returned.
func RecheckAccounts(out *doc.Result, masterData *site.MasterData) {
	f := out.Facts()
	f.Vendor = out.SellerName()
	var supplier *site.Supplier
	if out.Supplier != nil {
		supplier = masterData.Supplier(out.Supplier.Number, out.Supplier.Name)
		out.Supplier = &doc.Supplier{Number: out.Supplier.Number, Name: f.Vendor} // keep the confirmed supplier, with the current name
	}
	if supplier == nil {
		supplier = masterData.Sender([]site.Identifier{{Kind: site.ByVAT, Value: f.TaxID, Captioned: true}, {Kind: site.ByName, Value: f.Vendor}}).Supplier
	}
	if supplier == nil && out.Supplier != nil {
		return // the supplier has been removed: keep the earlier findings
	}
	out.Fields = slices.Clone(out.Fields)
	if !CheckAccounts(out, masterData, supplier) {
		return
	}
	if supplier == nil {
		out.AddHolds(doc.ReviewHold{Code: doc.HoldNewAccount})
	} else if !slices.ContainsFunc(out.AllWarnings(), changedAccountWarning(supplier).Equal) {
		out.AddWarnings(changedAccountWarning(supplier))
	}
}

// changedAccountWarning returns the warning that tells the reviewer to verify a new bank account with the supplier
// before paying.
func changedAccountWarning(s *site.Supplier) doc.Warning {
	if len(s.Phones) == 0 {
		return doc.NewWarning(doc.WarnNewAccount, s.Name)
	}
	return doc.NewWarning(doc.WarnNewAccount, s.Name, s.Phones[0])
}
