package review

import (
	"context"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

// maxCompared is the maximum number of models in one comparison.
const maxCompared = 8

// Compare extracts a document's fields once with each of the named models, and returns the results side by side
// without storing them. What was learned about the supplier from earlier reviews is not used, because it may come
// from this very document.
func (s *Service) Compare(ctx context.Context, id doc.ID, models []string) (doc.Comparison, error) {
	record, err := s.Records.Get(ctx, id)
	if err != nil {
		return doc.Comparison{}, err
	}
	if record.Result == nil {
		return doc.Comparison{}, doc.Errorf(doc.Conflict, "document %s has not been read yet (%s)", id, record.State)
	}
	if len(models) == 0 || len(models) > maxCompared {
		return doc.Comparison{}, doc.Errorf(doc.Invalid, "specify 1 to %d models", maxCompared)
	}
	out := doc.Comparison{ID: id, Type: record.Result.Type, Fields: []doc.ComparedField{}}
	record.Type, record.Model = out.Type, ""
	words, err := s.Reader.PageText(ctx, record)
	if err != nil {
		return out, err
	}
	var knowledge []lesson.Knowledge
	for _, name := range models {
		k, err := s.Learner.With(ctx, out.Type, name, false)
		if err != nil {
			return out, err
		}
		knowledge = append(knowledge, k)
		out.Models = append(out.Models, modelName(k.Model))
	}
	results, err := s.Reader.Answers(ctx, record, words, knowledge)
	if err != nil {
		return out, err
	}
	out.Fields = groupByField(results, record.Review)
	return out, nil
}

// modelName returns the digest of m, or doc.AsRules if m is nil.
func modelName(m *lesson.Model) string {
	if m == nil {
		return doc.AsRules
	}
	return m.Digest()
}

// groupByField arranges the results of several models side by side, one entry per field, with the reviewed value
// if there is one. Tables are skipped.
func groupByField(results []doc.Result, review *doc.Review) []doc.ComparedField {
	out := []doc.ComparedField{}
	at := map[string]int{}
	for i, r := range results {
		for _, f := range r.Fields {
			if f.Type == doc.Table {
				continue
			}
			k, ok := at[f.Name]
			if !ok {
				k = len(out)
				at[f.Name] = k
				out = append(out, doc.ComparedField{Name: f.Name, Values: make([]doc.Answer, len(results))})
				if label, ok := reviewedValue(review, r.Type, f.Name); ok {
					out[k].Label = &label
				}
			}
			a := doc.Answer{Value: f.Value, Confidence: f.Confidence, Accepted: f.Accepted}
			if before := out[k].Values[i]; before.Value != "" { // another value of a repeated field
				a = doc.Answer{Value: doc.JoinValues([]string{before.Value, a.Value}), Confidence: min(before.Confidence, a.Confidence), Accepted: before.Accepted && a.Accepted}
			}
			out[k].Values[i] = a
		}
	}
	return out
}

// reviewedValue returns the value that a review of type typeName recorded for a field, if any.
func reviewedValue(review *doc.Review, typeName, field string) (string, bool) {
	if review == nil || review.Type != typeName {
		return "", false
	}
	label, ok := review.Labels[field]
	return label, ok
}
