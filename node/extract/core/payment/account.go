package payment

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

// AccountField returns the field of the invoice r that holds the payee's account, or a zero Field. That is the IBAN,
// unless it is the account to be debited, or a reviewer has entered only a domestic account.
func AccountField(r *doc.Result) doc.Field {
	v := invoice{Result: r}
	iban, domestic := v.field(FieldIBAN), v.field(FieldAccount)
	isEntered := domestic.Source == doc.FromPerson && !masterdata.SameAccount(domestic.Value, iban.Value)
	if iban.Value == "" || iban.Source != doc.FromPerson && (isEntered || iban.Value == v.field(FieldDebited).Value) {
		return domestic
	}
	return iban
}

// Accounts returns the accounts into which the invoice r may be paid, beginning with that of AccountField. One account
// in two notations is listed once.
func Accounts(r *doc.Result) (accounts []string) {
	debited := invoice{Result: r}.field(FieldDebited).Value
	all := slices.Concat([]string{AccountField(r).Value}, r.Values(FieldIBAN), r.OtherAccounts)
	for _, account := range all {
		isSame := func(other string) bool {
			return masterdata.SameAccount(other, account) || hasSameNumber(other, account)
		}
		if account != "" && account != debited && !slices.ContainsFunc(accounts, isSame) {
			accounts = append(accounts, account)
		}
	}
	return accounts
}

// hasSameNumber reports whether two accounts differ only in their bank code, of which a bank may have one for each kind
// of transfer, or whether the IBAN a contains the number of b.
func hasSameNumber(a, b string) bool {
	const leastDigits = 7
	numberOf := func(s string) string {
		return strings.TrimLeft(masterdata.Digits(s[strings.LastIndex(s, " ")+1:]), "0")
	}
	number := numberOf(b)
	return len(number) >= leastDigits && !masterdata.LooksLikeIBAN(b) &&
		(numberOf(a) == number || masterdata.LooksLikeIBAN(a) && strings.Contains(a, number))
}

// account returns the payee's account, if there is one. isSettled is false if the account is in question. The only
// account of an invoice needs no confirmation, because most domestic accounts have no check digits.
func (v invoice) account() (account string, isSettled bool) {
	f, accounts := AccountField(v.Result), Accounts(v.Result)
	switch {
	case f.Value != "" && accept.Has(f, accept.NewAccount):
		return "", false
	case f.Value != "":
		return f.Value, isDecided(f) || v.isApproved || len(accounts) == 1 && len(f.FailedChecks) == 0
	case len(accounts) == 0 || v.wasAccountRemoved() || IsPayeeRemembered(v.Result):
		return "", true
	}
	return accounts[0], len(accounts) == 1 && (v.isApproved || !v.HasWarning(doc.WarnPayeeUnconfirmed))
}

// wasAccountRemoved reports whether a reviewer has emptied the account field of an invoice that now has none.
func (v invoice) wasAccountRemoved() bool {
	_, hasLabel := v.review.Labels[FieldAccount]
	return hasLabel || slices.ContainsFunc(v.review.Read, func(p doc.Pick) bool { return p.Field == FieldIBAN && p.Value != "" })
}
