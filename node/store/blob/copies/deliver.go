package copies

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// sendRate is how fast a member is expected to take an object, in bytes/s, before
// another is tried as well.
const sendRate = 16 << 20

// deliver brings an object to the members that shall keep it, and answers when
// enough of them have it on their disk. The rest goes on after that.
func (c *Copies) deliver(ctx context.Context, p *parcel, o blob.Object) (existed bool, err error) {
	o.Born = c.second()
	before := false
	for range 5 {
		v := c.now.Load()
		existed, err = c.deliverOnce(ctx, v, p, o)
		existed = existed && !before
		var erased *blob.ErasedError
		switch {
		case errors.As(err, &erased):
			o.Born = erased.At + 1 // delivered again: younger than the erasure it met
		case err == nil && v.synced() < c.now.Load().synced():
			before = before || !existed // others came meanwhile, and more have to answer for it
		default:
			return existed, err
		}
	}
	return false, doc.Errorf(doc.Unavailable, "the object is repeatedly being erased concurrently; try again later")
}

func (c *Copies) deliverOnce(ctx context.Context, v *view, p *parcel, o blob.Object) (bool, error) {
	d := &delivery{c: c, v: v, p: p, o: o, answered: make(chan struct{}), sent: make(chan sent)}
	able, unable := c.split(v, v.rank(o.Key))
	d.next = append(able, unable...)
	d.first = max(min(v.copies(), len(able)), v.synced())
	if _, ok := blob.DigestOf(o.Key); !ok {
		d.arbiter = true
	}
	p.hold()
	if !c.begin(d.run) {
		p.release()
		return false, doc.Errorf(doc.Unavailable, "the blob store is being closed")
	}
	select {
	case <-d.answered:
		return d.existed, d.err
	case <-ctx.Done(): // the copies are harmless
		return false, context.Cause(ctx)
	}
}

// delivery is one object on its way.
type delivery struct {
	c       *Copies
	v       *view
	p       *parcel
	o       blob.Object
	next    []string // members not tried yet, best first
	first   int      // how many are tried at once
	arbiter bool     // the key does not name the bytes: the best member decides before others hear of it

	sent    chan sent
	running int
	kept    []string // members that have it on their disk

	answered chan struct{} // closed when existed and err are there
	done     bool
	existed  bool
	certain  bool // existed is what this member says of its own disk
	err      error
	refused  []error
	failed   []string // members that did not take it
}

type sent struct {
	id      string
	existed bool
	err     error
}

// run is the whole delivery. A member that fails is replaced by the next in rank.
func (d *delivery) run(ctx context.Context) {
	defer d.p.release()
	if d.arbiter {
		d.start(ctx, 1)
	} else {
		d.start(ctx, d.first)
	}
	slow := time.NewTimer(d.c.cfg.Hedge + time.Duration(d.o.Size/sendRate)*time.Second)
	defer slow.Stop()
	for d.running > 0 {
		select {
		case s := <-d.sent:
			d.running--
			d.note(ctx, s)
		case <-slow.C:
			if !d.done && !d.arbiter { // two arbiters would be none
				d.start(ctx, 1)
			}
			slow.Reset(d.c.cfg.Hedge)
		}
	}
	if !d.done {
		d.answer(d.c.tooFew(d.v, d.failed, d.refused))
	}
	if len(d.kept) < d.v.copies() || d.c.now.Load().set != d.v.set {
		d.leave(ctx)
	}
}

// lastWord is how long another member may take to hear that an object lacks a copy.
const lastWord = 2 * time.Second

// leave leaves it to a member that has the object to bring the copies that it lacks: to
// this one, if it is among them.
func (d *delivery) leave(ctx context.Context) {
	if slices.Contains(d.kept, d.v.self) {
		d.c.lacks(d.o.Key, d.o.Size)
		return
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastWord) // also when the node stops
	defer cancel()
	for _, id := range d.kept {
		if p := d.c.peer(id); p != nil && p.ask(ctx, "/blobs/lacking", []string{d.o.Key}, &struct{}{}) == nil {
			return
		}
	}
}

// note takes in what became of one copy.
func (d *delivery) note(ctx context.Context, s sent) {
	var erased *blob.ErasedError
	switch {
	case s.err == nil:
		d.kept = append(d.kept, s.id)
		switch {
		case d.done:
		case s.id == d.v.self: // a round of repair may have sent it from here to others meanwhile
			d.existed, d.certain = s.existed, true
		case !d.certain:
			d.existed = d.existed || s.existed
		}
		if len(d.kept) >= d.v.synced() {
			d.answer(nil)
		}
		if d.arbiter {
			d.arbiter = false
			d.start(ctx, d.first-len(d.kept)-d.running)
		}
	case errors.As(s.err, &erased), doc.CodeOf(s.err) == doc.Conflict, doc.CodeOf(s.err) == doc.Invalid:
		d.answer(s.err)
		d.next = nil
	default:
		d.failed, d.refused = append(d.failed, s.id), append(d.refused, s.err)
		if len(d.kept)+d.running < d.v.copies() {
			d.start(ctx, 1)
		}
	}
}

func (d *delivery) answer(err error) {
	if !d.done {
		d.done, d.err = true, err
		close(d.answered)
	}
}

// start tries the next n members.
func (d *delivery) start(ctx context.Context, n int) {
	n = max(0, min(n, len(d.next)))
	for _, id := range d.next[:n] {
		d.running++
		go func() { // run takes its answer before it ends
			existed, err := d.send(ctx, id)
			d.sent <- sent{id, existed, err}
		}()
	}
	d.next = d.next[n:]
}

func (d *delivery) send(ctx context.Context, id string) (existed bool, err error) {
	if id == d.v.self {
		return d.p.keep(context.WithoutCancel(ctx), d.o) // a file being written is ended even when the node stops
	}
	p := d.c.peer(id)
	if p == nil {
		return false, doc.Errorf(doc.Unavailable, "node %s was removed", d.v.name(id))
	}
	select {
	case p.slots <- struct{}{}:
	default:
		// Who sends gives up one day and asks another member: what then still stood in
		// line would keep a member busy that is too slow already.
		late := time.NewTimer(peerAnswer)
		defer late.Stop()
		select {
		case p.slots <- struct{}{}:
		case <-late.C:
			return false, doc.Errorf(doc.Unavailable, "node %s is too slow", p.name)
		case <-d.answered: // enough have it; repair brings it to a member that is so far behind
			return false, doc.Errorf(doc.Unavailable, "node %s is too slow", p.name)
		case <-ctx.Done():
			return false, context.Cause(ctx)
		}
	}
	defer func() { <-p.slots }()
	return p.put(ctx, d.o, io.NewSectionReader(d.p.body, 0, d.o.Size))
}

// tooFew is the error of an object that not enough members have.
func (c *Copies) tooFew(v *view, failed []string, why []error) error {
	for _, err := range why {
		if doc.CodeOf(err) == doc.Full {
			return err
		}
	}
	cause := errors.Join(why...)
	if errors.Is(cause, context.Canceled) {
		return cause
	}
	failed = slices.DeleteFunc(slices.Clone(failed), func(id string) bool { return id == v.self })
	if len(failed) == 0 {
		return cause
	}
	return &doc.Error{Code: doc.Unavailable, Err: cause,
		Message: fmt.Sprintf("originals and records must be stored on %d nodes: bring %s back online; if that is impossible, recto health shows what to do", v.synced(), v.names(failed))}
}
