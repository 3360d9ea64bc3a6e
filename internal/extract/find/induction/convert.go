package induction

import (
	"math/bits"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/read/ocr/ticks"
	"github.com/recto-edge/recto/node/doc"
)

// conversions is a set of ways in which printed text becomes a value, with one bit for each.
type conversions uint64

var (
	spacings = []func(string) string{
		func(s string) string { return s },
		func(s string) string { return strings.Join(strings.Fields(s), "") },
		func(s string) string { return strings.Join(strings.FieldsFunc(s, isSign), "") },
	}
	cases          = []func(string) string{func(s string) string { return s }, strings.ToUpper, strings.ToLower, titleCase}
	listSeparators = []string{",", ";", "/"}
	dateLayouts    = []string{
		"2006-01-02", "02.01.2006", "02/01/2006", "01/02/2006", "02-01-2006", "2006/01/02", "20060102",
		"2006-01-02T15:04:05", "2006-01-02T15:04:05Z", "2006-01-02 15:04",
	}
)

// The first bit of each group of conversions.
const (
	firstText   = 0  // each spacing in each case
	firstNumber = 12 // with a decimal point, and with a comma
	firstList   = 14
	canonical   = 17 // the canonical form of the field's type
	firstDate   = 18 // each layout from day-first and from month-first text
	lookupBit   = 38 // the value that an example had for the same text
)

const (
	verbatim conversions = 1 << firstText
	lookup   conversions = 1 << lookupBit
	// codeConversions are those that may change an identifier: upper case, and the removal of spaces or signs.
	codeConversions conversions = 0b0011_0011_0011
)

func between(from, to int) conversions { return 1<<to - 1<<from }

func isSign(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }

func isNumeric(t doc.FieldType) bool { return t == doc.Money || t == doc.Number || t == doc.Percent }

var (
	plainNumber = regexp.MustCompile(`^-?\d+(\.\d+)?$`)
	bullet      = regexp.MustCompile(`\n[-–•·*] `)
)

// conversionsTo returns the conversions that may give the value want of field s.
func conversionsTo(s doc.FieldSpec, want string) conversions {
	numbers := between(firstNumber, firstList)
	if isNumeric(s.Type) && !s.Repeated {
		return numbers
	}
	set := between(firstText, firstNumber)
	switch {
	case s.Repeated:
		return verbatim | between(firstList, canonical)
	case s.Type != doc.Text && s.Type != doc.Date:
		set |= 1 << canonical
	case plainNumber.MatchString(want):
		set |= numbers
	}
	for i, layout := range dateLayouts {
		if _, err := time.Parse(layout, want); err == nil {
			set |= 3 << (firstDate + 2*i)
		}
	}
	return set
}

// giving returns the conversions of c that turn text into want.
func (c conversions) giving(s doc.FieldSpec, text, want string) (set conversions) {
	for ; c != 0; c &= c - 1 {
		if bit := bits.TrailingZeros64(uint64(c)); convert(bit, s, text) == want {
			set |= 1 << bit
		}
	}
	return set
}

// apply returns the value that all conversions of c give that apply to text. It returns "" if they differ.
func (c conversions) apply(s doc.FieldSpec, text string) (result string) {
	for ; c != 0; c &= c - 1 {
		switch v := convert(bits.TrailingZeros64(uint64(c)), s, text); {
		case result == "":
			result = v
		case v != "" && v != result:
			return ""
		}
	}
	return result
}

// convert applies one conversion, and returns "" if text does not suit it.
func convert(bit int, s doc.FieldSpec, text string) string {
	switch {
	case bit < firstNumber:
		return cases[bit%len(cases)](spacings[bit/len(cases)](text))
	case bit < firstList:
		return convertNumber(s.Type, text, bit-firstNumber)
	case bit < canonical:
		items := strings.Split(bullet.ReplaceAllString(text, "\n"), listSeparators[bit-firstList])
		for i := range items {
			items[i] = strings.TrimSpace(items[i])
		}
		return strings.Join(items, "\n")
	case bit == canonical:
		if v, ok := value.Canonical(s.Type, text, value.Hints{}); ok {
			return v
		}
	case bit < lookupBit:
		return convertDate(text, dateLayouts[(bit-firstDate)/2], (bit-firstDate)%2 == 1)
	}
	return ""
}

func titleCase(s string) string {
	runes := []rune(strings.ToLower(s))
	for i := range runes {
		if i == 0 || isSign(runes[i-1]) {
			runes[i] = unicode.ToUpper(runes[i])
		}
	}
	return string(runes)
}

// numberForms match a number with a decimal point, and with a decimal comma.
var numberForms = []*regexp.Regexp{
	regexp.MustCompile(`^([-−+]?)([1-9]\d{0,2}(?:[, '’]\d{3})+|\d+)(?:\.(\d+))?$`),
	regexp.MustCompile(`^([-−+]?)([1-9]\d{0,2}(?:[. '’]\d{3})+|\d+)(?:,(\d+))?$`),
}

// convertNumber returns text, which must be nothing but a number, as a value of type t.
func convertNumber(t doc.FieldType, text string, form int) string {
	m := numberForms[form].FindStringSubmatch(text)
	if m == nil {
		return ""
	}
	whole, fraction := strings.TrimLeft(strings.Join(strings.FieldsFunc(m[2], isSign), ""), "0"), m[3]
	if isNumeric(t) {
		fraction = strings.TrimRight(fraction, "0")
	}
	isNegative := m[1] != "" && m[1] != "+" && whole+fraction != ""
	if t == doc.Money {
		fraction += "00"[min(len(fraction), 2):]
	}
	if whole == "" {
		whole = "0"
	}
	if isNegative {
		whole = "-" + whole
	}
	return strings.TrimSuffix(whole+"."+fraction, ".")
}

var (
	numericDate = regexp.MustCompile(`(?:^|[^\d./-])(\d\d?)[./-] ?\d\d?[./-] ?\d\d`)
	timeOfDay   = regexp.MustCompile(`(?i)(?:^|[^\d:])(\d\d?):(\d\d)(?::(\d\d))?(?: ?([ap])\.?m\b)?`)
)

// convertDate returns text, which must be nothing but a date and a time of day, in the given layout.
func convertDate(text, layout string, monthFirst bool) string {
	parsed, ok := value.Parse(doc.Date, text, value.Hints{MonthFirst: monthFirst, Order: value.Confirmed})
	date, err := time.Parse(time.DateOnly, parsed.Value)
	if !ok || err != nil || parsed.Doubts != 0 {
		return ""
	}
	first := date.Day()
	if monthFirst {
		first = int(date.Month())
	}
	if m := numericDate.FindStringSubmatch(text); m != nil && value.Int(m[1]) != first {
		return "" // the parser has fallen back on the other order
	}
	if m := timeOfDay.FindStringSubmatch(text); m != nil {
		hour := value.Int(m[1])
		if m[4] != "" {
			hour = hour%12 + map[string]int{"p": 12}[strings.ToLower(m[4])]
		}
		date = date.Add(time.Duration((hour*60+value.Int(m[2]))*60+value.Int("0"+m[3])) * time.Second)
	}
	return date.Format(layout)
}

// maxAffix is the most bytes that may be attached to a value, such as a currency sign, a unit or a comma.
const maxAffix = 6

// affixes returns the texts that may be attached to one end of the value in word: nothing, signs, or all but digits.
func affixes(word string, trim func(string, func(rune) bool) string, cut func(rest string) string) []string {
	out := []string{""}
	for _, isAttached := range []func(rune) bool{isSign, func(r rune) bool { return !unicode.IsDigit(r) }} {
		rest := trim(word, isAttached)
		if affix := cut(rest); rest != "" && len(affix) <= maxAffix && !slices.Contains(out, affix) {
			out = append(out, affix)
		}
	}
	return out
}

// format is how printed text becomes a value.
type format struct {
	Prefix      string      `json:"prefix,omitempty"`
	Suffix      string      `json:"suffix,omitempty"`
	Conversions conversions `json:"conversions"`
}

// strip returns text without the affixes of f, or "" if it lacks them.
func (f format) strip(text string) string {
	text, hasPrefix := strings.CutPrefix(text, f.Prefix)
	if text, hasSuffix := strings.CutSuffix(text, f.Suffix); hasPrefix && hasSuffix {
		return text
	}
	return ""
}

// findFormat returns the format that turns tokens into want. Its conversions are empty if there is none.
func findFormat(s doc.FieldSpec, possible conversions, tokens []*token, lineBreak, want string) format {
	text, first, last := textOf(tokens, lineBreak), tokens[0].Text, tokens[len(tokens)-1].Text
	for _, prefix := range affixes(first, strings.TrimLeftFunc, func(rest string) string { return strings.TrimSuffix(first, rest) }) {
		for _, suffix := range affixes(last, strings.TrimRightFunc, func(rest string) string { return strings.TrimPrefix(last, rest) }) {
			f := format{Prefix: prefix, Suffix: suffix}
			if f.Conversions = possible.giving(s, f.strip(text), want); f.Conversions != 0 {
				return f
			}
		}
	}
	return format{}
}

// truthOf returns "yes" or "no" if text states that by itself, and otherwise "".
func truthOf(text string) string {
	switch strings.ToUpper(text) {
	case ticks.On, "OK":
		return "yes"
	case ticks.Off, "NOK":
		return "no"
	}
	truth, _ := value.Canonical(doc.YesNo, text, value.Hints{})
	return truth
}

// option is a printed text with the value that it stands for.
type option struct {
	Text  hash   `json:"text"`
	Value string `json:"value"`
	// Evident means that the text spells the value, so that their pairing is no coincidence.
	Evident bool `json:"evident,omitempty"`
}

func keyOf(text string) hash { return withinCell.add(strings.ToLower(text)) }

func newOption(s doc.FieldSpec, text, v string) option {
	const minAbbreviation = 4
	printed, spelled := value.Squash(text), value.Squash(v)
	isEvident := printed != "" && printed == spelled || len(printed) >= minAbbreviation && strings.HasPrefix(spelled, printed)
	return option{keyOf(text), v, isEvident || s.Type == doc.YesNo && truthOf(text) == v}
}

// traits is a set of features of printed text. A feature that no example had may change what a model makes of a value.
type traits uint8

const (
	hasDigits traits = 1 << iota
	lacksDigits
	hasLowerCase
	hasBrackets
	hasLabel
	isPlaceholder
)

// placeholders are the abbreviations that stand for a missing value in many languages, squashed.
var placeholders = []string{"", "na", "nn", "nil", "none", "null", "tba", "tbc", "tbd", "unknown"}

func traitsOf(tokens []*token) (set traits) {
	text := textOf(tokens, "")
	for trait, has := range map[traits]bool{
		hasDigits: value.HasDigit(text), lacksDigits: !value.HasDigit(text), hasLowerCase: strings.ContainsFunc(text, unicode.IsLower),
		hasBrackets: strings.ContainsAny(text, "(["), hasLabel: slices.ContainsFunc(tokens, (*token).endsLabel),
		isPlaceholder: slices.Contains(placeholders, value.Squash(text)),
	} {
		if has {
			set |= trait
		}
	}
	return set
}
