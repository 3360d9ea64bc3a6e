package review

import (
	"cmp"
	"context"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/review/deadline"
	"github.com/recto-edge/recto/node/store/setting"
)

// Reviewer identifies a user who works through the review queue.
type Reviewer struct {
	Name string // name used in assignments
	Role string
	By   string // name recorded as the author of revisions
}

// QueueFilter selects the documents that a reviewer is offered.
type QueueFilter struct {
	Type string // empty: any
	Mine bool   // only documents assigned to this reviewer or role

	Text     string         // search text, as in doc.Query
	Supplier string         // the supplier's whole name, regardless of case; empty: any
	Reason   doc.ReasonCode // empty: any
	Overdue  bool           // only documents whose review is overdue
	// Assignee is a user, a role, AssigneeMe, AssigneeNone or AssigneeAny. If it is empty, the reviewer is offered the
	// documents that are assigned to the reviewer or to nobody.
	Assignee string

	// Sample selects the spot checks. See [Dispatcher.Samples].
	Sample bool
	Skip   []doc.ID // finished by this reviewer, though perhaps not yet indexed
	Later  []doc.ID // postponed by this reviewer until the rest are done
}

// Queue is the review queue of one reviewer.
type Queue struct {
	Waiting []doc.Summary // assigned documents first, then by priority, then by due time, then oldest first
	Mine    int           // how many of Waiting are assigned to this reviewer or role
	Others  int           // documents assigned to, or awaiting approval by, another reviewer

	isSample bool // Waiting is in the order of Dispatcher.Samples
}

// Dispatcher hands out the documents that await review and manages claims on them. It is safe for concurrent use.
type Dispatcher struct {
	*Service
	State     setting.Store // stores the claims
	Deadlines deadline.Settings

	waiting listCache // documents that await review
	samples listCache // see Samples
}

// queueMaxAge is how long the cached queue order is reused while documents change. Each document's current state
// is checked when it is handed out.
const queueMaxAge = 2 * time.Second

// Queue returns the documents that await a reviewer, in working order.
func (d *Dispatcher) Queue(ctx context.Context, reviewer Reviewer, filter QueueFilter) (Queue, error) {
	return d.queueWithMaxAge(ctx, reviewer, filter, 0)
}

// Left returns the number of documents that await a reviewer. It may be slightly out of date.
func (d *Dispatcher) Left(ctx context.Context, reviewer Reviewer, filter QueueFilter) (int, error) {
	q, err := d.queueWithMaxAge(ctx, reviewer, filter, queueMaxAge)
	return len(q.Waiting), err
}

// queueWithMaxAge returns the documents that await a reviewer, in working order, from a cached list that may be up
// to maxAge old.
func (d *Dispatcher) queueWithMaxAge(ctx context.Context, reviewer Reviewer, filter QueueFilter, maxAge time.Duration) (Queue, error) {
	policy, err := d.Deadlines.Policy(ctx)
	if err != nil {
		return Queue{}, err
	}
	list := func(ctx context.Context) ([]doc.Summary, error) { return d.listWaiting(ctx, policy) }
	var all []doc.Summary
	switch {
	case filter.Sample:
		all, err = d.Samples(ctx)
	case accessscope.FromContext(ctx).IsRestricted(): // the cached list is only for unrestricted access scopes
		all, err = list(ctx)
	default:
		digest := policy.Digest() // a changed deadline outdates the list, as a new revision does
		all, err = d.waiting.get(ctx, maxAge, func() uint64 { return d.Records.Applied() + digest }, list)
	}
	if err == nil {
		all, err = d.search(ctx, all, filter)
	}
	if err != nil {
		return Queue{}, err
	}
	q, now := Queue{isSample: filter.Sample}, time.Now()
	for _, s := range all {
		assignedToReviewer := s.Assigned != "" && (strings.EqualFold(s.Assigned, reviewer.Name) || s.Assigned == reviewer.Role)
		switch {
		case !filter.matches(s), filter.Overdue && !deadline.IsOverdue(s.ReviewDueAt, now):
		case !filter.matchesAssignee(s.Assigned, assignedToReviewer):
			if filter.Assignee == "" && s.Assigned != "" {
				q.Others++
			}
		case slices.Contains(s.Looks, reviewer.By): // needs approval by a second person
			q.Others++
		case assignedToReviewer:
			q.Waiting = slices.Insert(q.Waiting, q.Mine, s)
			q.Mine++
		default:
			q.Waiting = append(q.Waiting, s)
		}
	}
	return q, nil
}

// listWaiting returns all documents that await review, with their due times: by priority, then by due time, then
// oldest first.
func (d *Dispatcher) listWaiting(ctx context.Context, policy deadline.Policy) ([]doc.Summary, error) {
	all, err := d.listMatching(ctx, doc.Query{State: doc.StateReview, Limit: 500}, func(doc.Summary) bool { return true })
	for i := range all {
		all[i].ReviewDueAt = policy.DueAt(all[i].DeadlineBasis)
	}
	slices.SortStableFunc(all, func(a, b doc.Summary) int {
		return cmp.Or(cmp.Compare(priorityRank(a), priorityRank(b)), cmp.Compare(dueRank(a), dueRank(b)), a.ReceivedAt.Compare(b.ReceivedAt), cmp.Compare(a.ID, b.ID))
	})
	return all, err
}

// listMatching returns all documents that match q and for which keep returns true.
func (d *Dispatcher) listMatching(ctx context.Context, q doc.Query, keep func(doc.Summary) bool) ([]doc.Summary, error) {
	var all []doc.Summary
	for {
		list, err := d.Records.List(ctx, q)
		if err != nil {
			return nil, err
		}
		for _, s := range list.Documents {
			if keep(s) {
				all = append(all, s)
			}
		}
		if q.Cursor = list.Next; q.Cursor == "" {
			return all, nil
		}
	}
}

// priorityRank returns the sort position of a document's priority. An unknown priority ranks as normal.
func priorityRank(s doc.Summary) int {
	if i := slices.Index(doc.Priorities, s.Priority); i >= 0 {
		return i
	}
	return slices.Index(doc.Priorities, doc.Normal)
}

// dueRank returns the sort position of a document's due time. Documents without a deadline come last.
func dueRank(s doc.Summary) int64 {
	if s.ReviewDueAt.IsZero() {
		return math.MaxInt64
	}
	return s.ReviewDueAt.UnixNano()
}

// updateCachedLists patches the cached lists after a reviewer on this node has acted on a document, so that the
// next request need not wait for a rebuild.
func (d *Dispatcher) updateCachedLists(ctx context.Context, id doc.ID) {
	current, err := d.Records.Get(accessscope.Unrestricted(ctx), id)
	d.waiting.patch(func(all []doc.Summary) ([]doc.Summary, bool) {
		i := slices.IndexFunc(all, func(s doc.Summary) bool { return s.ID == id })
		awaitsReview := err != nil || current.State == doc.StateReview
		switch {
		case i < 0:
			return all, !awaitsReview
		case awaitsReview:
			return all, current.Revision == all[i].Revision
		}
		return slices.Delete(slices.Clone(all), i, i+1), true
	})
	if err == nil && current.Review != nil {
		d.samples.patch(func(all []doc.Summary) ([]doc.Summary, bool) {
			return slices.DeleteFunc(slices.Clone(all), func(s doc.Summary) bool { return s.ID == id }), true
		})
	}
}
