package record

import (
	"cmp"
	"context"
	"fmt"
	"hash/crc32"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/changes"
	"github.com/recto-edge/recto/node/doc/lifecycle"
	"github.com/recto-edge/recto/node/store/queue"
)

const (
	// maxChangeScan is the number of revisions after which a page of changes ends, even if it is not full.
	maxChangeScan = 5000
	// historyCost is the number of scanned revisions that reading a document's history counts as.
	historyCost = 10
	// changeTimeout limits how long reading one page waits for the log and the index.
	changeTimeout = 20 * time.Second
)

var (
	errPositionExpired = &doc.Error{
		Code: doc.Conflict, Detail: changes.DetailPositionExpired,
		Message: "the position is no longer valid, because the document log was rebuilt or belongs to another cluster: " +
			"start again without a position, which lists every document",
	}
	errInvalidPosition = doc.Errorf(doc.Invalid, "invalid position: use the value of next in an earlier response, or now")
)

// feedPosition is a position in the change feed. A log that was truncated reuses sequence numbers under the same ID,
// so the position also holds a checksum of the revision at Seq.
type feedPosition struct {
	Position
	checksum uint32
}

func (p feedPosition) String() string { return fmt.Sprintf("%s.%d.%d", p.Log, p.Seq, p.checksum) }

// parseFeedPosition reverses feedPosition.String.
func parseFeedPosition(text string) (feedPosition, error) {
	parts := strings.Split(text, ".")
	if len(parts) != 3 {
		return feedPosition{}, errInvalidPosition
	}
	seq, seqErr := strconv.ParseUint(parts[1], 10, 64)
	checksum, checksumErr := strconv.ParseUint(parts[2], 10, 32)
	if seqErr != nil || checksumErr != nil {
		return feedPosition{}, errInvalidPosition
	}
	return feedPosition{Position{Log: parts[0], Seq: seq}, uint32(checksum)}, nil
}

// revisionChecksum tells r from another revision that might have the same sequence number.
func revisionChecksum(r doc.Record) uint32 {
	return crc32.ChecksumIEEE(fmt.Appendf(nil, "%s %d %d", r.ID, r.Revision, r.UpdatedAt.UnixNano()))
}

// Changes returns the documents in the context's access scope that changed after the position query.Since, in the order
// of the log. A document that has left the scope is listed as withdrawn.
// A revision is left out if the document has a later one, which is then listed in its own place. Unless More
// is set, the page reaches the end that the log had when Changes was called, on whichever node.
//
// Errors: Invalid, Conflict (the position has expired), Unavailable.
func (l *Log) Changes(ctx context.Context, query changes.Query) (changes.ChangeList, error) {
	waiting, cancel := context.WithTimeout(ctx, query.Wait)
	defer cancel()
	events := l.watchers.subscribe(waiting, "", func(e *doc.Event) bool { return e.Stage == "" }) // first, so that no change is missed
	for {
		page, err := l.readChanges(ctx, query)
		if err != nil || len(page.Changes) > 0 || page.More {
			return page, err
		}
		if _, open := <-events; !open || waiting.Err() != nil {
			return page, nil
		}
		query.Since = page.Next
	}
}

// readChanges is Changes without waiting.
func (l *Log) readChanges(ctx context.Context, query changes.Query) (changes.ChangeList, error) {
	ctx, cancel := context.WithTimeout(ctx, changeTimeout)
	defer cancel()
	page := changes.ChangeList{Changes: []changes.DocumentChange{}}
	q, err := l.currentQueue()
	if err != nil {
		return page, err
	}
	at, end, err := l.resolvePosition(ctx, q, query.Since)
	if err != nil {
		return page, err
	}
	limit := min(cmp.Or(query.Limit, changes.DefaultLimit), changes.MaxLimit)
	for scanned := 0; at.Seq < end && !page.More; {
		revs, err := q.Read(ctx, at.Seq+1)
		if len(revs) == 0 {
			if err != nil {
				return page, fmt.Errorf("list changes: %w", err)
			}
			break // a recreated log that is still empty
		}
		if err := l.Wait(ctx, revs[len(revs)-1].Seq); err != nil {
			return page, err
		}
		for _, r := range revs {
			if page.More = len(page.Changes) >= limit || scanned >= maxChangeScan; page.More {
				break
			}
			change, cost, err := l.describeChange(ctx, r)
			if err != nil {
				return page, err
			}
			if change.ID != "" {
				page.Changes = append(page.Changes, change)
			}
			at.Seq, at.checksum = r.Seq, revisionChecksum(r.Record)
			scanned += cost
		}
	}
	page.Next = at.String()
	return page, nil
}

// resolvePosition returns the position that the text since stands for, and the confirmed end of the log. If the log is
// replaced afterwards, the position keeps the old log's ID, and so expires with the next call.
func (l *Log) resolvePosition(ctx context.Context, q *queue.Queue, since string) (at feedPosition, end uint64, err error) {
	if since != "" && since != changes.Now {
		if at, err = parseFeedPosition(since); err != nil {
			return at, 0, err
		}
	}
	identity, err := q.Identity(ctx)
	if err != nil {
		return at, 0, err
	}
	if end, err = l.confirmedEnd(ctx); err != nil {
		return at, 0, err
	}
	switch {
	case since == "":
		at.Log = identity.ID
	case since == changes.Now:
		at.Log, at.Seq = identity.ID, end
	case at.Log != identity.ID || at.Seq > end:
		return at, 0, errPositionExpired
	}
	if at.Seq == 0 {
		return at, end, nil
	}
	checksum, removed, err := l.checksumAt(ctx, q, at.Seq)
	switch {
	case err != nil:
		return at, 0, err
	case since == changes.Now:
		at.checksum = checksum
	case removed && (checksum == unknownChecksum || at.checksum == unknownChecksum): // nothing to compare
	case checksum != at.checksum:
		return at, 0, errPositionExpired
	}
	return at, end, nil
}

// checksumAt returns the checksum of the revision that the log has, or once had, at seq. removed is true if the
// revision was erased or compacted. The checksum is then unknownChecksum unless this node had indexed the revision.
func (l *Log) checksumAt(ctx context.Context, q *queue.Queue, seq uint64) (checksum uint32, removed bool, err error) {
	revs, err := q.Read(ctx, seq)
	switch {
	case len(revs) > 0 && revs[0].Seq == seq:
		return revisionChecksum(revs[0].Record), false, nil
	case len(revs) > 0: // checksums are recorded as the index advances
		err = l.Wait(ctx, revs[0].Seq)
	}
	if err == nil {
		checksum, err = l.loadChecksum(seq)
	}
	return checksum, true, err
}

// describeChange returns the entry of the change feed for r, which must be indexed, and its cost in scanned revisions.
// The entry is zero if the document has a later revision or has never been in the context's access scope.
func (l *Log) describeChange(ctx context.Context, r Revision) (change changes.DocumentChange, cost int, err error) {
	current, err := l.getUnscoped(r.Record.ID)
	if err != nil {
		return change, 1, errRebuilding
	}
	rec, scope := r.Record, accessscope.FromContext(ctx)
	switch {
	case current.Revision > rec.Revision:
		return change, 1, nil
	case scope.AllowsRecord(rec, l.index().Get) || scope.At(rec.ReceivedAt).Allows(r.Origin.ErasedType, r.Origin.ErasedSender):
		change = changes.DocumentChange{
			ID: rec.ID, Revision: rec.Revision, State: rec.State, Role: lifecycle.RoleOf(rec), UpdatedAt: rec.UpdatedAt,
			Name: scope.DisplayName(rec, l.index().Get), Type: rec.Kind(), Reference: rec.Reference, Metadata: rec.Metadata,
		}
		change.Withdrawn = change.Role == doc.AsReplaced || change.Role == doc.AsContainer && rec.Cut != nil
		return change, 1, nil
	case len(scope.Types) == 0 || rec.Revision == 1: // the sender never changes
		return change, 1, nil
	case rec.State == doc.StateErased:
		history, _ := ErasedHistory(r)
		return describeWithdrawal(scope, rec.ID, append(history, OutlineOf(rec))), 1, nil
	}
	history, err := l.History(ctx, rec.ID)
	history = slices.DeleteFunc(history, func(o Outline) bool { return o.Revision >= rec.Revision })
	return describeWithdrawal(scope, rec.ID, append(history, OutlineOf(rec))), historyCost, err
}

// describeWithdrawal returns the entry for a document whose history ends outside scope, or the zero entry if none of its
// revisions is in scope. The entry has the revision with which the document left, and so describes no later change.
func describeWithdrawal(scope accessscope.Scope, id doc.ID, history []Outline) changes.DocumentChange {
	left := history[len(history)-1]
	for _, o := range slices.Backward(history[:len(history)-1]) {
		if !o.Container && scope.CoversType(o.Type) {
			return changes.DocumentChange{ID: id, Revision: left.Revision, State: doc.StateErased, UpdatedAt: left.UpdatedAt, Withdrawn: true}
		}
		if o.Revision > 0 { // an erasure leaves no numbers
			left = o
		}
	}
	return changes.DocumentChange{}
}
