package list

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/site"
	"github.com/recto-edge/recto/internal/extract/core/value"
)

// slashedAccount matches a domestic account number whose bank code follows a slash.
var slashedAccount = regexp.MustCompile(`^[\d -]+/ ?\d{4}$`)

// parseAccounts returns the bank accounts in r and flags invalid ones. If the row has a current IBAN, accounts in
// older formats are dropped.
func (t *rowImporter) parseAccounts(r row) []site.Account {
	var out []site.Account
	hasIBAN := false
	for _, k := range slices.Concat(t.at[Account], t.at[Former]) {
		if k >= len(r.cells) || r.cells[k] == "" {
			continue
		}
		a := site.Account{From: site.FromList, Trusted: true}
		a.Former, a.ValidUntil = t.expiry(r, k)
		parts := []string{r.cells[k]}
		if !slashedAccount.MatchString(r.cells[k]) {
			parts = strings.FieldsFunc(r.cells[k], func(r rune) bool { return strings.ContainsRune(",;|/", r) })
		}
		for _, v := range parts {
			switch a.Number = value.Compact(v); {
			case value.IsValidIBAN(a.Number):
				out, hasIBAN = append(out, a), hasIBAN || !a.Former
			case truncatedNumber.MatchString(strings.TrimSpace(v)):
				t.flagValue(r, v, Cut)
			case site.LooksLikeIBAN(a.Number):
				t.flagValue(r, v, BadAccount)
			case len(a.Number) > site.MaxText:
				t.flagValue(r, abbreviate(v), TooLong)
			case isLongNumber(v):
				if !slashedAccount.MatchString(v) {
					a.Number = t.bankCode(r, k) + a.Number
				}
				out = append(out, a)
			}
		}
	}
	if hasIBAN {
		out = slices.DeleteFunc(out, func(a site.Account) bool { return !value.IsValidIBAN(a.Number) })
	}
	return out
}

// addAccounts adds bank accounts to the imported supplier at the given index, skipping duplicates. It also
// remembers that supplier, so that a following row with only an account is added to the same supplier.
func (t *rowImporter) addAccounts(index int, accounts []site.Account) {
	s := &t.Suppliers[index]
	if t.merged[index] == nil {
		t.merged[index] = map[site.Account]bool{}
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
