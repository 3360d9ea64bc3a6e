package masterdata

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file decides whether a VAT ID, company number or tax number identifies the seller of a document. Extraction,
// templates, supplier records, duplicate detection and exports all use [MasterData.IdentifiesSeller].

const (
	// maxAddedCharacters is the number of check digits or branch digits that may extend any number.
	maxAddedCharacters = 3
	// uniqueLength is the length from which a common part of two numbers is unlikely to be a coincidence.
	uniqueLength = 9
)

// numberCore returns a number without separators, and without letters at either end, such as a country prefix. It
// returns "" if the number has too few digits to identify a company.
func numberCore(number string) string {
	core := strings.TrimFunc(value.Compact(number), func(r rune) bool { return !value.IsDigit(r) })
	if digits, _ := value.Counts(core); digits < LeastDigits {
		return ""
	}
	return core
}

// NumberKey returns a VAT ID, company number or tax number without its prefix, separators and leading zeros. It
// returns "" if the number is too short to identify a company.
func NumberKey(number string) string { return trimZeros(numberCore(number)) }

// vatCountryOf returns the country of a number that has the format of a VAT ID, or "".
func vatCountryOf(number string) string {
	if v := VATKey(number); value.HasVATFormat(v) {
		return value.VATCountry(v)
	}
	return ""
}

// SameNumber reports whether two VAT IDs, company numbers or tax numbers are forms of one number. Many countries
// derive these numbers from each other, by adding a prefix, check digits or the number of a branch.
func SameNumber(a, b string) bool {
	short, long := numberCore(a), numberCore(b)
	if short == "" || long == "" {
		return value.HasDigit(a) && value.Compact(a) == value.Compact(b)
	}
	if len(short) > len(long) {
		short, long = long, short
	}
	if trimZeros(short) != trimZeros(long) && !isExtensionOf(long, short) && !overlaps(short, long) && !overlaps(long, short) {
		return false
	}
	return vatCountryOf(a) == "" || vatCountryOf(b) == "" || VATKey(a) == VATKey(b)
}

// isExtensionOf reports whether long is short with a few more characters at one end.
func isExtensionOf(long, short string) bool {
	return len(long)-len(short) <= maxAddedCharacters && (strings.HasPrefix(long, short) || strings.HasSuffix(long, short))
}

// overlaps reports whether a ends as b begins, in at least uniqueLength characters. A French VAT ID ends with the
// company number, and the number of an establishment begins with it.
func overlaps(a, b string) bool {
	for n := uniqueLength; n <= min(len(a), len(b)); n++ {
		if a[len(a)-n:] == b[:n] {
			return true
		}
	}
	return false
}

// NumberForms returns the usual forms, without separators, in which documents print a VAT ID, company number or tax
// number: with and without its prefix, leading zeros, suffix and check digits. country, which may be empty, supplies
// the prefix if the number has none.
func NumberForms(number, country string) []string {
	const paddedLength = 10
	core := numberCore(number)
	forms := []string{value.Compact(number)}
	if core != "" {
		forms = append(forms, core)
		for padded := trimZeros(core); len(padded) <= paddedLength; padded = "0" + padded {
			forms = append(forms, padded)
		}
		for n := 1; n <= min(maxAddedCharacters, len(core)-LeastDigits); n++ {
			forms = append(forms, core[n:], core[:len(core)-n])
		}
	}
	for _, suffix := range append([]string{""}, taxNames...) {
		if vat, ok := value.Canonical(doc.VATID, VATKey(number)+suffix, value.Hints{Country: country}); ok {
			forms = append(forms, vat)
		}
	}
	slices.Sort(forms)
	return slices.DeleteFunc(slices.Compact(forms), func(form string) bool { return form == "" })
}

// HasNumber reports whether number is one of the company's VAT IDs, company numbers or tax numbers, in any form.
func (id Identity) HasNumber(number string) bool {
	same := func(own string) bool { return SameNumber(own, number) }
	return slices.ContainsFunc(id.VAT, same) || slices.ContainsFunc(id.Numbers, same)
}

// CompanyByNumber returns the organisation's own company that has a VAT ID, company number or tax number in any
// form, or nil.
func (s *MasterData) CompanyByNumber(number string) *Company {
	for i := range s.Companies() {
		if s.companies[i].HasNumber(number) {
			return &s.companies[i]
		}
	}
	return nil
}

// WithSharedNumbers returns a copy of s in which the given numbers identify no seller, because several unrelated
// suppliers print them. keys holds the sorted results of NumberKey, and is retained.
func (s *MasterData) WithSharedNumbers(keys []string) *MasterData {
	if len(keys) == 0 {
		return s
	}
	out := *s
	out.shared, out.digest = keys, digestOf(s.digest, keys)
	return &out
}

// SharedNumbers returns the argument of WithSharedNumbers. The caller must not modify it.
func (s *MasterData) SharedNumbers() []string {
	if s == nil {
		return nil
	}
	return s.shared
}

// IsSharedNumber reports whether several unrelated suppliers print a VAT ID, company number or tax number.
func (s *MasterData) IsSharedNumber(number string) bool {
	if s == nil || len(s.shared) == 0 {
		return false
	}
	_, found := slices.BinarySearch(s.shared, NumberKey(number))
	return found
}

// IdentifiesSeller reports whether a VAT ID, company number or tax number can identify the seller with the given
// name, which may be empty. A shared number identifies nobody, and one of the organisation's own numbers only the
// company that has it.
func (s *MasterData) IdentifiesSeller(number, name string) bool {
	if s.CompanyByNumber(number) == nil {
		return !s.IsSharedNumber(number)
	}
	return slices.ContainsFunc(s.companies, func(c Company) bool { return c.MatchesName(name) && c.HasNumber(number) })
}
