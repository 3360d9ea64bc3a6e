package jsonschema

import (
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// Judge returns the values of r, which must have a result, in the shape of the schema of t, with everything that makes
// them incomplete or doubtful. A type that is defined by its fields has a property for each field. If acceptedOnly is
// set, unverified values count as absent, and so does a table that may lack rows; the doubts still concern all values.
//
// Outputs use package outcome, which also repairs r, and adds the verdict and the payment instruction.
func Judge(t doc.Type, r doc.Record, acceptedOnly bool) (doc.Extraction, error) {
	result, holds := *r.Result, r.OpenHolds()
	out := doc.Extraction{Pages: result.Pages, Usage: result.Usage}
	out.Redacted, out.Steps, out.Unchecked = result.Redacted, result.Steps, outdatedGaps(t, r)
	hasSchema, declared := len(t.Schema) > 0, len(t.Fields)
	if !hasSchema {
		t = withDerivedSchema(t, result)
	}
	if hasSchema && ListsDocuments(t) {
		holds = slices.DeleteFunc(holds, concernsSeveralDocuments)
	}
	if page := secondDocumentPage(holds); hasSchema && page > 0 {
		result, out.Problems = withoutPagesFrom(result, page), []doc.ExtractionProblem{mixedProblem(page)}
		holds = slices.DeleteFunc(holds, func(h doc.ReviewHold) bool { return h.Code == doc.HoldPossibleSplit && h.Page >= page })
	}
	shaped, err := shapeFields(t, declared, result)
	if err != nil {
		return doc.Extraction{}, err
	}
	reportHolds(&out, t, holds, result.WarningDetails)
	out.Warnings = shaped.Assumptions
	reportNotes(&out, r)
	if !r.IsApproved() {
		out.Doubts = append(withPaymentDoubt(out.Doubts, t, result.Fields), fieldDoubts(t, result.Fields)...)
		out.Doubts = withLineItemDoubt(out.Doubts, t, result.LineItemStatus)
	}
	out.Doubts = slices.Concat(out.Doubts, waivedGaps(t, r, shaped), valueDoubts(unapprovedFields(t, r), shaped))
	out.Unchecked = append(out.Unchecked, shaped.unchecked...)
	kept, approved := result, reviewedProblems(t, r, shaped.Problems)
	if acceptedOnly {
		kept = result.WithoutUnverified()
		kept.Empty = nil // a model's word alone
		if shaped, err = shapeFields(t, declared, kept); err != nil {
			return doc.Extraction{}, err
		}
		shaped.Problems = append(shaped.Problems, withheldLists(t, result, kept)...)
	}
	reportShape(&out, shaped, approved)
	out.DataUnits = unitsOf(shaped)
	if len(statedCurrencies(kept)) == len(statedCurrencies(result)) { // the amounts repeat a currency that was left out
		out.DataCurrency, out.DataCurrencies = currenciesOf(shaped, kept)
	}
	switch {
	case len(out.Problems)+len(out.Values)+len(kept.Empty) > 0: // a model's empty list is an answer
	case len(result.Fields) > len(kept.Fields):
		out.Problems = []doc.ExtractionProblem{{Code: doc.ProblemEmpty, Message: "all values were left out as unverified"}}
	case !r.IsApproved():
		out.Problems = []doc.ExtractionProblem{{Code: doc.ProblemEmpty, Message: "no values were found"}}
	}
	out.Complete = len(out.Problems) == 0
	return out, nil
}

// unapprovedFields returns t with only the fields of r whose doubts no approval has settled. A reviewer is asked about
// every doubtful value, except one that was added afterwards. A review that has not recorded what it showed settles none.
func unapprovedFields(t doc.Type, r doc.Record) doc.Type {
	if r.IsApproved() && r.Review.Verified != nil {
		t.Fields = slices.DeleteFunc(slices.Clone(t.Fields), func(spec doc.FieldSpec) bool {
			return !slices.ContainsFunc(r.Result.Added, func(a doc.AddedField) bool { return a.Field == spec.Name })
		})
	}
	return t
}

// reviewedProblems returns those of problems that a reviewer of r has settled: all of them after an approval, and
// otherwise the missing values that the reviewer has stated to be absent.
func reviewedProblems(t doc.Type, r doc.Record, problems []Problem) []Problem {
	if r.IsApproved() {
		return problems
	}
	isAbsent := map[string]bool{}
	if r.Review != nil && r.Review.Type == t.Name {
		for _, spec := range t.Fields {
			label, ok := r.Review.Labels[spec.Name]
			isAbsent[spec.Pointer] = ok && label == ""
		}
	}
	return slices.DeleteFunc(slices.Clone(problems), func(p Problem) bool { return !p.Missing || !isAbsent[p.Pointer] })
}

// ListHandwritten returns the JSON pointers of the handwritten values of e, in alphabetical order.
func ListHandwritten(e doc.Extraction) (pointers []string) {
	for pointer, v := range e.Values {
		if v.Handwritten {
			pointers = append(pointers, pointer)
		}
	}
	slices.Sort(pointers)
	return pointers
}

// FailsStrict reports whether e is incomplete or has a doubt.
func FailsStrict(e doc.Extraction) bool { return !e.Complete || len(e.Doubts) > 0 }

// FailsUnchecked reports whether e is incomplete, has a doubt, or has a value that cannot be checked.
func FailsUnchecked(e doc.Extraction) bool { return FailsStrict(e) || len(e.Unchecked) > 0 }

// waivedGaps returns a doubt for each missing value that would have stopped r, if r was delivered without its review.
// It leaves out an empty result and the values that the schema requires, because these are problems.
func waivedGaps(t doc.Type, r doc.Record, shaped Shaped) (out []doc.ExtractionProblem) {
	if r.State != doc.StateDone || r.Result.Route != doc.RouteReview || r.IsApproved() {
		return nil
	}
	for _, reason := range r.ExtractionReasons(t) {
		spec, _ := t.Field(reason.Field)
		isSameGap := func(p Problem) bool {
			return p.Missing && strings.HasPrefix(spec.Pointer+"/", p.Pointer+"/")
		}
		if reason.Code == doc.ReasonMissingField && reason.Field != "" && !slices.ContainsFunc(shaped.Problems, isSameGap) {
			out = append(out, doc.ExtractionProblem{
				Code: string(doc.HoldMissingField), Pointer: spec.Pointer, Message: "no value was found",
			})
		}
	}
	return out
}

// reportShape adds the data, its values and its violations of the schema to out. The violations that a reviewer
// has settled are no problems, and are listed as unchecked.
func reportShape(out *doc.Extraction, shaped Shaped, approved []Problem) {
	out.Data, out.NotFound, out.Values = shaped.Data, shaped.NotFound, make(map[string]doc.ExtractedValue, len(shaped.Values))
	for pointer, v := range shaped.Values {
		out.Values[pointer] = doc.ExtractedValue{
			Page: v.Page, Box: v.Box, Evidence: v.Evidence, Source: v.Source, Confidence: v.Confidence,
			Accepted: v.Accepted, Status: v.Status, Unchecked: v.Unchecked, Handwritten: v.Handwritten,
		}
	}
	isApproved := map[Problem]bool{}
	for _, p := range approved {
		isApproved[p] = true
	}
	for _, p := range shaped.Problems {
		problem := doc.ExtractionProblem{Code: doc.ProblemInvalid, Pointer: p.Pointer, Message: p.Message}
		if p.Missing {
			problem.Code = doc.ProblemMissing
		}
		if isApproved[p] {
			out.Unchecked = append(out.Unchecked, problem)
		} else {
			out.Problems = append(out.Problems, problem)
		}
	}
}

// withheldLists returns a problem for each list that has fewer items in kept than in all. Such a list is still valid,
// and would look complete.
func withheldLists(t doc.Type, all, kept doc.Result) (out []Problem) {
	count := func(r doc.Result, s doc.FieldSpec) int {
		if f := r.Field(s.Name); f != nil && s.Type == doc.Table {
			return len(f.Rows)
		}
		return len(r.Values(s.Name))
	}
	for _, s := range t.Fields {
		if (s.Type == doc.Table || s.Repeated) && count(kept, s) < count(all, s) {
			out = append(out, Problem{Pointer: s.Pointer, Message: "unverified items were left out", Missing: true})
		}
	}
	return out
}

func concernsSeveralDocuments(h doc.ReviewHold) bool {
	_, code := h.Impact()
	return h.Code == doc.HoldPossibleSplit || code == doc.ProblemMixed
}

// reportHolds adds each of the open holds to the problems or the doubts of out, unless the hold is routine.
func reportHolds(out *doc.Extraction, t doc.Type, holds []doc.ReviewHold, warnings []doc.Warning) {
	for _, h := range holds {
		impact, code := h.Impact()
		finding := doc.ExtractionProblem{Code: code, Message: describeHold(h, warnings)}
		if spec, ok := t.Field(h.Field); ok {
			finding.Pointer = spec.Pointer
		}
		switch impact {
		case doc.ImpactProblem:
			out.Problems = append(out.Problems, finding)
		case doc.ImpactDoubt:
			out.Doubts = append(out.Doubts, finding)
		}
	}
}

// describeHold returns the text of h, with the printed text that caused h. warnings are those of its result.
func describeHold(h doc.ReviewHold, warnings []doc.Warning) string {
	for _, w := range warnings {
		switch { // the advice to reject the document is for reviewers
		case w.Text != h.Text:
		case w.Code == doc.WarnOtherHeading:
			return fmt.Sprintf("the heading shows another kind of document than an invoice: %s", w.Params["kind"])
		case w.Code == doc.WarnKindUnclear && h.Quote != "":
			return fmt.Sprintf("the heading %q does not show clearly that this is an invoice", h.Quote)
		case w.Code == doc.WarnKindUnclear:
			return "no heading shows clearly that this is an invoice"
		}
	}
	text := h.Text
	if h.Warning == "" && h.Quote != "" {
		text += fmt.Sprintf(" The page shows %q.", strings.TrimSpace(h.Quote))
	}
	if h.Warning == "" && h.Former != "" {
		text += fmt.Sprintf(" Earlier documents show %q.", strings.TrimSpace(h.Former))
	}
	return text
}

// reportNotes adds the warnings of r that raise no hold to out. The failure of a model is a problem until a reviewer
// has approved the values.
func reportNotes(out *doc.Extraction, r doc.Record) {
	for _, w := range r.Result.WarningDetails {
		switch {
		case w.Code.Hold() != "":
		case w.Code.Has(doc.TraitModelFailure) && !r.IsApproved():
			out.Problems = append(out.Problems, doc.ExtractionProblem{Code: string(w.Code), Message: w.Text})
		default:
			out.Warnings = append(out.Warnings, w.Text)
		}
	}
}
