package rules

import (
	"context"
	"fmt"
	"math/big"
	"regexp"
	"slices"
	"strings"
	"time"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
)

// kind is the static type of a term.
type kind int

const (
	kindText kind = iota
	kindNumber
	kindDate
	kindBool
	kindCell // a cell of a list, which takes the kind of the other operand
)

// value is the result of a term. The term's kind determines which member is set.
type value struct {
	text   string
	number *big.Rat // for a date, the days since 1970
	truth  bool
	cause  string // if set, there is no result
}

func unknown(format string, args ...any) value { return value{cause: fmt.Sprintf(format, args...)} }

// term is a compiled expression.
type term struct {
	kind kind
	eval func(*evaluation) value

	literal bool       // eval ignores its argument
	field   string     // set if the term is a field, or a column as "rows.column"
	cell    *cellQuery // set if the term is a cell of a list
}

func constant(k kind, v value) term {
	return term{kind: k, literal: true, eval: func(*evaluation) value { return v }}
}

// evaluation is the state of judging one document.
type evaluation struct {
	ctx context.Context
	Input
	lists map[string]*reflist.List // nil for a list that is missing; all rules read the same version
	err   error
	steps int
	row   []doc.Field // the current row within sum, count, all and any

	unknownKey Match // of the current rule
	matches    []Match
}

func kindOf(spec doc.FieldSpec) kind {
	switch spec.Type {
	case doc.Money, doc.Number, doc.Percent:
		return kindNumber
	case doc.Date:
		return kindDate
	case doc.YesNo:
		return kindBool
	}
	return kindText
}

// valueIn returns the value of the first field with the given name, or "".
func valueIn(fields []doc.Field, name string) string {
	for i := range fields {
		if fields[i].Name == name {
			return fields[i].Value
		}
	}
	return ""
}

const maxDigits = 40

// parseCanonical converts a value in the canonical form of its field type.
func parseCanonical(k kind, s string) (value, bool) {
	switch k {
	case kindNumber:
		if len(s) > maxDigits || !doc.IsDecimal(s) {
			return value{}, false
		}
		n, ok := new(big.Rat).SetString(s)
		return value{number: n}, ok
	case kindDate:
		t, err := time.Parse(time.DateOnly, s)
		return dayOf(t), err == nil
	case kindBool:
		s = strings.ToLower(s)
		isTrue := slices.Contains([]string{"yes", "true", "ja", "oui", "1"}, s)
		return value{truth: isTrue}, isTrue || slices.Contains([]string{"no", "false", "nein", "non", "0"}, s)
	}
	return value{text: s}, true
}

func dayOf(t time.Time) value {
	const secondsPerDay = 24 * 60 * 60
	return value{number: big.NewRat(time.Date(t.Year(), t.Month(), t.Day(), 0, 0, 0, 0, time.UTC).Unix()/secondsPerDay, 1)}
}

// The notations of numbers in lists: with a decimal point, and with a decimal comma.
var (
	pointNumber = regexp.MustCompile(`^-?(\d+|[1-9]\d{0,2}([,'’ ]\d{3})+)(\.\d+)?$`)
	commaNumber = regexp.MustCompile(`^-?(\d+|[1-9]\d{0,2}([.'’ ]\d{3})+)(,\d+)?$`)

	fromPoint = strings.NewReplacer(",", "", "'", "", "’", "", " ", "")
	fromComma = strings.NewReplacer(".", "", "'", "", "’", "", " ", "", ",", ".")

	cellDateLayouts = []string{time.DateOnly, time.DateTime, "2006-01-02T15:04:05", "2006/1/2", "2.1.2006", "2/1/2006", "1/2/2006", "2-1-2006", "1-2-2006"}
)

// parseCell converts a cell of a list. It reports false unless all notations that fit the cell give the same value.
func parseCell(k kind, s string) (value, bool) {
	var readings []string
	switch s = norm.NFKC.String(s); k {
	case kindNumber:
		if pointNumber.MatchString(s) {
			readings = append(readings, fromPoint.Replace(s))
		}
		if commaNumber.MatchString(s) {
			readings = append(readings, fromComma.Replace(s))
		}
	case kindDate:
		for _, layout := range cellDateLayouts {
			if t, err := time.Parse(layout, s); err == nil {
				readings = append(readings, t.Format(time.DateOnly))
			}
		}
	default:
		readings = []string{s}
	}
	if readings = slices.Compact(readings); len(readings) != 1 {
		return value{}, false
	}
	return parseCanonical(k, readings[0])
}

// foldText returns s without the differences of case and spacing.
func foldText(s string) string {
	return cases.Fold().String(strings.Join(strings.Fields(norm.NFKC.String(s)), ""))
}

func isEqual(k kind, a, b value) bool {
	switch k {
	case kindNumber, kindDate:
		return a.number.Cmp(b.number) == 0
	case kindBool:
		return a.truth == b.truth
	}
	return a.text == b.text || foldText(a.text) == foldText(b.text)
}

// bounded returns n as a value, unless further arithmetic on n would be too costly.
func bounded(n *big.Rat) value {
	if n.Num().BitLen() > maxNumberBits || n.Denom().BitLen() > maxNumberBits {
		return unknown("A number in the calculation has too many digits.")
	}
	return value{number: n}
}
