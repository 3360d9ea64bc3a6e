package connect

import (
	"context"

	"github.com/recto-edge/recto/node/sys/background"
)

// RunForEachSystem runs work in one goroutine per configured system of a kind, for as long as this node holds the
// leader task; otherwise it returns at once. Each call receives the system's shared state entry and is restarted
// when that entry changes. Its context is that of the leader task, and only writes made under that context are
// accepted.
func (s Site) RunForEachSystem(ctx context.Context, kind string, work func(ctx context.Context, name string, raw []byte)) {
	ctx, done, mine := s.OnDuty(ctx)
	defer done()
	if !mine {
		return
	}
	changed, stop := s.State.Watch(kind)
	defer stop()
	type runner struct {
		raw   string
		group *background.Group
	}
	running := map[string]runner{}
	defer func() {
		for _, r := range running {
			r.group.Stop()
		}
	}()
	for {
		set := s.State.List(kind)
		for name, r := range running {
			if string(set[name]) != r.raw {
				r.group.Stop()
				delete(running, name)
			}
		}
		for name, raw := range set {
			if _, ok := running[name]; ok {
				continue
			}
			r := runner{string(raw), background.New()}
			running[name] = r
			r.group.Go(func(own context.Context) {
				ctx, cancel := context.WithCancel(ctx)
				defer cancel()
				defer context.AfterFunc(own, cancel)()
				work(ctx, name, raw)
			})
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
		}
	}
}
