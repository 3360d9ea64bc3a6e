// Package masterdata holds the master data of an organisation, its own companies and its suppliers, and uses the data to
// identify the sender of a document.
//
// The package has only data types and pure functions; storage and user interaction are elsewhere. A number, a bank
// account or a domain can identify a supplier, but only a user or the organisation's supplier list can confirm
// that a bank account is correct.
package masterdata

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"slices"
)

// Identity holds the names, numbers and contact details that identify a company.
type Identity struct {
	Name string   `json:"name"`                  // the legal name
	Also []string `json:"also_called,omitempty"` // brands, branches, old names, short forms
	// VAT holds the VAT numbers with their country prefixes, in canonical form.
	VAT []string `json:"vat_ids,omitempty"`
	// Numbers holds the company register and tax numbers, as printed.
	Numbers []string `json:"numbers,omitempty"`
	// Domains holds the web and e-mail domains, such as brise.example. An address at a public e-mail provider is
	// stored in full.
	Domains  []string `json:"domains,omitempty"`
	Phones   []string `json:"phones,omitempty"` // the first is the one to call
	Street   string   `json:"street,omitempty"`
	Postcode string   `json:"postcode,omitempty"`
	Town     string   `json:"town,omitempty"`
	Country  string   `json:"country,omitempty"`  // ISO 3166 alpha-2
	Currency string   `json:"currency,omitempty"` // ISO 4217 code of the currency it invoices in
	// Dates is the company's date order, used for ambiguous dates such as 02/03. If empty, the order of its
	// country applies.
	Dates DateOrder `json:"dates,omitempty"`
}

// DateOrder is the order of day and month in a numeric date.
type DateOrder string

// The date orders.
const (
	DayFirst   DateOrder = "day-first"
	MonthFirst DateOrder = "month-first"
)

// Company is one of the organisation's own companies, which incoming invoices name as buyer.
type Company struct {
	Identity
	Accounts []string `json:"accounts,omitempty"` // own IBANs, never the account to pay
}

// Supplier is a company that sends invoices to the organisation.
type Supplier struct {
	Number string `json:"number,omitempty"` // ERP supplier number; empty if learned from documents
	Identity
	Accounts  []Account `json:"accounts,omitempty"`
	DaysToPay int       `json:"days_to_pay,omitempty"`
	// ExpenseAccount is the ledger account for the supplier's invoices, which export templates can show. It is nil where a
	// list or an update does not mention it.
	ExpenseAccount *string `json:"expense_account,omitempty"`
	// Blocked holds the supplier's invoices for review. It is nil where a list or an update does not mention it.
	Blocked *bool `json:"blocked,omitempty"`
}

// Expense returns the supplier's expense account, or "".
func (s Supplier) Expense() string {
	if s.ExpenseAccount == nil {
		return ""
	}
	return *s.ExpenseAccount
}

// IsBlocked reports whether the supplier is blocked.
func (s Supplier) IsBlocked() bool { return s.Blocked != nil && *s.Blocked }

// Account is a bank account to which a supplier is paid.
type Account struct {
	Number string `json:"number"` // IBAN, or as listed in countries without IBANs
	From   Origin `json:"from"`
	// Trusted is set if the supplier list or a user confirms the account. An account read from an invoice is not
	// trusted, however often such invoices were approved.
	Trusted bool `json:"trusted,omitempty"`
	// Shared is set if other suppliers are paid to the same account, such as that of a factor, marketplace or
	// bank. A shared account does not identify a supplier.
	Shared bool `json:"shared,omitempty"`
	// Former marks an account that is no longer valid, where no date is known.
	Former bool `json:"former,omitempty"`
	// ValidUntil is the last day on which the account is valid, as YYYY-MM-DD.
	ValidUntil string `json:"valid_until,omitempty"`
	// Confirmed marks an account that a reviewer confirmed in answer to the account question. The confirmation
	// overrides an expiry, and leaves the accounts on earlier invoices valid.
	Confirmed bool `json:"confirmed_in_review,omitempty"`
}

// Origin is the source of a supplier's bank account.
type Origin string

// The sources of a bank account.
const (
	FromList   Origin = "list"   // the supplier list from the ERP
	FromPerson Origin = "person" // a user who checked with the supplier
	FromPaper  Origin = "paper"  // a finished invoice
)

// MasterData is an immutable, indexed snapshot of an organisation's own companies and suppliers. It is safe for
// concurrent use. A nil MasterData is empty.
type MasterData struct {
	companies []Company
	suppliers []Supplier
	own, keys keyIndex // own indexes the identifiers of companies, and keys those of suppliers
	// hash of the contents; see Digest
	digest string
	shared []string // see WithSharedNumbers

	// A Site made by With shares the suppliers and the index of base.
	base   *MasterData
	hidden map[int]bool // positions in base that are left out
}

// New returns a Site with the given own companies and suppliers. The first company is the default for documents
// that name none. New retains both slices, so the caller must not modify them afterwards.
func New(companies []Company, suppliers []Supplier) *MasterData {
	s := &MasterData{companies: companies, suppliers: suppliers, digest: digestOf(companies, suppliers)}
	for i, c := range companies {
		s.own.add(c.identifiers(c.Accounts), i)
	}
	for i, x := range suppliers {
		s.keys.add(x.identifiers(), i)
	}
	s.own, s.keys = s.own.sort(), s.keys.sort()
	return s
}

// digestOf returns a short hexadecimal SHA-256 hash of the JSON encoding of parts.
func digestOf(parts ...any) string {
	b, err := json.Marshal(parts)
	if err != nil {
		panic("site: marshal digest input: " + err.Error()) // strings and numbers always marshal
	}
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:8])
}

// WithSuppliers returns a copy of s with a modified supplier list. added holds new suppliers, which come first in the copy.
// hidden holds the positions of existing suppliers to leave out. The cost depends on the arguments, not on the
// size of s. The copy retains both arguments.
func (s *MasterData) WithSuppliers(added []Supplier, hidden map[int]bool) *MasterData {
	if len(added)+len(hidden) == 0 {
		return s
	}
	if s.base != nil {
		s = New(s.companies, s.Suppliers()).WithSharedNumbers(s.shared)
	}
	out := New(s.companies, added)
	out.shared = s.shared
	out.base, out.hidden, out.digest = s, hidden, digestOf(s.digest, out.digest, hidden)
	return out
}

// supplierAt returns the supplier at a position that findSuppliers returned.
func (s *MasterData) supplierAt(i int32) Supplier {
	if n := int32(len(s.suppliers)); i >= n {
		return s.base.suppliers[i-n]
	}
	return s.suppliers[i]
}

// findSuppliers returns the positions of the suppliers that have the identifier m.
func (s *MasterData) findSuppliers(m Identifier) []int32 {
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

// allSuppliers iterates over the suppliers without copying them.
func (s *MasterData) allSuppliers(yield func(*Supplier) bool) {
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

// Digest returns a hash of the companies and suppliers, or "" if there are none. It is part of the cache key of
// every result extracted with s.
func (s *MasterData) Digest() string {
	if s == nil || len(s.companies)+len(s.suppliers)+len(s.shared) == 0 && s.base.Digest() == "" {
		return ""
	}
	return s.digest
}

// Companies returns the organisation's own companies. The caller must not modify them.
func (s *MasterData) Companies() []Company {
	if s == nil {
		return nil
	}
	return s.companies
}

// Suppliers returns all suppliers. The caller must not modify them.
func (s *MasterData) Suppliers() []Supplier {
	if s == nil {
		return nil
	}
	if s.base == nil {
		return s.suppliers
	}
	var out []Supplier
	for x := range s.allSuppliers {
		out = append(out, *x)
	}
	return out
}

// Supplier looks up a supplier by its ERP number or, if number is empty, by name. These are the two ways in which
// an extraction result refers to a supplier. Duplicate list entries are merged. It returns nil if there is no such
// supplier.
func (s *MasterData) Supplier(number, name string) *Supplier {
	for x := range s.allSuppliers {
		if number != "" && x.Number == number || number == "" && x.Number == "" && x.MatchesName(name) {
			return s.mergeDuplicates(*x)
		}
	}
	return nil
}

// mergeDuplicates returns a copy of the supplier x with the bank accounts and blocked flag of all other list
// entries for the same company.
func (s *MasterData) mergeDuplicates(x Supplier) *Supplier {
	for _, at := range s.findSuppliers(Identifier{Kind: ByName, Value: x.Name}) {
		if o := s.supplierAt(at); isSameSupplier(x, o) {
			x.mergeEntry(o)
		}
	}
	return &x
}

// mergeEntry adds to s the bank accounts and the blocked flag of o, another supplier list entry for the same
// company.
func (s *Supplier) mergeEntry(o Supplier) {
	for _, a := range o.Accounts {
		if !slices.Contains(s.Accounts, a) {
			s.Accounts = append(slices.Clip(s.Accounts), a)
		}
	}
	if o.IsBlocked() {
		s.Blocked = o.Blocked
	}
}
