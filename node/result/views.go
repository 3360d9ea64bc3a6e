package result

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/result/booking"
)

// Short returns the short view of Of(all, r, false).
func Short(all []doc.Type, r doc.Record) doc.ShortResult {
	return shorten(build(all, r, false))
}

func shorten(r doc.Record, e doc.Extraction) doc.ShortResult {
	out := doc.ShortResult{
		ID: r.ID, Revision: r.Revision, State: r.State, Role: r.Role, Name: r.Name, Type: r.Kind(), Reason: r.Reason, ReviewReasons: r.ReviewReasons,
		Verdict: r.Verdict, Payment: r.Payment, Data: r.Data, DataCurrency: r.DataCurrency, DataCurrencies: r.DataCurrencies, DataUnits: r.DataUnits,
		DataProblems: r.DataProblems, DataDoubts: r.DataDoubts, DataUnchecked: r.DataUnchecked, DataHandwritten: r.DataHandwritten, Warnings: e.Warnings,
		Parent: r.Parent, Children: r.Children, Reference: r.Reference, Metadata: r.Metadata, Duplicate: r.Duplicate,
		PaymentUnchecked: r.PaymentUnchecked, Wording: e.Wording, ModelStatus: r.ModelStatus,
	}
	if r.Result == nil {
		return out
	}
	if out.Pending, out.LineItemStatus = r.Result.Pending, r.Result.LineItemStatus; r.Verdict == "" { // a container, whose warnings name the files that were left out
		out.Warnings = r.Result.Warnings
	}
	for _, name := range r.Result.UnverifiedFields() {
		field, _, _ := strings.Cut(name, "[")
		out.InDoubt = append(out.InDoubt, field)
	}
	out.InDoubt = slices.Compact(out.InDoubt)
	return out
}

// File is the outcome of a file that is extracted without being stored.
type File struct {
	doc.Extraction
	record  doc.Record
	docType doc.Type
}

// OfFile returns the outcome of r, a result of the type t. detected is the type that the file would have had
// otherwise. hasModel reports that a language model should have read the file.
func OfFile(t doc.Type, r doc.Result, detected string, hasModel bool) File {
	f := newFile(t, doc.Record{Result: &r}, detected, hasModel)
	if r.Route == doc.RouteReview {
		f.record.ReviewReasons = f.record.ExtractionReasons(t)
	}
	f.record.ReviewReasons = withFindings(f.record.ReviewReasons, t, f.record, f.Extraction)
	if booking.WhyWithheld(f.record) == booking.Unread {
		f.Warnings = append(slices.Clip(f.Warnings), "the invoice has no amount to pay, because nobody has read its wording: upload it to a node, and have it reviewed")
	}
	return f
}

// OfCheckedFile is like OfFile for a file about which a node has decided as about an upload. r has the state that the
// upload would have, and no ID.
func OfCheckedFile(t doc.Type, r doc.Record, detected string, hasModel bool) File {
	f := newFile(t, r, detected, hasModel)
	var codes []string
	for _, reason := range r.ReviewReasons {
		if code := string(reason.Code); !slices.Contains(codes, code) {
			codes = append(codes, code)
		}
	}
	if len(codes) > 0 {
		text := "an upload of this invoice would wait for review (" + strings.Join(codes, ", ") + "), so it has no amount to pay"
		f.Warnings = append(slices.Clip(f.Warnings), text)
	}
	f.record.State = ""
	return f
}

func newFile(t doc.Type, r doc.Record, detected string, hasModel bool) File {
	var known []doc.ExtractionProblem
	if hasModel && r.Result.Usage.Questions == 0 && !r.Result.HasWarningWith(doc.TraitModelFailure) {
		known = []doc.ExtractionProblem{{Code: doc.ProblemNoModel, Message: "the model was not asked: check its status, and retry"}}
	}
	f := File{docType: t}
	f.record, f.Extraction = build([]doc.Type{t}, r, false, known...)
	f.DetectedType = detected
	return f
}

// Record returns f as a record without an ID and a state.
func (f File) Record() doc.Record { return f.record }

// Short returns the short view of f.
func (f File) Short() doc.ShortResult { return shorten(f.record, f.Extraction) }

// Full returns the full view of f. That view has no review reasons, so for a type without a schema, a warning names the
// unverified values among them.
func (f File) Full() doc.Extraction {
	var names []string
	for _, reason := range f.record.ReviewReasons {
		if reason.Code == doc.ReasonUnverifiedField && f.docType.RequiresVerified(reason.Field) {
			names = append(names, reason.Field)
		}
	}
	if len(names) > 0 && !f.record.HasSchema {
		f.Warnings = append(slices.Clip(f.Warnings), "these values are required for automatic approval, but unverified: "+strings.Join(names, ", "))
	}
	return f.Extraction
}
