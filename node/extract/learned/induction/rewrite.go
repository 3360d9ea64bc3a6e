package induction

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file limits what an entry teaches if it rewrites printed text, as 42 does for 000042 or for PX-42.

// isTextual reports whether the values of s are text that is normally taken as printed.
func isTextual(s doc.FieldSpec) bool {
	others := []doc.FieldType{doc.Date, doc.Duration, doc.Currency, doc.Country, doc.Table}
	return !isNumeric(s.Type) && !hasOptions(s) && !s.Structured && !slices.Contains(others, s.Type)
}

// isVerbatim reports whether tokens are whole words, and have the letters and digits of v.
func isVerbatim(tokens []*token, v string) bool {
	start, end := tokens[0], last(tokens)
	for _, t := range slices.Backward(start.before()) {
		if !start.isAttached() || t.endsLabel() {
			break
		} else if start = t; t.isText() {
			return false
		}
	}
	for _, t := range end.rest()[1:] {
		if !t.isAttached() {
			break
		} else if t.isText() {
			return false
		}
	}
	return value.Squash(textOf(tokens)) == value.Squash(v)
}

// needsRewrite reports whether the entered text f can be obtained from p, but only by changing what p prints. Line
// breaks and spaces do not count as a change.
func (p *page) needsRewrite(spec doc.FieldSpec, f doc.Field) bool {
	places := append(p.locate(spec, f.Value), p.monthPlaces(f.Value)...)
	compact := strings.NewReplacer(" ", "", "\n", "", ", ", "")
	return len(places) > 0 && !slices.ContainsFunc(places, func(at *place) bool {
		isWrapped := at.start().line() != last(at.tokens).line()
		return isVerbatim(at.tokens, f.Value) && (isWrapped || compact.Replace(textOf(at.tokens)) == compact.Replace(f.Value))
	})
}

// rewrites reports whether f changes a text that the finding usual takes as printed.
func (f *finding) rewrites(spec doc.FieldSpec, usual finding) bool {
	differs := func(s doc.FieldSpec, own, other result) bool {
		return isTextual(s) && sharesToken(own.tokens, other.tokens) &&
			isVerbatim(other.tokens, other.value) && !isVerbatim(own.tokens, own.value)
	}
	columns := spec.Columns
	if spec.Type != doc.Table {
		columns = []doc.FieldSpec{spec}
	}
	for i, row := range firstN(f.rows, len(usual.rows)) {
		for k, cell := range firstN(row, min(len(columns), len(usual.rows[i]))) {
			if differs(columns[k], cell, usual.rows[i][k]) {
				return true
			}
		}
	}
	return differs(spec, f.result, usual.result)
}
