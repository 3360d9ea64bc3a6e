package decision

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// This file has the holds of a document whose pages come from documents that a reviewer has decided about, or that were
// delivered differently.

const (
	earlierDecisionText = "A reviewer corrected, rejected or reopened a document that had these pages, or answered a question about it. " +
		"Look up the decision in that document's history, and repeat it if it still applies."
	otherTypeText = "These pages come from a document of another type. Check the type, which determines who can see this document."
)

// Holds of a document that was joined from documents that disagree.
var (
	OtherSender = doc.ReviewHold{
		Code: doc.HoldUnspecified, Text: "These pages come from different senders. Check that they belong together.",
	}
	OtherReference = doc.ReviewHold{
		Code: doc.HoldUnspecified, Text: "These pages come from documents with different references or metadata, not all of which were kept. Check that they belong together.",
	}
)

// OtherType returns the hold to inherit from a source of the named type. It applies only if the new document is of
// another type.
func OtherType(name string) doc.ReviewHold {
	return doc.ReviewHold{Code: doc.HoldUnspecified, Text: otherTypeText, FormerType: name}
}

// EarlierDecision returns the hold that heir, or a part of heir, inherits because of a decision about the document decided.
// The hold quotes the ID of decided only if both have the same sender and type, and so are in the same access scopes.
func EarlierDecision(decided, heir doc.Record) doc.ReviewHold {
	h := doc.ReviewHold{Code: doc.HoldUnspecified, Text: earlierDecisionText}
	if decided.Sender == heir.Sender {
		h.Quote, h.FormerType = string(decided.ID), decided.Kind()
	}
	return h
}

// IsEarlierDecision reports whether h was made by [EarlierDecision].
func IsEarlierDecision(h doc.ReviewHold) bool { return h.Text == earlierDecisionText }

// IsInherited reports whether h, a hold of a result, comes from a document that had the pages before an edit.
func IsInherited(h doc.ReviewHold) bool {
	return h.FormerType == containerType && h.Warning == "" && h.Text != "" && h.Text != h.Code.Sentence()
}

// HasDecision reports whether r was corrected or rejected, or has the answer to a question. A plain approval does not
// count, and neither does what an edit of pages answers: the question about a split, and a rejection as incomplete or
// unreadable.
func HasDecision(r doc.Record) bool {
	answeredByEdit := []doc.RejectionCode{"", doc.RejectedIncomplete, doc.RejectedUnreadable, doc.RejectedResplit, doc.RejectedJoined}
	return !slices.Contains(answeredByEdit, r.Reason.AsRejection().Code) || IsCorrected(r) || r.Paid != nil || len(r.Overrulings()) > 0 ||
		slices.ContainsFunc(r.Twins, func(d doc.Duplicate) bool { return d.Answer != "" && d.Answer != doc.TwinBeside }) ||
		slices.ContainsFunc(safeguardsOf(r).Acknowledged, func(a doc.Acknowledgement) bool { return a.Code.IsControl() && a.RememberedFrom == "" })
}

// IsCorrected reports whether a reviewer has entered or removed a value of r, explained an amount, or changed the type.
func IsCorrected(r doc.Record) bool {
	if r.Review == nil || r.Result == nil {
		return false
	}
	isRemoved := func(read doc.Pick) bool {
		label, ok := r.Review.Labels[read.Field]
		return ok && label == "" && read.Value != ""
	}
	return slices.ContainsFunc(r.Result.Fields, func(f doc.Field) bool { return f.Source == doc.FromPerson }) ||
		slices.ContainsFunc(r.Review.Read, isRemoved) || len(r.Review.LooseAmounts) > 0 || r.Type != "" && len(safeguardsOf(r).FormerTypes) > 0
}

// HoldRestored adds inherited holds to r, a document that takes its pages back. The approvals of r are older than the
// holds, and no longer count.
func HoldRestored(r *doc.Record, holds []doc.ReviewHold) {
	if len(holds) == 0 {
		return
	}
	if r.Looks = nil; r.Review != nil {
		review := *r.Review
		review.Unapproved, r.Review = true, &review
	}
	if r.Result != nil {
		addToResult(r, holds)
	} else if r.Assembly != nil {
		a := *r.Assembly
		a.Inherited, r.Assembly = slices.Concat(a.Inherited, holds), &a
	}
}
