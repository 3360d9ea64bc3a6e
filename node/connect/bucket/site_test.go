package bucket

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"io"
	"log/slog"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/cache"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// site is documents and settings that all members of a test share.
type site struct {
	t  *testing.T
	mu sync.Mutex

	settings *settingtest.Memory
	records  map[doc.ID]doc.Record
	reads    map[string]int // deliveries by key
	refuse   error
	members  []*member
}

// member is one machine.
type member struct {
	*Buckets
	site *site
	id   string
	down bool
}

func newSite(t *testing.T, members int) *site {
	t.Helper()
	s := &site{t: t, settings: settingtest.New(), records: map[doc.ID]doc.Record{}, reads: map[string]int{}}
	for i := range members {
		m := &member{site: s, id: string(rune('a' + i))}
		db, err := cache.Open(filepath.Join(t.TempDir(), "cache.db"), cache.Options{})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = db.Close() })
		s.members = append(s.members, m)
		m.begin(db)
	}
	return s
}

func (m *member) begin(db *cache.DB) {
	m.Buckets = New(Config{
		Self: m.id, Documents: m.site, State: m.site.settings, Notes: db.Namespace("buckets"), Members: m, Look: time.Second,
		KnownType: func(string) bool { return true }, MaxBytes: 1 << 20, Ready: func() bool { return true },
		URL:    func() string { return "https://recto.example" },
		Logger: slog.New(slog.DiscardHandler),
	})
	m.Start()
	m.site.t.Cleanup(m.Stop)
}

// shows is how a member sees a bucket.
func (m *member) shows(name string) doc.Bucket {
	for _, b := range m.List(context.Background()) {
		if b.Name == name {
			return b
		}
	}
	return doc.Bucket{}
}

func (m *member) AcceptingNodes() []string {
	m.site.mu.Lock()
	defer m.site.mu.Unlock()
	var out []string
	for _, o := range m.site.members {
		if !o.down {
			out = append(out, o.id)
		}
	}
	return out
}

func (m *member) Broadcast(ctx context.Context, n PeerMessage) {
	for _, o := range m.site.members {
		if o != m && !o.down {
			_ = o.HandlePeerMessage(ctx, n) // as between machines: who is away finds out by itself
		}
	}
}

func (s *site) add(name string, set doc.BucketSetting) {
	s.t.Helper()
	if _, err := s.members[0].Set(s.t.Context(), name, set, "anna"); err != nil {
		s.t.Fatal(err)
	}
}

// Submit reads a document at once: "bad" ones fail, "two" hold two others.
func (s *site) Submit(_ context.Context, r io.Reader, d doc.Delivery) (doc.Receipt, error) {
	body, err := io.ReadAll(r)
	if err != nil {
		return doc.Receipt{}, err
	}
	s.mu.Lock()
	refuse := s.refuse
	s.mu.Unlock()
	if refuse != nil {
		return doc.Receipt{}, refuse
	}
	sum := sha256.Sum256(body)
	a := doc.Arrival{ID: doc.IDFromDigest(sum), SHA256: hex.EncodeToString(sum[:]), Size: int64(len(body)), Name: d.Name, Channel: d.Channel, Sender: d.Sender, ReceivedAt: time.Now(), Origin: d.Origin}
	s.mu.Lock()
	s.reads[d.Origin.Key]++
	old, there := s.records[a.ID]
	s.mu.Unlock()
	if there {
		return doc.Receipt{ID: a.ID, State: old.State, Duplicate: true}, nil
	}
	state := doc.StateDone
	if strings.HasPrefix(string(body), "bad") {
		state = doc.StateFailed
	}
	s.change(doc.First(a))
	s.change(doc.Record{Arrival: a, Revision: 2, State: state, Result: &doc.Result{Type: "receipt"}})
	return doc.Receipt{ID: a.ID, State: state}, nil
}

// change appends a revision that all members hear of.
func (s *site) change(r doc.Record) {
	s.mu.Lock()
	s.records[r.ID] = r
	s.mu.Unlock()
	for _, m := range s.members {
		if !m.down {
			m.Changed(r)
		}
	}
}

func (s *site) Get(_ context.Context, id doc.ID) (doc.Record, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	r, ok := s.records[id]
	if !ok {
		return r, doc.Errorf(doc.NotFound, "there is none")
	}
	return r, nil
}

// taken gives how often each object was delivered, by key.
func (s *site) taken() map[string]int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return maps.Clone(s.reads)
}

func (s *site) count() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return len(s.reads)
}

func (s *site) find(name string) (doc.Record, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range s.records {
		if r.Origin.Key == name {
			return r, true
		}
	}
	return doc.Record{}, false
}

// findIn gives the document that was taken from a bucket.
func (s *site) findIn(bucket string) (doc.Record, bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, r := range s.records {
		if strings.HasSuffix(r.Origin.Bucket, "/"+bucket) {
			return r, true
		}
	}
	return doc.Record{}, false
}

func sortedKeys[V any](m map[string]V) []string { return slices.SortedFunc(maps.Keys(m), cmp.Compare) }
