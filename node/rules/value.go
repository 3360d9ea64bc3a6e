package rules

import (
	"context"
	"fmt"
	"math/big"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/doc/textmatch"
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

	reading     reflist.Reading // of a field's text
	isSwappable bool            // the value is a field's date, for which Input.SwapDate has a result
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
	openKeys   []openKey
	assumed    map[entryID]int // the rows that keys stand for, during checkSimilar
	dates      dateOrder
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

// fieldIn returns the first field with the given name, or an empty field.
func fieldIn(fields []doc.Field, name string) *doc.Field {
	for i := range fields {
		if fields[i].Name == name {
			return &fields[i]
		}
	}
	return &doc.Field{}
}

// valueIn returns the value of the first field with the given name, or "".
func valueIn(fields []doc.Field, name string) string { return fieldIn(fields, name).Value }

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

func isEqual(k kind, a, b value) bool {
	switch k {
	case kindNumber, kindDate:
		return a.number.Cmp(b.number) == 0
	case kindBool:
		return a.truth == b.truth
	}
	return textmatch.Equal(a.text, b.text)
}

// bounded returns n as a value, unless further arithmetic on n would be too costly.
func bounded(n *big.Rat) value {
	if n.Num().BitLen() > maxNumberBits || n.Denom().BitLen() > maxNumberBits {
		return unknown("A number in the calculation has too many digits.")
	}
	return value{number: n}
}
