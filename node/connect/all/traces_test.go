package all_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"math"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	common "go.opentelemetry.io/proto/otlp/common/v1"
	trace "go.opentelemetry.io/proto/otlp/trace/v1"
	"google.golang.org/protobuf/proto"

	"github.com/recto-edge/recto/embedded/porttest"
	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/connect/postgres/postgrestest"
	"github.com/recto-edge/recto/node/connect/traces"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// tracer receives spans.
type tracer struct {
	*httptest.Server

	mu   sync.Mutex
	away bool
	got  map[string]map[string]*trace.Span // by document and span
}

func newTracer(t *testing.T) *tracer {
	t.Helper()
	r := &tracer{got: map[string]map[string]*trace.Span{}}
	r.Server = httptest.NewServer(http.HandlerFunc(r.take))
	t.Cleanup(r.Close)
	return r
}

func (r *tracer) setting() traces.Traces {
	return traces.Traces{Address: r.URL, Header: "X-Key: secret", Private: []string{"127.0.0.1"}}
}

func (r *tracer) take(w http.ResponseWriter, req *http.Request) {
	r.mu.Lock()
	defer r.mu.Unlock()
	raw, err := io.ReadAll(req.Body)
	var all trace.TracesData
	if r.away || err != nil || req.Header.Get("X-Key") != "secret" || proto.Unmarshal(raw, &all) != nil {
		w.WriteHeader(http.StatusServiceUnavailable)
		return
	}
	var spans []*trace.Span
	for _, node := range all.ResourceSpans {
		spans = append(spans, node.ScopeSpans[0].Spans...)
	}
	for _, s := range spans {
		for _, a := range s.Attributes {
			if a.Key != "recto.document" {
				continue
			}
			id := a.Value.GetStringValue()
			if r.got[id] == nil {
				r.got[id] = map[string]*trace.Span{}
			}
			r.got[id][string(s.SpanId)] = s
		}
	}
}

func (r *tracer) set(away bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.away = away
}

// whole counts the documents that have one trace, from arrival over waiting to reading, in which each span but the first has a parent.
func (r *tracer) whole() (n int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, spans := range r.got {
		names, ids, broken := map[string]bool{}, map[string]bool{}, false
		for _, x := range spans {
			names[x.Name], ids[string(x.TraceId)] = true, true
			namesNode := slices.ContainsFunc(x.Attributes, func(a *common.KeyValue) bool { return a.Key == "recto.node" })
			broken = broken || x.Name == "read" && !namesNode
			broken = broken || len(x.ParentSpanId) > 0 && spans[string(x.ParentSpanId)] == nil
		}
		if !broken && len(ids) == 1 && names["arrive"] && names["wait"] && names["read"] {
			n++
		}
	}
	return n
}

// paper is an invoice of its own bytes.
func paper(t *testing.T, n int) []byte {
	t.Helper()
	invoice, err := os.ReadFile("../../../packaging/samples/e-invoice.pdf")
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Appendf(invoice, "\n%% %d\n", n)
}

// TestTraces_AreWhole: each document has one trace, though a member was stopped on the way and the receiver was away.
func TestTraces_AreWhole(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	r, s := newTracer(t), nodetest.Start(t, 3)
	if err := s.Members[0].Call(t.Context(), http.MethodPut, "/api/v1/traces/house", r.setting(), nil); err != nil {
		t.Fatal(err)
	}
	const documents = 12
	for i := range documents {
		if i == 4 {
			r.set(true)
			s.Members[2].Stop()
		}
		if i == 8 {
			r.set(false)
		}
		b := paper(t, i)
		s.Until("it is taken", func(ctx context.Context) bool {
			_, err := s.Members[i%2].Submit(ctx, fmt.Sprintf("%d.pdf", i), bytes.NewReader(b), int64(len(b)), client.SubmitOptions{})
			return err == nil || doc.CodeOf(err) == doc.Conflict
		})
	}
	s.Until("all have a trace", func(context.Context) bool { return r.whole() == documents })
}

// TestTraces_ReachPostgres: the write to a database is a part of the trace.
func TestTraces_ReachPostgres(t *testing.T) {
	t.Parallel()
	db, err := postgrestest.New(t)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Remove() })
	r, s := newTracer(t), nodetest.Start(t, 1)
	m := s.Members[0]
	if err := m.Call(t.Context(), http.MethodPut, "/api/v1/postgres", doc.PostgresSetting{DSN: db.DSN(db.CreateDatabase(t))}, nil); err != nil {
		t.Fatal(err)
	}
	if err := m.Call(t.Context(), http.MethodPut, "/api/v1/traces/house", r.setting(), nil); err != nil {
		t.Fatal(err)
	}
	b := paper(t, 0)
	got, err := m.Submit(t.Context(), "a.pdf", bytes.NewReader(b), int64(len(b)), client.SubmitOptions{})
	if err != nil {
		t.Fatal(err)
	}
	s.Until("the trace ends in the database", func(context.Context) bool {
		r.mu.Lock()
		defer r.mu.Unlock()
		for _, x := range r.got[string(got.ID)] {
			if x.Name == "copy" && r.got[string(got.ID)][string(x.ParentSpanId)] != nil && x.EndTimeUnixNano >= x.StartTimeUnixNano {
				return true
			}
		}
		return false
	})
}

// TestTraces_ThroughKills delivers documents to three members that are killed again and again, so that what they were
// reading is given out anew. Of 1,000 documents 999 have one whole trace. RECTO_TRACES says how many there are.
func TestTraces_ThroughKills(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	if os.Getenv("RECTO_BIN") == "" {
		t.Skip("kills real processes: RECTO_BIN names them")
	}
	documents, kills := 40, 4
	if n, err := strconv.Atoi(os.Getenv("RECTO_TRACES")); err == nil {
		documents, kills = n, n/25
	}
	r, members := newTracer(t), three(t)
	c := members[0].waitReady()
	setupCtx, cancelSetup := context.WithTimeout(t.Context(), nodetest.Patience)
	defer cancelSetup()
	var err error
	nodetest.Poll(setupCtx, func() bool { // the log can be unavailable shortly after a join
		err = c.Call(setupCtx, http.MethodPut, "/api/v1/traces/house", r.setting(), nil)
		return doc.CodeOf(err) != doc.Unavailable
	})
	if err != nil {
		t.Fatal(err)
	}
	c.Close()
	ctx, cancel := context.WithTimeout(t.Context(), deadline.Event+time.Duration(documents)*time.Second)
	defer cancel()
	ids, random := map[doc.ID]bool{}, testenv.Rand(t, 1, 2)
	for i := range documents {
		b := paper(t, i)
		for at := i; ; at++ {
			if c := members[at%3].open(); c != nil {
				got, err := c.Submit(ctx, fmt.Sprintf("%d.pdf", i), bytes.NewReader(b), int64(len(b)), client.SubmitOptions{})
				c.Close()
				if err == nil {
					ids[got.ID] = true
					break
				}
			}
			if ctx.Err() != nil {
				t.Fatalf("document %d was never taken", i)
			}
		}
		if every := documents / kills; i%every == every-1 { // at once, while what came last is read
			b := members[random.IntN(3)]
			b.kill()
			b.start().Close()
		}
	}
	want := documents - documents/1000
	for r.whole() < want && ctx.Err() == nil {
		time.Sleep(200 * time.Millisecond)
	}
	t.Logf("%d documents, %d kills: %d have one whole trace", len(ids), kills, r.whole())
	if len(ids) != documents || r.whole() < want {
		t.Errorf("%d documents, %d whole traces; want %d", len(ids), r.whole(), want)
	}
}

// worked is the processor time that a member has used.
func (b *box) worked() time.Duration {
	b.t.Helper()
	raw, err := os.ReadFile(filepath.Join("/proc", strconv.Itoa(b.running.Pid()), "stat"))
	if err != nil {
		b.t.Fatal(err)
	}
	of := strings.Fields(string(raw[bytes.LastIndexByte(raw, ')')+1:]))
	user, err1 := strconv.Atoi(of[11])
	system, err2 := strconv.Atoi(of[12])
	if err1 != nil || err2 != nil {
		b.t.Fatal(err1, err2)
	}
	return time.Duration(user+system) * 10 * time.Millisecond
}

// TestTraces_CostLittle compares the processor time of two nodes that read the same documents at the same time, one with
// tracing and one without. Then they change places: so neither what else the machine does matters, nor a difference between
// the two. It goes on until the figure is good to 2 %. The documents are those that are read most quickly.
func TestTraces_CostLittle(t *testing.T) {
	if os.Getenv("RECTO_BIN") == "" || os.Getenv("RECTO_TRACES") == "" {
		t.Skip("soak test: make soak NAME=traces")
	}
	dir, r := t.TempDir(), newTracer(t)
	if err := os.WriteFile(filepath.Join(dir, "recto.toml"), []byte("[station]\npassive_ports = \"\"\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	nodes, clients := make([]*box, 2), make([]*client.Client, 2)
	for i := range nodes {
		nodes[i] = &box{t: t, dir: filepath.Join(dir, fmt.Sprint("box", i)), peer: porttest.Addr(t)}
		t.Cleanup(nodes[i].stop)
		clients[i] = nodes[i].start()
		defer clients[i].Close()
	}
	const each, fewest, most = 20, 5, 60
	documents := 0
	turn := func(traced int) float64 { // what the node with tracing worked for each second of the other
		before, papers := make([]time.Duration, 2), make([][]byte, each)
		for i := range papers {
			papers[i] = paper(t, 1_000_000+documents)
			documents++
		}
		for i, c := range clients {
			method := map[bool]string{true: http.MethodPut, false: http.MethodDelete}[i == traced]
			if err := c.Call(t.Context(), method, "/api/v1/traces/house", r.setting(), nil); err != nil && doc.CodeOf(err) != doc.NotFound {
				t.Fatal(err)
			}
			before[i] = nodes[i].worked()
		}
		var reading sync.WaitGroup
		for _, c := range clients {
			reading.Go(func() {
				for _, b := range papers {
					got, err := c.Submit(t.Context(), "a.pdf", bytes.NewReader(b), int64(len(b)), client.SubmitOptions{})
					if err == nil {
						_, err = c.Wait(t.Context(), got.ID, func(doc.Event) {})
					}
					if err != nil {
						t.Error(err)
						return
					}
				}
			})
		}
		reading.Wait()
		time.Sleep(2 * time.Second) // until all is sent
		if t.Failed() {
			t.FailNow()
		}
		return float64(nodes[traced].worked()-before[traced]) / float64(nodes[1-traced].worked()-before[1-traced])
	}
	turn(0) // warms up
	var more, spread float64
	var sum, squares float64 // of logarithms
	for n := 1.0; n <= most && (n <= fewest || spread > 2); n++ {
		x := math.Log(turn(0)*turn(1)) / 2
		sum, squares = sum+x, squares+x*x
		more, spread = 100*math.Expm1(sum/n), 200*math.Sqrt((squares-sum*sum/n)/max(1, n-1)/n)
	}
	t.Logf("tracing costs %+.1f %% of processor time, ± %.1f %% (two standard errors), over %d documents on two nodes", more, spread, documents-each)
	if more > 5 || spread > 2 {
		t.Errorf("want at most 5 %%, good to 2 %%")
	}
}
