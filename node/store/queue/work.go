package queue

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

// WorkConfig says how to work through queued documents.
type WorkConfig struct {
	Slots       int                                       // jobs at once; 0: 1
	Slot        func(ctx context.Context) (free func())   // waits for a slot, or until ctx ends; nil: there are Slots of them
	Priorities  []doc.Priority                            // most urgent first; nil: doc.Priorities
	AckWait     time.Duration                             // silence after which a job is given to another worker; 0: 5 s
	MaxAttempts int                                       // 0: 5
	Backoff     func(attempt int) time.Duration           // before the attempt after this one; nil: 1 s doubling to 1 min
	Drain       time.Duration                             // for running jobs to end after a stop; 0: 20 s
	OnOutcome   func(job Job, d time.Duration, err error) // after each job, for metrics; nil: none
	Take        func() bool                               // says whether to take another job now, asked before each and once a second; nil: always
	// Models selects the jobs of documents that await a language model. Their attempts are not counted.
	Models bool
}

// Job is one delivery of a document that waits to be read.
type Job struct {
	Record      doc.Record // the document's last revision: queued, or reading after an attempt that broke off
	Sequence    uint64     // of the queued revision
	Attempt     int        // 1 for the first; snoozes and stops do not count
	LastAttempt bool       // after a failure of this one it is time to append the failed state
	Exhausted   bool       // the attempts are used up, the last ones without an answer: do not read, append the failed state
	Rest        func()     // gives the slot to the next job while this one only waits; it stays its own
}

// defaultAckWait is short because heartbeats keep a living worker's job: the job of
// a dead one comes again soon.
const defaultAckWait = 5 * time.Second

// modelAckWait outlasts the election of a consumer's leader, because a job that is delivered twice pays for two requests.
const modelAckWait = 15 * time.Second

// MaxModelSnooze is the longest time for which the handler of a model job may snooze it.
const MaxModelSnooze = time.Hour

// worker is one call of Work.
type worker struct {
	q      *Queue
	cfg    WorkConfig
	handle func(context.Context, Job) error
	wake   chan struct{}
	turn   int

	inbox     string
	delivered chan *nats.Msg // answers to fetches
	asked     int
	searched  map[string]time.Time // by lane: when a search last found no message
	restoring sync.Map             // lanes whose consumer is being created

	jobs    sync.WaitGroup
	mu      sync.Mutex
	running map[doc.ID]bool
}

// Work gives queued documents to handle, Slots at once, until ctx ends. Then it
// takes no more, lets running jobs end within Drain, cancels them with the cause
// ErrStopped, and returns nil when all have returned.
//
// The handler answers nil when the document is settled or was queued again,
// Snooze or Cancel, or an error: then it is called again after a pause. It must be
// harmless to run twice. It appends the revisions of its document itself; a job
// stays its own until it returns, whatever it appends.
func (q *Queue) Work(ctx context.Context, cfg WorkConfig, handle func(context.Context, Job) error) error {
	w := &worker{
		q: q, cfg: cfg.withDefaults(), handle: handle, running: map[doc.ID]bool{},
		searched: map[string]time.Time{},
		wake:     make(chan struct{}, 1), inbox: q.nc.NewInbox(), delivered: make(chan *nats.Msg, 64),
	}
	binding, stopBinding := context.WithTimeout(ctx, 2*q.cfg.Timeout) // one consumer without a leader must not block all lanes
	err := q.retry(binding, w.bind)
	stopBinding()
	if ctx.Err() != nil {
		return nil
	}
	if err != nil {
		q.log.Warn("cannot update the workers' consumers; continuing with their current settings", "error", err)
	}
	sub, err := q.nc.Subscribe(subjectWake, func(*nats.Msg) { w.nudge() })
	if err != nil {
		return fmt.Errorf("work: %w", unavailable(err))
	}
	defer sub.Unsubscribe()
	answers, err := q.nc.ChanSubscribe(w.inbox+".*", w.delivered)
	if err != nil {
		return fmt.Errorf("work: %w", unavailable(err))
	}
	defer answers.Unsubscribe()

	jobCtx, cancel := context.WithCancelCause(context.WithoutCancel(ctx))
	defer cancel(ErrStopped)
	for {
		free := sync.OnceFunc(w.cfg.Slot(ctx))
		m := w.fetch(ctx)
		if m == nil {
			free()
			break // ctx has ended
		}
		w.jobs.Go(func() {
			defer free()
			w.deliver(jobCtx, m, free)
		})
	}
	drained := time.AfterFunc(w.cfg.Drain, func() { cancel(ErrStopped) })
	defer drained.Stop()
	w.jobs.Wait()
	return nil
}

func (c WorkConfig) withDefaults() WorkConfig {
	if c.Slot == nil {
		c.Slot = slots(max(c.Slots, 1))
	}
	if c.Priorities == nil {
		c.Priorities = doc.Priorities
	}
	if c.AckWait <= 0 {
		c.AckWait = defaultAckWait
		if c.Models {
			c.AckWait = modelAckWait
		}
	}
	if c.MaxAttempts <= 0 {
		c.MaxAttempts = 5
	}
	if c.Backoff == nil {
		c.Backoff = func(attempt int) time.Duration {
			d := background.RetryDelay(attempt, time.Second, time.Minute)
			return d + rand.N(d/4)
		}
	}
	if c.Drain <= 0 {
		c.Drain = 20 * time.Second
	}
	if c.OnOutcome == nil {
		c.OnOutcome = func(Job, time.Duration, error) {}
	}
	if c.Take == nil {
		c.Take = func() bool { return true }
	}
	return c
}

// slots gives n slots, one after the other as they become free.
func slots(n int) func(context.Context) (free func()) {
	taken := make(chan struct{}, n)
	return func(ctx context.Context) func() {
		select {
		case taken <- struct{}{}:
			return func() { <-taken }
		case <-ctx.Done():
			return func() {}
		}
	}
}

func workerName(lane string) string { return "worker-" + lane }

func (q *Queue) workerConsumer(lane string, ackWait time.Duration) jetstream.ConsumerConfig {
	maxPending := 10_000
	if isModelLane(lane) {
		maxPending = -1 // snoozed jobs count, and must not block those behind them
	}
	return jetstream.ConsumerConfig{
		Durable: workerName(lane), FilterSubject: subjectDocs + "." + lane + ".*",
		AckPolicy: jetstream.AckExplicitPolicy, AckWait: ackWait,
		MaxDeliver: -1, MaxAckPending: maxPending,
	}
}

// bind makes the consumers, one a lane, or finds them.
func (w *worker) bind(ctx context.Context) error {
	for _, lane := range w.lanesInTurn(1) {
		if _, err := w.q.js.CreateOrUpdateConsumer(ctx, logStream, w.q.workerConsumer(lane, w.cfg.AckWait)); err != nil {
			return fmt.Errorf("create consumer %s: %w", workerName(lane), err)
		}
	}
	return nil
}

// lanesInTurn returns the worker's lanes in the order of its nth fetch.
func (w *worker) lanesInTurn(n int) []string {
	if w.cfg.Models {
		return modelLanes(w.cfg.Priorities, n)
	}
	return inTurn(w.cfg.Priorities, n)
}

func (w *worker) nudge() {
	select {
	case w.wake <- struct{}{}:
	default:
	}
}

// fetch waits for the most urgent message, or gives nil when ctx ends.
func (w *worker) fetch(ctx context.Context) *nats.Msg {
	poll := time.NewTicker(idlePoll)
	defer poll.Stop()
	for ctx.Err() == nil {
		m, err := w.first(ctx)
		if m != nil {
			return m
		}
		if err != nil && ctx.Err() == nil {
			w.q.log.Warn("fetching job failed; retrying", "error", err)
			background.Sleep(ctx, idlePoll)
			continue
		}
		select {
		case <-ctx.Done():
		case <-w.wake:
		case <-poll.C:
		}
	}
	return nil
}

// first asks the consumers in turn and does not wait for a message to come. One that does not
// answer, as the broker's do at their limit of open deliveries, keeps none of the others waiting.
func (w *worker) first(ctx context.Context) (*nats.Msg, error) {
	if !w.cfg.Take() {
		return nil, nil
	}
	w.turn++
	var silent error
	for _, lane := range w.lanesInTurn(w.turn) {
		m, err := w.pull(ctx, lane)
		if m != nil {
			return m, nil
		}
		if errors.Is(err, nats.ErrNoResponders) { // the consumer has no leader, or is gone
			w.restoreConsumer(ctx, lane)
		}
		if err != nil {
			silent = err
		}
	}
	return nil, silent
}

// restoreConsumer creates the consumer of a lane in case it is gone. It runs in the background, at most once at a
// time for each lane, because the broker does not respond while an existing consumer has no leader.
func (w *worker) restoreConsumer(ctx context.Context, lane string) {
	if _, running := w.restoring.LoadOrStore(lane, true); running {
		return
	}
	w.jobs.Go(func() {
		defer w.restoring.Delete(lane)
		ctx, cancel := context.WithTimeout(ctx, w.q.cfg.Timeout)
		defer cancel()
		if _, err := w.q.js.CreateOrUpdateConsumer(ctx, logStream, w.q.workerConsumer(lane, w.cfg.AckWait)); err != nil {
			w.q.log.Debug("cannot create consumer; the next fetch retries", "consumer", workerName(lane), "error", err)
		}
		background.Sleep(ctx, idlePoll) // each attempt is a change in the brokers' meta group
	})
}

// fetchWait is how long a consumer may take to say whether it has something.
const fetchWait = 2 * time.Second

// The broker answers pullByCount from the consumer's count of waiting messages alone. In nats-server 2.15.3 that count
// is too low if a message was deleted while the consumer changed its leader. pullBySearch makes the consumer search
// the log, but takes 20 ms in an empty lane, so each lane is searched only once in searchPeriod.
const (
	pullByCount  = `{"batch":1,"no_wait":true}`
	pullBySearch = `{"batch":1,"no_wait":true,"expires":20000000}`
	searchPeriod = 10 * time.Second
)

// pull asks one consumer for a message, and gives nil when it has none. All answers
// come to one inbox, so that a message that comes too late for its question is the
// answer to the next one, and no delivery counts as an attempt that was none.
func (w *worker) pull(ctx context.Context, lane string) (*nats.Msg, error) {
	w.asked++
	reply := fmt.Sprint(w.inbox, ".", w.asked)
	subject := "$JS.API.CONSUMER.MSG.NEXT." + logStream + "." + workerName(lane)
	request := pullByCount
	if time.Since(w.searched[lane]) >= searchPeriod {
		request = pullBySearch
	}
	if err := w.q.nc.PublishRequest(subject, reply, []byte(request)); err != nil {
		return nil, err
	}
	late := time.NewTimer(fetchWait)
	defer late.Stop()
	for {
		select {
		case m := <-w.delivered:
			switch status := m.Header.Get("Status"); {
			case status == "" && m.Reply != "":
				return m, nil
			case m.Subject != reply, status == "100": // of an earlier question; a sign of life
			case status == "503":
				return nil, nats.ErrNoResponders
			case status == "404", status == "408":
				if request == pullBySearch {
					w.searched[lane] = time.Now()
				}
				return nil, nil
			default:
				return nil, fmt.Errorf("fetch from %s: %s %s", workerName(lane), status, m.Header.Get("Description"))
			}
		case <-late.C:
			return nil, fmt.Errorf("fetch from %s: no response", workerName(lane))
		case <-ctx.Done():
			return nil, nil
		}
	}
}
