package review

import (
	"context"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accents"
)

// Values of QueueFilter.Assignee besides the name of a user or role.
const (
	AssigneeMe   = "me"   // the reviewer, or the reviewer's role
	AssigneeNone = "none" // nobody
	AssigneeAny  = "any"  // anybody or nobody
)

// ReasonCodes returns the distinct codes of [ShownReasons]. It returns at least one reason.
func ReasonCodes(s doc.Summary) []doc.ReasonCode {
	var codes []doc.ReasonCode
	for _, r := range ShownReasons(s) {
		if !slices.Contains(codes, r.Code) {
			codes = append(codes, r.Code)
		}
	}
	return codes
}

// matches reports whether a document has the filter's type, supplier and reason, and is not to be skipped.
func (w QueueFilter) matches(s doc.Summary) bool {
	return (w.Type == "" || s.Type == w.Type) &&
		(w.Supplier == "" || s.Facts != nil && accents.Fold(s.Facts.Vendor) == accents.Fold(w.Supplier)) &&
		(w.Reason == "" || slices.Contains(ReasonCodes(s), w.Reason)) &&
		!slices.Contains(w.Skip, s.ID)
}

// matchesAssignee reports whether the filter selects a document that is assigned to the given user or role, which is
// empty for an unassigned document. mine reports whether the assignee is the reviewer.
func (w QueueFilter) matchesAssignee(assignee string, mine bool) bool {
	if w.Mine && !mine {
		return false
	}
	switch w.Assignee {
	case "":
		return mine || assignee == ""
	case AssigneeAny:
		return true
	case AssigneeMe:
		return mine
	case AssigneeNone:
		return assignee == ""
	}
	return strings.EqualFold(assignee, w.Assignee)
}

// search returns the documents of all that match the filter's search text, in their order.
func (d *Dispatcher) search(ctx context.Context, all []doc.Summary, filter QueueFilter) ([]doc.Summary, error) {
	if strings.TrimSpace(filter.Text) == "" || len(all) == 0 {
		return all, nil
	}
	query := doc.Query{Text: filter.Text, State: doc.StateReview, Limit: 500}
	if filter.Sample {
		oldest := slices.MinFunc(all, func(a, b doc.Summary) int { return a.ReceivedAt.Compare(b.ReceivedAt) })
		query = doc.Query{Text: filter.Text, State: doc.StateDone, Since: oldest.ReceivedAt, Limit: query.Limit}
	}
	found := map[doc.ID]bool{}
	_, err := d.listMatching(ctx, query, func(s doc.Summary) bool {
		found[s.ID] = true
		return false
	})
	return slices.DeleteFunc(slices.Clone(all), func(s doc.Summary) bool { return !found[s.ID] }), err
}
