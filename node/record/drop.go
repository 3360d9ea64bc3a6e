package record

import (
	"context"
	"time"

	"github.com/recto-edge/recto/node/background"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/queue"
)

// The log needs the last revision of a document: the next one is appended behind it, and
// an index is rebuilt from it. Older ones without values are dropped once the document has been settled
// for a day and every sink has what it should. They would take two thirds of the log's
// disk, and half of its memory. With other members the log keeps them: there a missing
// message is how a damaged copy is found.

const (
	dropPeriod = time.Minute
	dropAfter  = 24 * time.Hour
	dropMost   = 1000 // revisions each time: a log that kept everything until now is long
	// dropPatience is for how long more a sink is waited for that lacks a document. Then
	// the log keeps all of it until it changes.
	dropPatience = 7 * 24 * time.Hour
)

// keepDropping drops old revisions, a few each minute.
func (l *Log) keepDropping(ctx context.Context) {
	for background.Pause(ctx, dropPeriod) {
		l.dropOld(ctx)
	}
}

func (l *Log) dropOld(ctx context.Context) {
	q, err := l.open()
	if err != nil || !l.cfg.Members.Alone() || !l.complete() {
		return
	}
	for n := 0; n < dropMost; {
		more, err := l.dropNext(ctx, q, time.Now().Add(-dropAfter))
		if err != nil && ctx.Err() == nil {
			l.log.Warn("cannot drop old revisions from the log; retrying", "error", err)
		}
		if err != nil || more == 0 {
			return
		}
		n += more
		background.Pause(ctx, time.Millisecond*time.Duration(more)) // others have the log, too
	}
}

// dropNext looks at the next revisions of the log, up to the first that is younger than
// before, and says how many it has looked at.
func (l *Log) dropNext(ctx context.Context, q *queue.Queue, before time.Time) (looked int, err error) {
	l.erasing.Lock() // only one changes the mark
	defer l.erasing.Unlock()
	m, err := l.readMark()
	if err != nil {
		return 0, err
	}
	now, err := markOf(ctx, q)
	if err != nil {
		return 0, err
	}
	gone, err := q.Gone(ctx)
	if err != nil {
		return 0, err
	}
	if m.ID != now.ID || m.Gaps != now.Gaps && !m.Dropping.explains(gone) {
		return 0, nil // damaged: the next start repairs it
	}
	revs, err := q.Read(ctx, m.Looked+1)
	if err != nil {
		return 0, err
	}
	now.Looked, now.Dropping = m.Looked, &dropping{Gone: gone}
	var last []Revision
	for _, r := range revs {
		if r.Record.UpdatedAt.After(before) {
			break
		}
		if l.isLast(r.Record) {
			copied, err := l.copied(ctx, r.Record)
			if err != nil {
				return 0, err
			}
			if !copied && r.Record.UpdatedAt.After(before.Add(-dropPatience)) {
				break
			}
			if copied {
				last = append(last, r)
				now.Dropping.Most += r.Record.Revision - 1
			}
		}
		looked++
	}
	if looked == 0 {
		return 0, nil
	}
	if len(last) > 0 {
		if m, err = l.drop(ctx, q, now, last); err != nil {
			return 0, err
		}
	}
	m.Looked = revs[looked-1].Seq
	return looked, l.keepMark(m)
}

// isLast says whether r is the last revision of a settled document, with others before
// it.
func (l *Log) isLast(r doc.Record) bool {
	now, known := l.index().Get(r.ID)
	return known && r.Revision > 1 && r.Revision == now.Revision && now.State.Settled() && now.State != doc.StateErased
}

// copied says whether every sink has what it should of a document that is now at r.
func (l *Log) copied(ctx context.Context, r doc.Record) (bool, error) {
	for _, f := range l.feeds {
		_, done, on := f.on(ctx)
		done()
		if !on {
			continue
		}
		held, err := f.sink.Held(ctx, r.ID)
		if err != nil && f != l.archived && ctx.Err() == nil {
			return false, nil // away: waited for as one that is behind, and no longer
		}
		if err != nil || held.lacks(r) {
			return false, err
		}
	}
	return true, nil
}

// drop removes what stands in the log before the last revisions of some documents. The
// mark m says before how much may go, so that a crash between does not look like damage;
// and damage meanwhile does not look like a drop. It gives the mark that stands afterwards.
func (l *Log) drop(ctx context.Context, q *queue.Queue, m mark, last []Revision) (mark, error) {
	if err := l.keepMark(m); err != nil {
		return m, err
	}
	gone := m.Dropping.Gone
	for _, r := range last {
		n, err := q.Drop(ctx, r.Record.ID, r.Seq)
		if err != nil {
			return m, err
		}
		gone += uint64(n)
	}
	now, err := q.Gone(ctx)
	if err != nil {
		return m, err
	}
	m.Dropping = nil
	if now == gone {
		if m.Gaps, err = q.Gaps(ctx); err != nil {
			return m, err
		}
	}
	return m, l.keepMark(m)
}
