package copies

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// List implements Store: what any member has, each key once. When members that do
// not answer may alone have objects, it is Unavailable instead of incomplete, unless
// ctx was made by blob.AllowGaps.
func (c *Copies) List(ctx context.Context, prefix, after string, fn func(blob.Info) error) error {
	if err := blob.CheckPrefix(prefix); err != nil {
		return err
	}
	return c.listNodes(ctx, selection{prefix: prefix, after: after}, fn)
}

// ListSince implements blob.ListSince with the indexes of recent keys of all nodes.
func (c *Copies) ListSince(ctx context.Context, since time.Time, fn func(blob.Info) error) error {
	return c.listNodes(ctx, selection{since: since}, func(i blob.Info) error {
		if i.Modified.Before(since) {
			return nil
		}
		return fn(i)
	})
}

// selection describes the objects of a listing.
type selection struct {
	prefix, after string
	since         time.Time // if set, a node may leave out older objects
}

// listDisk lists the selected objects on this node's disk. Without a complete index of recent keys it passes older
// objects too, so that a peer's request does not time out during the search.
func (c *Copies) listDisk(ctx context.Context, s selection, fn func(blob.Info) error) error {
	if s.since.IsZero() {
		return c.local.List(ctx, s.prefix, s.after, fn)
	}
	keys, complete, err := c.local.CameSince(ctx, s.since)
	if err != nil || !complete {
		return c.local.List(ctx, s.prefix, s.after, fn)
	}
	keys = slices.DeleteFunc(keys, func(key string) bool { return key <= s.after || !strings.HasPrefix(key, s.prefix) })
	return blob.VisitKeys(ctx, c.local, keys, time.Time{}, fn)
}

// listNodes merges the listings of all nodes.
func (c *Copies) listNodes(ctx context.Context, s selection, fn func(blob.Info) error) error {
	v := c.now.Load()
	if len(v.others()) == 0 {
		return c.listDisk(ctx, s, fn)
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	ask, silent := c.split(v, v.others())
	if !c.covered(v, silent) && (blob.GapsOf(ctx) != nil || !c.areDown(v, silent)) {
		ask, silent = append(ask, silent...), nil
	}
	m := &merge{c: c, v: v, silent: silent, gaps: blob.GapsOf(ctx)}
	defer m.end()
	m.add("", iterate(func(fn func(blob.Info) error) error { return c.listDisk(ctx, s, fn) }))
	for _, id := range ask {
		m.add(id, c.remote(ctx, id, s))
	}
	err := m.run(fn)
	if errors.Is(err, blob.Stop) {
		return nil
	}
	if err == nil {
		err = context.Cause(ctx) // a cancelled remote listing ends early, without an error
	}
	return err
}

// areDown reports whether each of the nodes has failed its last request and also misses the status polls. A listing
// then fails at once, so that pages on a node without a quorum do not each wait for the same timeout.
func (c *Copies) areDown(v *view, ids []string) bool {
	return !slices.ContainsFunc(ids, func(id string) bool {
		p := c.peer(id)
		return p == nil || v.members[id].Up || !p.hasFailed()
	})
}

// Names is List for those who need nothing but keys.
func (c *Copies) Names(ctx context.Context, prefix string, fn func(key string) error) error {
	if len(c.now.Load().others()) == 0 {
		return c.local.Names(ctx, prefix, fn)
	}
	return c.List(ctx, prefix, "", func(i blob.Info) error { return fn(i.Key) })
}

// ListLocal is List for what is on this member's disk alone: for sweeps, which
// every member does for its own.
func (c *Copies) ListLocal(ctx context.Context, prefix, after string, fn func(blob.Info) error) error {
	return c.local.List(ctx, prefix, after, fn)
}

// all gives the listing of a store as a sequence that can be drawn from.
func all(ctx context.Context, s blob.Store, prefix, after string) iter.Seq2[blob.Info, error] {
	return iterate(func(fn func(blob.Info) error) error { return s.List(ctx, prefix, after, fn) })
}

// iterate turns a listing with a callback into a sequence.
func iterate(list func(func(blob.Info) error) error) iter.Seq2[blob.Info, error] {
	return func(yield func(blob.Info, error) bool) {
		err := list(func(i blob.Info) error {
			if !yield(i, nil) {
				return blob.Stop
			}
			return nil
		})
		if err != nil {
			yield(blob.Info{}, err)
		}
	}
}

// remote gives the listing of another member. It is asked at once and read ahead,
// so that members answer side by side, and asked again where an answer broke off.
func (c *Copies) remote(ctx context.Context, id string, s selection) iter.Seq2[blob.Info, error] {
	type line struct {
		blob.Info
		err error
	}
	lines := make(chan line, listFlush)
	p := c.peer(id)
	send := func(l line) error {
		select {
		case lines <- l:
			return nil
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
	started := p != nil && c.begin(func(context.Context) {
		defer close(lines)
		for came := true; came; {
			came = false
			err := p.list(ctx, s, func(i blob.Info) error {
				s.after, came = i.Key, true
				return send(line{Info: i})
			})
			if err == nil || ctx.Err() != nil {
				return
			}
			if !came {
				_ = send(line{err: err})
			}
		}
	})
	return func(yield func(blob.Info, error) bool) {
		if !started {
			yield(blob.Info{}, doc.Errorf(doc.Unavailable, "node %s was removed", id))
			return
		}
		for l := range lines {
			if !yield(l.Info, l.err) || l.err != nil {
				return
			}
		}
	}
}

// merge puts listings together.
type merge struct {
	c      *Copies
	v      *view
	from   []*drawn
	silent []string   // members whose listing is not or not wholly there
	gaps   *blob.Gaps // nil: the listing must be complete
}

// drawn is one listing with its next object.
type drawn struct {
	id   string // "" for this member
	next func() (blob.Info, error, bool)
	stop func()
	head blob.Info
	over bool
}

func (m *merge) add(id string, all iter.Seq2[blob.Info, error]) {
	d := &drawn{id: id}
	d.next, d.stop = iter.Pull2(all)
	m.from = append(m.from, d)
}

func (m *merge) end() {
	for _, d := range m.from {
		d.stop()
	}
}

// advance draws the next object of a listing. One that breaks off is only an
// error when what is missing may be nowhere else.
func (m *merge) advance(d *drawn) error {
	i, err, ok := d.next()
	switch {
	case err != nil && d.id == "":
		return err
	case err != nil:
		d.over = true
		m.silent = append(m.silent, d.id)
		return m.checkCoverage(err)
	case !ok:
		d.over = true
	default:
		d.head = i
	}
	return nil
}

// checkCoverage returns an error, or records a gap, if the silent members may hold the
// only copy of an object.
func (m *merge) checkCoverage(cause error) error {
	if m.c.covered(m.v, m.silent) {
		return nil
	}
	if m.gaps == nil {
		return &doc.Error{Code: doc.Unavailable, Err: cause, Message: fmt.Sprintf(
			"objects cannot be listed without %s: bring it back online, or remove it from the cluster", m.v.names(m.silent))}
	}
	for _, id := range m.silent {
		m.gaps.Add(fmt.Sprintf("node %s is unreachable and may hold the only copy of some files (start it, or remove it with recto nodes rm --force)", m.v.name(id)))
	}
	return nil
}

func (m *merge) run(fn func(blob.Info) error) error {
	if err := m.checkCoverage(nil); err != nil {
		return err
	}
	for _, d := range m.from {
		if err := m.advance(d); err != nil {
			return err
		}
	}
	for {
		least, here := blob.Info{}, false
		for _, d := range m.from {
			if !d.over && (least.Key == "" || d.head.Key < least.Key) {
				least, here = d.head, d.id == ""
			}
		}
		if least.Key == "" {
			return nil
		}
		for _, d := range m.from {
			for !d.over && d.head.Key == least.Key {
				if d.head.Modified.After(least.Modified) {
					least.Modified = d.head.Modified
				}
				if err := m.advance(d); err != nil {
					return err
				}
			}
		}
		if !here {
			at, err := m.c.local.ErasedAt(least.Key)
			if err != nil {
				return err
			}
			if !least.Modified.After(time.Unix(at, 0)) {
				continue // of a member that has not heard of the erasure yet
			}
		}
		if err := fn(least); err != nil {
			return err
		}
	}
}
