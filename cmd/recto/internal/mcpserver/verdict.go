package mcpserver

import (
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/extract/core/payment"
)

// findings holds the lists of the node's verdict, unchanged.
type findings struct {
	Problems  []doc.ExtractionProblem `json:"problems,omitempty"`
	Doubts    []doc.ExtractionProblem `json:"doubts,omitempty"`
	Unchecked []doc.ExtractionProblem `json:"unchecked,omitempty"`
}

func findingsOf(r doc.Record) findings {
	return findings{r.DataProblems, r.DataDoubts, r.DataUnchecked}
}

func (f findings) isEmpty() bool { return len(f.Problems)+len(f.Doubts)+len(f.Unchecked) == 0 }

func concernsSeveralDocuments(p doc.ExtractionProblem) bool {
	return p.Code == doc.ProblemMixed || p.Code == string(doc.HoldPossibleSplit)
}

// summarise states which lists have entries. Summaries never quote a document, so that its sender cannot write them.
func (f findings) summarise() string {
	var sentences []string
	if slices.ContainsFunc(slices.Concat(f.Problems, f.Doubts), concernsSeveralDocuments) {
		sentences = append(sentences, "The file seems to contain several documents: this result does not cover them all, and may mix their values.")
	}
	if len(f.Problems) > 0 {
		sentences = append(sentences, "The data is incomplete: see problems.")
	}
	if len(f.Doubts) > 0 {
		sentences = append(sentences, "The data may be wrong: see doubts.")
	}
	if len(f.Unchecked) > 0 {
		sentences = append(sentences, "Some values cannot be checked: see unchecked.")
	}
	return strings.Join(sentences, " ")
}

// describeVerdict returns the sentence with which a summary begins.
func describeVerdict(verdict doc.ResultVerdict) string {
	if verdict == "" {
		return "Recto has no verdict on this document: treat its values as unverified."
	}
	return "Verdict: " + string(verdict) + "."
}

const acceptedSummary = "Recto reports no problem or doubt, but has verified only the values with the status confirmed."

// joinSentences joins the sentences that are not empty.
func joinSentences(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
}

// summariseExtraction describes the verdict on a file that was not stored.
func summariseExtraction(e extraction) string {
	sentences := []string{describeVerdict(e.Verdict), e.summarise()}
	if len(e.Warnings) > 0 {
		sentences = append(sentences, "Read the warnings before you use the data.")
	}
	if e.Verdict == doc.VerdictUnverified {
		sentences = append(sentences, "The values need review by a person.")
	}
	if e.Payment != nil && e.Payment.Amount == "" {
		sentences = append(sentences, "The invoice has no amount to pay: do not pay from its data.")
	}
	if e.Verdict == doc.VerdictAccepted && e.isEmpty() {
		sentences = append(sentences, acceptedSummary)
	}
	return joinSentences(sentences...)
}

const unsettledSummary = "The invoice may be paid already, or collected by the supplier: it has no amount to pay, and an approval does not change that. " +
	"Before it is paid, a person must choose under Settlement on the review screen, or set the field payment_method."

// summariseRecord describes the state and the verdict of a stored document.
func summariseRecord(r doc.Record) string {
	var sentences []string
	if r.Verdict != "" || r.Result != nil && !lifecycle.IsContainer(r) {
		sentences = append(sentences, describeVerdict(r.Verdict))
	}
	sentences = append(sentences, describeState(r))
	if lifecycle.HasParts(r) {
		sentences = append(sentences, fmt.Sprintf(
			"It contains other documents (%d), each with its own state and verdict: call get_document for each ID in children.", len(r.Children)))
	}
	if r.PaymentUnchecked && r.Payment != nil {
		sentences = append(sentences, "The invoice has had no payment checks, and has no amount to pay: do not order a payment from its values.")
	}
	if (r.State == doc.StateDone || r.State == doc.StateReview) && payment.AwaitsSettlement(r) {
		sentences = append(sentences, unsettledSummary)
	} else if r.Verdict == doc.VerdictAccepted && findingsOf(r).isEmpty() {
		sentences = append(sentences, acceptedSummary)
	}
	if r.State != doc.StateFailed && r.IsProcessed() {
		sentences = append(sentences, findingsOf(r).summarise())
	}
	return joinSentences(sentences...)
}

func describeState(r doc.Record) string {
	switch {
	case r.State == doc.StateErased:
		return "The document was erased."
	case r.State == doc.StateFailed:
		return "The document has failed, or was rejected or replaced: see reason. Do not use its values."
	case !r.IsProcessed():
		return fmt.Sprintf("Processing has not finished (state %s), so there is no final result: call get_document with wait_seconds.", r.State)
	case r.State == doc.StateHeld:
		return "The document is on hold, and has no final result: see reason."
	case r.State == doc.StateReview:
		return "The document needs review by a person: see review_reasons."
	case len(r.Withdrawals) > 0:
		return "The invoice was finished, but its payment has been withdrawn: see withdrawals. Do not pay it."
	case r.Behind:
		return "The document was finished, but may have changed since: ask again before you use it."
	case r.IsReviewDeferred(), r.Verdict == doc.VerdictUnverified:
		return "The document was delivered, but still needs review by a person."
	case lifecycle.IsContainer(r): // its documents may still need review
		return "The file was split or unpacked."
	case r.IsApproved():
		return "A reviewer has approved the document."
	case r.Review != nil:
		return "A reviewer has changed the document without approving it."
	}
	return "The document was processed without review."
}
