package measure

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Request is what the name and description of a field ask of a number.
type Request struct {
	// Scale is the worth of 1 in the field: 0.01 for cents, 1 for euros, 1000 for thousands. It is 0 if the field leaves that open.
	Scale float64
	// IsVerbatim reports that the field asks for the number as it is printed.
	IsVerbatim bool

	isPerShare bool // by its description

	units Units
	signs map[Side]int // 1 or -1
	words []string     // of the name
}

// NewRequest returns what field s asks for. Its name takes precedence over its description.
func NewRequest(s doc.FieldSpec) Request {
	name, description := Tokens(s.Name+" "+s.Title), Tokens(strings.ReplaceAll(s.Description, "€", " EUR "))
	r := Request{words: name, units: unitsOfName(name), signs: readSigns(s.Description), IsVerbatim: has(description, "verbatim")}
	for i, word := range description {
		r.isPerShare = r.isPerShare || is(word, "shares") && is(wordAt(description, i-1), "prices")
	}
	if r.units.quantity == nil {
		r.units.quantity = unitsOfDescription(description)
	}
	if r.Scale = scaleOf(name); r.Scale == 0 {
		r.Scale = scaleOfDescription(description)
	}
	if r.Scale == 0 && !r.IsVerbatim && !r.HasUnit() && has(slices.Concat(name, description), "currencies") {
		r.Scale = 1
	}
	return r
}

// IsOpen reports whether r asks for no unit, basis, scale or sign.
func (r Request) IsOpen() bool {
	return r.Scale == 0 && r.units.quantity == nil && r.units.period == nil && r.units.basis == nil && len(r.signs) == 0
}

func isMultiple(word string) bool { return loadWords().FieldScales[word] > 1 }

// scaleOf returns the factor of the first multiple or fraction that words ask for, or 0.
func scaleOf(words []string) float64 {
	for i, word := range words {
		before, after := wordAt(words, i-1), wordAt(words, i+1)
		isOther := has(words[max(0, i-2):i], "negations") || // "not in thousands"
			is(after, "separators") || before == "de" && is(wordAt(words, i-2), "separators") ||
			is(before, "and") || is(before, "with") || is(before, "per") || // "euros and cents", "per cent"
			value.HasDigit(before) && len(before) < len("2026") || // an example: "1.2 million"
			word == "minor" && after != "" && !is(after, "units")
		if factor := loadWords().FieldScales[word]; factor != 0 && !isOther {
			return factor
		}
	}
	return 0
}

// scaleOfDescription is like scaleOf for a description, which may also name the scale of the page in order to reject it.
func scaleOfDescription(words []string) float64 {
	scale := scaleOf(words)
	switch i := slices.IndexFunc(words, isMultiple); {
	case i < 0:
		return scale
	case scale == 0 && has(words[max(0, i-2):i], "negations") && !has(words, "separators"):
		return 1
	case scale <= 1 || is(wordAt(words, i-1), "to"):
		return scale
	case has(words, "full"):
		return 1
	}
	for i, word := range words { // "in euros; the table is in thousands"
		if is(word, "currencies") && wordAt(words, i-1) == "in" && !slices.ContainsFunc(words[max(0, i-2):min(len(words), i+3)], isMultiple) {
			return 1
		}
	}
	return scale
}

// TakesPageScale reports whether a statement such as "in thousands" can apply to the field's number, which has the given
// label. It cannot apply to a percentage, an amount per share, or a count of anything but shares.
func (r Request) TakesPageScale(label string) bool {
	isExempt := func(words []string) bool {
		if has(words, "shares") {
			return has(words, "prices")
		}
		return has(words, "ratios") || has(words, "counts") && !has(words, "amounts") && !has(words, "currencies")
	}
	return len(ScalesIn(label)) > 0 || !r.isPerShare && !isExempt(r.words) && !isExempt(Tokens(label)) && !strings.Contains(label, "%")
}
