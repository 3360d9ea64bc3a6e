package service

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/forms"
	"github.com/recto-edge/recto/node/extract/lesson"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/fill"
)

// Draft completes a document type that a user described in words, using the example document id: it infers the
// field types from the printed values and adds the labels next to them. A model that may see whole pages locates
// the values; the remaining values are searched for by synonyms of their labels.
func (s *Service) Draft(ctx context.Context, t doc.Type, id doc.ID) (doc.Type, error) {
	r, err := s.cfg.Documents.Get(ctx, id)
	if err != nil {
		return t, err
	}
	words, err := s.cfg.Reader.Words(ctx, r)
	if err != nil {
		return t, err
	}
	r.Type, r.Review = t.Name, nil
	textType := t
	textType.Fields = asTextFields(t.Fields)
	limited, cancel := context.WithTimeoutCause(ctx, draftTimeout, errDraftTimeout)
	defer cancel()
	found := s.filler.Complete(limited, fill.Document{
		Record: r, Type: textType, Result: doc.Result{Type: t.Name, TypeConfidence: 1, Pages: len(words.Pages), Route: doc.RouteReview},
		Words: func(context.Context) (doc.Reading, error) { return words, nil },
	})
	if heading := forms.Heading(words, t.Title); heading != "" && !slices.Contains(t.Keywords, heading) {
		t.Keywords = append(slices.Clone(t.Keywords), heading)
	}
	textType.Fields = asTextFields(forms.AdaptLabels(words, t).Fields)
	extracted, err := s.cfg.Reader.AnswerAs(ctx, r, textType)
	if err != nil {
		return t, err
	}
	found.Fields = slices.DeleteFunc(found.Fields, func(f doc.Field) bool { return modelValueIsWorse(t, f, extracted.Field(f.Name)) })
	t = refineFromExample(t, words, found.Fields)
	t = forms.AdaptLabels(words, t)
	textType.Fields = asTextFields(t.Fields)
	if extracted, err = s.cfg.Reader.AnswerAs(ctx, r, textType); err != nil {
		return t, err
	}
	return refineFromExample(t, words, slices.DeleteFunc(extracted.Fields, func(f doc.Field) bool { return found.Field(f.Name) != nil })), nil
}

// modelValueIsWorse reports whether an LLM's value for a field of t is worse than the locally extracted one: it is
// not on the page, is only a part of the extracted text, or does not parse as the declared field type while the
// extracted value does.
func modelValueIsWorse(t doc.Type, model doc.Field, extracted *doc.Field) bool {
	i := slices.IndexFunc(t.Fields, func(s doc.FieldSpec) bool { return s.Name == model.Name })
	if extracted == nil || i < 0 || model.Type == doc.Table {
		return false
	}
	parses := func(f doc.Field) bool {
		_, ok := value.Canonical(t.Fields[i].Type, f.Raw, value.Hints{})
		return ok
	}
	return model.Box == nil || model.Raw != extracted.Raw && strings.Contains(extracted.Raw, model.Raw) || parses(*extracted) && !parses(model)
}

// draftTimeout is how long the page for a new document type waits for a model.
const draftTimeout = time.Minute

// errDraftTimeout is the cancellation cause when draftTimeout expires. It marks the timeout as not being a failure
// of the model.
var errDraftTimeout = errors.New("timed out waiting for the model")

// asTextFields returns a copy of fields with every type except tables, choices and yes/no replaced by Text. The
// printed value is better evidence of the type than the field's name.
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

// refineFromExample returns t with the field types inferred from the values found in an example document, and with
// the labels next to those values added.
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

// inferFieldType returns the field type that fits all the printed values in raw: the declared type if it fits and
// is not Text, otherwise the most specific type recognisable by format, otherwise Text.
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

// prependPrintedLabels returns labels preceded by up to maxLabelsPerExample labels that led to the correct value
// on the example, without duplicates.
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
