package measure

import (
	"regexp"
	"slices"
	"strings"
)

// Units holds the possible meanings of a number's unit, of its period if the number is a rate, and of its basis, such as net.
type Units struct{ quantity, period, basis []Unit }

// unitsOfName returns the units in the name of a field. A word such as "year" names one only after "per".
func unitsOfName(words []string) (out Units) {
	words = WithModifiers(words)
	out.basis = basesIn(words)
	for i, word := range words {
		switch units := UnitsIn(words[i : i+1]); {
		case is(word, "rates") || is(wordAt(words, i-1), "per"):
			out.period = append(out.period, units...)
		case !is(word, "periods"):
			out.quantity = append(out.quantity, units...)
		}
	}
	return out
}

// unitsOfDescription returns the first unit that follows a word such as "in".
func unitsOfDescription(words []string) []Unit {
	words = slices.DeleteFunc(slices.Clone(words), func(word string) bool { return is(word, "square") })
	for i, word := range words {
		isOnly := is(wordAt(words, i-1), "in") && !is(wordAt(words, i+1), "or")
		if units := unitsOfName(words[i : i+1]).quantity; units != nil && isOnly && !is(word, "currencies") {
			return units
		}
	}
	return nil
}

// UnitsAfter returns the units with which text, the rest of a cell after a number, begins: "t", "EUR per year".
func UnitsAfter(text string) (out Units) {
	text = strings.TrimLeft(text, " )") // "two (2) years"
	if end := strings.IndexAny(text, ",;:(0123456789"); end >= 0 {
		text = text[:end]
	}
	words := slices.DeleteFunc(Tokens(strings.ReplaceAll(text, "/", " per ")), func(word string) bool {
		return is(word, "square") || is(word, "currencies") && UnitsIn([]string{word}) == nil
	})
	if first := wordAt(words, 0); !is(first, "rates") {
		if out.quantity = UnitsIn([]string{first}); out.quantity != nil {
			words = words[1:]
		}
	}
	if first := wordAt(words, 0); is(first, "rates") {
		out.period = UnitsIn(words[:1])
	} else if is(first, "per") {
		out.period = UnitsIn([]string{wordAt(words, 1)})
	}
	return out
}

// IsRate reports whether u has a period.
func (u Units) IsRate() bool { return u.period != nil }

// unitOfLabel matches the unit at the end of a label or heading: "Weight (t):", "Weight in t".
var unitOfLabel = regexp.MustCompile(`(?:[(\[](?:in |en )?|\b(?:in|en) )([\pL²]+)[)\]]?[\s:]*$`)

// maxLabelWords is the length of the longest label. A longer text is a sentence, whose words may describe something else.
const maxLabelWords = 5

// OrLabel completes u from the labels of a number, such as that of its row and the heading of its column. The unit of
// quantity must end a label. The period and the basis may be any word after the label's last number.
func (u Units) OrLabel(labels ...string) Units {
	hasPeriod := u.IsRate()
	for _, label := range labels {
		if match := unitOfLabel.FindStringSubmatch(label); match != nil && u.quantity == nil {
			u.quantity = unitsOfName(Tokens(match[1])).quantity
		}
		words := Tokens(strings.ReplaceAll(label[strings.LastIndexAny(label, "0123456789")+1:], "/", " per "))
		if len(words) > maxLabelWords {
			continue
		}
		named := unitsOfName(words)
		if u.basis = slices.Concat(u.basis, named.basis); !hasPeriod {
			u.period = slices.Concat(u.period, named.period)
		}
	}
	return u
}

// compare reports whether a and b have units of the same dimension, and whether one of those is in both.
func compare(a, b []Unit) (areComparable, areSame bool) {
	for _, x := range a {
		for _, y := range b {
			if x.Dimension == y.Dimension {
				areComparable, areSame = true, areSame || x.Factor == y.Factor
			}
		}
	}
	return areComparable, areSame
}

// NeedsConversion reports whether r asks for another unit, period or basis than the printed one.
func (r Request) NeedsConversion(printed Units) bool {
	differ := func(a, b []Unit) bool {
		areComparable, areSame := compare(a, b)
		return areComparable && !areSame
	}
	return differ(r.units.quantity, printed.quantity) || differ(r.units.period, printed.period) || differ(r.units.basis, printed.basis)
}

// AsksFor reports whether r asks for the printed unit, period or basis.
func (r Request) AsksFor(printed Units) bool {
	_, isQuantity := compare(r.units.quantity, printed.quantity)
	_, isPeriod := compare(r.units.period, printed.period)
	_, isBasis := compare(r.units.basis, printed.basis)
	return (isQuantity || isPeriod || isBasis) && !r.NeedsConversion(printed)
}

// HasUnit reports whether r asks for a quantity in a unit of measure.
func (r Request) HasUnit() bool { return r.units.quantity != nil }
