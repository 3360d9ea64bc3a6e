package templates

import (
	"cmp"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

// maxCachedSuppliers bounds the memory of a supplierFinder.
const maxCachedSuppliers = 2000

// supplier is the entry of a document's issuer in the supplier list, with its accounts. It is empty for an unknown issuer.
type supplier struct {
	masterdata.Supplier
	creditor, expense string
}

// supplierFinder looks up the suppliers of one export.
type supplierFinder struct {
	list  *masterdata.MasterData // may be nil
	datev doc.Datev
	cache map[supplierKey]supplier
}

// supplierKey holds the values by which a supplier is found.
type supplierKey struct {
	number, name, taxID string
	isTaxIDUnverified   bool
}

// find returns the supplier of d. The accounts in the DATEV settings take precedence over those in the supplier list.
func (f *supplierFinder) find(d *documentData) supplier {
	key := supplierKey{d.facts.Supplier, d.facts.Vendor, d.facts.TaxID, d.invoice.HasUnverifiedTaxID()}
	s, ok := f.cache[key]
	if ok {
		return s
	}
	if entry := f.lookUp(key); entry != nil {
		s.Supplier = *entry
	}
	s.Number = cmp.Or(s.Number, key.number)
	accounts := datev.VendorAccounts(f.datev, datev.VendorFacts(f.datev, d.invoice))
	s.creditor, s.expense = cmp.Or(accounts.Account, s.Number), cmp.Or(accounts.Expense, s.Expense(), f.datev.Expense)
	if f.cache == nil || len(f.cache) == maxCachedSuppliers {
		f.cache = map[supplierKey]supplier{}
	}
	f.cache[key] = s
	return s
}

// lookUp returns the supplier that extraction matched, or else the one that has the document's tax number and name, as
// when the list was imported later or a reviewer corrected the name. A suggestion does not count as a match.
func (f *supplierFinder) lookUp(key supplierKey) *masterdata.Supplier {
	if f.list == nil || key.name == "" {
		return nil
	}
	if key.number != "" {
		if s := f.list.Supplier(key.number, key.name); s != nil {
			return s
		}
	}
	identifiers := []masterdata.Identifier{{Kind: masterdata.ByName, Value: key.name}}
	if key.taxID != "" {
		identifiers = append(identifiers, masterdata.Identifier{Kind: masterdata.ByVAT, Value: key.taxID}, masterdata.Identifier{Kind: masterdata.ByNumber, Value: key.taxID, Captioned: true})
	}
	if sender := f.list.Sender(identifiers); sender.Supplier != nil && (sender.Proven || sender.MatchesName(key.name)) {
		if key.isTaxIDUnverified && !sender.MatchesName(key.name) && !masterdata.RelatedNames(sender.Supplier.Name, key.name) {
			return f.lookUp(supplierKey{name: key.name}) // the tax ID may be another company's
		}
		return sender.Supplier
	}
	return nil
}

func (c *catalogue) addSupplier() {
	add := func(name string, read func(supplier) string) {
		c.addComputed(supplierPrefix+name, export.Text, func(r *rowData) string { return read(r.supplier) })
	}
	add("name", func(s supplier) string { return s.Name })
	add("number", func(s supplier) string { return s.Number })
	add("creditor_account", func(s supplier) string { return s.creditor })
	add("expense_account", func(s supplier) string { return s.expense })
	add("vat_id", func(s supplier) string { return cmp.Or(s.VAT...) })
	add("street", func(s supplier) string { return s.Street })
	add("postcode", func(s supplier) string { return s.Postcode })
	add("town", func(s supplier) string { return s.Town })
	add("country", func(s supplier) string { return s.Country })
	add("currency", func(s supplier) string { return s.Currency })
	c.addComputed(supplierPrefix+"days_to_pay", export.Number, func(r *rowData) string {
		if r.supplier.DaysToPay == 0 {
			return ""
		}
		return strconv.Itoa(r.supplier.DaysToPay)
	})
	c.addComputed(supplierPrefix+"due_date", export.Date, func(r *rowData) string {
		issued, err := time.Parse(time.DateOnly, r.facts.Issued)
		if err != nil {
			return ""
		}
		return issued.AddDate(0, 0, r.supplier.DaysToPay).Format(time.DateOnly)
	})
}
