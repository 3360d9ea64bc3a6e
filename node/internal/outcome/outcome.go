// Package outcome builds what every output reports about a document: its plain values with their currency, its
// problems, doubts and statuses, one verdict, and the payment instruction. Commands, the API, webhooks, buckets, exports
// and Postgres copy these members, and derive none of their own. Nothing that this package derives is stored.
package outcome

import (
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/internal/extract/core/payment"
	"github.com/recto-edge/recto/internal/extract/core/types"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doctypes/jsonschema"
	"github.com/recto-edge/recto/node/export/booking"
	"github.com/recto-edge/recto/node/internal/derive"
)

// Limits on doc.Record.DataProblems, DataDoubts and DataUnchecked, so that they fit into a webhook message.
const (
	maxFindings     = 10
	maxMessageBytes = 400
)

// codeMore is the code of the last entry in a list of problems or doubts that was shortened.
const codeMore = "more"

// Of returns r as it may leave the node: repaired by derive.ForExport, and with its derived members. all lists the
// document types. A record without a state stands for a file that is not stored. A document without a result, or one that
// only contains other documents, has no data and no verdict.
//
// If acceptedOnly is set, the data and the payment instruction lack the unverified values. The doubts still concern all
// values, and the result keeps them.
func Of(all []doc.Type, r doc.Record, acceptedOnly bool) doc.Record {
	r, _ = build(all, r, acceptedOnly)
	return r
}

// build returns Of(all, r, acceptedOnly), and the same members with their evidence and without limits. known lists
// problems that r does not show.
func build(all []doc.Type, r doc.Record, acceptedOnly bool, known ...doc.ExtractionProblem) (doc.Record, doc.Extraction) {
	isDuplicate := r.Duplicate // set by the upload
	r = derive.ForExport(all, r.WithoutDerived())
	if r.ID != "" { // a file that is not stored has no role
		r.Role = lifecycle.RoleOf(r)
	}
	if r.Duplicate = isDuplicate; r.Result == nil || lifecycle.IsContainer(r) {
		return r, doc.Extraction{}
	}
	t, e := judge(all, r, acceptedOnly)
	e.Problems = append(e.Problems, known...)
	if r.State == doc.StateFailed && !isRejected(r) && len(e.Problems) == 0 {
		e.Problems = []doc.ExtractionProblem{{Code: doc.ProblemFailed, Message: "processing has failed: see reason"}}
	}
	e.Complete = len(e.Problems) == 0
	if w := r.Result.Wording; w != nil {
		e.Wording = w.Status
	}
	e.Verdict, e.Payment = decide(t, r, e), booking.PaymentOf(r, acceptedOnly)
	e.Warnings = append(e.Warnings, passedWarnings(r)...)
	if len(t.Schema) == 0 { // under a schema, extraction raises its own doubts and warnings
		e.Warnings = append(e.Warnings, paymentWarnings(r.Result, e.Payment)...)
	}

	r.Verdict, r.Payment, r.HasSchema = e.Verdict, e.Payment, len(t.Schema) > 0
	r.Data, r.DataCurrency, r.DataCurrencies, r.DataUnits = e.Data, e.DataCurrency, e.DataCurrencies, e.DataUnits
	r.DataProblems, r.DataDoubts, r.DataUnchecked = limitFindings(e.Problems), limitFindings(e.Doubts), limitFindings(e.Unchecked)
	if r.DataHandwritten = jsonschema.ListHandwritten(e); len(e.Values) > 0 {
		r.DataStatuses = make(map[string]doc.ValueStatus, len(e.Values))
	}
	for pointer, v := range e.Values {
		r.DataStatuses[pointer] = v.Status
	}
	return r, e
}

// judge returns the type of r and the values of r in its shape. If that is impossible, there is a problem and no data.
func judge(all []doc.Type, r doc.Record, acceptedOnly bool) (doc.Type, doc.Extraction) {
	t, err := types.Find(all, r.Result.Type)
	if err != nil {
		message := fmt.Sprintf("the document type %q is not available: if it was deleted, choose another type", r.Result.Type)
		return t, doc.Extraction{Problems: []doc.ExtractionProblem{{Code: doc.ProblemUnknownType, Message: message}}}
	}
	e, err := jsonschema.Judge(t, r, acceptedOnly)
	if err != nil {
		e.Problems = []doc.ExtractionProblem{{Code: doc.ProblemInvalid, Message: err.Error()}}
	}
	return t, e
}

// decide returns the verdict on r, a document of the type t whose findings are in e.
func decide(t doc.Type, r doc.Record, e doc.Extraction) doc.ResultVerdict {
	switch {
	case isRejected(r):
		return doc.VerdictRejected
	case !e.Complete:
		return doc.VerdictIncomplete
	case jsonschema.FailsStrict(e):
		return doc.VerdictDoubtful
	case lacksReview(t, r), isPaymentOpen(r.Result):
		return doc.VerdictUnverified
	}
	return doc.VerdictAccepted
}

func isRejected(r doc.Record) bool {
	return lifecycle.IsReplaced(r) || lifecycle.ProgressOf(r) == lifecycle.Rejected
}

// lacksReview reports whether r, of the type t, is not finished, or was delivered without the review that it needs.
func lacksReview(t doc.Type, r doc.Record) bool {
	needsReview := r.Result.Route == doc.RouteReview
	if r.State == "" {
		return needsReview
	}
	return r.State != doc.StateDone || r.IsReviewDeferred() || needsReview && !r.IsApproved() && len(r.ExtractionReasons(t)) > 0
}

// isPaymentOpen reports whether r is an invoice with a question about its payment that an approval alone does not answer.
func isPaymentOpen(r *doc.Result) bool {
	return payment.IsSettlementOpen(r) || payment.MixesCurrencies(r)
}

// passedWarnings returns the warnings of r that still apply, although a review has cleared their holds.
func passedWarnings(r doc.Record) (out []string) {
	if r.Review == nil {
		return nil
	}
	open := r.OpenHolds()
	for _, w := range r.Result.AllWarnings() {
		if w.Code.Hold() != "" && !slices.ContainsFunc(open, w.Raised) {
			out = append(out, w.Text)
		}
	}
	return out
}

// paymentWarnings returns the reasons not to transfer the amounts in the data of r, which keep their printed sign.
func paymentWarnings(r *doc.Result, p *doc.PaymentInstruction) (out []string) {
	if r.Facts().Credit {
		out = append(out, "this is a credit note: do not pay its amounts, even if they are positive")
	}
	if payment.MixesCurrencies(r) {
		out = append(out, "the amount due or a deduction is in another currency than the total: enter the amount due")
	}
	if p != nil && p.Method == doc.PayByDirectDebit {
		out = append(out, "the supplier collects the amount by direct debit: do not transfer it")
	}
	return out
}

// limitFindings returns a copy of findings within the limits of a record. If there are too many, the last entry counts
// the others.
func limitFindings(findings []doc.ExtractionProblem) []doc.ExtractionProblem {
	out := slices.Clone(findings[:min(len(findings), maxFindings)])
	if kept := maxFindings - 1; len(findings) > maxFindings {
		out[kept] = doc.ExtractionProblem{Code: codeMore, Message: fmt.Sprintf("%d more are not listed", len(findings)-kept)}
	}
	for i, f := range out {
		if len(f.Message) > maxMessageBytes {
			out[i].Message = strings.ToValidUTF8(f.Message[:maxMessageBytes], "") + "…"
		}
	}
	return out
}
