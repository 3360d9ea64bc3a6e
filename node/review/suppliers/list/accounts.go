package list

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// slashedAccount matches a domestic account number whose bank code follows a slash.
var slashedAccount = regexp.MustCompile(`^[\d -]+/ ?\d{4}$`)

// parseAccounts returns the bank accounts in r and flags invalid ones. If the row has a current IBAN, accounts in
// older formats are dropped.
func (t *rowImporter) parseAccounts(r row) []masterdata.Account {
	var out []masterdata.Account
	for _, k := range slices.Concat(t.at[Account], t.at[Former]) {
		if k >= len(r.cells) || r.cells[k] == "" {
			continue
		}
		a := masterdata.Account{From: masterdata.FromList, Trusted: true}
		a.Former, a.ValidUntil = t.expiry(r, k)
		switch text := r.struck[k]; {
		case text.struck == "":
			out = t.appendAccounts(out, r, k, r.cells[k], a)
		case text.isWhole() || value.IsValidIBAN(value.Compact(r.cells[k])):
			out = t.appendStruckAccounts(out, r, k, r.cells[k], a)
		default:
			out = t.appendStruckAccounts(t.appendAccounts(out, r, k, text.kept, a), r, k, text.struck, a)
		}
	}
	if slices.ContainsFunc(out, func(a masterdata.Account) bool { return !a.Former && value.IsValidIBAN(a.Number) }) {
		out = slices.DeleteFunc(out, func(a masterdata.Account) bool { return !value.IsValidIBAN(a.Number) })
	}
	return out
}

// appendStruckAccounts is like appendAccounts, but appends former accounts, and reports them.
func (t *rowImporter) appendStruckAccounts(out []masterdata.Account, r row, k int, text string, a masterdata.Account) []masterdata.Account {
	a.Former = true
	all := t.appendAccounts(out, r, k, text, a)
	for _, struck := range all[len(out):] {
		t.flagValue(r, struck.Number, StruckOut)
	}
	return all
}

// appendAccounts appends a copy of a for each account in text, which is in column k of row r, and flags invalid accounts.
func (t *rowImporter) appendAccounts(out []masterdata.Account, r row, k int, text string, a masterdata.Account) []masterdata.Account {
	parts := []string{text}
	if !slashedAccount.MatchString(text) {
		parts = strings.FieldsFunc(text, func(r rune) bool { return strings.ContainsRune(",;|/", r) })
	}
	for _, v := range parts {
		switch a.Number = value.Compact(v); {
		case value.IsValidIBAN(a.Number):
			out = append(out, a)
		case truncatedNumber.MatchString(strings.TrimSpace(v)):
			t.flagValue(r, v, Cut)
		case masterdata.LooksLikeIBAN(a.Number):
			t.flagValue(r, v, BadAccount)
		case len(a.Number) > masterdata.MaxText:
			t.flagValue(r, abbreviate(v), TooLong)
		case isLongNumber(v):
			if !slashedAccount.MatchString(v) {
				a.Number = t.bankCode(r, k) + a.Number
			}
			out = append(out, a)
		}
	}
	return out
}

// expiry reads the validity of the bank account in column k of row r. former reports whether the account is marked
// as no longer valid. validUntil is its last valid date as YYYY-MM-DD, or "" if there is none. An unreadable date
// is flagged in the import report and sets former.
func (t *rowImporter) expiry(r row, k int) (former bool, validUntil string) {
	former = slices.Contains(t.at[Former], k)
	if at, ok := t.ends[k]; ok && at < len(r.cells) {
		date, ok := t.readDate(r, r.cells[at])
		if former = former || !ok; date < endOfTime {
			validUntil = date
		}
	}
	return former, validUntil
}

// endOfTime precedes the dates that programs write for "no end", such as 31 December 9999.
const endOfTime = "2999"

// addAccounts adds bank accounts to the imported supplier at the given index, skipping duplicates. It also
// remembers that supplier, so that a following row with only an account is added to the same supplier.
func (t *rowImporter) addAccounts(index int, accounts []masterdata.Account) {
	s := &t.Suppliers[index]
	if t.merged[index] == nil {
		t.merged[index] = map[masterdata.Account]bool{}
		for _, a := range s.Accounts {
			t.merged[index][a] = true
		}
	}
	for _, a := range accounts {
		if !t.merged[index][a] {
			s.Accounts, t.merged[index][a] = append(s.Accounts, a), true
		}
	}
	t.last = index
}
