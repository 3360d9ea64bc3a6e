package jsonschema

import (
	"cmp"
	"encoding/json"
	"fmt"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// FromJSON returns the doc.Field.Value for v, one JSON value of a field or column. Null and "" both give "".
// The text of an imported field is kept exactly; that of another field becomes canonical. FromJSON does not check the
// constraints of the field's schema: see [Check]. Errors: Invalid.
func FromJSON(s doc.FieldSpec, v json.RawMessage) (string, error) {
	parsed, err := decode(v)
	if err != nil {
		return "", doc.Errorf(doc.Invalid, "field %s: the value is not valid JSON: %w", s.Name, err)
	}
	allowed, err := summaryOf(s)
	switch {
	case err != nil || parsed == nil:
		return "", err
	case s.Structured:
		return string(encode(parsed)), nil
	}
	text, ok := fromScalar(s, allowed, parsed)
	if !ok {
		return "", doc.Errorf(doc.Invalid, "field %s: %s is not a value of type %s", s.Name, shorten(string(encode(parsed)), 40), s.Type)
	}
	return text, nil
}

func fromScalar(s doc.FieldSpec, allowed summary, v any) (string, bool) {
	switch v := v.(type) {
	case string:
		return fromString(s, allowed, v)
	case json.Number:
		digits, ok := decimal(v)
		switch {
		case ok && isNumeric(s.Type):
			return canonicalDecimal(s.Type, digits), true
		case ok && allowed.kinds&kindNumber == 0:
			return fromString(s, allowed, digits)
		}
		return digits, ok
	case bool:
		if s.Type == doc.YesNo {
			return map[bool]string{true: "yes", false: "no"}[v], true
		}
		return strconv.FormatBool(v), s.Type == doc.Text
	}
	return string(encode(v)), allowed.kinds&kindOf(v) != 0
}

func fromString(s doc.FieldSpec, allowed summary, text string) (string, bool) {
	switch {
	case text == "":
		return "", true
	case isNumeric(s.Type) && allowed.kinds&kindNumber != 0 && plainDecimal.MatchString(text):
		return canonicalDecimal(s.Type, text), true
	case s.Schema == nil || allowed.kinds&kindString == 0:
		return value.Canonical(s.Type, text, value.Hints{UsualDecimal: '.'})
	case needsQuotes(allowed.kinds, text):
		return string(encode(text)), true
	}
	return text, true
}

// needsQuotes reports whether the string text would be mistaken for a value of another of the allowed kinds, as "12"
// would for a property that is a string or an integer. Field.Value then holds the string with its quotes.
func needsQuotes(allowed kinds, text string) bool {
	if allowed == kindString {
		return false
	}
	v, ok := literal(allowed, text)
	if inner, isString := v.(string); ok && isString {
		return needsQuotes(allowed, inner)
	}
	return ok
}

// literal parses text as compact JSON of one of the allowed kinds.
func literal(allowed kinds, text string) (any, bool) {
	if plainDecimal.MatchString(text) {
		return json.Number(text), allowed&kindNumber != 0 && (allowed&kindString == 0 || allowed&kindOf(json.Number(text)) != 0)
	}
	v, err := decode([]byte(text))
	return v, err == nil && allowed&kindOf(v)&^kindNumber != 0 && string(encode(v)) == text
}

// toValue returns the JSON value for a doc.Field.Value of a field or column. It reverses [FromJSON], and also converts
// what the rules read: "Bank transfer" becomes the option "bank_transfer". An empty value is nil, unless the field's
// schema requires a string. Errors: Invalid.
func toValue(s doc.FieldSpec, text string) (any, error) {
	allowed, err := summaryOf(s)
	switch {
	case err != nil, text == "" && (allowed.nullable || allowed.kinds&kindString == 0):
		return nil, err
	case s.Structured:
		v, err := decode([]byte(text))
		if err != nil {
			return nil, doc.Errorf(doc.Invalid, "field %s: the value is not valid JSON: %w", s.Name, err)
		}
		return v, nil
	}
	return matchOption(allowed.options, toScalar(s, allowed, text)), nil
}

func toScalar(s doc.FieldSpec, allowed summary, text string) any {
	if allowed.kinds != kindString {
		v, ok := literal(allowed.kinds, text)
		if number, isNumber := v.(json.Number); ok && isNumber && allowed.kinds&kindFraction == 0 {
			return json.Number(canonicalDecimal(doc.Number, string(number))) // 3.00 is no integer to every validator
		}
		if inner, isString := v.(string); ok && (!isString || needsQuotes(allowed.kinds, inner)) {
			return v
		}
	}
	if allowed.kinds&kindBoolean != 0 && allowed.kinds&kindString == 0 {
		if answer, ok := value.Canonical(doc.YesNo, text, value.Hints{}); ok {
			return answer == "yes"
		}
	}
	switch format := allowed.body.text("format"); {
	case format == "date-time" && isoDate.MatchString(text):
		return text + midnight
	case format == "duration" && s.Type == doc.Duration:
		return isoDuration(text)
	}
	return text
}

var (
	isoDate      = regexp.MustCompile(`^\d{4}-\d\d-\d\d$`)
	plainDecimal = regexp.MustCompile(`^-?(0|[1-9]\d*)(\.\d+)?$`)
	durationForm = regexp.MustCompile(`^(\d+) (year|month|week|day|hour|minute|second)s?$`)
)

const (
	midnight    = "T00:00:00Z"
	noTimeFound = "no time was found, so midnight UTC is assumed"
)

var timeOfDay = regexp.MustCompile(`(?i)(?:^|[^\d:+])(\d{1,2}):([0-5]\d)(?:(:[0-5]\d(?:\.\d+)?)((?-i:Z)|[+-]\d\d:\d\d)?)?(?: ?([ap])\.?m\b)?`)

// timeIn returns the time of day in the printed text of a date, as the end of an RFC 3339 timestamp. Midnight and UTC
// stand in for what the text omits, because the format requires both; assumed then says so.
func timeIn(printed string) (timestamp, assumed string) {
	m := timeOfDay.FindStringSubmatch(printed)
	if m == nil || value.Int(m[1]) > 23 {
		return midnight, noTimeFound
	}
	hour := value.Int(m[1])
	if m[5] != "" {
		hour = hour%12 + map[string]int{"p": 12}[strings.ToLower(m[5])]
	}
	if m[4] == "" {
		assumed = "no UTC offset was found, so UTC is assumed"
	}
	return fmt.Sprintf("T%02d:%s%s%s", hour, m[2], cmp.Or(m[3], ":00"), cmp.Or(m[4], "Z")), assumed
}

// isoDuration returns a canonical duration such as "18 months" in ISO 8601, and other text unchanged.
func isoDuration(text string) string {
	m := durationForm.FindStringSubmatch(text)
	switch {
	case m == nil:
		return text
	case m[2] == "hour" || m[2] == "minute" || m[2] == "second":
		return "PT" + m[1] + strings.ToUpper(m[2][:1])
	}
	return "P" + m[1] + strings.ToUpper(m[2][:1])
}

// matchOption returns the only option that v spells differently, and otherwise v.
func matchOption(options []any, v any) any {
	if kindOf(v)&(kindObject|kindArray) != 0 || len(options) == 0 || slices.Contains(options, v) {
		return v
	}
	var found []any
	key := optionKey(v)
	for _, option := range options {
		if optionKey(option) == key {
			found = append(found, option)
		}
	}
	if len(found) == 1 {
		return found[0]
	}
	return v
}

// optionKey returns v in lower case, without the separators between its words. A sign at either end is kept.
func optionKey(v any) string {
	text, isString := v.(string)
	if !isString {
		return string(encode(v))
	}
	runes := []rune(strings.ToLower(strings.TrimSpace(text)))
	if len(runes) < 3 {
		return string(runes)
	}
	inner := strings.FieldsFunc(string(runes[1:len(runes)-1]), isSeparator)
	return string(runes[0]) + strings.Join(inner, "") + string(runes[len(runes)-1])
}

// Check returns an Invalid error if text, a doc.Field.Value, does not match the schema of its field or column. An empty
// value, and any value of a field without a schema, passes.
func Check(s doc.FieldSpec, text string) error {
	if s.Schema == nil || text == "" {
		return nil
	}
	v, err := toValue(s, text)
	if err != nil {
		return err
	}
	c, err := compile(s.Schema)
	if err != nil {
		return err
	}
	problems, err := c.problems(v)
	if len(problems) == 0 {
		return err
	}
	return doc.Errorf(doc.Invalid, "%s: %s", s.Name+problems[0].Pointer, problems[0].Message)
}

// summaryOf describes the JSON values of a field or column.
func summaryOf(s doc.FieldSpec) (summary, error) {
	switch {
	case s.Schema != nil:
		c, err := compile(s.Schema)
		if err != nil {
			return summary{}, err
		}
		return c.layout.summary, nil
	case s.Type == doc.YesNo:
		return summary{kinds: kindBoolean, nullable: true}, nil
	case isNumeric(s.Type):
		return summary{kinds: kindNumber, nullable: true}, nil
	}
	return summary{kinds: kindString, nullable: true}, nil
}

func isNumeric(t doc.FieldType) bool { return t == doc.Money || t == doc.Number || t == doc.Percent }

// maxDigits limits the length and the exponent of a number, so that 1e999999999 costs no time or memory.
const maxDigits = 400

// decimal returns a JSON number without an exponent, or false if it has too many digits.
func decimal(n json.Number) (string, bool) {
	mantissa, exponent, hasExponent := strings.Cut(strings.ToLower(string(n)), "e")
	if !hasExponent {
		return mantissa, mantissa != "" && len(mantissa) <= maxDigits
	}
	shift, err := strconv.Atoi(exponent)
	if err != nil || shift > maxDigits || shift < -maxDigits || len(mantissa) > maxDigits {
		return "", false
	}
	exact, _ := new(big.Rat).SetString(string(n)) // n is a JSON number
	places, _ := exact.FloatPrec()
	return exact.FloatString(places), true
}

// hasUsableNumbers reports whether no number within v has too many digits.
func hasUsableNumbers(v any) (ok bool) {
	ok = true
	walkScalars(v, "", func(_ string, scalar any) {
		if number, isNumber := scalar.(json.Number); isNumber && ok {
			_, ok = decimal(number)
		}
	})
	return ok
}

// canonicalDecimal returns digits without trailing zeros, but an amount with at least two decimals. Nothing is rounded.
func canonicalDecimal(t doc.FieldType, digits string) string {
	whole, fraction, _ := strings.Cut(digits, ".")
	if fraction = strings.TrimRight(fraction, "0"); fraction == "" && whole == "-0" {
		whole = "0"
	}
	if t == doc.Money {
		fraction += "00"[min(len(fraction), 2):]
	}
	return strings.TrimSuffix(whole+"."+fraction, ".")
}

// walkScalars calls visit for each string, number and boolean within v, with its JSON pointer below pointer.
func walkScalars(v any, pointer string, visit func(pointer string, scalar any)) {
	switch v := v.(type) {
	case nil:
	case *object:
		for _, key := range v.names() {
			walkScalars(v.get(key), childPointer(pointer, key), visit)
		}
	case []any:
		for i, item := range v {
			walkScalars(item, childPointer(pointer, i), visit)
		}
	default:
		visit(pointer, v)
	}
}
