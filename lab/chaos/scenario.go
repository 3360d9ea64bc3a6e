//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/recto-edge/recto/lab/chaos/history"
	"github.com/recto-edge/recto/node/doc"
)

// Step is a part of a scenario.
type Step struct {
	Text  string        `json:"text"`
	From  time.Time     `json:"from"`
	Took  time.Duration `json:"took"`
	Pause time.Duration `json:"pause"` // of intake, the longest that began in it
}

// Story is what came of a scenario under constant load.
type Story struct {
	Name       string              `json:"name"`
	Seed       uint64              `json:"seed"`
	Steps      []Step              `json:"steps"`
	Sent       int                 `json:"sent"`
	Acked      int                 `json:"acked"`
	Pause      time.Duration       `json:"pause"`
	Settled    time.Duration       `json:"settled"` // from the end of the load until everything was judged
	Violations []history.Violation `json:"violations"`
	Requests   *ModelRequests      `json:"model_requests,omitempty"`
	Reads      *ReadCounts         `json:"reads,omitempty"`
	Exported   int                 `json:"exported_invoices,omitempty"`
	Error      string              `json:"error,omitempty"`
}

// settling is how long the load meets the state after a step before the next one.
const settling = 2 * time.Second

// story tells a scenario: steps, one after the other, in a cluster under load.
type story struct {
	ctx  context.Context
	r    *Recto
	c    *Cluster
	load *Load
	out  Story

	stopUploads func() // does nothing while none are running
}

// tell runs a scenario in a new cluster of so many members.
func tell(ctx context.Context, name string, cfg Config, r *Recto, members int, rate float64, script func(*story) error) (Story, error) {
	s, err := newStory(ctx, name, cfg, r, members, rate)
	if err != nil {
		return Story{Name: name, Error: err.Error()}, err
	}
	s.startUploads()
	return s.finish(script(s))
}

// newStory starts a cluster of the given size. The caller must call finish.
func newStory(ctx context.Context, name string, cfg Config, r *Recto, members int, rate float64) (*story, error) {
	cfg.System, cfg.Members = r, members
	c, err := Start(ctx, cfg)
	if err != nil {
		return nil, err
	}
	return &story{
		ctx: ctx, r: r, c: c, load: NewLoad(c, Plan{Seed: cfg.Seed, Rate: rate, Again: 0.05}), stopUploads: func() {},
		out: Story{Name: name, Seed: cfg.Seed, Violations: []history.Violation{}},
	}, nil
}

// startUploads uploads documents in the background until stopUploads is called.
func (s *story) startUploads() {
	sending, stop := context.WithCancel(s.ctx)
	sent := make(chan struct{})
	go func() { defer close(sent); s.load.Run(sending) }()
	s.stopUploads = func() { stop(); <-sent; s.load.Drain() }
}

// finish checks that the cluster has every document, and stops the cluster. failure is the error of a step, or nil.
func (s *story) finish(failure error) (_ Story, err error) {
	ctx, r, c := s.ctx, s.r, s.c
	timeout := settleTime
	if failure != nil {
		s.out.Error, timeout = failure.Error(), settling // the documents may never finish
	}
	s.stopUploads()
	h := s.load.Drain()
	from := time.Now()
	judge, cancel := context.WithTimeout(ctx, timeout)
	s.out.Violations = append(s.out.Violations, r.Judge(judge, c, h, nil)...)
	cancel()
	s.out.Settled = time.Since(from)
	s.out.Sent, s.out.Acked, s.out.Pause = s.load.Sent(), h.Acked(), h.Pause()
	for i, step := range s.out.Steps {
		s.out.Steps[i].Pause = h.PauseWithin(step.From, step.From.Add(step.Took+settling))
	}
	if s.out.Error != "" || len(s.out.Violations) > 0 {
		err = c.keepLogs()
	}
	return s.out, errors.Join(err, c.Close())
}

// step carries out a part of the scenario and notes how long it took.
func (s *story) step(text string, f func(ctx context.Context) error) error {
	ctx, cancel := context.WithTimeout(s.ctx, membershipTimeout)
	defer cancel()
	from := time.Now()
	err := f(ctx)
	s.out.Steps = append(s.out.Steps, Step{Text: text, From: from, Took: time.Since(from)})
	if err != nil {
		return fmt.Errorf("%s: %w", text, err)
	}
	pause(s.ctx, settling)
	return nil
}

func (s *story) grow(text string) error {
	return s.step(text, func(ctx context.Context) error { _, err := s.c.Grow(ctx); return err })
}

func (s *story) leave(m *Member, dead bool) error {
	text := fmt.Sprintf("%s leaves", m.Name)
	if dead {
		text = fmt.Sprintf("%s, dead, is removed", m.Name)
	}
	return s.step(text, func(ctx context.Context) error {
		if err := s.r.Leave(ctx, s.c, m, dead); err != nil {
			return err
		}
		return s.c.Shrink(m)
	})
}

// install restarts node m with the binary bin, and waits until all nodes are ready. text describes the step.
func (s *story) install(m *Member, bin, text string) error {
	return s.step(m.Name+" "+text, func(ctx context.Context) error {
		if err := s.restartWith(ctx, m, bin); err != nil {
			return err
		}
		return s.awaitAll(ctx, m)
	})
}

func (s *story) restartWith(ctx context.Context, m *Member, bin string) error {
	if err := m.Term(ctx); err != nil {
		return err
	}
	s.r.Use(m, bin)
	return s.c.Restart(m)
}

// awaitAll waits until the restarted node m and all other nodes are ready.
func (s *story) awaitAll(ctx context.Context, m *Member) error {
	if err := s.c.awaitReady(ctx, m); err != nil {
		return err
	}
	return s.r.await(ctx, s.c.Members, "all are ready", allReady(len(s.c.Members())))
}

// Growth is one box that becomes three, loses one, replaces it, becomes five and
// three again.
func Growth(ctx context.Context, cfg Config, r *Recto) (Story, error) {
	return tell(ctx, "1 → 3 → lose one → replace → 5 → 3", cfg, r, 1, 5, func(s *story) error {
		for _, f := range []func() error{
			func() error { return s.grow("a second joins") },
			func() error { return s.grow("a third joins, three copies") },
			func() error {
				return s.step("one is killed for good", func(context.Context) error { return s.c.Members()[1].Kill() })
			},
			func() error { return s.leave(s.c.Members()[1], true) },
			func() error { return s.grow("a new one replaces it") },
			func() error { return s.grow("a fourth joins") },
			func() error { return s.grow("a fifth joins") },
			func() error { return s.leave(s.c.Members()[0], false) },
			func() error { return s.leave(s.c.Members()[1], false) },
		} {
			if err := f(); err != nil {
				return err
			}
		}
		return nil
	})
}

// Rolling upgrades three nodes from r.Bin to the binary newer, one at a time, rolls one of them back and upgrades it
// again. It then finalises the upgrade, which must bring the cluster to the highest feature level of newer, at least minLevel.
func Rolling(ctx context.Context, cfg Config, r *Recto, newer string, minLevel int) (Story, error) {
	older := r.Bin
	return tell(ctx, "rolling upgrade", cfg, r, 3, 5, func(s *story) error {
		for _, m := range s.c.Members() {
			if err := s.install(m, newer, "gets the new build"); err != nil {
				return err
			}
		}
		first := s.c.Members()[0]
		if err := s.install(first, older, "goes back to the old build"); err != nil {
			return err
		}
		if err := s.install(first, newer, "gets the new build again"); err != nil {
			return err
		}
		return s.step("finalised", func(ctx context.Context) error {
			if err := s.r.client(first).Finalise(ctx); err != nil {
				return err
			}
			return s.r.await(ctx, s.c.Members, "the level is raised", func(v doc.ClusterView) bool { return v.Level >= max(minLevel, v.LevelUp) })
		})
	})
}

func allReady(n int) func(doc.ClusterView) bool {
	return func(v doc.ClusterView) bool {
		ready := 0
		for _, m := range v.Members {
			if m.State == doc.MemberActive && m.Up && m.Ready {
				ready++
			}
		}
		return ready == n && v.Log.Works
	}
}
