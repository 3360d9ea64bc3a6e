// Package pace decides when a request may be sent to a language model. It enforces each model's rate limits for the
// whole cluster, adapts to the model's responses, and serves waiting requests in order of priority.
//
// A node reports all its waiting and running requests to the leader, whose reply names the requests that may run. A
// report replaces the node's previous one, so a lost message or a new leader needs no recovery, and nothing is
// written to disk. A node that cannot reach the leader uses its own share of the limits.
package pace

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// Path is the route on which the leader receives a Report. It must stay the same across versions.
const Path = "/llm/permits"

const (
	waitingPeriod = 100 * time.Millisecond // between reports while a request waits
	runningPeriod = time.Second            // between reports that only renew permits
	reportTimeout = 2 * time.Second
	maxReplyBytes = 1 << 20
)

// Cluster connects a Pacer to the leader.
type Cluster interface {
	Self() string   // the ID of this node
	Leader() string // the ID of the leader, or "" if there is none
	Size() int      // the number of nodes that may send requests
	// Post sends body as JSON to the node id and decodes a response of at most limit bytes.
	Post(ctx context.Context, id, path string, body any, limit int64, result any) error
}

// Caller describes on whose behalf requests are sent. The zero value stands for a user or a program that waits.
type Caller struct {
	Priority doc.Priority // empty: the highest
	Since    time.Time    // orders the requests of one priority; zero: the time of the request
	// IsQueued means that the caller repeats a request later, so it is not sent to a model that is down.
	IsQueued bool
	// WasThrottled means that the caller has already waited for the provider's rate limit, and IsLastAttempt that it
	// gives up after another failure. Both allow a request to be divided.
	WasThrottled, IsLastAttempt bool
	OnPermit                    func() // if not nil, is called for each permit
	// Withdrawn, if not nil, is closed to cancel the requests that have no permit yet.
	Withdrawn <-chan struct{}
}

// HasWithdrawn reports whether the caller no longer wants its requests sent.
func (c Caller) HasWithdrawn() bool {
	select {
	case <-c.Withdrawn:
		return true
	default:
		return false
	}
}

type callerKey struct{}

// WithCaller returns a context whose requests are sent on behalf of c.
func WithCaller(ctx context.Context, c Caller) context.Context {
	return context.WithValue(ctx, callerKey{}, c)
}

// CallerOf returns the Caller of ctx.
func CallerOf(ctx context.Context) Caller {
	c, _ := ctx.Value(callerKey{}).(Caller)
	return c
}

// Model identifies a model and holds its settings.
type Model struct {
	Key    string         `json:"key"`
	Limits doc.RateLimits `json:"limits"`
	LAN    bool           `json:"lan,omitempty"`
}

// share returns m with the limits for one of n nodes.
func (m Model) share(n int) Model {
	for _, limit := range []*int{&m.Limits.Concurrent, &m.Limits.RequestsPerMinute, &m.Limits.TokensPerMinute} {
		if *limit > 0 {
			*limit = max(1, *limit/max(1, n))
		}
	}
	return m
}

// Pacer hands out permits for requests. It is safe for concurrent use.
type Pacer struct {
	cluster Cluster // nil: there is only this process
	leading schedulers
	alone   schedulers // used while the leader is unreachable

	mu        sync.Mutex
	lastID    uint64
	models    map[string]*modelRequests
	reporters sync.WaitGroup // one for each model with requests; each ends with the model's last request
}

// New returns a Pacer. cluster is nil for a process that is not a node.
func New(cluster Cluster) *Pacer {
	// A restarted node must not reuse the IDs that the leader still knows.
	return &Pacer{cluster: cluster, models: map[string]*modelRequests{}, lastID: uint64(time.Now().UnixMicro())}
}

// modelRequests holds this node's requests to one model. It is guarded by Pacer.mu.
type modelRequests struct {
	model     Model
	permits   map[uint64]*Permit
	outcomes  []Outcome // not reported yet
	learned   Learned
	reporting bool
	changed   chan struct{}
}

// Permit allows one attempt at a request.
type Permit struct {
	pacer    *Pacer
	requests *modelRequests
	ticket   Ticket
	granted  chan struct{}
	began    time.Time
	// Concurrent is the number of the model's requests that were running when the permit was granted, including this one.
	Concurrent int
}

// Acquire waits until a request of about the given number of tokens may be sent to m. The caller must call Release on
// the permit. Acquire fails only if ctx ends or the request is withdrawn.
func (p *Pacer) Acquire(ctx context.Context, m Model, tokens int) (*Permit, error) {
	caller := CallerOf(ctx)
	if caller.Since.IsZero() {
		caller.Since = time.Now()
	}
	p.mu.Lock()
	requests := p.models[m.Key]
	if requests == nil {
		requests = &modelRequests{permits: map[uint64]*Permit{}, changed: make(chan struct{}, 1)}
		p.models[m.Key] = requests
	}
	p.lastID++
	ticket := Ticket{ID: p.lastID, Rank: max(0, slices.Index(doc.Priorities, caller.Priority)), Since: caller.Since, Tokens: tokens}
	permit := &Permit{pacer: p, requests: requests, ticket: ticket, granted: make(chan struct{})}
	requests.model, requests.permits[ticket.ID] = m, permit
	p.triggerReport(requests)
	p.mu.Unlock()
	select {
	case <-permit.granted:
	case <-caller.Withdrawn:
		permit.Release(Outcome{})
		return nil, context.Canceled
	case <-ctx.Done():
		permit.Release(Outcome{})
		return nil, ctx.Err()
	}
	if caller.OnPermit != nil {
		caller.OnPermit()
	}
	return permit, nil
}

// Configure applies the settings in m to the requests that are already waiting.
func (p *Pacer) Configure(m Model) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if requests := p.models[m.Key]; requests != nil {
		requests.model = m
	}
}

// Release ends the permit. The caller sets the Result, Pause and tokens of o.
func (p *Permit) Release(o Outcome) {
	p.pacer.mu.Lock()
	defer p.pacer.mu.Unlock()
	delete(p.requests.permits, p.ticket.ID)
	if p.ticket.Running {
		o.Took, o.Estimate, o.Concurrent = time.Since(p.began), p.ticket.Tokens, p.Concurrent
		p.requests.outcomes = append(p.requests.outcomes, o)
	}
	p.pacer.triggerReport(p.requests)
}

// triggerReport has a change of requests reported at once. The caller holds p.mu.
func (p *Pacer) triggerReport(requests *modelRequests) {
	if !requests.reporting {
		requests.reporting = true
		p.reporters.Go(func() { p.reportUntilIdle(requests) })
		return
	}
	select {
	case requests.changed <- struct{}{}:
	default:
	}
}

// reportUntilIdle reports the requests to a model until the last one has ended.
func (p *Pacer) reportUntilIdle(requests *modelRequests) {
	for {
		report := p.nextReport(requests)
		period, isIdle := p.applyReply(requests, p.send(report), len(report.Tickets) == 0)
		if isIdle {
			return
		}
		timer := time.NewTimer(period)
		select {
		case <-requests.changed:
		case <-timer.C:
		}
		timer.Stop()
	}
}

func (p *Pacer) nextReport(requests *modelRequests) Report {
	p.mu.Lock()
	defer p.mu.Unlock()
	report := Report{Model: requests.model, Outcomes: requests.outcomes, Learned: requests.learned}
	requests.outcomes = nil
	for _, permit := range requests.permits {
		report.Tickets = append(report.Tickets, permit.ticket)
	}
	return report
}

// send returns the leader's reply to report, or this node's own if there is no leader that grants permits.
func (p *Pacer) send(report Report) Reply {
	if p.cluster == nil {
		return p.Answer(report)
	}
	report.Node = p.cluster.Self()
	leader := p.cluster.Leader()
	if leader == report.Node {
		return p.Answer(report)
	}
	if leader != "" {
		ctx, cancel := context.WithTimeout(context.Background(), reportTimeout)
		defer cancel()
		var reply Reply
		if err := p.cluster.Post(ctx, leader, Path, report, maxReplyBytes, &reply); err == nil {
			return reply
		}
	}
	return p.alone.update(report, p.cluster.Size())
}

// Answer returns the leader's reply to the report of a node.
func (p *Pacer) Answer(report Report) Reply { return p.leading.update(report, 1) }

// applyReply starts the granted requests. It returns the time until the next report, or true if none is needed.
func (p *Pacer) applyReply(requests *modelRequests, reply Reply, wasEmpty bool) (period time.Duration, isIdle bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	requests.learned = reply.Learned
	for _, id := range reply.Granted {
		if permit := requests.permits[id]; permit != nil && !permit.ticket.Running {
			permit.ticket.Running, permit.began, permit.Concurrent = true, time.Now(), reply.Running
			close(permit.granted)
		}
	}
	if wasEmpty && len(requests.permits) == 0 && len(requests.outcomes) == 0 {
		requests.reporting = false
		return 0, true
	}
	for _, permit := range requests.permits {
		if !permit.ticket.Running {
			return waitingPeriod, false
		}
	}
	return runningPeriod, false
}
