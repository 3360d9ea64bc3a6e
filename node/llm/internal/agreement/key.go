package agreement

import (
	"encoding/json"
	"maps"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// valueKey returns a text that is the same for equal values of field s. It is empty for an absent value and
// for false, because models give either for an empty box.
func valueKey(s doc.FieldSpec, v string) string {
	switch {
	case isBlank(v), s.Type == doc.YesNo && v == "no":
		return ""
	case s.Structured:
		decoder := json.NewDecoder(strings.NewReader(v))
		decoder.UseNumber()
		var whole any
		if decoder.Decode(&whole) != nil {
			return v
		}
		return structureKey(whole)
	case s.Type == doc.Money || s.Type == doc.Number || s.Type == doc.Percent:
		return numberKey(v)
	case !value.HasAlnum(v):
		return v
	case s.Type == doc.Text && value.HasDigit(v):
		if dates := readDates(v); len(dates) == 1 {
			return dates[0]
		}
		v = withPlainNumbers(v)
	}
	return withoutSpacing(value.CompareForm(s.Type, v))
}

func isBlank(v string) bool { return strings.Trim(v, " -–—") == "" }

// maxDateLength exceeds the length of a date in any language, in bytes.
const maxDateLength = 48

var fullYear = regexp.MustCompile(`\b(19|20)\d\d\b`)

// readDates returns the readings of a text that is nothing but a date with its full year: one, or two if the day and the
// month may be in either order.
func readDates(text string) (dates []string) {
	if text = strings.TrimSpace(text); len(text) > maxDateLength || !fullYear.MatchString(text) {
		return nil
	}
	for _, monthFirst := range []bool{false, true} {
		if found := value.FindDates(text, value.Hints{MonthFirst: monthFirst}); len(found) == 1 && found[0].End-found[0].Start == len(text) {
			dates = append(dates, found[0].Value)
		}
	}
	return slices.Compact(dates)
}

// isSameDate reports whether one of two texts is an ambiguous date, such as 3/4/2027, and the other is one of its readings.
func isSameDate(a, b string) bool {
	x, y := readDates(a), readDates(b)
	return len(x) == 1 && slices.Contains(y, x[0]) || len(y) == 1 && slices.Contains(x, y[0])
}

var (
	// spacedDigits matches digits with spaces between them, and the slash that makes the last ones a fraction.
	spacedDigits = regexp.MustCompile(`\d+(?:[\s\p{Zs}]+\d+)+(?:/\d)?`)
	figure       = regexp.MustCompile(`\d[\d.,'’]*\d`)
	// The notations of a number, with its whole part and its decimals. A single point or comma before three digits is
	// read as in English.
	pointNotation = regexp.MustCompile(`^([1-9]\d{0,2}(?:[,'’]\d{3})+|[1-9]\d*|0)(?:\.(\d+))?$`)
	commaNotation = regexp.MustCompile(`^([1-9]\d{0,2}(?:[.'’]\d{3})+|[1-9]\d*|0)(?:,(\d+))?$`)
	withoutGroups = strings.NewReplacer(",", "", ".", "", "'", "", "’", "")
)

// withPlainNumbers returns text without spaces between digits, thousands separators and zeros after the last decimal.
func withPlainNumbers(text string) string {
	text = spacedDigits.ReplaceAllStringFunc(text, func(digits string) string {
		if strings.Contains(digits, "/") { // 1 1/2 is not 11/2
			return digits
		}
		return strings.Join(strings.Fields(digits), "")
	})
	return figure.ReplaceAllStringFunc(text, func(number string) string {
		for _, notation := range []*regexp.Regexp{pointNotation, commaNotation} {
			if m := notation.FindStringSubmatch(number); m != nil {
				return strings.TrimSuffix(withoutGroups.Replace(m[1])+"."+strings.TrimRight(m[2], "0"), ".")
			}
		}
		return number
	})
}

// plainNumber excludes exponents, which could make a huge number.
var plainNumber = regexp.MustCompile(`^-?\d+(\.\d+)?$`)

func numberKey(v string) string {
	if !plainNumber.MatchString(v) {
		return v
	}
	n, _ := new(big.Rat).SetString(v)
	return n.RatString()
}

// withoutSpacing removes the blanks from a folded text, except between digits, where they stand for a separator.
func withoutSpacing(folded string) string {
	var out []byte
	isDigit := func(b byte) bool { return '0' <= b && b <= '9' }
	for _, word := range strings.Fields(folded) {
		if len(out) > 0 && isDigit(out[len(out)-1]) && isDigit(word[0]) {
			out = append(out, ' ')
		}
		out = append(out, word...)
	}
	return string(out)
}

// structureKey is valueKey for a decoded JSON value. Absent members make no difference, but the position of an item
// does, because it may stand for a column or a date.
func structureKey(v any) string {
	var parts []string
	switch v := v.(type) {
	case map[string]any:
		for _, name := range slices.Sorted(maps.Keys(v)) {
			if key := structureKey(v[name]); key != "" {
				parts = append(parts, strconv.Quote(name)+key)
			}
		}
	case []any:
		for i, item := range v {
			if key := structureKey(item); key != "" {
				parts = append(parts, strconv.Itoa(i)+":"+key)
			}
		}
	case string:
		if key := valueKey(doc.FieldSpec{Type: doc.Text}, v); key != "" {
			return strconv.Quote(key)
		}
	case json.Number:
		return numberKey(v.String())
	case bool:
		if v {
			return "true"
		}
	}
	if len(parts) == 0 {
		return ""
	}
	return "(" + strings.Join(parts, ",") + ")"
}
