package suppliers

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

// mergeWithEarlier returns a newly imported supplier list, extended with the suppliers and details that only the
// earlier list has. It may modify imported. Merging is needed because a new list is rarely complete: one program
// exports no accounts, another numbers the same companies differently, and users have corrected some suppliers. A
// new list overrides manual edits only where it differs from the earlier list.
func mergeWithEarlier(imported, earlier []masterdata.Supplier) []masterdata.Supplier {
	if len(earlier) == 0 {
		return imported
	}
	current := indexed(imported)
	for _, old := range earlier {
		if at, ok := current.same(old); ok {
			fillMissingDetails(&imported[at], old)
		} else {
			imported = append(imported, old)
		}
	}
	return imported
}

// fillMissingDetails copies into s the details that s lacks and old has. Known accounts are kept if s lists none,
// because the next invoice could otherwise name any account.
func fillMissingDetails(s *masterdata.Supplier, old masterdata.Supplier) {
	for _, f := range []struct{ to, from *[]string }{{&s.VAT, &old.VAT}, {&s.Numbers, &old.Numbers}, {&s.Domains, &old.Domains}, {&s.Phones, &old.Phones}, {&s.Also, &old.Also}} {
		if len(*f.to) == 0 {
			*f.to = *f.from
		}
	}
	if s.Street+s.Postcode+s.Town == "" {
		s.Street, s.Postcode, s.Town = old.Street, old.Postcode, old.Town
	}
	for _, f := range []struct {
		to   *string
		from string
	}{{&s.Country, old.Country}, {&s.Currency, old.Currency}} {
		if *f.to == "" {
			*f.to = f.from
		}
	}
	if len(s.Accounts) == 0 {
		s.Accounts = old.Accounts
	}
	if s.DaysToPay == 0 {
		s.DaysToPay = old.DaysToPay
	}
	s.Blocked, s.ExpenseAccount = cmp.Or(s.Blocked, old.Blocked), cmp.Or(s.ExpenseAccount, old.ExpenseAccount)
}

// applyListChanges updates the manually edited suppliers when a new supplier list is activated. before is the old
// list and after is the new one. A detail that differs between the two lists overwrites the manual value. Other
// manual values are kept.
func (e *supplierEdits) applyListChanges(before, after []masterdata.Supplier) {
	if len(e.Changed) == 0 {
		return
	}
	old, current := indexed(before), indexed(after)
	for id, x := range e.Changed {
		i, listed := old.byID[id]
		if !listed && x.Number != "" { // entered manually and numbered by an earlier list
			i, listed = old.byID[idOf(x)]
		}
		if k, ok := current.same(x); ok && !listed { // entered manually before the list contained it
			if after[k].IsBlocked() {
				x.Blocked = after[k].Blocked
			}
			x.Number = cmp.Or(x.Number, after[k].Number)
			fillMissingDetails(&x, after[k])
			x.Accounts = changedAccounts(x.Accounts, nil, after[k].Accounts)
			e.Changed[id] = x
		}
		if !listed {
			continue
		}
		k, stillListed := current.same(before[i])
		if !stillListed {
			continue
		}
		x, was, is := clone(x), before[i], after[k]
		for _, f := range []struct {
			to      *string
			was, is string
		}{
			{&x.Number, was.Number, is.Number}, {&x.Name, was.Name, is.Name}, {&x.Street, was.Street, is.Street}, {&x.Postcode, was.Postcode, is.Postcode},
			{&x.Town, was.Town, is.Town}, {&x.Country, was.Country, is.Country}, {&x.Currency, was.Currency, is.Currency},
		} {
			if f.was != f.is {
				*f.to = f.is
			}
		}
		x.VAT, x.Phones, x.Domains, x.Numbers = applySetDiff(x.VAT, was.VAT, is.VAT), applySetDiff(x.Phones, was.Phones, is.Phones), applySetDiff(x.Domains, was.Domains, is.Domains), applySetDiff(x.Numbers, was.Numbers, is.Numbers)
		x.Accounts = changedAccounts(x.Accounts, was.Accounts, is.Accounts)
		if was.DaysToPay != is.DaysToPay {
			x.DaysToPay = is.DaysToPay
		}
		if was.Expense() != is.Expense() {
			x.ExpenseAccount = is.ExpenseAccount
		}
		if was.IsBlocked() != is.IsBlocked() {
			x.Blocked = is.Blocked
		}
		e.Changed[id] = x
	}
}

// applySetDiff returns a copy of base without the elements that were removed between before and after, and with
// those that were added.
func applySetDiff[T comparable](base, before, after []T) []T {
	base = slices.DeleteFunc(slices.Clone(base), func(v T) bool { return slices.Contains(before, v) && !slices.Contains(after, v) })
	for _, v := range after {
		if !slices.Contains(before, v) && !slices.Contains(base, v) {
			base = append(base, v)
		}
	}
	return base
}

// changedAccounts returns a supplier's manually edited bank accounts, updated for a new supplier list. before and
// after are the supplier's accounts in the old and the new list. An account that the new list drops is removed. An
// account that the new list adds or changes replaces the manual entry. edited is not modified.
func changedAccounts(edited, before, after []masterdata.Account) []masterdata.Account {
	edited = slices.DeleteFunc(slices.Clone(edited), func(a masterdata.Account) bool {
		return accountIndex(before, a.Number) >= 0 && accountIndex(after, a.Number) < 0
	})
	for _, a := range after {
		if !slices.Contains(before, a) {
			edited = append(slices.DeleteFunc(edited, func(o masterdata.Account) bool { return masterdata.SameAccount(o.Number, a.Number) }), a)
		}
	}
	return edited
}
