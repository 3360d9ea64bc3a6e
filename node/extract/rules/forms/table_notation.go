package forms

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure"
)

var (
	// ambiguousNumber captures the separator and the last digits of a number with two readings, such as 1,400.
	ambiguousNumber = regexp.MustCompile(`^[^\d.,]*[1-9]\d{0,2}([.,])(\d{3})\D*$`)
	plainHundreds   = regexp.MustCompile(`^[^\d.,]*[1-9]\d\d\D*$`)
	// lastGroup matches a number that ends like an ambiguous one, such as 0.875 or 1.212.400.
	lastGroup = regexp.MustCompile(`^[^\d.,]*(?:0[.,]\d{3}|\d{1,3}(?:(?:\.\d{3}){2,}|(?:,\d{3}){2,}))\D*$`)
)

// notation counts what the numbers of a column show about its decimal separator.
type notation struct {
	shown     map[byte]int // numbers with one reading, by their decimal separator
	ambiguous map[byte]int // other numbers, by the decimal separator with which they are whole
	fractions int          // ambiguous numbers that are whole in only one reading, unlike 2,000
	hundreds  int          // numbers of three digits without a separator
	alike     int          // numbers with one reading and the same format as the ambiguous ones
	isExact   bool         // no page was read by OCR
}

func countNotation(texts []string) notation {
	n := notation{shown: map[byte]int{}, ambiguous: map[byte]int{}}
	for _, text := range texts {
		if m := ambiguousNumber.FindStringSubmatch(text); m != nil {
			if n.ambiguous[otherSeparator(m[1][0])]++; m[2] != "000" {
				n.fractions++
			}
		} else if plainHundreds.MatchString(text) {
			n.hundreds++
		} else if strings.ContainsAny(text, ".,") {
			if n.shown[value.DecimalShownBy(text)]++; lastGroup.MatchString(text) {
				n.alike++
			}
		}
	}
	return n
}

func otherSeparator(separator byte) byte { return byte(value.Swap(rune(separator), ".,", ",.")) }

// proves reports whether the column has the given decimal separator. usual is that of the document's language, or 0.
// One number alone may be misread or mistyped, so it counts only in a text layer, and in the format of the others.
func (n notation) proves(decimal, usual byte, isInteger bool) bool {
	other := otherSeparator(decimal)
	switch {
	case n.shown[other] > 0 || len(n.ambiguous) > 1:
		return false
	case n.shown[decimal] > 1, n.shown[decimal] > 0 && n.alike > 0 && n.isExact && usual != other:
		return true
	case n.ambiguous[decimal] == 0 || usual == other:
		return false
	}
	isWhole := isInteger && n.fractions > 0
	if usual == decimal {
		return isWhole || n.shown[decimal] > 0 || n.hundreds > 1
	}
	return isWhole && n.ambiguous[decimal]+n.hundreds > 1
}

// ColumnHints returns the conventions for the numbers of one column, whose cells have the given texts. The cells and
// the column's type settle a decimal separator that the document leaves open. If the cells contradict the document,
// the separator is open.
func (r Reader) ColumnHints(column doc.FieldSpec, texts []string) value.Hints {
	h := r.Page.Hints
	if !holdsFigures(column) || !types.ReliesOnLayouts(r.Page.Type.Name) || h.HasThreeDecimals() ||
		!slices.ContainsFunc(texts, ambiguousNumber.MatchString) {
		return h
	}
	n := countNotation(texts)
	n.isExact = n.alike > 0 && !slices.ContainsFunc(r.Page.Layout.Pages, func(p doc.Page) bool { return layout.SourceOf(p) != doc.FromText })
	if h.Decimal != 0 {
		if other := otherSeparator(h.Decimal); n.proves(other, h.Decimal, false) {
			h.Decimal, h.UsualDecimal = 0, other
		}
		return h
	}
	for _, decimal := range []byte(".,") {
		if n.proves(decimal, h.UsualDecimal, holdsIntegers(column)) {
			h.Decimal = decimal
		}
	}
	return h
}

// holdsIntegers reports whether the schema of column allows only whole numbers.
func holdsIntegers(column doc.FieldSpec) bool {
	var schema struct {
		Type  json.RawMessage
		AnyOf []struct{ Type json.RawMessage }
	}
	if json.Unmarshal(column.Schema, &schema) != nil {
		return false
	}
	allowed := string(schema.Type)
	for _, option := range schema.AnyOf {
		allowed += string(option.Type)
	}
	return strings.Contains(allowed, `"integer"`) && !strings.Contains(allowed, `"number"`)
}

// settleNotations sets the hints of the mapped columns of t.
func (r Reader) settleNotations(spec doc.FieldSpec, t mappedTable) {
	for c, col := range t.columns {
		if col.spec < 0 || !holdsFigures(spec.Columns[col.spec]) {
			continue
		}
		var texts []string
		for _, row := range t.body {
			if row.Kind == structure.RowData {
				texts = append(texts, row.Cells[c].Value())
			}
		}
		hints := r.ColumnHints(spec.Columns[col.spec], texts)
		t.columns[c].hints = &hints
	}
}
