package agreement

import (
	"encoding/json"
	"maps"
	"math/big"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// valueKey returns a text that is the same for equal values of field s. It is empty for an absent value.
func valueKey(s doc.FieldSpec, v string) string {
	switch {
	case strings.Trim(v, " -–—") == "":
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
	}
	return withoutSpacing(value.CompareForm(s.Type, v))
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
		return strconv.FormatBool(v)
	}
	if len(parts) == 0 {
		return ""
	}
	return "(" + strings.Join(parts, ",") + ")"
}
