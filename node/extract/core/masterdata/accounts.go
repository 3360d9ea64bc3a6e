package masterdata

import (
	"slices"
	"time"

	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// AccountChanged is the name of the check that fails if a bank account is not one of the supplier's accounts.
const AccountChanged = accept.AccountChanged

// AccountStatus is the result of comparing a bank account on an invoice with the supplier's accounts on file: trusted,
// seen before, expired or unknown.
type AccountStatus int

// The results of Supplier.Check.
const (
	NoAccounts AccountStatus = iota // the supplier has no account to compare with
	Trusted                         // the supplier list or a user confirms the account
	Seen                            // the account was on a finished invoice, and no list contradicts it
	Expired                         // the account is on file but no longer valid
	Unknown                         // the supplier has other accounts
)

// Today returns the current date as YYYY-MM-DD.
func Today() string { return time.Now().Format(time.DateOnly) }

// ExpiredOn reports whether the account is no longer valid on a date, given as YYYY-MM-DD.
func (a Account) ExpiredOn(date string) bool {
	return !a.Confirmed && (a.Former || a.ValidUntil != "" && a.ValidUntil < date)
}

// ClassifyAccount classifies a bank account from an invoice by comparing it with the supplier's accounts on file. date is
// the day on which the account must be valid, as YYYY-MM-DD. An account known only from earlier invoices is
// normally Seen. It is Unknown instead if the supplier list or a user has specified the supplier's accounts.
func (s *Supplier) ClassifyAccount(account, date string) AccountStatus {
	if s == nil || len(s.Accounts) == 0 {
		return NoAccounts
	}
	stated, seen, expired := false, false, false
	for _, a := range s.Accounts {
		stated = stated || a.Trusted && (!a.Confirmed || a.From == FromList)
		switch {
		case !SameAccount(a.Number, account):
		case a.ExpiredOn(date):
			expired = true
		case a.Trusted:
			return Trusted
		default:
			seen = true
		}
	}
	switch {
	case expired:
		return Expired
	case seen && !stated:
		return Seen
	}
	return Unknown
}

// CheckAccountToday checks a bank account against the supplier's accounts as of today. trusted reports whether the supplier
// list or a user confirms the account; changed reports whether the account is expired or unknown. Both are false
// if the supplier has no accounts.
func (s *Supplier) CheckAccountToday(account string) (trusted, changed bool) {
	standing := s.ClassifyAccount(account, Today())
	return standing == Trusted, standing == Expired || standing == Unknown
}

// OwnsAccount reports whether an account, in any notation, belongs to one of the organisation's own companies.
func (s *MasterData) OwnsAccount(account string) bool {
	return slices.ContainsFunc(s.Companies(), func(c Company) bool {
		return slices.ContainsFunc(c.Accounts, func(own string) bool { return SameAccount(own, account) })
	})
}

// LooksLikeIBAN reports whether account starts like an IBAN, regardless of whether its check digits are valid.
func LooksLikeIBAN(account string) bool { return startsAsIBAN(value.Compact(account)) }

// startsAsIBAN reports whether v, an account number without spaces, starts with the code of an IBAN country and
// two digits.
func startsAsIBAN(v string) bool {
	return len(v) > 4 && value.IBANLength(v[:2]) > 0 && value.IsDigit(rune(v[2])) && value.IsDigit(rune(v[3]))
}
