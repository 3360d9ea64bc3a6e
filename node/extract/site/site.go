// Package site holds what a site knows of itself and of its suppliers, and tells by it who sent a paper.
//
// It is data and pure functions: who keeps it, and who asks people about it, is another's. A number, an account or a
// domain says who a supplier is; only a person or the site's own list says which account is right.
package site

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
)

// Identity is what a company is known by.
type Identity struct {
	Name string   `json:"name"`                  // the legal name
	Also []string `json:"also_called,omitempty"` // brands, branches, old names, short forms
	// VAT holds its VAT numbers with the letters of their countries, in canonical form.
	VAT []string `json:"vat_ids,omitempty"`
	// Numbers holds its numbers in registers and at tax offices, as they are printed.
	Numbers []string `json:"numbers,omitempty"`
	// Domains are those of its web and mail addresses: brise.example. An address at a provider of
	// free mail stands here whole.
	Domains  []string `json:"domains,omitempty"`
	Phones   []string `json:"phones,omitempty"` // the first is the one to call
	Street   string   `json:"street,omitempty"`
	Postcode string   `json:"postcode,omitempty"`
	Town     string   `json:"town,omitempty"`
	Country  string   `json:"country,omitempty"`  // ISO 3166 alpha-2
	Currency string   `json:"currency,omitempty"` // ISO 4217, in which it writes its invoices
	// Dates says how it writes 02/03 where a paper doesn't show it; empty: as its country does.
	Dates DateOrder `json:"dates,omitempty"`
}

// DateOrder is how the parts of a date are ordered.
type DateOrder string

// The orders.
const (
	DayFirst   DateOrder = "day-first"
	MonthFirst DateOrder = "month-first"
)

// Company is one of the companies that a site is: its papers name it as buyer.
type Company struct {
	Identity
	Accounts []string `json:"accounts,omitempty"` // IBANs; never the ones to pay
}

// Supplier is somebody who sends a site invoices.
type Supplier struct {
	Number string `json:"number,omitempty"` // in the site's ERP; empty for one that was learned from papers
	Identity
	Accounts  []Account `json:"accounts,omitempty"`
	DaysToPay int       `json:"days_to_pay,omitempty"`
}

// Account is an account to which a supplier is paid.
type Account struct {
	Number string `json:"number"` // IBAN, or as the list has it in countries without
	From   Origin `json:"from"`
	// Trusted says that the site's list or a person vouches for it. What was read off a paper is not, however
	// often it was approved.
	Trusted bool `json:"trusted,omitempty"`
	// Shared says that others are paid there too: a factor, a marketplace, a bank. It tells nobody apart.
	Shared bool `json:"shared,omitempty"`
}

// Origin is where an account comes from.
type Origin string

// The origins.
const (
	FromList   Origin = "list"   // of the site's ERP
	FromPerson Origin = "person" // who asked the supplier
	FromPaper  Origin = "paper"  // on which a person confirmed the sender
)

// Site is what is known of a site. It never changes, and is safe for concurrent use. A nil Site knows nothing.
type Site struct {
	companies []Company
	suppliers []Supplier
	own, keys index // of these
	digest    string
}

// New makes a Site of the companies it is, the first of which speaks for the others where a paper names none, and of
// its suppliers. It keeps both slices: change nothing in them afterwards.
func New(companies []Company, suppliers []Supplier) *Site {
	b, err := json.Marshal([]any{companies, suppliers})
	if err != nil {
		panic("site: does not marshal: " + err.Error()) // strings and numbers always do
	}
	sum := sha256.Sum256(b)
	s := &Site{companies: companies, suppliers: suppliers, digest: hex.EncodeToString(sum[:8])}
	for i, c := range companies {
		s.own.add(c.marks(c.Accounts), i)
	}
	for i, x := range suppliers {
		s.keys.add(x.marks(), i)
	}
	s.own, s.keys = s.own.sort(), s.keys.sort()
	return s
}

// Digest names what is known: part of the key of every answer that was made with it. It is "" for nothing.
func (s *Site) Digest() string {
	if s == nil || len(s.companies)+len(s.suppliers) == 0 {
		return ""
	}
	return s.digest
}

// Companies gives the companies that the site is. Change nothing in them.
func (s *Site) Companies() []Company {
	if s == nil {
		return nil
	}
	return s.companies
}

// Suppliers gives the suppliers. Change nothing in them.
func (s *Site) Suppliers() []Supplier {
	if s == nil {
		return nil
	}
	return s.suppliers
}

// Supplier gives a supplier as the result of a document names them: by the ERP's number, or by name where there is none. nil for
// nobody who is known.
func (s *Site) Supplier(number, name string) *Supplier {
	for i, x := range s.Suppliers() {
		if number != "" && x.Number == number || number == "" && x.Number == "" && x.Called(name) {
			return s.Whole(i)
		}
	}
	return nil
}

// Whole gives a supplier by its place, with the accounts under which a list has the same company once more.
func (s *Site) Whole(i int) *Supplier {
	x := s.suppliers[i]
	for _, e := range s.keys.find(Mark{Kind: ByName, Value: x.Name}) {
		if o := s.suppliers[e.at]; int(e.at) != i && isSame(x, o) {
			x.Accounts = slices.Concat(x.Accounts, o.Accounts)
		}
	}
	return &x
}
