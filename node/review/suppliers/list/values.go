package list

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// addIdentifiers adds the VAT, tax and telephone numbers and the domains in r to s, and infers a missing country
// from them.
func (t *rowImporter) addIdentifiers(r row, s *masterdata.Supplier) {
	vatPrefix := t.fieldValue(r, VATLand)
	for _, v := range t.fieldValues(r, VAT) {
		number, ok := canonicalVAT(v, vatPrefix, s.Country)
		switch {
		case truncatedNumber.MatchString(v):
			t.flagValue(r, v, Cut)
		case ok && !slices.Contains(s.VAT, number):
			s.VAT = append(s.VAT, number)
			if valid, known := value.CheckVAT(number); known && !valid {
				t.flagValue(r, v, BadVAT)
			}
		case !ok && isLongNumber(v): // many lists mix VAT and tax numbers in one column
			s.Numbers = append(s.Numbers, v)
		}
	}
	for _, v := range t.fieldValues(r, TaxNo) {
		if isLongNumber(v) && !truncatedNumber.MatchString(v) && !slices.Contains(s.Numbers, v) {
			s.Numbers = append(s.Numbers, v)
		}
	}
	for _, v := range t.fieldValues(r, Phone) {
		if p, ok := value.Canonical(doc.Phone, v, value.Hints{}); ok && !slices.Contains(s.Phones, p) {
			s.Phones = append(s.Phones, p)
		}
	}
	for _, v := range append(t.fieldValues(r, Web), t.fieldValues(r, Mail)...) {
		if d := masterdata.DomainOf(v); d != "" && !slices.Contains(s.Domains, d) {
			s.Domains = append(s.Domains, d)
		}
	}
	if s.Country == "" && len(s.VAT) > 0 {
		s.Country = value.VATCountry(s.VAT[0])
	}
	if s.Country == "" && len(s.Phones) > 0 {
		if countries := locale.CountriesFromContacts(s.Phones[0]); len(countries) > 0 {
			s.Country = countries[0].Code
		}
	}
}

// canonicalVAT returns the VAT number v in canonical form, or false if it is invalid. prefix is the country prefix
// if the list has it in a separate column, such as "AT" beside "U99990019". country is the supplier's country
// code. Both may be empty.
func canonicalVAT(v, prefix, country string) (string, bool) {
	v = value.Compact(v)
	if prefix != "" && !strings.HasPrefix(v, prefix) {
		v = prefix + v
	}
	return value.Canonical(doc.VATID, v, value.Hints{Country: country})
}

// parseCountry returns the country code in r. It flags an unknown country in the report.
func (t *rowImporter) parseCountry(r row) string {
	cell := t.fieldValue(r, Country)
	code, ok := masterdata.CanonicalCountry(cell)
	if cell != "" && !ok {
		t.flagValue(r, cell, BadCountry)
	}
	return code
}

// parseCurrency returns the currency code in r. It flags an unknown currency in the report.
func (t *rowImporter) parseCurrency(r row) string {
	cell := t.fieldValue(r, Currency)
	if isBlank(cell) {
		return ""
	}
	code, ok := value.Canonical(doc.Currency, cell, value.Hints{})
	if !ok {
		t.flagValue(r, cell, BadCurrency)
	}
	return code
}

// parseSupplierNumber returns the supplier number that r prints as printed, or "" if there is none. It flags a number that
// has lost digits, and the first number that may have thousands separators.
func (t *rowImporter) parseSupplierNumber(r row, printed string) string {
	if isBlank(printed) {
		return ""
	}
	number, intact := restoreSupplierNumber(printed)
	if !intact {
		t.flagValue(r, printed, Cut)
	}
	if !t.hasGroupedNumber && mayBeGrouped.MatchString(number) {
		t.flagValue(r, number, GroupedNumber)
		t.hasGroupedNumber = true
	}
	return number
}

// mayBeGrouped matches a number whose separators a spreadsheet may have added, but that an ERP system may also use.
var mayBeGrouped = regexp.MustCompile(`^[1-9]\d{0,2}([.'’]\d{3})+$`)

// grouped matches a number with the thousands separators that a spreadsheet adds: 70,001 for 70001.
var grouped = regexp.MustCompile(`^\d{1,3}([ ,]\d{3})+$`)

// restoreSupplierNumber undoes a spreadsheet's number formatting of a supplier number. It returns false if digits
// were lost.
func restoreSupplierNumber(s string) (string, bool) {
	switch {
	case grouped.MatchString(s):
		return strings.NewReplacer(" ", "", ",", "").Replace(s), true
	case len(s) > 2 && (strings.HasSuffix(s, ".0") || strings.HasSuffix(s, ",0")) && value.DigitsOnly(s[:len(s)-2]):
		return s[:len(s)-2], true
	case !truncatedNumber.MatchString(s):
		return s, true
	}
	digits, power, ok := strings.Cut(strings.Replace(s, ",", ".", 1), "E")
	_, decimals, _ := strings.Cut(digits, ".")
	n, err := strconv.Atoi(strings.TrimPrefix(power, "+"))
	if !ok || err != nil || len(decimals) < n { // 4.99E+11
		return "", false
	}
	return strings.Replace(digits, ".", "", 1)[:n+1], true
}

// truncatedNumber matches a long number whose last digits a spreadsheet has lost.
var truncatedNumber = regexp.MustCompile(`^\d([.,]\d+)?E\+?\d+$|^#+$`)

// postcodes returns the postcode patterns by country code.
var postcodes = sync.OnceValue(func() map[string]*regexp.Regexp {
	out := map[string]*regexp.Regexp{}
	for _, e := range locale.All() {
		if e.Place.Postcode != "" {
			out[e.Code] = regexp.MustCompile(`^(?:` + e.Place.Postcode + `)$`)
		}
	}
	return out
})

// restorePostcode undoes a spreadsheet's number formatting of the postcode s, which includes the removal of a leading zero,
// if only the result has the country's format.
func restorePostcode(s, country string) string {
	form := postcodes()[country]
	if form == nil || s == "" || form.MatchString(s) {
		return s
	}
	digits, _ := restoreSupplierNumber(s)
	if mayBeGrouped.MatchString(s) {
		digits = strings.NewReplacer(".", "", "'", "", "’", "").Replace(s)
	}
	for _, restored := range []string{digits, "0" + digits} {
		if form.MatchString(restored) {
			return restored
		}
	}
	return s
}

var termForm = regexp.MustCompile(`(\d{1,3})\s*(%|\pL*)`)

// parsePaymentDays returns the days to pay in terms such as "30 days net", or 0 if terms states none.
func parsePaymentDays(terms string) int {
	best := 0
	for _, m := range termForm.FindAllStringSubmatch(terms, -1) {
		if n, _ := strconv.Atoi(m[1]); n <= 365 && m[2] != "%" && (m[2] == "" || containsWord(loadVocabulary().Days, m[2])) {
			best = max(best, n)
		}
	}
	return best
}
