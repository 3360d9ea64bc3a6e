package training

import (
	"context"
	"encoding/json"
	"maps"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/learn/eval"
)

// exampleBuilder builds training examples from labelled documents, reading each document only once.
type exampleBuilder struct {
	docType  doc.Type
	labelled map[string]bool // fields of docType that the data set labels
	// vendor returns the supplier of a document.
	vendor func(eval.Case) string
	// read extracts one document and returns its text and result.
	read    eval.Read
	answers map[string]eval.Answer // results so far, by case ID
}

// buildExamples turns labelled documents into training examples, one for each. The documents in cases have a file,
// which is read unless it was read before. The documents in transcripts have only their known text and no file. A
// transcript without text is skipped.
func (m *exampleBuilder) buildExamples(ctx context.Context, cases, transcripts []eval.Case) ([]lesson.Lesson, error) {
	var examples []lesson.Lesson
	for _, c := range cases {
		a, ok := m.answers[c.ID]
		if !ok {
			var err error
			if a, err = m.read(ctx, c); err != nil {
				return nil, doc.Errorf(doc.CodeOf(err), "cannot train on document %s: %w", c.ID, err)
			}
			m.answers[c.ID] = a
		}
		examples = append(examples, m.newExample(c, a.Reading))
	}
	for _, c := range transcripts {
		words, err := eval.Transcript(c)
		if err != nil {
			return nil, err
		}
		if words != nil {
			l := m.newExample(c, *words)
			l.Transcript = true
			examples = append(examples, l)
		}
	}
	return examples, nil
}

// newExample returns the training example for a case with the given page text. If the case names no supplier, the
// supplier is inferred from the text.
func (m *exampleBuilder) newExample(c eval.Case, words doc.Reading) lesson.Lesson {
	vendor := m.vendor(c)
	if vendor == "" {
		vendor = fields.Vendor(words)
	}
	return lesson.Lesson{ID: c.ID, Vendor: vendor, Reading: words, Labels: labelsFor(m.docType, c, m.labelled)}
}

// labelledFields returns the non-table fields of t that any case has a label for.
func labelledFields(t doc.Type, cases []eval.Case) map[string]bool {
	out := map[string]bool{}
	for _, c := range cases {
		for name := range c.Labels {
			if f, ok := t.Meant(name); ok && f.Type != doc.Table {
				out[f.Name] = true
			}
		}
	}
	return out
}

// labelsFor returns the known correct values of the document c, keyed by the field names of type t. labelled is
// the set of fields that the data set has labels for. If c has no label for one of those fields, the value is "",
// meaning that the document lacks that field.
func labelsFor(t doc.Type, c eval.Case, labelled map[string]bool) map[string]string {
	out := map[string]string{}
	for name := range labelled {
		out[name] = ""
	}
	for _, name := range slices.Sorted(maps.Keys(c.Labels)) { // in order, because two aliases may label one field
		f, ok := t.Meant(name)
		if _, hasOwnName := c.Labels[f.Name]; !ok || !labelled[f.Name] || hasOwnName && name != f.Name {
			continue
		}
		raw := c.Labels[name]
		var text string
		var number json.Number
		values, list := eval.Values(raw)
		switch {
		case f.Repeated && list && len(values) > 0:
			out[f.Name] = doc.JoinValues(values)
		case json.Unmarshal(raw, &text) == nil && text == "":
			delete(out, f.Name) // an empty label means unlabelled
		case json.Unmarshal(raw, &text) == nil:
			out[f.Name] = text
		case json.Unmarshal(raw, &number) == nil:
			out[f.Name] = number.String()
		default:
			delete(out, f.Name) // a list of unrelated values: unusable for training
		}
	}
	return out
}
