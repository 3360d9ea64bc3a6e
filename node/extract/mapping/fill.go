package mapping

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/value"
)

// Fill returns own, the fields that were found for the imported type t, with the values of builtIn, the result of the
// same document as an invoice or a receipt. A value stays accepted only if isCertain is set, because the built-in rules
// verify nothing on other documents. The second result maps the built-in names of the filled fields to those in t.
func Fill(t doc.Type, own []doc.Field, builtIn doc.Result, isCertain bool) ([]doc.Field, map[string]string) {
	var out []doc.Field
	names := map[string]string{}
	for _, spec := range t.Fields {
		found := slices.DeleteFunc(slices.Clone(own), func(f doc.Field) bool { return f.Name != spec.Name })
		f, ok := find(loadSynonyms().Properties, spec, builtIn)
		if !ok {
			out = append(out, found...)
			continue
		}
		names[f.Name] = spec.Name
		isAccepted := f.Accepted && isCertain
		if f = adopt(f, spec, isCertain); len(found) > 0 && isTaught(found[0]) {
			isAccepted = isAccepted && spec.Type != doc.Table && value.Equal(spec.Type, f.Value, found[0].Value)
			f = found[0]
		}
		if isAccepted {
			accept.Record(&f, accept.BuiltInAccepted)
		}
		out = append(out, f)
	}
	for _, f := range own {
		if _, ok := t.Field(f.Name); !ok { // an open key
			out = append(out, f)
		}
	}
	return out, names
}

// isTaught reports whether reviews or a form field supplied f. Either outranks a guess from the property's name.
func isTaught(f doc.Field) bool {
	return f.Method == accept.MethodTemplate || f.Source == doc.FromForm || slices.Contains(f.Checks, lesson.FromVendor) ||
		accept.Has(f, accept.TemplateAgrees) || accept.Has(f, accept.LayoutConfirmed)
}

// find returns the field of builtIn that spec means, if spec can hold its value.
func find(list []synonym, spec doc.FieldSpec, builtIn doc.Result) (doc.Field, bool) {
	for _, s := range list {
		if !s.matches(spec) {
			continue
		}
		f := builtIn.Field(s.field(builtIn.Type))
		if parts := strings.Split(s.field(builtIn.Type), "+"); len(parts) > 1 {
			f = joinAddress(builtIn, parts)
		}
		if f == nil {
			continue
		}
		if _, ok := convert(*f, spec); ok || f.Type == doc.Table && len(rowsOf(*f, spec, s, builtIn.Type)) > 0 {
			out := *f
			out.Rows = rowsOf(out, spec, s, builtIn.Type)
			return out, true
		}
	}
	return doc.Field{}, false
}

// rowsOf returns the rows of a built-in table with the columns of spec.
func rowsOf(table doc.Field, spec doc.FieldSpec, s synonym, typeName string) (rows [][]doc.Field) {
	if len(table.Rows) == 0 {
		return nil
	}
	sources := make([][]string, len(spec.Columns)) // for each column, the built-in columns that it may mean
	for i, column := range spec.Columns {
		for _, c := range s.Columns {
			if c.matches(column) {
				sources[i] = append(sources[i], c.field(typeName))
			}
		}
	}
	for _, cells := range table.Rows {
		var row []doc.Field
		for i, column := range spec.Columns {
			if k := slices.IndexFunc(cells, func(c doc.Field) bool { return slices.Contains(sources[i], c.Name) }); k >= 0 {
				cell, ok := cells[k], false
				if cell.Value, ok = convert(cell, column); ok {
					cell.Name, cell.Type = column.Name, column.Type
					row = append(row, cell)
				}
			}
		}
		if len(row) > 0 {
			rows = append(rows, row)
		}
	}
	return rows
}

// adopt returns f, a field of a built-in type, as the field spec, with its evidence.
func adopt(f doc.Field, spec doc.FieldSpec, isCertain bool) doc.Field {
	text, _ := convert(f, spec)
	f.Alternatives = slices.Clone(f.Alternatives)
	for i, a := range f.Alternatives {
		f.Alternatives[i].Value, _ = convert(doc.Field{Type: f.Type, Value: a.Value}, spec)
	}
	f.Alternatives = slices.DeleteFunc(f.Alternatives, func(a doc.Alternative) bool { return a.Value == "" })
	accept.RecordValue(&f, accept.ReadByBuiltIn, text, 0)
	f.Name, f.Type = spec.Name, spec.Type
	if !isCertain {
		accept.Record(&f, accept.WeakContext)
		accept.ForCells(&f, func(cell *doc.Field) {
			*cell = accept.Reconsider(*cell)
			accept.Record(cell, accept.WeakContext)
		})
	}
	return f
}

var wholeNumber = regexp.MustCompile(`^(0|[1-9]\d*)$`)

func isNumeric(t doc.FieldType) bool { return t == doc.Money || t == doc.Number || t == doc.Percent }

// convert returns the value of f as a value of the field or column spec, or false if spec cannot hold it.
func convert(f doc.Field, spec doc.FieldSpec) (string, bool) {
	switch {
	case f.Value == "":
		return "", false
	case f.Type == spec.Type:
		return f.Value, true
	case isNumeric(spec.Type) && (isNumeric(f.Type) || wholeNumber.MatchString(f.Value)):
		whole, fraction, _ := strings.Cut(f.Value, ".")
		if fraction = strings.TrimRight(fraction, "0"); spec.Type == doc.Money {
			fraction += "00"[min(len(fraction), 2):]
		}
		return strings.TrimSuffix(whole+"."+fraction, "."), true
	case isNumeric(spec.Type):
		return "", false
	case spec.Type != doc.Text:
		return value.Canonical(spec.Type, f.Value, value.Hints{})
	case f.Type == doc.Identifier && strings.EqualFold(strings.Join(strings.Fields(f.Raw), ""), f.Value):
		return value.Tidy(f.Raw), true // text keeps its spaces and case: SW1A 1AA
	}
	return f.Value, true
}

// joinAddress returns one unverified field with the named parts of an address in their printed order, or nil if the
// first part, the street, is missing.
func joinAddress(r doc.Result, names []string) *doc.Field {
	var parts []doc.Field
	for i, name := range names {
		if f := r.Field(name); f != nil && f.Value != "" {
			parts = append(parts, *f)
		} else if i == 0 {
			return nil
		}
	}
	if last := parts[len(parts)-1]; len(parts) == 3 && isPrintedBefore(last, parts[1]) {
		parts[1], parts[2] = last, parts[1] // Leeds LS1 4AP
	}
	street := parts[0]
	out := doc.Field{Name: street.Name, Type: doc.Address, Confidence: street.Confidence, Page: street.Page, Box: street.Box, Source: street.Source, Method: street.Method}
	for i, part := range parts {
		text, _ := convert(part, doc.FieldSpec{Type: doc.Text})
		separator := []string{"", ", ", " "}[i]
		out.Value, out.Raw = out.Value+separator+text, out.Raw+separator+cmp.Or(part.Raw, text)
		out.Confidence = min(out.Confidence, part.Confidence)
		if out.Box != nil && part.Box != nil && part.Page == out.Page {
			box := out.Box.Union(*part.Box)
			out.Box = &box
		}
	}
	return &out
}

// isPrintedBefore reports whether a is above b, or to its left in the same line.
func isPrintedBefore(a, b doc.Field) bool {
	if a.Box == nil || b.Box == nil {
		return false
	}
	middleA, middleB := (a.Box[1]+a.Box[3])/2, (b.Box[1]+b.Box[3])/2
	return middleA < b.Box[1] || middleB >= a.Box[1] && a.Box[0] < b.Box[0]
}
