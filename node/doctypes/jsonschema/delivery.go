package jsonschema

import (
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// AdHocName is the name of the type that a schema has if it is sent with a file instead of being imported.
const AdHocName = "schema"

// Limits on doc.Record.DataProblems, DataDoubts and DataUnchecked, so that they fit into a webhook message.
const (
	maxDataFindings = 10
	maxMessageBytes = 400
)

// codeMore is the code of the last entry in a list of problems or doubts that was shortened.
const codeMore = "more"

// WithData returns r with the verdict on its current values and, if its type has a JSON Schema, with those values as Data.
// It returns r unchanged if r has no result, only contains other documents, or has a type that is not in all.
// If acceptedOnly is set, unverified values count as absent, and so does a table that may lack rows.
// The doubts still concern all values.
func WithData(all []doc.Type, r doc.Record, acceptedOnly bool) doc.Record {
	i := slices.IndexFunc(all, func(t doc.Type) bool { return r.Result != nil && t.Name == r.Result.Type })
	if i < 0 || len(r.Children) > 0 && (r.Result.Split != nil || len(r.Result.Fields) == 0) {
		return r
	}
	e, err := judge(all[i], r, acceptedOnly)
	if err != nil {
		e = doc.Extraction{Problems: []doc.ExtractionProblem{{Code: doc.ProblemInvalid, Message: err.Error()}}}
	}
	e.Doubts = append(outdatedGaps(all[i], r), e.Doubts...)
	r.Data, r.DataProblems, r.DataDoubts, r.DataStatuses = e.Data, limitFindings(e.Problems), limitFindings(e.Doubts), nil
	r.DataUnchecked = limitFindings(e.Unchecked)
	if len(e.Values) > 0 {
		r.DataStatuses = make(map[string]doc.ValueStatus, len(e.Values))
	}
	for pointer, v := range e.Values {
		r.DataStatuses[pointer] = v.Status
	}
	return r
}

// limitFindings returns findings within the limits of a record. If there are too many, the last entry counts the others.
func limitFindings(findings []doc.ExtractionProblem) []doc.ExtractionProblem {
	if kept := maxDataFindings - 1; len(findings) > maxDataFindings {
		findings = append(findings[:kept], doc.ExtractionProblem{Code: codeMore, Message: fmt.Sprintf("%d more are not listed", len(findings)-kept)})
	}
	for i, f := range findings {
		if len(f.Message) > maxMessageBytes {
			findings[i].Message = strings.ToValidUTF8(f.Message[:maxMessageBytes], "") + "…"
		}
	}
	return findings
}

// Extraction returns the result r of the type t in the shape of its schema, with the verdict on it. detected is the
// type that the document would have had otherwise. hasModel reports that a language model should have read it.
func Extraction(t doc.Type, r doc.Result, detected string, hasModel bool) (doc.Extraction, error) {
	out, err := judge(t, doc.Record{Result: &r}, false)
	if err != nil {
		return doc.Extraction{}, err
	}
	if len(t.Schema) == 0 {
		shaped, err := Shape(withDerivedSchema(t), r)
		if err != nil {
			return doc.Extraction{}, err
		}
		out.Data = shaped.Data
	}
	if out.DetectedType = detected; hasModel && r.Usage.Questions == 0 && !slices.ContainsFunc(modelFailures, r.HasWarning) {
		out.Problems = append(out.Problems, doc.ExtractionProblem{Code: doc.ProblemNoModel, Message: "the model was not asked: check its status, and retry"})
		out.Complete = false
	}
	return out, nil
}

// UnstoredWarnings returns warnings about r that a stored document shows in its payment instruction and review reasons.
// It returns nil if t has a schema, whose result has neither a payment method nor a type code.
func UnstoredWarnings(t doc.Type, r doc.Result) []string {
	if len(t.Schema) > 0 {
		return nil
	}
	return append(paymentWarnings(r), unverifiedWarnings(t, r)...)
}

// unverifiedWarnings returns a warning that names the unverified values for which a stored document would need review.
func unverifiedWarnings(t doc.Type, r doc.Result) []string {
	var names []string
	for _, reason := range t.ReviewReasons(r.Fields, nil) {
		if reason.Code == doc.ReasonUnverifiedField {
			names = append(names, reason.Field)
		}
	}
	if len(names) == 0 {
		return nil
	}
	return []string{"these values are required for automatic approval, but unverified: " + strings.Join(names, ", ")}
}

// FailsStrict reports whether e is incomplete or has a doubt.
func FailsStrict(e doc.Extraction) bool { return !e.Complete || len(e.Doubts) > 0 }

// FailsUnchecked reports whether e is incomplete, has a doubt, or has a value that cannot be checked.
func FailsUnchecked(e doc.Extraction) bool { return FailsStrict(e) || len(e.Unchecked) > 0 }
