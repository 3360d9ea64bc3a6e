package e2e_test

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// bill is a stand-in for a provider that keeps its own account of what it is owed.
type bill struct {
	*httptest.Server
	standin *llmtest.Server
	prices  doc.Prices

	mu   sync.Mutex
	owed float64 // millionths
	n    int
	hang chan struct{} // not nil: questions arrive, and no answer comes until it is closed
	held chan struct{} // receives one for each that hangs
}

func newBill(t *testing.T, prices doc.Prices) *bill {
	b := &bill{standin: llmtest.New(llmtest.Config{}), prices: prices, held: make(chan struct{}, 8)}
	b.Server = httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		b.mu.Lock()
		hang := b.hang
		b.mu.Unlock()
		if hang != nil {
			b.held <- struct{}{}
			select {
			case <-hang:
			case <-r.Context().Done():
			}
			return
		}
		rec := httptest.NewRecorder()
		b.standin.ServeHTTP(rec, r)
		var answer struct {
			Usage struct {
				In  float64 `json:"prompt_tokens"`
				Out float64 `json:"completion_tokens"`
			} `json:"usage"`
		}
		if json.Unmarshal(rec.Body.Bytes(), &answer) == nil {
			b.mu.Lock()
			b.n++
			b.owed += (answer.Usage.In*float64(prices.In) + answer.Usage.Out*float64(prices.Out)) / 1e6
			b.mu.Unlock()
		}
		w.Header().Set("Content-Type", "application/json")
		w.WriteHeader(rec.Code)
		_, _ = w.Write(rec.Body.Bytes())
	}))
	t.Cleanup(b.Close)
	return b
}

func (b *bill) total() (owed float64, n int) {
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.owed, b.n
}

// Three members ask at the same time, one of them ends and comes back meanwhile, and they
// never owe more than the cap. Then one of them stops everything, and all do.
func TestCloud_ThreeMembersKeepOneCap(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 3)
	const limit = 1_000_000
	b := newBill(t, doc.Prices{In: 4_000_000, Out: 4_000_000}) // a connection test reserves a twentieth of the limit
	set := func(change func(*doc.LLMSettings)) {
		t.Helper()
		now, err := s.Members[0].LLMStatus(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		change(&now.Settings)
		if _, err := s.Members[0].SetLLMSettings(t.Context(), now.Settings); err != nil {
			t.Fatal(err)
		}
		s.Until("all members know the settings", func(ctx context.Context) bool {
			for _, m := range s.Members {
				got, err := m.LLMStatus(ctx)
				if err != nil || len(got.Settings.Providers) != 1 || got.Settings.Revision <= now.Settings.Revision && now.Settings.Revision > 0 {
					return false
				}
			}
			return true
		})
	}
	set(func(c *doc.LLMSettings) {
		c.Providers = []doc.Provider{{Name: "cloud", Kind: doc.ProviderOpenAI, URL: b.URL + "/v1", Model: "gpt-4o", On: true, Prices: &b.prices}}
		c.Caps = doc.SpendingLimits{{Per: doc.CapMonth, Micros: limit}}
	})

	ask := func(m *nodetest.Member) error {
		_, err := m.TestLLM(t.Context(), "cloud")
		return err
	}
	for range 5 { // so that it has money when it ends
		if err := ask(s.Members[2]); err != nil {
			t.Fatal(err)
		}
	}
	var all sync.WaitGroup
	for _, m := range s.Members[:2] {
		for range 3 {
			all.Go(func() {
				for {
					if err := ask(m); err != nil {
						if doc.DetailOf(err) != doc.DetailCloudCap {
							t.Errorf("%s: %v", m.Name, err)
						}
						return
					}
				}
			})
		}
	}
	s.Members[2].Stop()
	s.Members[2].Start()
	var last error
	for last == nil {
		last = ask(s.Members[2])
	}
	all.Wait()
	if doc.DetailOf(last) != doc.DetailCloudCap {
		t.Errorf("the last answer was %v", last)
	}
	owed, n := b.total()
	t.Logf("%d questions cost %.4f of 1.00", n, owed/1e6)
	if owed > limit || owed < 0.8*limit {
		t.Errorf("%.4f of 1.00 was spent", owed/1e6)
	}
	if c, err := s.Members[1].CheckEgressLog(t.Context()); err != nil || c.Sent != n || len(c.Problems) > 0 {
		t.Errorf("%d questions arrived, and the ledger says %+v, %v", n, c, err)
	}

	set(func(c *doc.LLMSettings) { c.Caps[0].Micros = 100 * limit })
	b.mu.Lock()
	b.hang = make(chan struct{})
	b.mu.Unlock()
	defer close(b.hang)
	answers := make(chan error, len(s.Members))
	for _, m := range s.Members {
		go func() { answers <- ask(m) }()
	}
	for range s.Members {
		<-b.held
	}
	if err := s.Members[1].StopLLM(t.Context()); err != nil {
		t.Fatal(err)
	}
	for range s.Members {
		if err := <-answers; doc.DetailOf(err) != doc.DetailCloudStopped {
			t.Errorf("a question under way ends with %v", err)
		}
	}
}
