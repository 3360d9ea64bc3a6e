package service

import (
	"context"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// A model server on the local network may go down while it is idle. Each node therefore opens a connection to it
// periodically, without sending data, so that the outage is reported before the next document needs the model.

const (
	probeInterval    = 3 * time.Second
	probeTimeout     = 2 * time.Second
	maxProbeFailures = 2 // consecutive failures after which a server counts as unreachable
)

// reachability tracks which local model servers this node cannot connect to.
type reachability struct {
	mu       sync.Mutex
	failures map[string]probeFailures // by provider
}

// probeFailures counts the consecutive failed probes of a server and records when the first one failed.
type probeFailures struct {
	n     int
	since time.Time
}

// probeLocalServers tries to connect to each enabled model server on the local network and records the failures.
// It clears the "model_away" error of a server that is reachable again.
func (s *Service) probeLocalServers(ctx context.Context) {
	settings, err := s.Settings().Get()
	if err != nil || s.Settings().Stopped() != nil {
		return
	}
	failed := map[string]probeFailures{}
	var wg sync.WaitGroup
	for _, p := range settings.Providers {
		if !p.On || !p.LAN {
			continue
		}
		wg.Go(func() {
			ctx, cancel := context.WithTimeout(ctx, probeTimeout)
			defer cancel()
			if s.Ping(ctx, p) == nil {
				_, wasUnreachable := s.doors.unreachableSince(p)
				if t, ok := s.models.CurrentOutage(p); wasUnreachable && ok && t.Cause.Code == "model_away" {
					s.models.ClearOutage(ctx, p)
				}
				return
			}
			s.doors.mu.Lock()
			defer s.doors.mu.Unlock()
			k := s.doors.failures[p.Name]
			if k.n++; k.n == 1 {
				k.since = time.Now().UTC().Truncate(time.Second)
			}
			failed[p.Name] = k
		})
	}
	wg.Wait()
	if ctx.Err() == nil {
		s.doors.mu.Lock()
		defer s.doors.mu.Unlock()
		s.doors.failures = failed
	}
}

// unreachableSince reports whether the server of p has failed at least maxProbeFailures probes in a row, and since
// when.
func (d *reachability) unreachableSince(p doc.Provider) (since time.Time, unreachable bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	k := d.failures[p.Name]
	return k.since, k.n >= maxProbeFailures
}
