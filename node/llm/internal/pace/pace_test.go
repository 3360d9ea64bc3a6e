package pace

import (
	"context"
	"errors"
	"math"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// testCluster is a cluster of Pacers whose leader can be changed.
type testCluster struct {
	mu     sync.Mutex
	nodes  map[string]*Pacer
	leader string
	silent map[string]bool // nodes whose messages are lost
}

type testNode struct {
	*testCluster
	id string
}

func newTestCluster() *testCluster {
	c := &testCluster{nodes: map[string]*Pacer{}, leader: "a", silent: map[string]bool{}}
	for _, id := range []string{"a", "b", "c"} {
		c.nodes[id] = New(testNode{c, id})
	}
	return c
}

func (c *testCluster) change(fn func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	fn()
}

func (n testNode) Self() string { return n.id }
func (n testNode) Size() int    { return len(n.nodes) }
func (n testNode) Leader() (id string) {
	n.change(func() { id = n.leader })
	return id
}

func (n testNode) Post(_ context.Context, id, _ string, body any, _ int64, result any) error {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.silent[n.id] || n.silent[id] {
		return errors.New("unreachable")
	}
	*result.(*Reply) = n.nodes[id].Answer(body.(Report))
	return nil
}

// load counts the requests that a test server receives.
type load struct {
	mu                      sync.Mutex
	running, peak, rejected int
	starts                  []time.Time
}

// sendAll has the three nodes send n requests of 1,000 tokens, repeats those that are throttled, and returns the
// simulated time that this takes.
func (c *testCluster) sendAll(t *testing.T, m Model, n int, serve func() Outcome) time.Duration {
	began, work := time.Now(), make(chan struct{}, n)
	for range n {
		work <- struct{}{}
	}
	close(work)
	var senders sync.WaitGroup
	for _, p := range c.nodes {
		for range 20 {
			senders.Go(func() {
				for range work {
					for o := (Outcome{Result: Throttled}); o.Result == Throttled; {
						permit, err := p.Acquire(t.Context(), m, 1000)
						if err != nil {
							t.Error(err)
							return
						}
						o = serve()
						permit.Release(o)
					}
				}
			})
		}
	}
	senders.Wait()
	took := time.Since(began)
	for _, p := range c.nodes {
		p.reporters.Wait()
	}
	return took
}

// serve simulates a request that takes the time that latency returns for the number of running requests.
func (l *load) serve(latency func(running int) time.Duration) Outcome {
	l.mu.Lock()
	l.running++
	l.peak, l.starts = max(l.peak, l.running), append(l.starts, time.Now())
	d := latency(l.running)
	l.mu.Unlock()
	time.Sleep(d)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.running--
	return Outcome{Result: Answered, TokensIn: 400, TokensOut: 100}
}

func tenSeconds(int) time.Duration { return 10 * time.Second }

func TestLimitsApplyToTheWholeCluster(t *testing.T) {
	for _, c := range []struct {
		limits    doc.RateLimits
		perMinute float64
	}{{doc.RateLimits{Concurrent: 5}, 30}, {doc.RateLimits{RequestsPerMinute: 40}, 40}, {doc.RateLimits{TokensPerMinute: 25_000}, 50}} {
		synctest.Test(t, func(t *testing.T) {
			var l load
			cluster := newTestCluster()
			time.AfterFunc(45*time.Second, func() { cluster.change(func() { cluster.leader = "b" }) })
			const n = 90
			took := cluster.sendAll(t, Model{Key: "m", Limits: c.limits}, n, func() Outcome { return l.serve(tenSeconds) })
			if rate := n / took.Minutes(); rate > c.perMinute || rate < 0.85*c.perMinute || c.limits.Concurrent > 0 && l.peak != c.limits.Concurrent {
				t.Errorf("%+v: %.1f requests a minute, %d at once", c.limits, rate, l.peak)
			}
		})
	}
}

func TestUntunedPacerUsesTheProvidersRateLimit(t *testing.T) {
	testenv.Slow(t)
	const perMinute, n = 120, 900
	for name, hasHeader := range map[string]bool{"with Retry-After": true, "without": false} {
		synctest.Test(t, func(t *testing.T) {
			var l load
			var admitted []time.Time
			took := newTestCluster().sendAll(t, Model{Key: "m"}, n, func() Outcome {
				l.mu.Lock()
				admitted = slices.DeleteFunc(admitted, func(at time.Time) bool { return time.Since(at) >= time.Minute })
				if len(admitted) < perMinute {
					admitted = append(admitted, time.Now())
					l.mu.Unlock()
					return l.serve(tenSeconds)
				}
				defer l.mu.Unlock()
				if l.rejected++; !hasHeader {
					return Outcome{Result: Throttled}
				}
				return Outcome{Result: Throttled, Pause: time.Duration(math.Ceil(time.Until(admitted[0].Add(time.Minute)).Seconds())) * time.Second}
			})
			rate := n / took.Minutes()
			t.Logf("%s: %.0f of %d requests a minute, %d rejected", name, rate, perMinute, l.rejected)
			if rate < 0.9*perMinute || l.rejected > n/4 {
				t.Errorf("%s: too slow, or too many rejections", name)
			}
		})
	}
}

func TestServerOnTheLANGetsWhatItProcessesInParallel(t *testing.T) {
	for _, c := range []struct{ slots, minPeak, maxPeak int }{{1, 1, 3}, {8, 8, maxLAN}} {
		synctest.Test(t, func(t *testing.T) {
			var l load
			newTestCluster().sendAll(t, Model{Key: "m", LAN: true}, 80, func() Outcome {
				return l.serve(func(running int) time.Duration { return time.Duration((running+c.slots-1)/c.slots) * 2 * time.Second })
			})
			if l.peak < c.minPeak || l.peak > c.maxPeak {
				t.Errorf("a server with %d slots got %d requests at once", c.slots, l.peak)
			}
		})
	}
}

func TestPriorityAndExpiredLease(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cluster, m := newTestCluster(), Model{Key: "m", Limits: doc.RateLimits{Concurrent: 1}}
		lost, _ := cluster.nodes["c"].Acquire(t.Context(), m, 1)
		order := make(chan doc.Priority, 3)
		for i, priority := range []doc.Priority{doc.Batch, doc.Normal, doc.Priorities[0]} {
			go func() {
				permit, _ := cluster.nodes[[]string{"a", "b"}[i%2]].Acquire(WithCaller(t.Context(), Caller{Priority: priority}), m, 1)
				order <- priority
				permit.Release(Outcome{Result: Answered})
			}()
			time.Sleep(time.Minute)
		}
		if len(order) > 0 {
			t.Fatal("a permit was granted while another node renewed its own")
		}
		cluster.change(func() { cluster.silent["c"] = true })
		if got := []doc.Priority{<-order, <-order, <-order}; !slices.Equal(got, doc.Priorities) {
			t.Errorf("the order is %v", got)
		}
		lost.Release(Outcome{})
		for _, p := range cluster.nodes {
			p.reporters.Wait()
		}
	})
}

func TestNodesShareTheLimitsWithoutALeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var l load
		cluster := newTestCluster()
		cluster.leader = ""
		cluster.sendAll(t, Model{Key: "m", Limits: doc.RateLimits{Concurrent: 6}}, 90, func() Outcome { return l.serve(tenSeconds) })
		if l.peak != 6 {
			t.Errorf("%d requests at once, want 6", l.peak)
		}
	})
}
