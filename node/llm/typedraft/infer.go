package typedraft

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/forms"
)

// Example is a document from which fields and kinds are taken.
type Example struct {
	Reading doc.Reading
	// Extract processes the document as the given type, without a language model.
	Extract func(doc.Type) (doc.Result, error)
}

// Infer returns rows, which are as for Apply, with the kind of the value that ex has for each row of KindAuto. A row
// without a value remains KindAuto.
func Infer(t doc.Type, rows []Row, ex Example) ([]Row, error) {
	rows = withoutBlanks(rows)
	open := slices.DeleteFunc(scalars(rows), func(r *Row) bool { return r.Kind != KindAuto })
	if len(open) == 0 {
		return rows, nil
	}
	asText, err := ex.find(t, rows)
	if err != nil {
		return nil, err
	}
	open = slices.DeleteFunc(open, func(r *Row) bool { return len(asText[r]) == 0 })
	for _, r := range open {
		r.Kind = ex.kindOf(titleOf(r.Name), asText[r])
		if isAmountLabel(r.Name) && len(value.FindDates(asText[r][0], value.Hints{})) > 0 { // "Amount due by 15 May"
			r.Kind, asText[r] = string(doc.Money), nil
		}
	}
	if !slices.ContainsFunc(open, func(r *Row) bool { return r.Kind != kindText }) {
		return rows, nil
	}
	typed, err := ex.find(t, rows)
	for _, r := range open {
		if len(typed[r]) < len(asText[r]) {
			r.Kind = kindText
		}
	}
	return rows, err
}

// kindOf returns the kind of the values that ex prints at a label. Hours and volumes also have two decimals, so an
// amount needs a currency: in a value, in its label or, if the label names an amount, anywhere in the document.
func (ex Example) kindOf(label string, values []string) string {
	format := forms.FormatOf(label, values)
	printsCurrency := func(p doc.Page) bool {
		return slices.ContainsFunc(p.Words, func(w doc.Word) bool { return hasCurrency(w.Text) })
	}
	hasUnit := func(text string) bool { return hasCurrency(text) || value.HasLetters(text, 1) }
	if format != doc.Money || hasCurrency(label) || slices.ContainsFunc(values, hasUnit) ||
		isAmountLabel(label) && slices.ContainsFunc(ex.Reading.Pages, printsCurrency) {
		return string(format)
	}
	return string(doc.Number)
}

func hasCurrency(text string) bool {
	isSign := func(r rune) bool { return unicode.Is(unicode.Sc, r) }
	return strings.ContainsFunc(text, isSign) || len(value.FindCurrencies(text, value.Hints{})) > 0
}

// isAmountLabel reports whether the built-in types have all of name as a label of an amount, and never of a date.
func isAmountLabel(name string) bool {
	kinds := map[doc.FieldType]bool{}
	isName := func(label string) bool {
		return !strings.HasPrefix(label, "!") && value.Squash(label) == value.Squash(name)
	}
	for _, t := range types.Shipped() {
		for _, f := range t.Fields {
			kinds[f.Type] = kinds[f.Type] || isName(f.Title) || slices.ContainsFunc(f.Labels, isName)
		}
	}
	return kinds[doc.Money] && !kinds[doc.Date]
}

// withoutBlanks returns a deep copy of the rows that Apply does not ignore.
func withoutBlanks(rows []Row) []Row {
	rows = slices.DeleteFunc(slices.Clone(rows), isBlank)
	for i := range rows {
		rows[i].Children = withoutBlanks(rows[i].Children)
	}
	return rows
}

// scalars returns the rows at all levels that are neither groups nor tables.
func scalars(rows []Row) (out []*Row) {
	for i, r := range rows {
		if r.hasChildren() {
			out = append(out, scalars(r.Children)...)
		} else {
			out = append(out, &rows[i])
		}
	}
	return out
}

// printedValues holds the values that were found for each row, as they are printed.
type printedValues map[*Row][]string

// find extracts ex as the type t with rows, of which none may be blank.
func (ex Example) find(t doc.Type, rows []Row) (printedValues, error) {
	t, applied, err := apply(t, rows)
	if err != nil {
		return nil, err
	}
	result, err := ex.Extract(named(t))
	found := printedValues{}
	found.collect(rows, applied, result.Fields)
	return found, err
}

func (found printedValues) collect(rows, applied []Row, fields []doc.Field) {
	for i, r := range applied {
		if r.Kind == KindGroup {
			found.collect(rows[i].Children, r.Children, fields)
			continue
		}
		for _, f := range fields {
			switch {
			case f.Name != r.Field:
			case r.Kind == kindTable:
				found.collect(rows[i].Children, r.Children, slices.Concat(f.Rows...))
			case f.Value != "":
				found[&rows[i]] = append(found[&rows[i]], cmp.Or(f.Raw, f.Value))
			}
		}
	}
}
