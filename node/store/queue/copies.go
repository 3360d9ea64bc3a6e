package queue

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/sys/background"
)

// Progress is how far SetReplicas is with one stream.
type Progress struct {
	Stream string
	Want   int    // copies
	Have   int    // copies that are current, the leader's included
	Lag    uint64 // messages the slowest one is behind
	Note   string // what the broker is doing or waiting for; may be empty
}

// copiesPoll is how often the broker is asked how far it is.
const copiesPoll = 100 * time.Millisecond

// stalledPatience is the least time between two elections in groups whose shrinking has stalled.
const stalledPatience = 5 * time.Second

// SetReplicas brings the log, and what belongs to it, to n copies, each on another
// member, and waits until they are current; consumers follow their stream. It may be
// repeated, by any member, and goes on where an earlier call broke off. Appends go
// on meanwhile. progress may be nil; it is called for every change. Without enough
// members it waits for them until ctx ends, and answers Unavailable then.
func (q *Queue) SetReplicas(ctx context.Context, n int, progress func(Progress)) error {
	if progress == nil {
		progress = func(Progress) {}
	}
	// The log is worth nothing without the other one, which therefore never has fewer.
	order := []string{stateStream, logStream}
	if n == 1 {
		slices.Reverse(order)
	}
	for _, stream := range order {
		if err := q.setReplicas(ctx, stream, n, progress); err != nil {
			return fmt.Errorf("set replicas of %s to %d: %w", stream, n, err)
		}
	}
	return nil
}

// LeadElsewhere has other servers than those named lead the streams, as long as there are
// any: of a stream that gets fewer copies, the leader's stays.
func (q *Queue) LeadElsewhere(ctx context.Context, not []string) error {
	for _, stream := range []string{stateStream, logStream} {
		err := repeat(ctx, q.cfg.Timeout, func(ctx context.Context) error {
			var s streamAnswer
			if err := ask(ctx, q.nc, "$JS.API.STREAM.INFO."+stream, struct{}{}, &s); err != nil {
				return err
			}
			if !slices.Contains(not, s.Cluster.Leader) {
				return nil
			}
			for _, r := range s.Cluster.Replicas {
				if r.Current && !r.Offline && !slices.Contains(not, r.Name) {
					to := map[string]any{"placement": map[string]string{"preferred": r.Name}}
					return errors.Join(errNotYet, ask(ctx, q.nc, "$JS.API.STREAM.LEADER.STEPDOWN."+stream, to, nil))
				}
			}
			return nil // nobody else has it: it moves when its member leaves
		})
		if err != nil {
			return fmt.Errorf("transfer leadership of %s: %w", stream, err)
		}
	}
	return nil
}

func (q *Queue) setReplicas(ctx context.Context, stream string, n int, progress func(Progress)) error {
	if err := q.retry(ctx, func(ctx context.Context) error { return q.looseConsumers(ctx, stream) }); err != nil {
		return err
	}
	var last Progress
	elected := time.Now()
	return repeat(ctx, q.cfg.Timeout, func(ctx context.Context) error {
		s, err := q.js.Stream(ctx, stream)
		if err != nil {
			return err
		}
		if cfg := s.CachedInfo().Config; cfg.Replicas != n {
			cfg.Replicas = n
			if _, err := q.js.UpdateStream(ctx, cfg); err != nil {
				return err
			}
		}
		p, stepDowns, err := q.copies(ctx, stream, n)
		if err != nil {
			return err
		}
		if n == 1 && len(stepDowns) > 0 && time.Since(elected) > stalledPatience {
			elected = time.Now()
			for _, subject := range stepDowns {
				_ = ask(ctx, q.nc, subject, struct{}{}, nil) // a group that stays stalled is asked again
			}
		}
		if p != last {
			last = p
			progress(p)
		}
		if p.Have != n || p.Note != "" {
			return fmt.Errorf("%w: %s", errNotYet, cmp.Or(p.Note, "waiting for the replicas to catch up"))
		}
		return nil
	})
}

// looseConsumers lets consumers that were given a number of copies of their own
// have as many as their stream.
func (q *Queue) looseConsumers(ctx context.Context, stream string) error {
	s, err := q.js.Stream(ctx, stream)
	if err != nil {
		return err
	}
	list := s.ListConsumers(ctx)
	for info := range list.Info() {
		if info.Config.Replicas == 0 {
			continue
		}
		cfg := info.Config
		cfg.Replicas = 0
		if _, err := s.UpdateConsumer(ctx, cfg); err != nil {
			return fmt.Errorf("consumer %s: %w", info.Name, err)
		}
	}
	return list.Err()
}

// copies returns how many replicas of a stream and of its consumers are current. stepDowns has the subjects that make
// the leaders of stalled groups step down.
func (q *Queue) copies(ctx context.Context, stream string, n int) (p Progress, stepDowns []string, err error) {
	var s streamAnswer
	if err := ask(ctx, q.nc, "$JS.API.STREAM.INFO."+stream, struct{}{}, &s); err != nil {
		return Progress{}, nil, err
	}
	if s.Cluster.isStalled() {
		stepDowns = append(stepDowns, "$JS.API.STREAM.LEADER.STEPDOWN."+stream)
	}
	p = Progress{Stream: stream, Want: n, Note: s.Cluster.moving()}
	p.Have, p.Lag = s.Cluster.current()
	var list struct {
		Consumers []struct {
			Name    string        `json:"name"`
			Cluster clusterAnswer `json:"cluster"`
		} `json:"consumers"`
	}
	if err := ask(ctx, q.nc, "$JS.API.CONSUMER.LIST."+stream, struct{}{}, &list); err != nil {
		return Progress{}, nil, err
	}
	for _, c := range list.Consumers {
		if have, _ := c.Cluster.current(); p.Note == "" && (have != n || c.Cluster.Desired != nil) {
			p.Note = "waiting for consumer " + c.Name
		}
		if c.Cluster.isStalled() {
			stepDowns = append(stepDowns, "$JS.API.CONSUMER.LEADER.STEPDOWN."+stream+"."+c.Name)
		}
	}
	return p, stepDowns, nil
}

// isStalled reports whether a shrinking group waits for a quorum although one follower is current. The leader removes
// the follower that lags most. In an idle group a lost follower does not lag, and counts as online for minutes, so the
// leader may choose the live follower, which it cannot spare. After an election, the lost follower lags.
func (c clusterAnswer) isStalled() bool {
	current, _ := c.current()
	return c.Desired != nil && c.Desired.Status != nil && c.Desired.Status.Type == "quorum" && current > 1
}

// current counts the copies that are current, and gives how far the slowest one is
// behind.
func (c clusterAnswer) current() (n int, lag uint64) {
	if c.Leader == "" {
		return 0, 0
	}
	n = 1
	for _, r := range c.Replicas {
		if r.Current && !r.Offline && !r.Pending {
			n++
		}
		lag = max(lag, r.Lag)
	}
	return n, lag
}

// errNotYet says that the broker is still at it.
var errNotYet = errors.New("not yet")

// repeat calls call, with a time limit for each, until it succeeds or ctx ends.
func repeat(ctx context.Context, limit time.Duration, call func(context.Context) error) error {
	for {
		try, cancel := context.WithTimeout(ctx, limit)
		err := call(try)
		cancel()
		if err == nil {
			return nil
		}
		if !background.Sleep(ctx, copiesPoll) {
			return unavailable(errors.Join(err, context.Cause(ctx)))
		}
	}
}
