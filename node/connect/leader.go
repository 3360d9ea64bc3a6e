package connect

import (
	"context"

	"github.com/recto-edge/recto/node/sys/background"
)

// RunForEachSystem runs one worker goroutine for each configured external system of the given kind, such as each
// webhook. It blocks for as long as this node is the cluster's leader, and returns at once on other nodes. work is
// the worker: it receives the system's name and stored configuration, and is restarted when the configuration
// changes. The context of work ends when the node stops being the leader, and only writes made with that context
// are accepted.
func (s Site) RunForEachSystem(ctx context.Context, kind string, work func(ctx context.Context, name string, config []byte)) {
	ctx, done, isLeader := s.OnDuty(ctx)
	defer done()
	if !isLeader {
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
		entries := s.State.List(kind)
		for name, r := range running {
			if string(entries[name]) != r.raw {
				r.group.Stop()
				delete(running, name)
			}
		}
		for name, config := range entries {
			if _, ok := running[name]; ok {
				continue
			}
			r := runner{string(config), background.New()}
			running[name] = r
			r.group.Go(func(runnerCtx context.Context) {
				ctx, cancel := context.WithCancel(ctx)
				defer cancel()
				defer context.AfterFunc(runnerCtx, cancel)()
				work(ctx, name, config)
			})
		}
		select {
		case <-ctx.Done():
			return
		case <-changed:
		}
	}
}
