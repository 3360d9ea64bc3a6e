// Package connect contains what all connections to external systems have in common. It guarantees that every node
// has the status of every connection within a few seconds of any node observing it.
package connect

import (
	"cmp"
	"context"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	statusPollInterval = 2 * time.Second
	peerTimeout        = time.Second // for a status request to another node
	maxPeerResponse    = 4 << 20     // bytes
)

// Path is the cluster-internal route on which a node serves the status of its connections.
const Path = "/connections"

// StatusFunc returns the status of the connections of one kind as seen from this node. It must enforce its own
// timeout.
type StatusFunc func(ctx context.Context) []doc.Connection

// Members lists and queries the other nodes of the cluster.
type Members interface {
	// Up returns the IDs of the other nodes that are reachable.
	Up() []string
	// Get requests path from the node id and decodes the JSON response, of at most limit bytes, into the last
	// argument.
	Get(ctx context.Context, id, path string, limit int64, into any) error
}

// Monitor aggregates the status of all connections across the cluster. Some errors are visible to only one node,
// such as the node that runs a leader task or owns a folder, so each node polls both its own connections and the
// other nodes.
type Monitor struct {
	members Members
	sources []StatusFunc
	pollers *background.Group

	mu     sync.Mutex
	own    [][]doc.Connection          // statuses that this node observed, in the order of sources
	others map[string][]doc.Connection // statuses that the other nodes reported, by node ID
	// since holds each connection's current state and when it began, by connection ID.
	since map[string]stateSince
}

// stateSince is the state of a connection and the time at which it entered that state.
type stateSince struct {
	state doc.ConnectionState
	from  time.Time
}

// NewMonitor returns a Monitor for the given status sources. It has no data until Start is called.
func NewMonitor(members Members, sources ...StatusFunc) *Monitor {
	return &Monitor{members: members, sources: sources, pollers: background.New(), own: make([][]doc.Connection, len(sources)), since: map[string]stateSince{}}
}

// Start polls the status sources and the other nodes in the background until Stop. A slow source does not delay
// the others.
func (b *Monitor) Start() {
	for i, source := range b.sources {
		b.pollers.Every(statusPollInterval, func(ctx context.Context) {
			status := source(ctx)
			if ctx.Err() == nil {
				b.applyUpdate(func() { b.own[i] = status })
			}
		})
	}
	b.pollers.Every(statusPollInterval, b.pollPeers)
}

// Stop stops polling and waits for the pollers to exit.
func (b *Monitor) Stop() { b.pollers.Stop() }

// pollPeers fetches the connection status from all other live nodes. Nodes that do not respond are left out.
func (b *Monitor) pollPeers(ctx context.Context) {
	var wg sync.WaitGroup
	var mu sync.Mutex
	byNode := map[string][]doc.Connection{}
	for _, id := range b.members.Up() {
		wg.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, peerTimeout)
			defer cancel()
			var status []doc.Connection
			if b.members.Get(ctx, id, Path, maxPeerResponse, &status) == nil {
				mu.Lock()
				byNode[id] = status
				mu.Unlock()
			}
		})
	}
	wg.Wait()
	if ctx.Err() == nil {
		b.applyUpdate(func() { b.others = byNode })
	}
}

// applyUpdate calls update, which stores newly polled connection statuses in the monitor, while holding the
// monitor's lock. It then records the time of any resulting change in a connection's state.
func (b *Monitor) applyUpdate(update func()) {
	b.mu.Lock()
	defer b.mu.Unlock()
	update()
	since := map[string]stateSince{}
	for _, c := range b.mergeReports() {
		s := b.since[c.ID()]
		if s.state != c.State {
			s = stateSince{c.State, time.Now().UTC().Truncate(time.Second)}
		}
		if c.Since != nil && c.Since.Before(s.from) { // the earliest observation wins
			s.from = *c.Since
		}
		since[c.ID()] = s
	}
	b.since = since
}

// mergeReports combines the connection statuses from all nodes into one sorted list, with one entry for each
// connection. If nodes disagree about a connection, the worst state wins. The entry has the earliest time that any
// node reported for that state. The caller must hold b.mu.
func (b *Monitor) mergeReports() []doc.Connection {
	worst := map[string]doc.Connection{}
	add := func(list []doc.Connection) {
		for _, c := range list {
			known, ok := worst[c.ID()]
			switch {
			case !ok || stateSeverity(c.State) > stateSeverity(known.State):
				worst[c.ID()] = c
			case c.State == known.State && c.Since != nil && (known.Since == nil || c.Since.Before(*known.Since)):
				known.Since = c.Since
				worst[c.ID()] = known
			}
		}
	}
	for _, list := range b.own {
		add(list)
	}
	for _, list := range b.others {
		add(list)
	}
	out := make([]doc.Connection, 0, len(worst))
	for _, c := range worst {
		out = append(out, c)
	}
	slices.SortFunc(out, func(a, b doc.Connection) int {
		return cmp.Or(cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Name, b.Name), cmp.Compare(a.Member, b.Member))
	})
	return out
}

// stateSeverity returns a rank for a connection state: the higher the rank, the worse the state. When nodes report
// different states, the highest rank wins. "Starting" ranks lowest, because a node that has just started has no
// information yet.
func stateSeverity(s doc.ConnectionState) int {
	return slices.Index([]doc.ConnectionState{doc.ConnectionStarting, doc.ConnectionOK, doc.ConnectionPaused, doc.ConnectionOff, doc.ConnectionTrouble}, s)
}

// All returns the status of all connections in the cluster. Every node returns the same, apart from a lag of a few
// seconds.
func (b *Monitor) All() []doc.Connection {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.annotate(b.mergeReports())
}

// Local returns the status of the connections as this node itself observes them, for serving to other nodes.
func (b *Monitor) Local() []doc.Connection {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.annotate(slices.Concat(b.own...))
}

// annotate sets the Since time and the summary Text of each connection in list, and returns list.
func (b *Monitor) annotate(list []doc.Connection) []doc.Connection {
	for i := range list {
		c := &list[i]
		if s := b.since[c.ID()]; s.state == c.State {
			c.Since = &s.from
		}
		c.Text = c.String()
	}
	return list
}

// Gauges returns two metrics for the connections to external systems. The outer key is the metric's name, and the
// inner key is a connection's kind and name. "up" is 0 if the connection is broken and 1 otherwise. "waiting" is
// the number of items that wait on the connection.
func (b *Monitor) Gauges() map[string]map[[2]string]float64 {
	up, waiting := map[[2]string]float64{}, map[[2]string]float64{}
	for _, c := range b.All() {
		key := [2]string{c.Kind, c.Name}
		if _, other := up[key]; !other { // another node may watch a folder with the same name
			up[key] = 1
		}
		if c.IsFailing() {
			up[key] = 0
		}
		if c.Waits != nil {
			waiting[key] = float64(c.Waits.Count)
		}
	}
	return map[string]map[[2]string]float64{"up": up, "waiting": waiting}
}
