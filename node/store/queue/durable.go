package queue

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/recto-edge/recto/node/doc"
)

// Revision is a document's revision and its place in the log.
type Revision struct {
	Seq    uint64
	Record doc.Record
}

const (
	durableAckWait = 10 * time.Second // silence after which revisions are given to another member
	durableBatch   = readBatch / 4    // revisions at once
)

// Durable calls fn for every revision in the log, old and new, until ctx ends. The
// position called name is kept by the broker and shared by all members that use it.
// Revisions come in order, and as many at once as are there; after a crash or when
// another member takes over some come again, and then an earlier revision may come
// after a later one. An error of fn is waited out: the same revisions come until it
// succeeds, however long it takes.
func (q *Queue) Durable(ctx context.Context, name string, fn func(context.Context, []Revision) error) error {
	var consumer jetstream.Consumer
	bind := func(ctx context.Context) (err error) {
		consumer, err = q.js.CreateOrUpdateConsumer(ctx, logStream, jetstream.ConsumerConfig{
			Durable: name, AckPolicy: jetstream.AckExplicitPolicy, AckWait: durableAckWait,
			MaxDeliver: -1, MaxAckPending: readBatch,
		})
		return err
	}
	for bound := false; ctx.Err() == nil; {
		if !bound {
			if err := q.retry(ctx, bind); err != nil {
				break // ctx has ended
			}
			bound = true
		}
		err := q.fetchFor(ctx, name, consumer, fn)
		if err != nil && ctx.Err() == nil {
			q.log.Warn("read for a durable consumer: trying again", "consumer", name, "error", err)
			bound = false
			pause(ctx, idlePoll/4)
		}
	}
	return nil
}

// fetchFor waits a while for messages and gives their revisions to fn. All that were
// received and are not answered yet are kept from being given to another member.
func (q *Queue) fetchFor(ctx context.Context, name string, consumer jetstream.Consumer, fn func(context.Context, []Revision) error) error {
	wait, cancel := context.WithTimeout(ctx, idlePoll)
	defer cancel()
	got, err := consumer.Fetch(durableBatch, jetstream.FetchContext(wait))
	if err != nil {
		return err
	}
	in := &received{more: make(chan struct{}, 1)}
	beat, stop := context.WithCancel(ctx)
	var tending sync.WaitGroup
	defer tending.Wait()
	defer stop()
	tending.Go(func() {
		defer close(in.more)
		for m := range got.Messages() {
			in.add(m)
		}
	})
	tending.Go(func() {
		for pause(beat, durableAckWait/3) {
			q.answer(name, "tell that work is in progress", in.unanswered(), jetstream.Msg.InProgress)
		}
	})
	for range in.more {
		q.take(ctx, name, in.next(), fn)
	}
	if err := got.Error(); err != nil && !errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, nats.ErrTimeout) {
		return err
	}
	return nil
}

// received is what a fetch has brought so far.
type received struct {
	mu   sync.Mutex
	msgs []jetstream.Msg
	now  int           // from here on they wait for their turn; those before are being answered
	more chan struct{} // something waits; closed when nothing comes any more
}

func (r *received) add(m jetstream.Msg) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.msgs = append(r.msgs, m)
	select {
	case r.more <- struct{}{}:
	default:
	}
}

// next gives all that waits. What it gave before has been answered.
func (r *received) next() []jetstream.Msg {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.msgs = r.msgs[r.now:]
	r.now = len(r.msgs)
	return slices.Clone(r.msgs)
}

func (r *received) unanswered() []jetstream.Msg {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.msgs)
}

// take repeats fn for some messages until it succeeds or ctx ends.
func (q *Queue) take(ctx context.Context, name string, batch []jetstream.Msg, fn func(context.Context, []Revision) error) {
	batch, revs := q.decode(name, batch)
	if len(revs) == 0 {
		return
	}
	for wait := 100 * time.Millisecond; ctx.Err() == nil; wait = min(2*wait, 3*time.Second) {
		err := fn(ctx, revs)
		if err == nil {
			q.answer(name, "acknowledge: it comes again", batch, jetstream.Msg.Ack)
			return
		}
		if ctx.Err() == nil {
			q.log.Warn("durable consumer failed: trying again", "consumer", name, "seq", revs[0].Seq, "revisions", len(revs), "wait", wait, "error", err)
		}
		pause(ctx, wait)
	}
	q.answer(name, "give back", batch, jetstream.Msg.Nak)
}

// decode reads the revisions of messages, and gives both without those that cannot be
// read, which are passed over.
func (q *Queue) decode(name string, batch []jetstream.Msg) (readable []jetstream.Msg, revs []Revision) {
	for _, m := range batch {
		meta, err := m.Metadata()
		if err != nil {
			q.log.Error("read delivery", "consumer", name, "error", err)
			continue
		}
		rec, err := entry{seq: meta.Sequence.Stream, body: m.Data()}.record()
		if err != nil {
			q.log.Error("a revision cannot be read and is passed over", "consumer", name, "error", err)
			q.answer(name, "pass over a revision", []jetstream.Msg{m}, jetstream.Msg.Term)
			continue
		}
		readable, revs = append(readable, m), append(revs, Revision{meta.Sequence.Stream, rec})
	}
	return readable, revs
}

// answer answers messages. An answer that gets lost means that they come again.
func (q *Queue) answer(name, what string, batch []jetstream.Msg, say func(jetstream.Msg) error) {
	for _, m := range batch {
		if err := say(m); err != nil && !errors.Is(err, jetstream.ErrMsgAlreadyAckd) {
			q.log.Warn("the broker could not be told", "what", what, "consumer", name, "error", err)
			return // the connection is closed: the others fail, too
		}
	}
}
