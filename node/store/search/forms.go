package search

import (
	"regexp"
	"strings"
)

// Amounts and dates are printed in many formats, but extracted values have one canonical form: 1693.37,
// 2026-11-23.
var (
	typedAmount = regexp.MustCompile(`^[-−]?(\d{1,3}(?:[.,'’]\d{3})+|\d+)(?:[.,](\d{1,2}))?$`)
	typedDate   = regexp.MustCompile(`^(\d{1,2})[./-](\d{1,2})[./-](\d{4})$`)
	isoDate     = regexp.MustCompile(`^(\d{4})-(\d{2})-(\d{2})$`)
)

// valueVariants returns the spellings under which a search word may appear among extracted values. The first is
// the word as typed. An amount such as "1.693,37" also yields "1693.37". A date also yields its ISO form, for both
// day-month orders.
func valueVariants(word string) []string {
	out := []string{word}
	if whole, cents := splitAmount(word); whole != "" {
		amount := whole
		if cents != "" {
			amount += "." + cents
		}
		if amount != word {
			out = append(out, amount)
		}
	}
	if m := typedDate.FindStringSubmatch(word); m != nil {
		day, month := twoDigits(m[1]), twoDigits(m[2])
		if month <= "12" {
			out = append(out, m[3]+"-"+month+"-"+day)
		}
		if day <= "12" && day != month {
			out = append(out, m[3]+"-"+day+"-"+month)
		}
	}
	return out
}

// pageVariants returns the spellings under which a search word may be printed on a page, normalised by Fold. For
// example, the amount "1.693,37" yields "1 693 37" and "1693 37". A date yields its day-first and year-first
// forms.
func pageVariants(word string) []string {
	first := strings.TrimSpace(string(Fold([]byte(word))))
	if first == "" {
		return nil
	}
	out := []string{first}
	add := func(form string) {
		for _, have := range out {
			if have == form {
				return
			}
		}
		out = append(out, form)
	}
	if whole, cents := splitAmount(word); whole != "" {
		grouped := whole
		for at := len(whole) - 3; at > 0; at -= 3 {
			grouped = grouped[:at] + " " + grouped[at:]
		}
		add(strings.TrimSpace(whole + " " + cents))
		add(strings.TrimSpace(grouped + " " + cents))
	}
	addDate := func(year, month, day string) {
		add(day + " " + month + " " + year)
		add(strings.TrimPrefix(day, "0") + " " + strings.TrimPrefix(month, "0") + " " + year)
		add(year + " " + month + " " + day)
	}
	if m := typedDate.FindStringSubmatch(word); m != nil {
		addDate(m[3], twoDigits(m[2]), twoDigits(m[1]))
	}
	if m := isoDate.FindStringSubmatch(word); m != nil {
		addDate(m[1], m[2], m[3])
	}
	return out
}

// splitAmount returns the digits before and after the decimal separator of an amount in any notation, or empty
// strings if word is not an amount.
func splitAmount(word string) (integer, cents string) {
	m := typedAmount.FindStringSubmatch(word)
	if m == nil {
		return "", ""
	}
	return strings.Map(func(r rune) rune {
		if r < '0' || r > '9' {
			return -1
		}
		return r
	}, m[1]), m[2]
}

func twoDigits(s string) string { return ("0" + s)[len(s)-1:] }
