package masterdata

import (
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"golang.org/x/text/language"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Limits of a company or supplier.
const (
	MaxText   = 200 // characters in a name or any other text
	MaxValues = 500 // names, numbers, domains, telephone numbers or accounts
)

// checkLengths enforces the size limits on a company record. id, number and accounts are the company's details,
// supplier number and bank accounts. It returns an Invalid error if a text exceeds MaxText characters or a list
// exceeds MaxValues entries.
func checkLengths(id Identity, number string, accounts []string, others ...string) error {
	single := []string{id.Name, id.Street, id.Postcode, id.Town, id.Country, id.Currency, string(id.Dates), number}
	for _, list := range [][]string{single, id.Also, id.VAT, id.Numbers, id.Domains, id.Phones, accounts, others} {
		if len(list) > MaxValues {
			return doc.Errorf(doc.Invalid, "a list has %d entries, and the limit is %d: remove some", len(list), MaxValues)
		}
		for _, text := range list {
			if n := utf8.RuneCountInString(text); n > MaxText {
				return doc.Errorf(doc.Invalid, "the text that begins with %.30q has %d characters, and the limit is %d: shorten it", text, n, MaxText)
			}
		}
	}
	return nil
}

// Clean validates a company entered by a user and returns it in canonical form. Errors have the code Invalid and
// name the offending value.
func (c Company) Clean() (Company, error) {
	err := checkLengths(c.Identity, "", c.Accounts)
	if err != nil {
		return c, err
	}
	if c.Identity, err = c.Identity.normalise(); err != nil {
		return c, err
	}
	c.Accounts = slices.DeleteFunc(slices.Clone(c.Accounts), func(a string) bool { return value.Compact(a) == "" })
	for i, a := range c.Accounts {
		if c.Accounts[i], err = cleanAccount(a); err != nil {
			return c, err
		}
	}
	return c, nil
}

// Clean validates a supplier entered by a user and returns it in canonical form. Errors have the code Invalid and
// name the offending value.
func (s Supplier) Clean() (Supplier, error) {
	var accounts []string
	for _, a := range s.Accounts {
		if _, err := time.Parse(time.DateOnly, a.ValidUntil); err != nil && a.ValidUntil != "" {
			return s, doc.Errorf(doc.Invalid, "%.40q is not a date: write the last valid day of an account as YYYY-MM-DD", a.ValidUntil)
		}
		if len(a.From) > MaxText {
			return s, doc.Errorf(doc.Invalid, "%.40q is not a valid source of an account: use list, person or paper", a.From)
		}
		accounts = append(accounts, a.Number)
	}
	err := checkLengths(s.Identity, s.Number, accounts, s.Expense())
	if err != nil {
		return s, err
	}
	if s.Identity, err = s.Identity.normalise(); err != nil {
		return s, err
	}
	s.Number = value.Tidy(s.Number)
	s.Accounts = slices.DeleteFunc(slices.Clone(s.Accounts), func(a Account) bool { return value.Compact(a.Number) == "" })
	for i := range s.Accounts {
		if s.Accounts[i].Number, err = cleanAccount(s.Accounts[i].Number); err != nil {
			return s, err
		}
	}
	if s.DaysToPay < 0 || s.DaysToPay > 365 {
		return s, doc.Errorf(doc.Invalid, "%d days to pay: use a number from 0 to 365", s.DaysToPay)
	}
	return s, nil
}

// normalise validates the identity and returns it in canonical form, without empty or duplicate list entries.
func (id Identity) normalise() (Identity, error) {
	for _, text := range []*string{&id.Name, &id.Street, &id.Postcode, &id.Town} {
		*text = value.Tidy(*text)
	}
	if id.Name == "" {
		return id, doc.Errorf(doc.Invalid, "a company needs a name")
	}
	var err error
	canonicalise := func(list []string, ft doc.FieldType, problem string) []string {
		var out []string
		for _, s := range list {
			if value.Tidy(s) == "" {
				continue
			}
			v, ok := value.Canonical(ft, s, value.Hints{Country: id.Country})
			if !ok && err == nil {
				err = doc.Errorf(doc.Invalid, "%q "+problem, s)
			}
			if !slices.Contains(out, v) {
				out = append(out, v)
			}
		}
		return out
	}
	if id.Country != "" {
		code, ok := CanonicalCountry(id.Country)
		if !ok {
			return id, doc.Errorf(doc.Invalid, "%q is not a country: use its name or its two-letter code, such as DE", id.Country)
		}
		id.Country = code
	}
	if id.Currency != "" {
		id.Currency = canonicalise([]string{id.Currency}, doc.Currency, "is not a currency: use its three-letter code, such as EUR")[0]
	}
	if id.Dates != "" && id.Dates != DayFirst && id.Dates != MonthFirst {
		return id, doc.Errorf(doc.Invalid, "%q is not a date order: use %s or %s", id.Dates, DayFirst, MonthFirst)
	}
	id.moveTaxNumbers()
	id.VAT = canonicalise(id.VAT, doc.VATID, "is not a VAT number: check its digits, and include the country prefix, such as DE999900016; "+
		"enter any other number as a company or tax number")
	id.Phones = canonicalise(id.Phones, doc.Phone, "is not a telephone number")
	id.Also = canonicalise(id.Also, doc.Name, "is not a name")
	id.Numbers = canonicalise(id.Numbers, doc.Text, "is not a number")
	id.Domains = cleanDomains(id.Domains)
	return id, err
}

// CanonicalCountry returns the code of the country whose name or two-letter code a user has entered. Unlike
// value.CanonicalCountry, which reads the text of documents, it accepts the code of every country.
func CanonicalCountry(s string) (code string, ok bool) {
	if code, ok := value.CanonicalCountry(s); ok {
		return code, true
	}
	code = strings.ToUpper(strings.TrimSpace(s))
	if region, err := language.ParseRegion(code); err != nil || !region.IsCountry() || region.Canonicalize().String() != code {
		return "", false
	}
	return code, true
}

// moveTaxNumbers moves the numbers of countries without a known VAT format from id.VAT to id.Numbers, without modifying
// the original slices.
func (id *Identity) moveTaxNumbers() {
	id.VAT = slices.DeleteFunc(slices.Clone(id.VAT), func(number string) bool {
		move := isTaxNumberOfUnknownFormat(number, id.Country)
		if move {
			id.Numbers = append(slices.Clip(id.Numbers), number)
		}
		return move
	})
}

// isTaxNumberOfUnknownFormat reports whether a value that was entered as a VAT ID is a number whose format cannot be
// checked, because neither its prefix nor the company's country, which may be empty, has a known VAT format.
func isTaxNumberOfUnknownFormat(number, country string) bool {
	const leastTaxDigits, prefixLength = 4, 2
	compact := value.Compact(number)
	if digits, _ := value.Counts(compact); digits < leastTaxDigits {
		return false
	}
	if _, ok := value.Canonical(doc.VATID, number, value.Hints{Country: country}); ok {
		return false
	}
	if e := locale.Country(country); e != nil && e.VAT.Form != "" {
		return false
	}
	// A Mexican number begins with letters from the company's name, which may resemble a prefix.
	startsWithName := country != "" && strings.IndexFunc(compact, value.IsDigit) > prefixLength
	return startsWithName || !value.IsMalformedVAT(compact)
}

// cleanAccount returns a bank account number in compact form. It fails if the number is an IBAN with wrong check
// digits.
func cleanAccount(s string) (string, error) {
	v := value.Compact(s)
	if !value.IsValidIBAN(v) && LooksLikeIBAN(v) {
		return v, doc.Errorf(doc.Invalid, "the check digits of the account %q are wrong: compare it with the original", s)
	}
	return v, nil
}

// cleanDomains reduces web and e-mail addresses with DomainOf and drops empty and duplicate results.
func cleanDomains(list []string) []string {
	var out []string
	for _, s := range list {
		if d := DomainOf(s); d != "" && !slices.Contains(out, d) {
			out = append(out, d)
		}
	}
	return out
}
