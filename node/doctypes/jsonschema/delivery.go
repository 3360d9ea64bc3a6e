package jsonschema

import (
	"encoding/json"
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// AdHocName is the name of the type that a schema has if it is sent with a file instead of being imported.
const AdHocName = "schema"

// DataOf returns the current values of r, with reviewers' corrections, in the shape of its type's JSON Schema. It
// returns nil if r has no result, or if its type is not in all or has no usable schema. If acceptedOnly is set,
// unverified values count as absent, and so does a table that may lack rows.
func DataOf(all []doc.Type, r doc.Record, acceptedOnly bool) json.RawMessage {
	i := slices.IndexFunc(all, func(t doc.Type) bool { return r.Result != nil && t.Name == r.Result.Type && len(t.Schema) > 0 })
	if i < 0 || len(r.Children) > 0 && r.Result.Split != nil {
		return nil
	}
	result := *r.Result
	if acceptedOnly {
		result = result.WithoutUnverified()
		result.Empty = nil // a model's word alone
	}
	shaped, err := Shape(all[i], result)
	if err != nil {
		return nil
	}
	return shaped.Data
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
	for _, p := range shaped.Problems {
		problem := doc.ExtractionProblem{Code: doc.ProblemInvalid, Pointer: p.Pointer, Message: p.Message}
		if p.Missing {
			problem.Code = doc.ProblemMissing
		}
		out.Problems = append(out.Problems, problem)
	}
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
