// Package invoiceno normalises invoice numbers, so that duplicate detection and export batches agree on which
// spellings name the same invoice.
//
// Export batches store hashes of the keys. A changed key no longer matches the invoices of earlier batches, so add
// a key rather than change one.
package invoiceno

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lookalike"
)

// Number is an invoice number as a document states it. Only e-invoices state the series separately.
type Number struct{ Series, Text string }

// Of returns the invoice number of r, which may be nil.
func Of(r *doc.Result) Number {
	n := Number{Text: r.Facts().Number}
	if n.Text != "" {
		if series := r.Field("invoice_series"); series != nil {
			n.Series = series.Value
		}
	}
	return n
}

// String returns the number with its series, as a printed invoice shows it.
func (n Number) String() string {
	series, own := split(n.Series), split(n.Text)
	if len(series) == 0 || len(own) > len(series) && slices.Equal(own[:len(series)], series) {
		return n.Text
	}
	return n.Series + "-" + n.Text
}

// Keys holds the normalised forms of a number.
type Keys struct {
	// Full holds the forms of the whole number, and Partial those that omit a part of it.
	Full, Partial []string
}

// Match reports whether a full form of one number equals any form of the other. Two partial forms never match:
// A-100 and B-100 differ, although either may be printed as 100.
func (k Keys) Match(other Keys) bool {
	intersect := func(a, b []string) bool {
		return slices.ContainsFunc(a, func(key string) bool { return slices.Contains(b, key) })
	}
	return intersect(k.Full, other.Full) || intersect(k.Full, other.Partial) || intersect(k.Partial, other.Full)
}

// Keys returns the forms that match the same number with other separators, case or zero padding, or without its
// series. Letters that OCR confuses with digits also match, and so do letters of the same shape in other alphabets.
func (n Number) Keys() Keys {
	whole := n.String()
	switch {
	case whole == n.Text:
		return Keys{Full: spellings(n.Text)}
	case strings.ContainsFunc(n.Series, unicode.IsLetter):
		return Keys{Full: spellings(whole), Partial: spellings(n.Text)}
	}
	return Keys{Full: []string{Unpadded(whole)}, Partial: spellings(n.Text)} // 23 of series 1 is not 123
}

// Variants returns Keys and the forms that match the number with its parts in another order, without its first part,
// or without a short suffix. Such a match means little unless supplier, date and total agree too.
func (n Number) Variants() Keys {
	k, parts := n.Keys(), split(n.String())
	if len(parts) < 2 {
		return k
	}
	k.Full = appendKey(k.Full, strings.Join(slices.Sorted(slices.Values(parts)), "-"))
	shortened := [][]string{parts[1:]}
	if last := len(parts) - 1; len(parts[last]) <= maxSuffixLength {
		shortened = append(shortened, parts[:last])
	}
	for _, rest := range shortened {
		if key := strings.Join(rest, "-"); strings.ContainsFunc(key, unicode.IsDigit) {
			k.Partial = appendKey(k.Partial, key)
		}
	}
	return k
}

// maxSuffixLength is the length up to which the last part of a number may be a version or copy counter.
const maxSuffixLength = 2

// SplitSeries returns the number with everything before its last part as the series: A-100 becomes 100 of series A.
// It returns n if n has a series or only one part.
func (n Number) SplitSeries() Number {
	parts := split(n.Text)
	if last := len(parts) - 1; n.Series == "" && last > 0 {
		return Number{Series: strings.Join(parts[:last], "-"), Text: parts[last]}
	}
	return n
}

// Contains reports whether one of the number's parts is part, such as a year.
func (n Number) Contains(part string) bool { return slices.Contains(split(n.String()), part) }

// Unpadded returns the parts of a number without leading zeros, joined by hyphens: "re 2026/0077" becomes
// "RE-2026-77".
func Unpadded(number string) string { return strings.Join(split(number), "-") }

// spellings returns the key of a number without separators and its key without padding. Neither implies the other.
func spellings(number string) []string {
	flat := doc.NumberKey(number)
	if flat == "" {
		return nil
	}
	keys := appendKey([]string{flat}, Unpadded(number))
	if upper := strings.ToUpper(number); lookalike.Fold(upper) != upper {
		folded := lookalike.Fold(upper)
		keys = appendKey(appendKey(keys, doc.NumberKey(folded)), Unpadded(folded))
	}
	return keys
}

func appendKey(keys []string, key string) []string {
	if slices.Contains(keys, key) {
		return keys
	}
	return append(keys, key)
}

// split returns the runs of letters and of digits in a number, in upper case and without leading zeros. A year at
// the start of a long run of digits is a part of its own.
func split(number string) []string {
	var parts []string
	for rest := strings.ToUpper(number); ; {
		rest = strings.TrimLeftFunc(rest, func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
		if rest == "" {
			return parts
		}
		after := strings.TrimLeftFunc(rest, unicode.IsDigit)
		if after == rest {
			after = strings.TrimLeftFunc(rest, unicode.IsLetter)
		}
		part := trimZeros(rest[:len(rest)-len(after)])
		if len(part) >= 6 && part[:2] == "20" && part[2] >= '1' && part[2] <= '4' && part[3] <= '9' {
			parts, part = append(parts, part[:4]), trimZeros(part[4:])
		}
		parts, rest = append(parts, part), after
	}
}

// trimZeros removes the leading zeros of a part, but not its last character.
func trimZeros(part string) string {
	for len(part) > 1 && part[0] == '0' {
		part = part[1:]
	}
	return part
}
