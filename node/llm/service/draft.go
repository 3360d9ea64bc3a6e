package service

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/internal/extract/find/forms"
	"github.com/recto-edge/recto/internal/extract/find/lesson"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/fill"
)

// Draft completes a new document type t, which a user described in words, from an example document with the given
// ID. It finds each field's value in the example. It infers the field's data type from that value, and adds the
// label printed next to it. An LLM locates the values if one may see whole pages. Any remaining values are
// searched for by synonyms of their labels. If t has no fields, Draft suggests a type from the example alone.
func (s *Service) Draft(ctx context.Context, t doc.Type, id doc.ID) (doc.Type, error) {
	r, err := s.cfg.Documents.Get(ctx, id)
	if err != nil {
		return t, err
	}
	words, err := s.cfg.Reader.PageText(ctx, r)
	if err != nil {
		return t, err
	}
	if len(t.Fields) == 0 {
		return forms.SuggestType(words), nil
	}
	r.Type, r.Review = t.Name, nil
	textType := t
	textType.Fields = asTextFields(t.Fields)
	limited, cancel := context.WithTimeoutCause(ctx, draftTimeout, errDraftTimeout)
	defer cancel()
	empty := doc.Result{Type: t.Name, TypeConfidence: 1, Pages: len(words.Pages)}
	empty.DeriveRoute(textType, nil, doc.RouteLocal)
	found := s.filler.Complete(limited, fill.Document{
		Record: r, Type: textType, Result: empty,
		Words: func(context.Context) (doc.Reading, error) { return words, nil },
	})
	if heading := forms.Heading(words, t.Title); heading != "" && !slices.Contains(t.Keywords, heading) {
		t.Keywords = append(slices.Clone(t.Keywords), heading)
	}
	textType.Fields = asTextFields(forms.AdaptLabels(words, t).Fields)
	extracted, err := s.cfg.Reader.ExtractWithType(ctx, r, textType)
	if err != nil {
		return t, err
	}
	found.Fields = slices.DeleteFunc(found.Fields, func(f doc.Field) bool { return modelValueIsWorse(t, f, extracted.Field(f.Name)) })
	t = refineFromExample(t, words, found.Fields)
	t = forms.AdaptLabels(words, t)
	textType.Fields = asTextFields(t.Fields)
	if extracted, err = s.cfg.Reader.ExtractWithType(ctx, r, textType); err != nil {
		return t, err
	}
	return refineFromExample(t, words, slices.DeleteFunc(extracted.Fields, func(f doc.Field) bool { return found.Field(f.Name) != nil })), nil
}

// modelValueIsWorse reports whether the value that an LLM found for a field is worse than the value from local
// extraction. t is the document type. extracted may be nil, in which case the result is false. The LLM's value is
// worse if it is not on the page, or is only part of the extracted text. It is also worse if only the extracted
// value is valid for the field's data type.
func modelValueIsWorse(t doc.Type, fromLLM doc.Field, extracted *doc.Field) bool {
	i := slices.IndexFunc(t.Fields, func(s doc.FieldSpec) bool { return s.Name == fromLLM.Name })
	if extracted == nil || i < 0 || fromLLM.Type == doc.Table {
		return false
	}
	parses := func(f doc.Field) bool {
		_, ok := value.Canonical(t.Fields[i].Type, f.Raw, value.Hints{})
		return ok
	}
	return fromLLM.Box == nil || fromLLM.Raw != extracted.Raw && strings.Contains(extracted.Raw, fromLLM.Raw) || parses(*extracted) && !parses(fromLLM)
}

// draftTimeout is how long the page for a new document type waits for a model. A CPU needs one or two minutes for
// a page.
const draftTimeout = 3 * time.Minute

// errDraftTimeout is the cancellation cause when draftTimeout expires. It marks the timeout as not being a failure
// of the model.
var errDraftTimeout = errors.New("timed out waiting for the model")

// asTextFields returns a copy of the field definitions with their data types changed to Text. Tables, choices and
// yes/no fields keep their types. This lets the real type be inferred later from the printed value, which is
// better evidence than the field's name.
func asTextFields(fields []doc.FieldSpec) []doc.FieldSpec {
	out := slices.Clone(fields)
	for i, f := range out {
		switch f.Type {
		case doc.Table:
			out[i].Columns = asTextFields(f.Columns)
		case doc.Choice, doc.YesNo:
		default:
			out[i].Type = doc.Text
		}
	}
	return out
}

// refineFromExample improves the document type t using one example document. words is the example's text, and
// found holds the field values located in it. In the returned type, each field's data type is inferred from its
// value. The label printed next to the value is added to the field's labels.
func refineFromExample(t doc.Type, words doc.Reading, found []doc.Field) doc.Type {
	t.Fields = slices.Clone(t.Fields)
	l := lesson.Lesson{ID: "example", Vendor: "example", Reading: words, Labels: map[string]string{}, Places: map[string][]doc.Place{}}
	for _, f := range found {
		i := slices.IndexFunc(t.Fields, func(s doc.FieldSpec) bool { return s.Name == f.Name })
		if i < 0 {
			continue
		}
		spec := &t.Fields[i]
		if f.Type == doc.Table {
			spec.Columns = slices.Clone(spec.Columns)
			for c := range spec.Columns {
				spec.Columns[c].Type = inferFieldType(spec.Columns[c].Type, columnTexts(f, spec.Columns[c].Name))
			}
			l.Tables = append(l.Tables, f)
			continue
		}
		spec.Type = inferFieldType(spec.Type, []string{f.Raw})
		if v, ok := value.Canonical(spec.Type, f.Raw, value.Hints{}); ok && f.Box != nil {
			l.Labels[f.Name], l.Places[f.Name] = v, []doc.Place{{Page: f.Page, Box: *f.Box}}
		}
	}
	w := lesson.Wording{}
	w.Learn(t, l)
	for i := range t.Fields {
		f := &t.Fields[i]
		f.Labels = prependPrintedLabels(f.Labels, w[f.Name])
		for c := range f.Columns {
			f.Columns[c].Labels = prependPrintedLabels(f.Columns[c].Labels, w[f.Name+"."+f.Columns[c].Name])
		}
	}
	return t
}

// columnTexts returns the non-empty printed texts of the named column of table.
func columnTexts(table doc.Field, column string) []string {
	var out []string
	for _, row := range table.Rows {
		for _, f := range row {
			if f.Name == column && f.Raw != "" {
				out = append(out, f.Raw)
			}
		}
	}
	return out
}

// inferableTypes lists the field types that can be recognised from a value's format alone, most specific first.
var inferableTypes = []doc.FieldType{doc.IBAN, doc.Email, doc.Date, doc.Percent, doc.Money, doc.Number}

// inferFieldType chooses a data type for a field from examples of its printed values, given in raw. declared is
// the field's current type, which is kept if it fits all the values and is not Text. Otherwise the result is the
// most specific type whose format fits all the values, or Text if there is none.
func inferFieldType(declared doc.FieldType, raw []string) doc.FieldType {
	fits := func(t doc.FieldType) bool {
		return !slices.ContainsFunc(raw, func(s string) bool {
			v, ok := value.Canonical(t, s, value.Hints{})
			return !ok || v == "" || t == doc.Money && !value.CentsForm.MatchString(s) || t == doc.Percent && !strings.Contains(s, "%")
		})
	}
	if len(raw) == 0 || declared != doc.Text && fits(declared) {
		return declared
	}
	if i := slices.IndexFunc(inferableTypes, fits); i >= 0 {
		return inferableTypes[i]
	}
	return doc.Text
}

const maxLabelsPerExample = 2 // labels that one example adds to a field

// prependPrintedLabels adds labels learned from an example document to the front of a field's list of labels,
// without duplicates. printed holds the labels seen in the example, keyed by normalised text, with how often each
// led to the correct value. Only labels that did so are added, at most maxLabelsPerExample.
func prependPrintedLabels(labels []string, printed map[string]lesson.CaptionStats) []string {
	var out []string
	for _, form := range slices.SortedFunc(maps.Keys(printed), func(a, b string) int {
		return cmp.Or(cmp.Compare(printed[b].Right, printed[a].Right), cmp.Compare(a, b))
	}) {
		if s := printed[form]; s.Right > 0 && len(out) < maxLabelsPerExample {
			out = append(out, s.Label)
		}
	}
	for _, l := range labels {
		if !slices.ContainsFunc(out, func(o string) bool { return value.Squash(o) == value.Squash(l) }) {
			out = append(out, l)
		}
	}
	return out
}
