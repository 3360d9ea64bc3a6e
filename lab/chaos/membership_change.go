//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"

	"golang.org/x/sync/errgroup"
)

// membershipTimeout limits a membership change under load. Before a node leaves, every replica that it holds is
// read elsewhere, which takes minutes when many clusters share the machine.
const membershipTimeout = deadline.Journey

// changeProgress signals the stages of a run's membership change, so that other faults can wait for them.
type changeProgress struct {
	asked, copying, over func()
	moments              map[Moment]<-chan struct{}
	end                  <-chan struct{}
}

func newChangeProgress() *changeProgress {
	moment := func() (func(), <-chan struct{}) {
		c := make(chan struct{})
		return sync.OnceFunc(func() { close(c) }), c
	}
	x := &changeProgress{moments: map[Moment]<-chan struct{}{}}
	x.asked, x.moments[Asked] = moment()
	x.copying, x.moments[Copying] = moment()
	x.over, x.end = moment()
	return x
}

// waitFor waits until the membership change reaches stage m or ends. It returns false if ctx ends first.
func (c *changeProgress) waitFor(ctx context.Context, m Moment) bool {
	if m == "" {
		return true
	}
	select {
	case <-c.moments[m]:
	case <-c.end:
	case <-ctx.Done():
		return false
	}
	return true
}

// changeMembership performs the membership change f on node m under load, and returns notes on its steps.
func (x *injector) changeMembership(ctx context.Context, f Fault, m *Member) (string, error) {
	defer x.change.over()
	s, ok := x.c.cfg.System.(Membership)
	if !ok || (len(x.c.Members()) < 3 && f.Kind != Grow) {
		return "", errors.New("this cluster does not support membership changes")
	}
	if f.Kind == Replace || f.Kind == Exchange { // keep other faults from restarting it
		defer x.hold([]*Member{m})()
	}
	ctx, cancel := context.WithTimeout(ctx, membershipTimeout)
	defer cancel()
	defer x.watchForCopying(ctx, s)()
	var notes []string
	grow := x.growStep(ctx, &notes)
	leave := func() error { return s.Leave(ctx, x.c, m, false) }
	shrink := func() error { return x.c.Shrink(m) }
	steps := map[FaultKind][]func() error{
		Grow:     {func() error { return x.growTwice(ctx, f.Gap) }},
		Replace:  {m.Kill, func() error { return s.Leave(ctx, x.c, m, true) }, shrink, grow},
		Exchange: {grow, leave, shrink},
		Remove:   {leave, shrink, grow},
		Drain:    {func() error { return x.drainAndRestart(ctx, s, m) }},
	}[f.Kind]
	x.change.asked()
	for i, step := range steps {
		from := time.Now()
		if err := step(); err != nil {
			x.blame(m, "%s did not complete: %v", f.Kind, err)
			return strings.Join(notes, ", "), fmt.Errorf("step %d: %w", i+1, err)
		}
		notes = append(notes, fmt.Sprintf("step %d took %v", i+1, time.Since(from).Round(time.Millisecond)))
	}
	return strings.Join(notes, ", "), nil
}

// growStep returns a step that adds one node to the cluster and records that in notes.
func (x *injector) growStep(ctx context.Context, notes *[]string) func() error {
	return func() error {
		m, err := x.c.Grow(ctx)
		if m != nil {
			*notes = append(*notes, m.Name+" joins")
		}
		return err
	}
}

// growTwice adds two nodes, the second after gap. A node that another fault removes permanently in the meantime is
// not an error, because it gets a replacement.
func (x *injector) growTwice(ctx context.Context, gap time.Duration) error {
	var g errgroup.Group
	for _, wait := range []time.Duration{0, gap} {
		g.Go(func() error {
			pause(ctx, wait)
			if _, err := x.c.Grow(ctx); !errors.Is(err, errGone) {
				return err
			}
			return nil
		})
	}
	return g.Wait()
}

// drainAndRestart drains a node, restarts it as for an upgrade, and returns it to service.
func (x *injector) drainAndRestart(ctx context.Context, s Membership, m *Member) error {
	if err := s.Drain(ctx, x.c, m, true); err != nil {
		return err
	}
	if err := x.down(ctx, []*Member{m}, Fault{}, func() error {
		stop, cancel := context.WithTimeout(ctx, stopTime)
		defer cancel()
		return m.Term(stop)
	}); err != nil {
		return err
	}
	if err := s.Drain(ctx, x.c, m, false); err != nil {
		return err
	}
	return x.c.awaitReady(ctx, m)
}

// watchForCopying signals the stage Copying as soon as the log's desired number of replicas changes. It polls
// until stop is called.
func (x *injector) watchForCopying(ctx context.Context, s Membership) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	wg.Go(func() {
		for first := 0; pause(ctx, 50*time.Millisecond); {
			switch n := s.LogCopies(ctx, x.c); {
			case first == 0:
				first = n
			case n != 0 && n != first:
				x.change.copying()
				return
			}
		}
	})
	return func() { cancel(); wg.Wait() }
}

// waitOutOutage waits while node m is down, for as long as fault f specifies, and reports whether the other nodes
// continued working. If they have a quorum and do not, it records a violation.
func (x *injector) waitOutOutage(ctx context.Context, f Fault, m *Member) bool {
	s, ok := x.c.cfg.System.(Membership)
	if f.Until == "" || !ok {
		pause(ctx, f.For)
		return false
	}
	for from := time.Now(); pause(ctx, 250*time.Millisecond); {
		hasQuorum, working := s.Without(ctx, x.c, m, from)
		switch d := time.Since(from); {
		case hasQuorum && working:
			return true
		case hasQuorum && d > x.c.patience():
			x.blame(m, "it was down for %v; the other nodes had a quorum but did not continue working", d.Round(time.Second))
			return false
		case !hasQuorum && d > f.For:
			return false
		}
	}
	return false
}

// removalPatience is how long an administrator tries to remove a dead node before restarting it, because the other
// nodes report that it may hold the only copy of some data.
const removalPatience = time.Minute

// replaceDeadNode removes a dead node as an administrator would, and adds a new node in its place.
func (x *injector) replaceDeadNode(ctx context.Context, m *Member) error {
	s, ok := x.c.cfg.System.(Membership)
	if !ok {
		return errors.New("this cluster does not support membership changes")
	}
	ctx, cancel := context.WithTimeout(ctx, membershipTimeout)
	defer cancel()
	try, end := context.WithTimeout(ctx, removalPatience)
	err := s.Leave(try, x.c, m, false)
	end()
	if err != nil {
		m.SwitchOff(false)
		if err = x.c.Restart(m); err == nil {
			err = s.Leave(ctx, x.c, m, false)
		}
	}
	if err == nil {
		err = x.c.Shrink(m)
	}
	if err == nil {
		_, err = x.c.Grow(ctx)
	}
	if err != nil {
		x.blame(m, "it could not be replaced: %v", err)
	}
	return err
}
