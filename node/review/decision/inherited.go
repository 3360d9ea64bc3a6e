package decision

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/doc/pageedit"
)

// This file keeps an edit of pages from clearing what was found about the documents that had the pages. An inherited
// hold quotes none of their content, because its reader may have no access to those documents.

// PagesDropped is the review reason of a document from which content was dropped.
var PagesDropped = doc.ReviewReason{Code: doc.ReasonApprovalRequired, Value: string(doc.HoldPagesDropped)}

// XMLOmitted is the hold of a document whose pages come from an e-invoice.
var XMLOmitted = doc.ReviewHold{Code: doc.HoldIncomplete, Text: "These pages come from an e-invoice, and lack its XML. Compare the values with the e-invoice."}

// rejectionHolds has the hold that a document inherits from a rejected one.
var rejectionHolds = map[doc.RejectionCode]doc.ReviewHold{
	doc.RejectedFraud:     {Code: doc.HoldNotPayable, Text: "These pages come from a document that was rejected as fraud. Check the payment details."},
	doc.RejectedDuplicate: {Code: doc.HoldNotPayable, Text: "These pages come from a document that was rejected as a duplicate. Check that it is not paid twice."},
	doc.RejectedCorrected: {Code: doc.HoldNotPayable, Text: "These pages come from an invoice that a correction has replaced. Check that it is not paid twice."},
}

var damagedSource = doc.ReviewHold{Code: doc.HoldIncomplete, Text: "These pages come from a damaged file. Check that the document is complete."}

// LastingFindings returns the holds that a document inherits if it takes the given pages of source. Errors: Unavailable.
func (d *Decider) LastingFindings(ctx context.Context, source doc.Record, pages []int) ([]doc.ReviewHold, error) {
	var holds []doc.ReviewHold
	if h, ok := rejectionHolds[source.Reason.AsRejection().Code]; ok {
		holds = append(holds, h)
	}
	if hasDroppedPages(source) {
		holds = append(holds, plainHold(doc.HoldPagesDropped))
	}
	for _, h := range inheritedBy(source) {
		if h.Code == doc.HoldPossibleSplit { // the edit answers it
			continue
		}
		if h.Code == doc.HoldSecondApproval || source.Result == nil || !source.IsApproved() && !h.Code.Reason().IsControl() {
			holds = append(holds, h)
		}
	}
	if source.Result == nil {
		return holds, nil
	}
	for _, h := range source.OpenHolds() {
		switch {
		case h.Code == doc.HoldCancelled || h.Code == doc.HoldAdvancePayment:
			holds = append(holds, plainHold(h.Code))
		case IsInherited(h) && !slices.ContainsFunc(holds, func(x doc.ReviewHold) bool { return x.Text == h.Text }): // from an undo
			holds = append(holds, doc.ReviewHold{Code: h.Code, Text: h.Text})
		case h.Warning.Has(doc.TraitDamage) && (h.Page == 0 || slices.Contains(pages, h.Page)):
			holds = append(holds, damagedSource)
		}
	}
	if larger(largestTotal(source), safeguardsOf(source).LargestAmount) == "" { // the total may be on another document's pages
		return holds, nil
	}
	second, err := d.secondApprovalReason(ctx, source)
	if second != nil {
		h := plainHold(doc.HoldSecondApproval)
		h.Quote = second.Value // the limit, not the amount
		holds = append(holds, h)
	}
	return holds, err
}

func plainHold(code doc.HoldCode) doc.ReviewHold {
	return doc.ReviewHold{Code: code, Text: code.Sentence()}
}

func inheritedBy(r doc.Record) []doc.ReviewHold {
	if r.Assembly == nil {
		return nil
	}
	return r.Assembly.Inherited
}

// inheritedHold returns the inherited hold of r with the given code, if there is one.
func inheritedHold(r doc.Record, code doc.HoldCode) (doc.ReviewHold, bool) {
	holds := inheritedBy(r)
	if i := slices.IndexFunc(holds, func(h doc.ReviewHold) bool { return h.Code == code }); i >= 0 {
		return holds[i], true
	}
	return doc.ReviewHold{}, false
}

// hasDroppedPages reports whether content was dropped from r, and nobody has approved r since.
func hasDroppedPages(r doc.Record) bool {
	_, isInherited := inheritedHold(r, doc.HoldPagesDropped)
	return (isInherited || len(pageedit.DroppedPages(r.Assembly)) > 0) && !r.IsApproved() && (r.Result == nil || !lifecycle.IsContainer(r))
}

// addInheritedHolds adds to the result of next, which follows prev, the holds that next has inherited.
func (d *Decider) addInheritedHolds(ctx context.Context, prev doc.Record, next *doc.Record) error {
	if lifecycle.IsContainer(*next) {
		return nil
	}
	holds, err := d.findingsOfParts(ctx, prev, next)
	if err != nil {
		return err
	}
	addToResult(next, slices.Concat(inheritedBy(*next), holds))
	return nil
}

// addToResult adds to the result of r the inherited holds that apply, and that it lacks.
func addToResult(r *doc.Record, holds []doc.ReviewHold) {
	result := *r.Result
	for _, h := range holds {
		if h.Text == otherTypeText && h.FormerType == result.Type {
			continue
		}
		if IsEarlierDecision(h) && h.FormerType != result.Type {
			h.Quote = ""
		}
		isOwn := func(own doc.ReviewHold) bool {
			return own.Code == h.Code && (h.Code.Reason().IsControl() || own.Text == h.Text && (h.Quote == "" || own.Quote == h.Quote)) ||
				h.Text == damagedSource.Text && own.Warning.Has(doc.TraitDamage)
		}
		if !h.Code.IsDerived() && !slices.ContainsFunc(result.Holds, isOwn) {
			h.FormerType = containerType // it outlasts reprocessing, and no review mode waives it
			result.AddHolds(h)
			r.Result = &result
		}
	}
}

// findingsOfParts returns the lasting findings about the parts of prev, if a person has made the whole file, next, one
// document. It also keeps their largest amount in the safeguards of next.
func (d *Decider) findingsOfParts(ctx context.Context, prev doc.Record, next *doc.Record) (holds []doc.ReviewHold, err error) {
	if prev.State != doc.StateReading || prev.Cut == nil || len(pageedit.Parts(prev)) == 0 {
		return nil, nil
	}
	s := safeguardsOf(*next)
	for i, id := range prev.Children {
		part, err := d.Records.Get(ctx, id)
		if doc.CodeOf(err) == doc.NotFound || len(pageedit.Parts(prev)[i].From) > 0 { // a join is being undone
			continue
		}
		if err != nil {
			return nil, err
		}
		found, err := d.LastingFindings(ctx, part, nil)
		if err != nil {
			return nil, err
		}
		holds = append(holds, found...)
		if amount, own := larger(largestTotal(part), safeguardsOf(part).LargestAmount), largestTotal(*next); larger(own, amount) != own {
			s.LargestAmount = larger(s.LargestAmount, amount)
		}
	}
	setSafeguards(next, s)
	return holds, nil
}
