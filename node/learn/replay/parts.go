package replay

import (
	"context"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/lifecycle"
)

// waitForParts returns the processed document id, or the documents into which the node has split or unpacked the file.
// Such a file is done even while its parts wait for review.
func waitForParts(ctx context.Context, node Node, id doc.ID) ([]doc.Record, error) {
	rec, err := node.Wait(ctx, id, nil)
	if err != nil {
		return nil, err
	}
	if !lifecycle.IsContainer(rec) {
		return []doc.Record{rec}, nil
	}
	var parts []doc.Record
	if rec.State != doc.StateDone {
		parts = append(parts, rec)
	}
	for _, child := range rec.Children {
		nested, err := waitForParts(ctx, node, child)
		if err != nil {
			return nil, err
		}
		parts = append(parts, nested...)
	}
	return parts, nil
}

// score compares each part of a file with the file's labels. The file is straight-through if all parts are done, and also
// if any part is done wrongly, so that a waiting part cannot hide that error.
func (o *Outcome) score(parts []doc.Record, l labelled, invoice doc.Type) {
	var wrongAndDone []string
	done := 0
	for _, part := range parts {
		wrong := l.wrongFields(part.Result, invoice)
		for _, name := range wrong {
			if name != "type" && part.Result.Field(name) != nil && part.Result.Field(name).Accepted {
				o.WrongAccepted = appendNew(o.WrongAccepted, name)
			}
		}
		if p := l.ScorePayment(part.Result, invoice, part.State == doc.StateDone); p != nil && !part.PaymentUnchecked {
			for _, miss := range p.Misses {
				wrong = append(wrong, miss.Field)
			}
			if o.Payment == nil || part.State == doc.StateDone && (done == 0 || len(p.Misses) > 0) {
				o.Payment = p
			}
		}
		o.Wrong, o.Reasons = appendNew(o.Wrong, wrong...), append(o.Reasons, part.ReviewReasons...)
		if part.State == doc.StateDone {
			done++
			wrongAndDone = appendNew(wrongAndDone, wrong...)
		} else if part.State != doc.StateReview && part.Reason != nil {
			o.Problem = part.Reason.Error()
		}
	}
	if done > 1 { // one document was delivered as several
		wrongAndDone = append(wrongAndDone, "split")
	}
	if o.StraightThrough = done == len(parts) || len(wrongAndDone) > 0; o.StraightThrough {
		o.Wrong = wrongAndDone
	}
	if len(parts) > 1 {
		o.Parts = len(parts)
	}
}

// appendNew appends the names that list lacks.
func appendNew(list []string, names ...string) []string {
	for _, name := range names {
		if !slices.Contains(list, name) {
			list = append(list, name)
		}
	}
	return list
}
