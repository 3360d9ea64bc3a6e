//go:build linux

package chaos

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/recto-edge/recto/lab/chaos/history"
	"github.com/recto-edge/recto/lab/chaos/paper"
	"github.com/recto-edge/recto/lab/chaos/wire"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
)

const (
	correctedField = "order_reference"
	// correctionsPerStep is the number of corrections that must be acknowledged during a fault.
	correctionsPerStep = 4
	readPause          = 25 * time.Millisecond
	correctionPause    = 100 * time.Millisecond
	correctionTimeout  = 10 * time.Second // abandoned corrections would pile up and conflict
	readStepTimeout    = 90 * time.Second
)

// ReadCounts summarises the history of a run that corrects and reads documents.
type ReadCounts struct {
	Corrections int `json:"corrections"` // acknowledged
	Unmarked    int `json:"unmarked"`
	Marked      int `json:"marked"`
	// StaleIfUnmarked is the number of documents whose history would not be linearizable without Recto-Behind.
	StaleIfUnmarked int `json:"stale_if_unmarked"`
}

// readsRun corrects and reads three documents on three nodes, and records every access.
type readsRun struct {
	*story
	documents []doc.ID
	began     time.Time
	values    atomic.Int64 // makes the value of each correction unique

	mu       sync.Mutex
	accesses []history.Access
}

// ReadsUnderFaults checks that corrections and unmarked reads on three nodes are linearizable, while nodes are
// paused and cut off. It also checks what a node that is behind responds on other routes.
func ReadsUnderFaults(ctx context.Context, cfg Config, r *Recto) (Story, error) {
	return runReads(ctx, "reads under faults", cfg, r, func(x *readsRun) error {
		return x.record(x.c.Members(), x.pauseLogLeader, x.isolateBroker, x.isolateLeader)
	})
}

// ReadsBesideRelease upgrades two of three nodes from previous to bin. After each upgrade, reads on the upgraded nodes
// must be linearizable with corrections on all nodes.
func ReadsBesideRelease(ctx context.Context, cfg Config, previous, bin string) (Story, error) {
	r := NewRecto(previous)
	r.MixedReleases = true
	return runReads(ctx, "reads beside the previous release", cfg, r, func(x *readsRun) error {
		for _, first := range []int{2, 1} {
			upgraded := x.c.Members()[first:]
			if err := x.install(upgraded[0], bin, "gets the new build"); err != nil {
				return err
			}
			isolate := func(readers []*Member) error { return x.isolate(readers[0], wire.Link{Cut: true}, readers, nil) }
			if err := x.record(upgraded, x.pauseLogLeader, isolate); err != nil {
				return err
			}
		}
		return nil
	})
}

// runReads starts a cluster with three finished invoices, runs script, and checks the recorded history.
func runReads(ctx context.Context, name string, cfg Config, r *Recto, script func(*readsRun) error) (Story, error) {
	cfg.System, cfg.Members = r, 3
	c, err := Start(ctx, cfg)
	if err != nil {
		return Story{Name: name, Error: err.Error()}, err
	}
	x := &readsRun{story: &story{ctx: ctx, r: r, c: c, out: Story{Name: name}}, began: time.Now()}
	if x.documents, err = finishInvoices(ctx, r, c, 0, 3); err == nil {
		err = script(x)
	}
	if err != nil {
		x.out.Error = err.Error()
	}
	x.out.Violations, x.out.Reads = history.CheckLinearizable(x.accesses), countReads(x.accesses)
	if err != nil || len(x.out.Violations) > 0 {
		err = c.keepLogs()
	}
	return x.out, errors.Join(err, c.Close())
}

// finishInvoices uploads count e-invoices, numbered from first, and approves them once they are processed.
func finishInvoices(ctx context.Context, r *Recto, c *Cluster, first, count int) (ids []doc.ID, err error) {
	m := c.Members()[0]
	for i := range count {
		p := paper.Make(c.cfg.Seed, 24*(first+i)) // XML only
		err := retry(ctx, readStepTimeout, func() error {
			if err := r.Deliver(ctx, m, p).Err; err != nil {
				return err
			}
			if _, err := r.client(m).GetWait(ctx, p.ID, readStepTimeout); err != nil {
				return err
			}
			_, err := r.client(m).Review(ctx, p.ID, doc.Correction{Approve: true})
			return err
		})
		if err != nil {
			return nil, fmt.Errorf("finish %s: %w", p.Name, err)
		}
		ids = append(ids, p.ID)
	}
	return ids, nil
}

func countReads(accesses []history.Access) *ReadCounts {
	counts, unmarked := &ReadCounts{}, slices.Clone(accesses)
	for i, a := range accesses {
		switch {
		case a.IsMarked:
			counts.Marked++
			unmarked[i].IsMarked = false
		case !a.IsWrite:
			counts.Unmarked++
		case !a.IsUnknown:
			counts.Corrections++
		}
	}
	counts.StaleIfUnmarked = len(history.CheckLinearizable(unmarked))
	return counts
}

// record injects the faults in turn, while it corrects the documents on all nodes and reads them on readers.
func (x *readsRun) record(readers []*Member, faults ...func(readers []*Member) error) error {
	ctx, stop := context.WithCancel(x.ctx)
	var clients sync.WaitGroup
	defer clients.Wait()
	defer stop()
	repeat := func(nodes []*Member, delay, timeout time.Duration, access func(context.Context, *Member, doc.ID)) {
		for first, m := range nodes {
			clients.Go(func() {
				for i := first; pause(ctx, delay); i++ {
					limited, cancel := context.WithTimeout(ctx, timeout)
					access(limited, m, x.documents[i%len(x.documents)])
					cancel()
				}
			})
		}
	}
	repeat(x.c.Members(), correctionPause, correctionTimeout, x.correct)
	repeat(slices.Concat(readers, readers), readPause, askTimeout, x.read) // two on each node, so that they share checks
	if err := x.awaitProgress("no fault", readers); err != nil {
		return err
	}
	for _, fault := range faults {
		err := fault(readers)
		if x.c.Mend(); err == nil {
			err = x.awaitProgress("all nodes recover", readers)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (x *readsRun) correct(ctx context.Context, m *Member, id doc.ID) {
	a := history.Access{ID: id, Member: m.Name, IsWrite: true, Value: fmt.Sprintf("PO-%d", x.values.Add(1)), Start: time.Since(x.began)}
	_, err := x.r.client(m).Review(ctx, id, doc.Correction{Approve: true, Fields: map[string]*string{correctedField: &a.Value}})
	a.IsUnknown = err != nil
	x.add(a)
}

func (x *readsRun) read(ctx context.Context, m *Member, id doc.ID) {
	a := history.Access{ID: id, Member: m.Name, Start: time.Since(x.began)}
	r, err := x.r.client(m).Get(client.OnBehind(ctx, func() { a.IsMarked = true }), id)
	switch {
	case doc.CodeOf(err) == doc.NotFound, err == nil && r.Result == nil:
		a.Value = "no result" // which no correction writes
	case err != nil:
		return
	default:
		if i := slices.IndexFunc(r.Result.Fields, func(f doc.Field) bool { return f.Name == correctedField }); i >= 0 {
			a.Value = r.Result.Fields[i].Value
		}
	}
	x.add(a)
}

func (x *readsRun) add(a history.Access) {
	a.End = time.Since(x.began)
	x.mu.Lock()
	defer x.mu.Unlock()
	x.accesses = append(x.accesses, a)
}

// count returns the number of accesses that began after the given time and satisfy match.
func (x *readsRun) count(after time.Time, match func(history.Access) bool) (n int) {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, a := range x.accesses {
		if a.Start > after.Sub(x.began) && match(a) {
			n++
		}
	}
	return n
}

// awaitProgress waits for correctionsPerStep further corrections, and then for an unmarked read on each of current.
func (x *readsRun) awaitProgress(text string, current []*Member) error {
	ctx, cancel := context.WithTimeout(x.ctx, readStepTimeout)
	defer cancel()
	await := func(n int, match func(history.Access) bool) bool {
		for from := time.Now(); x.count(from, match) < n; {
			if !pause(ctx, correctionPause) {
				return false
			}
		}
		return true
	}
	from := time.Now()
	if !await(correctionsPerStep, func(a history.Access) bool { return a.IsWrite && !a.IsUnknown }) {
		return fmt.Errorf("%s: the cluster accepts no corrections", text)
	}
	for _, m := range current {
		if !await(1, func(a history.Access) bool { return a.Member == m.Name && !a.IsWrite && !a.IsMarked }) {
			return fmt.Errorf("%s: %s serves no current reads", text, m.Name)
		}
	}
	x.out.Steps = append(x.out.Steps, Step{Text: text, From: from, Took: time.Since(from)})
	return nil
}

// findNode waits until choose finds the ID of a node in the cluster's view, and returns that node.
func (x *readsRun) findNode(choose func(doc.ClusterView) string) (found *Member, err error) {
	ctx, cancel := context.WithTimeout(x.ctx, readStepTimeout)
	defer cancel()
	err = x.r.await(ctx, x.c.Members, "there is a leader", func(v doc.ClusterView) bool {
		for _, m := range x.c.Members() {
			if slices.ContainsFunc(v.Members, func(n doc.Node) bool { return n.ID == choose(v) && n.Name == m.Name }) {
				found = m
			}
		}
		return found != nil
	})
	return found, err
}

func without(nodes []*Member, m *Member) []*Member {
	return slices.DeleteFunc(slices.Clone(nodes), func(other *Member) bool { return other == m })
}

// pauseLogLeader pauses the leader of the log until the others have replaced it. When it resumes, it still considers
// itself the leader, and finds reads waiting.
func (x *readsRun) pauseLogLeader(readers []*Member) error {
	m, err := x.findNode(func(v doc.ClusterView) string { return v.Log.Leader })
	if err == nil {
		err = m.Pause()
	}
	if err == nil {
		err = x.awaitProgress("the leader of the log, "+m.Name+", is paused", without(readers, m))
	}
	pause(x.ctx, askTimeout) // until its clients have sent new requests
	return err
}

// isolateLeader cuts off the leader of the shared state, and checks its responses.
func (x *readsRun) isolateLeader(readers []*Member) error {
	m, err := x.findNode(func(v doc.ClusterView) string { return v.Leader })
	if err != nil {
		return err
	}
	check, err := x.prepareLagCheck(m)
	if err != nil {
		return err
	}
	return x.isolate(m, wire.Link{Cut: true}, readers, check)
}

// isolateBroker cuts off only the broker of a node that follows the log. That node still reaches a quorum, but lags
// behind it, and so must stop being ready while the others stay ready.
func (x *readsRun) isolateBroker(readers []*Member) error {
	leader, err := x.findNode(func(v doc.ClusterView) string { return v.Log.Leader })
	if err != nil {
		return err
	}
	m := x.c.Others(leader)[0]
	return x.isolate(m, wire.Link{CutPort: peerPort + 1}, readers, func() error {
		return retry(x.ctx, readStepTimeout, func() error {
			for _, node := range x.c.Members() {
				missing, err := x.r.client(node).Ready(x.ctx)
				lags := slices.ContainsFunc(missing, func(part string) bool { return strings.HasPrefix(part, "replication:") })
				if err != nil || lags != (node == m) {
					return errors.Join(fmt.Errorf("while the broker of %s is cut off, /readyz on %s reports %q", m.Name, node.Name, missing), err)
				}
			}
			return nil
		})
	})
}

// isolate sets the links between m and the other nodes to cut. It calls check, if not nil, once the others have made
// progress.
func (x *readsRun) isolate(m *Member, cut wire.Link, readers []*Member, check func() error) (err error) {
	for _, other := range x.c.Others(m) {
		err = errors.Join(err, x.c.Net.Set(m.Host.Addr(), other.Host.Addr(), cut), x.c.Net.Set(other.Host.Addr(), m.Host.Addr(), cut))
	}
	if err == nil {
		err = x.awaitProgress(m.Name+" is cut off", without(readers, m))
	}
	if err == nil && check != nil {
		err = check()
	}
	return err
}
