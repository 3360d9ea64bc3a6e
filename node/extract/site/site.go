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
	// Blocked holds the supplier's invoices for review. It is nil where a list or an update does not mention it.
	Blocked *bool `json:"blocked,omitempty"`
}

// IsBlocked reports whether the supplier is blocked.
func (s Supplier) IsBlocked() bool { return s.Blocked != nil && *s.Blocked }

// Account is an account to which a supplier is paid.
type Account struct {
	Number string `json:"number"` // IBAN, or as the list has it in countries without
	From   Origin `json:"from"`
	// Trusted says that the site's list or a person vouches for it. What was read off a paper is not, however
	// often it was approved.
	Trusted bool `json:"trusted,omitempty"`
	// Shared says that others are paid there too: a factor, a marketplace, a bank. It tells nobody apart.
	Shared bool `json:"shared,omitempty"`
	// Former marks an account that is no longer valid, where no date is known.
	Former bool `json:"former,omitempty"`
	// ValidUntil is the last day on which the account is valid, as YYYY-MM-DD.
	ValidUntil string `json:"valid_until,omitempty"`
	// Confirmed marks an account that a reviewer confirmed in answer to the account question. The confirmation
	// overrides an expiry, and leaves the accounts on earlier invoices valid.
	Confirmed bool `json:"confirmed_in_review,omitempty"`
}

// Origin is where an account comes from.
type Origin string

// The origins.
const (
	FromList   Origin = "list"   // of the site's ERP
	FromPerson Origin = "person" // who asked the supplier
	FromPaper  Origin = "paper"  // a finished invoice
)

// Site is what is known of a site. It never changes, and is safe for concurrent use. A nil Site knows nothing.
type Site struct {
	companies []Company
	suppliers []Supplier
	own, keys index // of these
	digest    string

	// A Site made by With shares the suppliers and the index of base.
	base   *Site
	hidden map[int]bool // positions in base that are left out
}

// New makes a Site of the companies it is, the first of which speaks for the others where a paper names none, and of
// its suppliers. It keeps both slices: change nothing in them afterwards.
func New(companies []Company, suppliers []Supplier) *Site {
	s := &Site{companies: companies, suppliers: suppliers, digest: digestOf(companies, suppliers)}
	for i, c := range companies {
		s.own.add(c.marks(c.Accounts), i)
	}
	for i, x := range suppliers {
		s.keys.add(x.marks(), i)
	}
	s.own, s.keys = s.own.sort(), s.keys.sort()
	return s
}

func digestOf(parts ...any) string {
	b, err := json.Marshal(parts)
	if err != nil {
		panic("site: does not marshal: " + err.Error()) // strings and numbers always do
	}
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:8])
}

// With returns a Site that has the added suppliers, followed by those of s except at the hidden positions.
// Its cost depends on its arguments, not on the size of s. It keeps both arguments.
func (s *Site) With(added []Supplier, hidden map[int]bool) *Site {
	if len(added)+len(hidden) == 0 {
		return s
	}
	if s.base != nil {
		s = New(s.companies, s.Suppliers())
	}
	out := New(s.companies, added)
	out.base, out.hidden, out.digest = s, hidden, digestOf(s.digest, out.digest, hidden)
	return out
}

// at returns the supplier at a position that find returned.
func (s *Site) at(i int32) Supplier {
	if n := int32(len(s.suppliers)); i >= n {
		return s.base.suppliers[i-n]
	}
	return s.suppliers[i]
}

// find returns the positions of the suppliers that have a mark.
func (s *Site) find(m Mark) []int32 {
	var out []int32
	for _, e := range s.keys.find(m) {
		out = append(out, e.at)
	}
	if s.base != nil {
		for _, e := range s.base.keys.find(m) {
			if !s.hidden[int(e.at)] {
				out = append(out, e.at+int32(len(s.suppliers)))
			}
		}
	}
	return out
}

// all iterates over the suppliers without copying them.
func (s *Site) all(yield func(*Supplier) bool) {
	if s == nil {
		return
	}
	for i := range s.suppliers {
		if !yield(&s.suppliers[i]) {
			return
		}
	}
	if s.base == nil {
		return
	}
	for i := range s.base.suppliers {
		if !s.hidden[i] && !yield(&s.base.suppliers[i]) {
			return
		}
	}
}

// Digest names what is known: part of the key of every answer that was made with it. It is "" for nothing.
func (s *Site) Digest() string {
	if s == nil || len(s.companies)+len(s.suppliers) == 0 && s.base.Digest() == "" {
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
	if s.base == nil {
		return s.suppliers
	}
	var out []Supplier
	for x := range s.all {
		out = append(out, *x)
	}
	return out
}

// Supplier gives a supplier as the result of a document names them: by the ERP's number, or by name where there is none. nil for
// nobody who is known.
func (s *Site) Supplier(number, name string) *Supplier {
	for x := range s.all {
		if number != "" && x.Number == number || number == "" && x.Number == "" && x.Called(name) {
			return s.whole(*x)
		}
	}
	return nil
}

// Whole gives a supplier by its place, with the accounts under which a list has the same company once more.
func (s *Site) Whole(i int) *Supplier { return s.whole(s.Suppliers()[i]) }

func (s *Site) whole(x Supplier) *Supplier {
	for _, at := range s.find(Mark{Kind: ByName, Value: x.Name}) {
		if o := s.at(at); isSame(x, o) {
			x.absorb(o)
		}
	}
	return &x
}

// absorb adds the accounts and the block of another entry for the same company.
func (s *Supplier) absorb(o Supplier) {
	for _, a := range o.Accounts {
		if !slices.Contains(s.Accounts, a) {
			s.Accounts = append(slices.Clip(s.Accounts), a)
		}
	}
	if o.IsBlocked() {
		s.Blocked = o.Blocked
	}
}
