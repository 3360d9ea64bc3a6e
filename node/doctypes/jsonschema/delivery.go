package jsonschema

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// AdHocName is the name of the type that a schema has if it is sent with a file instead of being imported.
const AdHocName = "schema"

// maxDataProblems limits doc.Record.DataProblems, so that they always fit into a webhook message.
const maxDataProblems = 10

// WithData returns r with Data, its current values in the shape of its type's JSON Schema, and with DataProblems. It
// returns r unchanged if r has no result, or if its type is not in all or has no schema. If acceptedOnly is set,
// unverified values count as absent, and so does a table that may lack rows.
func WithData(all []doc.Type, r doc.Record, acceptedOnly bool) doc.Record {
	i := slices.IndexFunc(all, func(t doc.Type) bool { return r.Result != nil && t.Name == r.Result.Type && len(t.Schema) > 0 })
	if i < 0 || len(r.Children) > 0 && r.Result.Split != nil {
		return r
	}
	result := *r.Result
	if acceptedOnly {
		result = result.WithoutUnverified()
		result.Empty = nil // a model's word alone
	}
	shaped, err := Shape(all[i], result)
	if err != nil {
		shaped = Shaped{Problems: []Problem{{Message: err.Error()}}}
	}
	problems := schemaProblems(shaped)
	if acceptedOnly {
		problems = append(problems, withheldLists(all[i], *r.Result, result)...)
	}
	r.Data, r.DataProblems = shaped.Data, problems[:min(len(problems), maxDataProblems)]
	return r
}

// withheldLists returns a problem for each list that has fewer items in kept than in all. Such a list is still valid,
// and would look complete.
func withheldLists(t doc.Type, all, kept doc.Result) (out []doc.ExtractionProblem) {
	count := func(r doc.Result, s doc.FieldSpec) int {
		if f := r.Field(s.Name); f != nil && s.Type == doc.Table {
			return len(f.Rows)
		}
		return len(r.Values(s.Name))
	}
	for _, s := range t.Fields {
		if (s.Type == doc.Table || s.Repeated) && count(kept, s) < count(all, s) {
			out = append(out, doc.ExtractionProblem{Code: doc.ProblemMissing, Pointer: s.Pointer, Message: "unverified items were left out"})
		}
	}
	return out
}

func schemaProblems(shaped Shaped) (out []doc.ExtractionProblem) {
	for _, p := range shaped.Problems {
		problem := doc.ExtractionProblem{Code: doc.ProblemInvalid, Pointer: p.Pointer, Message: p.Message}
		if p.Missing {
			problem.Code = doc.ProblemMissing
		}
		out = append(out, problem)
	}
	return out
}

// Extraction returns the result r of the type t in the shape of its schema, with everything that makes it incomplete.
// detected is the type that the document would have had otherwise. hasModel reports that a language model is enabled.
func Extraction(t doc.Type, r doc.Result, detected string, hasModel bool) (doc.Extraction, error) {
	shaped, err := Shape(t, r)
	if err != nil {
		return doc.Extraction{}, err
	}
	out := doc.Extraction{Data: shaped.Data, Values: map[string]doc.ExtractedValue{}, Pages: r.Pages, DetectedType: detected, Usage: r.Usage}
	for pointer, v := range shaped.Values {
		out.Values[pointer] = doc.ExtractedValue{
			Page: v.Page, Box: v.Box, Evidence: v.Evidence, Source: v.Source, Confidence: v.Confidence, Accepted: v.Accepted,
		}
	}
	out.Problems, out.Warnings = schemaProblems(shaped), shaped.Assumptions
	for _, w := range r.AllWarnings() {
		if w.Code.Hold() == doc.HoldIncomplete || slices.Contains(modelFailures, w.Code) {
			out.Problems = append(out.Problems, doc.ExtractionProblem{Code: string(w.Code), Message: w.Text})
		} else {
			out.Warnings = append(out.Warnings, w.Text)
		}
	}
	if hasModel && r.Usage.Questions == 0 && !slices.ContainsFunc(modelFailures, r.HasWarning) {
		out.Problems = append(out.Problems, doc.ExtractionProblem{Code: doc.ProblemNoModel, Message: "the model was not asked: check its status, and retry"})
	}
	out.Complete = len(out.Problems) == 0
	return out, nil
}

// modelFailures are the warnings that a language model did not read a document, or that an answer had to be discarded.
var modelFailures = []doc.WarningCode{doc.WarnLLMFailed, doc.WarnLLMTimeout, doc.WarnLLMInjection, doc.WarnLLMValueInvalid}
