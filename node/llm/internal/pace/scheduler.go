package pace

import (
	"cmp"
	"slices"
	"sync"
	"time"
)

// Report lists all requests of one node to one model.
type Report struct {
	Node     string    `json:"node"`
	Model    Model     `json:"model"`
	Tickets  []Ticket  `json:"tickets,omitempty"`
	Outcomes []Outcome `json:"outcomes,omitempty"` // since the last report
	Learned  Learned   `json:"learned"`            // from the last reply, for a new leader
}

// Ticket is a request that waits for a permit, or has one.
type Ticket struct {
	ID      uint64    `json:"id"`
	Rank    int       `json:"rank"` // 0 for the highest priority
	Since   time.Time `json:"since"`
	Tokens  int       `json:"tokens"` // an estimate
	Running bool      `json:"running,omitempty"`
}

// Reply is the answer to a Report.
type Reply struct {
	Granted []uint64 `json:"granted,omitempty"` // the node's tickets that may start
	Running int      `json:"running"`           // on all nodes
	Learned Learned  `json:"learned"`
}

const (
	leaseTime   = 5 * time.Second // the permits of a node that is silent for this long are given to others
	activeTime  = time.Second     // only a node that has reported within this time gets permits
	burstCredit = 2 * waitingPeriod
	// takeoverTime is how long a new leader grants nothing, so that all nodes can report their running requests.
	takeoverTime = runningPeriod + 2*waitingPeriod
)

// schedulers holds one scheduler for each model. The zero value is ready for use.
type schedulers struct {
	mu      sync.Mutex
	byModel map[string]*scheduler
}

// update applies a report. The scheduler uses the limits divided by shares.
func (all *schedulers) update(r Report, shares int) Reply {
	all.mu.Lock()
	defer all.mu.Unlock()
	now := time.Now()
	r.Model = r.Model.share(shares)
	s := all.byModel[r.Model.Key]
	if s == nil || r.Learned.Window > 0 && now.Sub(s.lastReport) > leaseTime && r.Learned != s.window.Learned.times(shares) {
		s = &scheduler{nodes: map[string]*nodeTickets{}, window: newWindow(r.Model, r.Learned.per(shares))}
		if r.Learned.Window > 0 {
			s.pausedUntil = now.Add(takeoverTime)
		}
		if all.byModel == nil {
			all.byModel = map[string]*scheduler{}
		}
		all.byModel[r.Model.Key] = s
	}
	reply := s.update(r, now)
	reply.Learned = reply.Learned.times(shares)
	return reply
}

// scheduler grants the permits for one model.
type scheduler struct {
	nodes      map[string]*nodeTickets
	window     window
	lastReport time.Time
	// No permit is granted before any of these times.
	pausedUntil, nextRequest, nextTokens time.Time
}

type nodeTickets struct {
	seen    time.Time
	tickets []Ticket
}

func (s *scheduler) update(r Report, now time.Time) Reply {
	s.lastReport = now
	before, limits := s.window.model.Limits, r.Model.Limits
	s.nextRequest = rescale(s.nextRequest, now, before.RequestsPerMinute, limits.RequestsPerMinute)
	s.nextTokens = rescale(s.nextTokens, now, before.TokensPerMinute, limits.TokensPerMinute)
	s.window.configure(r.Model)
	s.replaceTickets(r, now)
	running, waiting := s.survey(now)
	earliest := now.Add(-burstCredit) // permits are granted only when a report arrives
	s.nextRequest, s.nextTokens = latest(s.nextRequest, earliest), latest(s.nextTokens, earliest)
	for _, o := range r.Outcomes {
		s.pausedUntil = latest(s.pausedUntil, now.Add(s.window.adapt(o, running, now)))
		if used := o.TokensIn + o.TokensOut; used > 0 || o.Result == Throttled || o.Result == NotSent {
			s.nextTokens = s.nextTokens.Add(timeFor(used-o.Estimate, r.Model.Limits.TokensPerMinute))
		}
	}
	for _, t := range waiting {
		if running >= int(s.window.Window) || now.Before(latest(s.pausedUntil, latest(s.nextRequest, s.nextTokens))) {
			break
		}
		t.Running = true
		running++
		s.nextRequest = s.nextRequest.Add(max(timeFor(1, r.Model.Limits.RequestsPerMinute), s.window.spacing()))
		s.nextTokens = s.nextTokens.Add(timeFor(t.Tokens, r.Model.Limits.TokensPerMinute))
	}
	reply := Reply{Running: running, Learned: s.window.Learned}
	for _, t := range s.nodes[r.Node].tickets {
		if t.Running {
			reply.Granted = append(reply.Granted, t.ID)
		}
	}
	return reply
}

// replaceTickets stores the tickets of a report. A permit stays granted although the node has not received it yet.
func (s *scheduler) replaceTickets(r Report, now time.Time) {
	granted := map[uint64]bool{}
	if earlier := s.nodes[r.Node]; earlier != nil {
		for _, t := range earlier.tickets {
			granted[t.ID] = t.Running
		}
	}
	tickets := slices.Clone(r.Tickets)
	for i, t := range tickets {
		tickets[i].Running = t.Running || granted[t.ID]
	}
	s.nodes[r.Node] = &nodeTickets{now, tickets}
}

// survey ends the expired leases. It returns the number of running requests, and the waiting ones in their order.
func (s *scheduler) survey(now time.Time) (running int, waiting []*Ticket) {
	for id, node := range s.nodes {
		if now.Sub(node.seen) > leaseTime {
			delete(s.nodes, id)
			continue
		}
		for i, t := range node.tickets {
			if t.Running {
				running++
			} else if now.Sub(node.seen) <= activeTime {
				waiting = append(waiting, &node.tickets[i])
			}
		}
	}
	slices.SortFunc(waiting, func(a, b *Ticket) int {
		return cmp.Or(cmp.Compare(a.Rank, b.Rank), a.Since.Compare(b.Since), cmp.Compare(a.ID, b.ID))
	})
	return running, waiting
}

// timeFor returns the time that n units take at the given rate, or 0 if there is no limit.
func timeFor(n, perMinute int) time.Duration {
	if perMinute <= 0 {
		return 0
	}
	return time.Minute * time.Duration(n) / time.Duration(perMinute)
}

// rescale returns the end of a wait after its rate limit has changed. A limit of 0 is none.
func rescale(end, now time.Time, before, after int) time.Time {
	switch {
	case before == after || !end.After(now):
		return end
	case after == 0:
		return now
	}
	return now.Add(end.Sub(now) / time.Duration(after) * time.Duration(before))
}

func latest(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
