package members

import (
	"context"
	"maps"
	"net/http"
	"slices"
	"sync"
	"syscall"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/blob/copies"
	"github.com/recto-edge/recto/node/doc"
)

const (
	askPeriod   = time.Second            // between two looks at each other member
	askPatience = 900 * time.Millisecond // for one answer
	upFor       = 3 * time.Second        // after an answer a member counts as up
	maxVitals   = 1 << 20                // bytes
)

// vitals is what a member tells the others of itself.
type vitals struct {
	Ready     bool              `json:"ready"`
	Missing   []string          `json:"missing"`
	Behind    string            `json:"behind,omitempty"` // in what its broker's copies are behind, if they are
	Version   string            `json:"version"`
	Workers   int               `json:"workers"`
	Busy      int               `json:"busy"`
	Reading   []doc.ID          `json:"reading"` // null: a version that does not say
	DiskUsed  int64             `json:"disk_used"`
	DiskFree  int64             `json:"disk_free"`
	CertUntil time.Time         `json:"cert_until"`
	IndexSeq  uint64            `json:"index_seq"`
	Copies    doc.CopiesView    `json:"copies"`
	Extent    copies.Extent     `json:"extent"` // how far what it has is copied; without Set: a version that does not say
	LogWorks  bool              `json:"log_works"`
	LogRoom   uint64            `json:"log_room"`       // bytes that the log may have on its disk; 0: not known
	Goal      string            `json:"goal,omitempty"` // of the member that leads
	Steps     []doc.ClusterStep `json:"steps,omitempty"`
	Now       time.Time         `json:"now"`
	// Machines only read documents, and ask this member for them.
	Machines []doc.WorkerMachine `json:"machines,omitempty"`
}

// heard is the last answer of a member.
type heard struct {
	vitals
	at   time.Time
	skew time.Duration // its clock against ours
}

// known is how the other members are.
type known struct {
	mu    sync.Mutex
	last  map[string]heard // by node ID
	asked bool             // everybody was asked at least once
}

func newKnown() *known { return &known{last: map[string]heard{}} }

// of gives the last answer of a member, and whether it came a moment ago.
func (k *known) of(id string) (heard, bool) {
	k.mu.Lock()
	defer k.mu.Unlock()
	h, ok := k.last[id]
	return h, ok && time.Since(h.at) < upFor
}

func (k *known) hear(id string, h heard) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.last[id] = h
}

func (k *known) begun() bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	return k.asked
}

// keepOnly forgets members that are gone.
func (k *known) keepOnly(ids []string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.asked = true
	maps.DeleteFunc(k.last, func(id string, _ heard) bool { return !slices.Contains(ids, id) })
}

// isUp says whether a member answered a moment ago; this one always does. Before
// anybody was asked, all are thought to be up.
func (m *Members) isUp(id string) bool {
	_, up := m.known.of(id)
	return id == m.cfg.Node || up || !m.known.begun()
}

// Up gives the other members that answer.
func (m *Members) Up() []string { return m.answering(func(cluster.Member, heard) bool { return true }) }

// Idle gives the other members that have a worker free to read pages.
func (m *Members) Idle() []string {
	return m.answering(func(o cluster.Member, h heard) bool {
		return o.State == cluster.Active && slices.Contains(o.Skills, skillOCR) && h.Busy < h.Workers
	})
}

func (m *Members) answering(ok func(cluster.Member, heard) bool) []string {
	var out []string
	for _, o := range m.others() {
		if h, up := m.known.of(o.ID); up && ok(o, h) {
			out = append(out, o.ID)
		}
	}
	return out
}

// Reading gives a function that says whether some member reads a document now. One of a
// version that does not say what it reads may read any document while it is busy.
func (m *Members) Reading() func(doc.ID) bool {
	reads, unknown := map[doc.ID]bool{}, false
	for _, id := range m.has.Work.Reading() {
		reads[id] = true
	}
	for _, o := range m.others() {
		h, up := m.known.of(o.ID)
		if !up {
			continue
		}
		unknown = unknown || h.Reading == nil && h.Busy > 0
		for _, id := range h.Reading {
			reads[id] = true
		}
	}
	return func(id doc.ID) bool { return unknown || reads[id] }
}

// askOthers looks how the other members are, and tells those who work with them.
func (m *Members) askOthers(ctx context.Context) {
	var wg sync.WaitGroup
	var ids []string
	for _, o := range m.others() {
		ids = append(ids, o.ID)
		wg.Go(func() {
			h, err := m.askVitals(ctx, o.ID)
			if err != nil {
				m.log.Debug("a member does not answer", "member", o.Name, "error", err)
				return
			}
			m.known.hear(o.ID, h)
			if err := m.has.Copies.Confirm(o.ID, h.Extent); err != nil {
				m.log.Warn("cannot record the replication state of a node; retrying", "member", o.Name, "error", err)
			}
		})
	}
	wg.Wait()
	m.known.keepOnly(ids)
	m.tellMembers()
}

func (m *Members) askVitals(ctx context.Context, id string) (heard, error) {
	ctx, cancel := context.WithTimeout(ctx, askPatience)
	defer cancel()
	from := time.Now()
	var v vitals
	if err := m.Get(ctx, id, "/vitals", maxVitals, &v); err != nil {
		return heard{}, err
	}
	now := time.Now()
	middle := from.Add(now.Sub(from) / 2)
	return heard{vitals: v, at: now, skew: v.Now.Sub(middle)}, nil
}

// vitals says how this member is.
func (m *Members) vitals() vitals {
	missing := m.has.Ready.Missing()
	v := vitals{
		Ready: len(missing) == 0, Missing: missing, Version: m.cfg.Version,
		Workers: m.cfg.Workers, Busy: m.has.Work.Busy(), Reading: m.has.Work.Reading(),
		CertUntil: m.control.Status().CertUntil, IndexSeq: m.has.Log.Applied(),
		Copies: m.copiesView(), Extent: m.has.Copies.Extent(), LogWorks: m.has.Ready.Works(PartLog), LogRoom: m.logRoom(), Now: time.Now().UTC(),
		Machines: m.has.Workers(),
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

// Handle answers the other members at a path of their port.
func (m *Members) Handle(pattern string, h http.Handler) { m.control.Handle(pattern, h) }

// serve answers the other members, when everything that an answer needs is there: also
// what hears of objects that they store here.
func (m *Members) serve() {
	m.Handle("/blobs/", m.has.Copies.Handler())
	m.Handle("GET /vitals", http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { Answer(w, m.vitals()) }))
	m.Handle("POST /reset", http.HandlerFunc(m.serveReset))
}
