package queue

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"github.com/cenkalti/backoff/v7"
	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

// Revision is a document's revision and its place in the log.
type Revision struct {
	Seq    uint64
	Record doc.Record
	Origin Origin // set by Read and FollowBatches
}

const (
	durableAckWait = 10 * time.Second // time without acknowledgement after which revisions are redelivered to another node
	durableBatch   = readBatch / 4    // revisions per fetch
)

// ConsumeDurable calls fn for every revision in the log, old and new, until ctx ends. The broker stores the position of
// the durable consumer called name, which all nodes that use the name share. Revisions arrive in order, in batches
// of those available. After a crash, or when another node takes over, some are redelivered, and an earlier
// revision may then follow a later one. If fn returns an error, it is retried with the same revisions until it
// succeeds, without a time limit.
func (q *Queue) ConsumeDurable(ctx context.Context, name string, fn func(context.Context, []Revision) error) error {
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
		err := q.fetchAndProcess(ctx, name, consumer, fn)
		if err != nil && ctx.Err() == nil {
			q.log.Warn("durable consumer fetch failed; retrying", "consumer", name, "error", err)
			bound = false
			background.Sleep(ctx, idlePoll/4)
		}
	}
	return nil
}

// fetchAndProcess fetches one batch of document revisions from a durable consumer and passes them to fn. name is
// the consumer's name. The fetch waits at most idlePoll. Messages are marked as in progress until they are
// acknowledged, so that the broker does not redeliver them to another node.
func (q *Queue) fetchAndProcess(ctx context.Context, name string, consumer jetstream.Consumer, fn func(context.Context, []Revision) error) error {
	fetchCtx, cancel := context.WithTimeout(ctx, idlePoll)
	defer cancel()
	batch, err := consumer.Fetch(durableBatch, jetstream.FetchContext(fetchCtx))
	if err != nil {
		return err
	}
	buffer := &fetchBuffer{more: make(chan struct{}, 1)}
	heartbeatCtx, stop := context.WithCancel(ctx)
	var wg sync.WaitGroup
	defer wg.Wait()
	defer stop()
	wg.Go(func() {
		defer close(buffer.more)
		for m := range batch.Messages() {
			buffer.add(m)
		}
	})
	wg.Go(func() {
		for background.Sleep(heartbeatCtx, durableAckWait/3) {
			q.sendAcks(name, "mark as in progress", buffer.unacknowledged(), jetstream.Msg.InProgress)
		}
	})
	for range buffer.more {
		q.processBatch(ctx, name, buffer.next(), fn)
	}
	if err := batch.Error(); err != nil && !errors.Is(err, context.DeadlineExceeded) && !errors.Is(err, nats.ErrTimeout) {
		return err
	}
	return nil
}

// fetchBuffer holds the messages that a fetch has delivered and that are not yet acknowledged.
type fetchBuffer struct {
	mu           sync.Mutex
	msgs         []jetstream.Msg
	firstWaiting int           // index of the first waiting message; those before it are being processed
	more         chan struct{} // signals waiting messages; closed when the fetch ends
}

// add appends a fetched message and signals r.more without blocking.
func (r *fetchBuffer) add(m jetstream.Msg) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.msgs = append(r.msgs, m)
	select {
	case r.more <- struct{}{}:
	default:
	}
}

// next returns all waiting messages. The messages that it returned before must have been acknowledged; they are
// dropped.
func (r *fetchBuffer) next() []jetstream.Msg {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.msgs = r.msgs[r.firstWaiting:]
	r.firstWaiting = len(r.msgs)
	return slices.Clone(r.msgs)
}

// unacknowledged returns the messages that are being processed or are waiting.
func (r *fetchBuffer) unacknowledged() []jetstream.Msg {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.msgs)
}

// processBatch passes the revisions in batch to fn, retrying with backoff until fn succeeds, and then acknowledges
// the messages. If ctx ends first, it returns them to the broker. name is the consumer's name, for logging.
func (q *Queue) processBatch(ctx context.Context, name string, batch []jetstream.Msg, fn func(context.Context, []Revision) error) {
	batch, revs := q.decode(name, batch)
	if len(revs) == 0 {
		return
	}
	delays := backoff.ExponentialBackOff{InitialInterval: 100 * time.Millisecond, MaxInterval: 3 * time.Second, Multiplier: 2}
	for ctx.Err() == nil {
		err := fn(ctx, revs)
		if err == nil {
			q.sendAcks(name, "acknowledge; the message will be redelivered", batch, jetstream.Msg.Ack)
			return
		}
		wait := delays.NextBackOff()
		if ctx.Err() == nil {
			q.log.Warn("durable consumer failed; retrying", "consumer", name, "seq", revs[0].Seq, "revisions", len(revs), "wait", wait, "error", err)
		}
		background.Sleep(ctx, wait)
	}
	q.sendAcks(name, "negative acknowledgement", batch, jetstream.Msg.Nak)
}

// decode returns the messages in batch that contain a valid document revision, and those revisions. It logs and
// skips the others. name is the consumer's name, for logging.
func (q *Queue) decode(name string, batch []jetstream.Msg) (readable []jetstream.Msg, revs []Revision) {
	for _, m := range batch {
		meta, err := m.Metadata()
		if err != nil {
			q.log.Error("read delivery", "consumer", name, "error", err)
			continue
		}
		rec, err := entry{seq: meta.Sequence.Stream, body: m.Data()}.record()
		if err != nil {
			q.log.Error("skipping unreadable revision", "consumer", name, "error", err)
			q.sendAcks(name, "skip revision", []jetstream.Msg{m}, jetstream.Msg.Term)
			continue
		}
		readable, revs = append(readable, m), append(revs, Revision{Seq: meta.Sequence.Stream, Record: rec})
	}
	return readable, revs
}

// sendAcks calls ack, such as Ack or Nak, for each message in batch. A failure is logged with the consumer's name
// and the operation; the broker then redelivers the messages.
func (q *Queue) sendAcks(name, operation string, batch []jetstream.Msg, ack func(jetstream.Msg) error) {
	for _, m := range batch {
		if err := ack(m); err != nil && !errors.Is(err, jetstream.ErrMsgAlreadyAckd) {
			q.log.Warn("cannot send acknowledgement to broker", "what", operation, "consumer", name, "error", err)
			return // the connection is closed: the others fail, too
		}
	}
}
