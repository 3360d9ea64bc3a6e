package membership

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/store/blob/copies"
)

const (
	pollPeriod     = time.Second            // interval between status polls of each node
	pollTimeout    = 900 * time.Millisecond // for one status request
	livenessWindow = 3 * time.Second        // how long a node counts as up after a response
	maxVitals      = 1 << 20                // bytes
)

const vitalsPath = "/vitals"

// vitals is the status that a node reports to other nodes.
type vitals struct {
	Ready bool `json:"ready"`
	// Missing lists what keeps the node from being ready.
	Missing []string `json:"missing"`
	Behind  string   `json:"behind,omitempty"` // describes the lag of the broker's replicas, if any
	Version string   `json:"version"`
	// IsCurrent is true if the node's last check of reads succeeded.
	IsCurrent bool `json:"current,omitempty"`
	// Workers is the number of documents that the node can process at once.
	Workers int `json:"workers"`
	// Busy is the number of workers in use.
	Busy     int      `json:"busy"`
	Reading  []doc.ID `json:"reading"` // documents being processed
	DiskUsed int64    `json:"disk_used"`
	DiskFree int64    `json:"disk_free"`
	// Unstored counts the node's unstored files. It is nil if the node cannot read other nodes' unstored files.
	Unstored *int `json:"unstored,omitempty"`
	// CertUntil is when the node's certificate expires.
	CertUntil time.Time `json:"cert_until"`
	// IndexSeq is the sequence number of the last log message that the node has applied.
	IndexSeq uint64 `json:"index_seq"`
	// Copies is the status of the node's file replication.
	Copies   doc.CopiesView           `json:"copies"`
	Extent   copies.ReplicationStatus `json:"extent"` // file replication progress
	LogWorks bool                     `json:"log_works"`
	LogRoom  uint64                   `json:"log_room"`       // bytes available to the log on the node's disk; 0: unknown
	Goal     string                   `json:"goal,omitempty"` // the membership change in progress; set by the leader
	// Steps lists the steps towards Goal.
	Steps []doc.ClusterStep `json:"steps,omitempty"`
	// Now is the time on the node's clock, used to measure clock skew.
	Now time.Time `json:"now"`
	// Machines lists the remote workers that fetch documents from this node.
	Machines []doc.WorkerMachine `json:"machines,omitempty"`
	// Facts holds what the health checks need to know about the node.
	Facts health.NodeFacts `json:"facts,omitzero"`
}

// peerStatus is the latest status response of another node.
type peerStatus struct {
	vitals
	// at is when the response was received.
	at   time.Time
	skew time.Duration // offset of the node's clock from the local clock
}

// peerStatusCache holds the latest status of each other node.
type peerStatusCache struct {
	mu     sync.Mutex
	last   map[string]peerStatus // by node ID
	polled bool                  // every node has been polled at least once
}

func newPeerStatusCache() *peerStatusCache { return &peerStatusCache{last: map[string]peerStatus{}} }

// get returns the latest status of a node and whether it is recent enough for the node to count as up.
func (k *peerStatusCache) get(id string) (peerStatus, bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	h, ok := k.last[id]
	return h, ok && time.Since(h.at) < livenessWindow
}

// set stores h as the latest status of the node id.
func (k *peerStatusCache) set(id string, h peerStatus) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.last[id] = h
}

// hasPolled reports whether the first round of polls has finished.
func (k *peerStatusCache) hasPolled() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.polled
}

// keepOnly drops the status of nodes that are not in ids and marks a round of polls as finished.
func (k *peerStatusCache) keepOnly(ids []string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.polled = true
	maps.DeleteFunc(k.last, func(id string, _ peerStatus) bool { return !slices.Contains(ids, id) })
}

// isUp reports whether a node responded recently. This node is always up, and so is every node until the first
// round of polls has finished.
func (m *Members) isUp(id string) bool {
	_, up := m.peerStatuses.get(id)
	return id == m.cfg.Node || up || !m.peerStatuses.hasPolled()
}

// Up returns the IDs of the other nodes that are reachable.
func (m *Members) Up() []string {
	return m.reachableNodes(func(cluster.Member, peerStatus) bool { return true })
}

// IdlePeers returns the IDs of the other active nodes that have a worker free for OCR.
func (m *Members) IdlePeers() []string {
	return m.reachableNodes(func(o cluster.Member, h peerStatus) bool {
		return o.State == cluster.Active && slices.Contains(o.Skills, skillOCR) && h.Busy < h.Workers
	})
}

// UnstoredReaders returns the IDs of the other active nodes that can read this node's unstored files.
func (m *Members) UnstoredReaders() []string {
	return m.reachableNodes(func(o cluster.Member, h peerStatus) bool {
		return o.State == cluster.Active && slices.Contains(o.Skills, skillOCR) && h.Unstored != nil
	})
}

// UnstoredCount returns the number of unstored files that are waiting or being read on all reachable nodes.
func (m *Members) UnstoredCount() int {
	count := m.ownUnstoredCount()
	for _, o := range m.otherNodes() {
		if h, up := m.peerStatuses.get(o.ID); up && h.Unstored != nil {
			count += *h.Unstored
		}
	}
	return count
}

// reachableNodes returns the IDs of the other nodes that are up and for which match returns true.
func (m *Members) reachableNodes(match func(cluster.Member, peerStatus) bool) []string {
	var out []string
	for _, o := range m.otherNodes() {
		if h, up := m.peerStatuses.get(o.ID); up && match(o, h) {
			out = append(out, o.ID)
		}
	}
	return out
}

// ProcessingSnapshot takes a snapshot of the documents that are being processed anywhere in the cluster. The returned
// function reports whether a given document is among them.
func (m *Members) ProcessingSnapshot() func(doc.ID) bool {
	inProgress := map[doc.ID]bool{}
	for _, id := range m.appliance.Work.Reading() {
		inProgress[id] = true
	}
	for _, o := range m.otherNodes() {
		h, up := m.peerStatuses.get(o.ID)
		if !up {
			continue
		}
		for _, id := range h.Reading {
			inProgress[id] = true
		}
	}
	return func(id doc.ID) bool { return inProgress[id] }
}

// pollPeers fetches the status of all other nodes concurrently, and then updates file replication and the broker's
// routes.
func (m *Members) pollPeers(ctx context.Context) {
	var wg sync.WaitGroup
	var ids []string
	for _, o := range m.otherNodes() {
		ids = append(ids, o.ID)
		wg.Go(func() {
			h, err := m.fetchVitals(ctx, o.ID)
			if err != nil {
				m.log.Debug("node unreachable", "member", o.Name, "error", err)
				return
			}
			m.peerStatuses.set(o.ID, h)
			if err := m.appliance.Copies.Confirm(o.ID, h.Extent); err != nil {
				m.log.Warn("cannot record the replication state of a node; retrying", "member", o.Name, "error", err)
			}
		})
	}
	wg.Wait()
	m.peerStatuses.keepOnly(ids)
	m.propagateMembership()
}

// fetchVitals requests the status of a node and estimates its clock skew.
func (m *Members) fetchVitals(ctx context.Context, id string) (peerStatus, error) {
	ctx, cancel := context.WithTimeout(ctx, pollTimeout)
	defer cancel()
	from := time.Now()
	var v vitals
	if err := m.Get(ctx, id, vitalsPath, maxVitals, &v); err != nil {
		return peerStatus{}, err
	}
	now := time.Now()
	middle := from.Add(now.Sub(from) / 2)
	return peerStatus{vitals: v, at: now, skew: v.Now.Sub(middle)}, nil
}

// localVitals returns this node's current status.
func (m *Members) localVitals() vitals {
	missing := m.Missing()
	v := vitals{
		Ready: len(missing) == 0, Missing: missing, Version: m.cfg.Version, IsCurrent: m.isCurrent(),
		Workers: m.cfg.Workers, Busy: m.appliance.Work.Busy(), Reading: m.appliance.Work.Reading(), Unstored: new(m.ownUnstoredCount()),
		CertUntil: m.control.Status().CertUntil, IndexSeq: m.appliance.Log.Applied(),
		Copies: m.copiesView(), Extent: m.appliance.Copies.ReplicationStatus(), LogWorks: m.appliance.Ready.Works(PartLog), LogRoom: m.logCapacity(), Now: time.Now().UTC(),
		Machines: m.appliance.Workers(), Facts: m.appliance.Facts(),
	}
	var st syscall.Statfs_t
	if syscall.Statfs(m.cfg.Dir, &st) == nil {
		v.DiskFree = int64(st.Bavail) * st.Bsize
		v.DiskUsed = int64(st.Blocks-st.Bfree) * st.Bsize
	}
	if text := m.behind.Load(); text != nil {
		v.Behind = *text
	}
	v.Goal, v.Steps = m.reconciler.View()
	return v
}

// Handle registers a handler for requests from other nodes on the peer port.
func (m *Members) Handle(pattern string, h http.Handler) { m.control.Handle(pattern, h) }

// registerPeerRoutes registers the blob, status and reset handlers on the peer port. Call it only once their
// dependencies are ready, including the listener for objects that other nodes store here.
func (m *Members) registerPeerRoutes() {
	m.Handle("/blobs/", m.appliance.Copies.Handler())
	m.Handle("GET "+vitalsPath, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { Answer(w, m.localVitals()) }))
	m.Handle("GET "+readIndexPath, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { Answer(w, m.localReadReport(r.Context())) }))
	m.Handle("POST /reset", http.HandlerFunc(m.serveReset))
}

// ownUnstoredCount returns the number of this node's unstored files. The method is optional, because other programs may
// implement Work.
func (m *Members) ownUnstoredCount() int {
	if work, ok := m.appliance.Work.(interface{ UnstoredCount() int }); ok {
		return work.UnstoredCount()
	}
	return 0
}
