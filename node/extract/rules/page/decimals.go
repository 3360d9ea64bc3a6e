package page

import (
	"strings"
	"sync"

	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file infers the decimal separator of a document that has no amounts with cents.

// decimalOfMeasurements returns the decimal separator that all numbers with a unit agree on, such as 12.5 % and 0.125 t,
// or 0. A number without a unit may be that of a section.
func (o originEvidence) decimalOfMeasurements() (decimal byte) {
	for _, r := range o {
		if !value.HasDigit(r.Text) {
			continue
		}
		for _, q := range value.FindQuantities(r.Text, value.Hints{}) {
			switch shown := value.DecimalShownBy(r.Text[q.Start:q.End]); {
			case shown == 0 || q.Unit == "":
			case decimal != 0 && decimal != shown:
				return 0
			default:
				decimal = shown
			}
		}
	}
	return decimal
}

// clearDecimal matches a cell that ends in a number with only one reading, and captures its decimal separator in one of
// its groups: 1,234.500, 0.750, 1234.500 or 2.00. Other numbers with two decimals may be times, dates or positions.
var clearDecimal = pattern.New(`^\D*(?:(?:\d{1,3}(?:[,'’ ]\d{3})+|0|[1-9]\d{3,})(\.)\d{3}|(?:\d{1,3}(?:[.'’ ]\d{3})+|0|[1-9]\d{3,})(,)\d{3})\D*$|^\d([.,])00$`)

// yearAndSerial matches a document number such as 2026.001.
var yearAndSerial = pattern.New(`(?:^|\D)(?:19|20)\d\d\.\d{3}`)

// thousandthsSeparator returns the decimal separator of a document whose currency has three decimals. There, 1.250 and
// 1,250 each have two readings, and sums hold in both. shown is 0 unless all numbers with only one reading agree.
// likely is the better guess.
func (o originEvidence) thousandthsSeparator() (shown, likely byte) {
	var n separatorCounts
	seen := map[byte]bool{}
	for _, r := range o {
		n.addText(r.Text)
		for _, q := range value.FindQuantities(r.Text, value.Hints{}) {
			text := r.Text[q.Start:q.End]
			if mark := value.DecimalShownBy(text); q.Unit != "" && strings.IndexByte(text, mark) >= 0 { // 1.234.567 shows nothing
				seen[mark] = true
			}
		}
		for cell := range strings.SplitSeq(r.Text, "\t") {
			if m := clearDecimal.FindStringSubmatch(cell); m != nil && !yearAndSerial.MatchString(cell) {
				seen[(m[1] + m[2] + m[3])[0]] = true
			}
		}
	}
	switch {
	case seen['.'] && !seen[','], o.hasCellThousandths():
		return '.', 0
	case seen[','] && !seen['.']:
		return ',', 0
	case n.thousandths[','] > n.thousandths['.'] && o.usualDecimal() != '.':
		return 0, ','
	}
	return 0, '.'
}

// FormatAmount returns n, in minor units of the document's currency, as a canonical amount.
func (r *Page) FormatAmount(n int64) string { return value.FormatScaled(n, r.CurrencyDecimals()) }

// CurrencyDecimals returns the number of decimals of the document's amounts. Where the rules speak of hundredths and
// cents, they calculate in units of the last of these decimals.
func (r *Page) CurrencyDecimals() int { return value.CurrencyDecimals(r.Hints.Currency) }

// decimalOfWord returns a map from common words, normalised with value.Squash, to the decimal separator of their language.
var decimalOfWord = sync.OnceValue(func() map[string]byte {
	out := map[string]byte{}
	for kind, decimal := range map[locale.Kind]byte{"decimal point words": '.', "decimal comma words": ','} {
		for _, word := range locale.Words(kind) {
			out[value.Squash(word)] = decimal
		}
	}
	return out
})

// usualDecimal returns the decimal separator of the document's language, or 0 if its words leave that open.
func (o originEvidence) usualDecimal() byte {
	counts := map[byte]int{}
	for _, r := range o {
		for _, t := range r.Tokens {
			counts[decimalOfWord()[t.Squash]]++
		}
	}
	switch {
	case counts['.'] > 2*counts[',']:
		return '.'
	case counts[','] > 2*counts['.']:
		return ','
	}
	return 0
}
