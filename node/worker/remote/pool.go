// Package remote leases documents to remote workers, which only run OCR and text extraction. Workers are not members
// of the cluster, store neither the log nor originals, and may join and leave at any time.
//
// The package guarantees that a document is leased to one worker at a time, that a document whose worker died or
// left is soon processed elsewhere, that late results are ignored, and that files are served only to holders of a
// worker key.
package remote

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/worker"
)

const (
	pollTimeout      = 20 * time.Second // how long a worker's poll waits for a document
	startTimeout     = 5 * time.Second  // for a worker to fetch the file it was assigned
	heartbeatTimeout = 10 * time.Second // without a heartbeat, after which a worker is considered lost
	maxPollGap       = 3 * time.Second  // maximum gap between two polls of a live worker
)

// Pool tracks the remote workers that poll this node and leases documents to them. It is safe for concurrent use.
type Pool struct {
	cfg Config

	mu       sync.Mutex
	wake     chan struct{} // closed and replaced when a worker polls or a reservation ends
	idle     []*idleWorker // longest waiting first
	reserved int           // slots reserved for documents about to be leased
	leases   map[string]*lease
	seen     map[string]workerStatus // by worker name
}

// idleWorker is a pending poll by a worker that is waiting for a document.
type idleWorker struct {
	name string
	got  chan *lease // buffered, capacity 1
}

// workerStatus is a worker's description and the time it was last seen.
type workerStatus struct {
	doc.WorkerMachine
	at time.Time
}

// lease is the assignment of one document to a worker.
type lease struct {
	id, worker  string
	request     worker.PagesRequest
	unstored    worker.OpenFunc  // opens the file if it is in no store; else nil
	answer      chan leaseResult // capacity 1; only the first result counts
	lastContact time.Time        // last contact; guarded by Pool.mu
	began       bool             // the worker has made contact; guarded by Pool.mu
}

// leaseResult is the outcome of a lease: the pages read, or an error.
type leaseResult struct {
	read doc.Reading
	err  error
}

var (
	errNoWorker   = doc.Errorf(doc.Unavailable, "no worker has started to read the document")
	errWorkerLost = errors.New("the worker that was reading the document stopped responding")
)

// New returns an empty Pool. Workers can connect once Serve has been called.
func New(c Config) *Pool {
	return &Pool{cfg: c, wake: make(chan struct{}), leases: map[string]*lease{}, seen: map[string]workerStatus{}}
}

// wakeWaiters wakes all goroutines that wait for a worker. The caller must hold p.mu.
func (p *Pool) wakeWaiters() {
	close(p.wake)
	p.wake = make(chan struct{})
}

// ReserveWorker blocks until a worker is idle or ctx ends, and reserves that worker. The returned function releases the
// reservation.
func (p *Pool) ReserveWorker(ctx context.Context) (release func()) {
	for {
		p.mu.Lock()
		wake := p.wake
		if len(p.idle) > p.reserved {
			p.reserved++
			p.mu.Unlock()
			return func() {
				p.mu.Lock()
				defer p.mu.Unlock()
				p.reserved--
				p.wakeWaiters()
			}
		}
		p.mu.Unlock()
		select {
		case <-wake:
		case <-ctx.Done():
			return func() {}
		}
	}
}

// Read has an idle remote worker read the pages of the document in req, and returns the page text. It calls
// onStart once the document is leased to a worker. It fails if no worker starts or the worker stops responding. It
// implements worker.RemoteWorkers.
func (p *Pool) Read(ctx context.Context, req worker.PagesRequest, onStart func(worker string)) (doc.Reading, error) {
	l, err := p.assignLease(ctx, req)
	if err != nil {
		return doc.Reading{}, err
	}
	onStart(l.worker)
	return p.awaitResult(ctx, l)
}

// ReadUnstored is like Read for a file that is in no store, but does not wait for an idle worker. It ignores
// reservations, because the log's consumer holds one even while the log is empty. It implements worker.RemoteWorkers.
func (p *Pool) ReadUnstored(ctx context.Context, digest string, open worker.OpenFunc) (doc.Reading, error) {
	p.mu.Lock()
	l := p.leaseToIdleWorker(worker.PagesRequest{SHA256: digest}, open)
	p.mu.Unlock()
	if l == nil {
		return doc.Reading{}, errNoWorker
	}
	return p.awaitResult(ctx, l)
}

// leaseToIdleWorker leases a file to the worker that has waited longest, or returns nil. The caller must hold p.mu.
func (p *Pool) leaseToIdleWorker(req worker.PagesRequest, unstored worker.OpenFunc) *lease {
	if len(p.idle) == 0 {
		return nil
	}
	assignee := p.idle[0]
	p.idle = slices.Delete(p.idle, 0, 1)
	l := &lease{id: strings.ToLower(rand.Text()), worker: assignee.name, request: req, unstored: unstored, answer: make(chan leaseResult, 1), lastContact: time.Now()}
	p.leases[l.id] = l
	assignee.got <- l
	return l
}

// awaitResult waits until the worker has delivered its result or is lost, and ends the lease.
func (p *Pool) awaitResult(ctx context.Context, l *lease) (doc.Reading, error) {
	defer p.removeLease(l)
	ticker := time.NewTicker(time.Second)
	defer ticker.Stop()
	for {
		select {
		case a := <-l.answer:
			return a.read, a.err
		case <-ctx.Done():
			return doc.Reading{}, context.Cause(ctx)
		case <-ticker.C:
			if err := p.checkLiveness(l); err != nil {
				return doc.Reading{}, err
			}
		}
	}
}

// assignLease leases a document to the worker that has waited longest. It returns errNoWorker if no worker polls
// within maxPollGap.
func (p *Pool) assignLease(ctx context.Context, req worker.PagesRequest) (*lease, error) {
	timeout := time.NewTimer(maxPollGap)
	defer timeout.Stop()
	for {
		p.mu.Lock()
		wake := p.wake
		l := p.leaseToIdleWorker(req, nil)
		p.mu.Unlock()
		if l != nil {
			return l, nil
		}
		select {
		case <-wake:
		case <-timeout.C:
			return nil, errNoWorker
		case <-ctx.Done():
			return nil, context.Cause(ctx)
		}
	}
}

// removeLease ends a lease, so that later requests for it fail.
func (p *Pool) removeLease(l *lease) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.leases, l.id)
}

// checkLiveness returns an error if the worker did not start on the lease in time or has stopped sending
// heartbeats.
func (p *Pool) checkLiveness(l *lease) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	switch quiet := time.Since(l.lastContact); {
	case !l.began && quiet > startTimeout:
		return errNoWorker
	case l.began && quiet > heartbeatTimeout:
		return fmt.Errorf("%w: %s", errWorkerLost, l.worker)
	}
	return nil
}

// awaitLease registers the worker as idle and blocks until it is assigned a document. It returns nil if
// pollTimeout passes or ctx ends first.
func (p *Pool) awaitLease(ctx context.Context, poll pollRequest) *lease {
	machine := poll.WorkerMachine
	a := &idleWorker{name: machine.Name, got: make(chan *lease, 1)}
	p.mu.Lock()
	p.markSeen(machine)
	p.idle = append(p.idle, a)
	p.wakeWaiters()
	p.mu.Unlock()
	wait := time.NewTimer(pollTimeout)
	defer wait.Stop()
	select {
	case l := <-a.got:
		return l
	case <-ctx.Done():
	case <-wait.C:
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.markSeen(machine)
	p.idle = slices.DeleteFunc(p.idle, func(x *idleWorker) bool { return x == a })
	select {
	case l := <-a.got: // assigned just as the wait ended
		if ctx.Err() == nil {
			return l
		}
		l.answer <- leaseResult{err: errNoWorker} // the worker has disconnected
	default:
	}
	return nil
}

// markSeen records contact with a worker and removes workers not seen recently. The caller must hold p.mu.
func (p *Pool) markSeen(machine doc.WorkerMachine) {
	now := time.Now()
	for name, s := range p.seen {
		if now.Sub(s.at) > pollTimeout+maxPollGap {
			delete(p.seen, name)
		}
	}
	p.seen[machine.Name] = workerStatus{machine, now}
}

// renewLease records a sign of life for the lease id and returns the lease. It returns a NotFound error if the
// lease has ended.
func (p *Pool) renewLease(id string) (*lease, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	l, ok := p.leases[id]
	if !ok {
		return nil, doc.Errorf(doc.NotFound, "the lease has ended: the document was reassigned")
	}
	l.lastContact, l.began = time.Now(), true
	return l, nil
}

// deliverResult passes the result of the lease to the waiting Read. Only the first result counts.
func (l *lease) deliverResult(result leaseResult) {
	select {
	case l.answer <- result:
	default:
	}
}

// Workers returns the currently connected workers, sorted by name.
func (p *Pool) Workers() []doc.WorkerMachine {
	p.mu.Lock()
	defer p.mu.Unlock()
	busy, connected := map[string]int{}, map[string]bool{}
	for _, l := range p.leases {
		busy[l.worker]++
		connected[l.worker] = true
	}
	for _, a := range p.idle {
		connected[a.name] = true
	}
	out := []doc.WorkerMachine{}
	for name, s := range p.seen {
		if connected[name] || time.Since(s.at) < maxPollGap {
			s.Busy = busy[name]
			out = append(out, s.WorkerMachine)
		}
	}
	slices.SortFunc(out, func(a, b doc.WorkerMachine) int { return cmp.Compare(a.Name, b.Name) })
	return out
}
