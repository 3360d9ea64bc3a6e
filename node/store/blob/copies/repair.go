package copies

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

const (
	erasuresKept = 90 * 24 * time.Hour // a member that is away for longer must come back empty
	maxDue       = 100_000             // keys remembered as lacking copies; beyond that a whole round finds them
	retryDue     = 15 * time.Second
	compareCost  = 4 << 10  // bytes that comparing one object counts for
	readAtOnce   = 32 << 20 // bytes another member is asked to read before it answers
)

// errChanged ends a round that no longer fits the members.
var errChanged = errors.New("the cluster membership changed")

// round is one comparison of what this member has with what others have.
type round struct {
	c     *Copies
	v     *view
	force bool // send even if a better member could: this one knows that they lack it
	pace  *pace
	live  map[string]bool // other members that answer
	short int             // objects of which too few members have a copy now
	// unheard counts objects of which this member is to bring copies, and somebody who shall
	// have one did not say whether it does.
	unheard int
	full    map[string]bool // members without room
	spare   []spareCopy
	answer  map[string]map[string]holding // of this page: by member and key
}

// spareCopy is a copy that this member need not have.
type spareCopy struct {
	o      blob.Object
	owners []string
}

// Repair goes through all objects of this member and brings copies where they
// lack. It is also done in the background: after the start, after a change of
// members, and every hour.
func (c *Copies) Repair(ctx context.Context) error {
	s := &c.repair
	s.rounds.Lock()
	defer s.rounds.Unlock()
	v := c.now.Load()
	s.begin(c.cfg.Now())
	r := c.newRound(ctx, v)
	err := c.countLocalObjects(ctx, v)
	if err == nil {
		err = r.due(ctx)
	}
	if err == nil {
		r.force, r.short, r.unheard = false, 0, 0
		err = r.all(ctx)
	}
	if err == nil && c.now.Load().set != v.set {
		err = errChanged
	}
	s.end(c.cfg.Now(), v, r, err)
	if err != nil {
		return fmt.Errorf("repair copies: %w", err)
	}
	return c.keepPlaced()
}

// newRound finds out who takes part: a member that failed a moment ago is tried.
func (c *Copies) newRound(ctx context.Context, v *view) *round {
	r := &round{c: c, v: v, full: map[string]bool{}, live: map[string]bool{}, pace: newPace(c.cfg.RepairRate)}
	var up []string
	for _, id := range v.others() {
		if v.members[id].Up {
			up = append(up, id)
		}
	}
	silent := c.askAll(ctx, up, haveQuestion{}, func(string, []holding) bool { return false })
	for _, id := range up {
		r.live[id] = !slices.Contains(silent, id)
	}
	return r
}

func (r *round) all(ctx context.Context) error {
	if len(r.v.others()) == 0 {
		return nil
	}
	if err := r.tellErasures(ctx); err != nil {
		return err
	}
	var page []blob.Info
	err := r.c.local.List(ctx, "", "", func(i blob.Info) error {
		if page = append(page, i); len(page) < maxKeys {
			return nil
		}
		err := r.page(ctx, page)
		page = page[:0]
		return err
	})
	if err != nil {
		return err
	}
	return r.page(ctx, page)
}

// page compares up to maxKeys objects.
func (r *round) page(ctx context.Context, page []blob.Info) error {
	if len(page) == 0 {
		return nil
	}
	if r.c.now.Load().set != r.v.set {
		return errChanged
	}
	if err := r.pace.wait(ctx, int64(len(page))*compareCost); err != nil {
		return err
	}
	r.ask(ctx, page)
	r.spare = r.spare[:0]
	for _, i := range page {
		if err := r.one(ctx, i); err != nil {
			return err
		}
	}
	if !r.force {
		r.c.repair.walk(len(page))
	}
	return r.giveUp(ctx)
}

// ask asks every member for those of page that it shall keep. A member that
// leaves has them read: nobody may rely on a copy that is damaged when it is gone.
func (r *round) ask(ctx context.Context, page []blob.Info) {
	r.answer = map[string]map[string]holding{}
	for len(page) > 0 {
		part := page
		if r.leaving() {
			part = page[:atOnce(page, func(i blob.Info) int64 { return i.Size })]
		}
		page = page[len(part):]
		keys, bytes := map[string][]string{}, int64(0)
		for _, i := range part {
			bytes += i.Size
			for _, id := range r.v.owners(i.Key) {
				if r.live[id] {
					keys[id] = append(keys[id], i.Key)
				}
			}
		}
		if r.leaving() && r.pace.wait(ctx, bytes) != nil {
			return
		}
		r.askPart(ctx, keys, bytes)
	}
}

func (r *round) askPart(ctx context.Context, keys map[string][]string, bytes int64) {
	var mu sync.Mutex
	var wg sync.WaitGroup
	for id, of := range keys {
		p := r.c.peer(id)
		if p == nil {
			continue
		}
		wg.Go(func() {
			all, err := p.have(ctx, haveQuestion{Read: r.leaving(), Keys: of, bytes: bytes})
			if err != nil {
				return // nothing is known of what it has
			}
			mu.Lock()
			defer mu.Unlock()
			if r.answer[id] == nil {
				r.answer[id] = map[string]holding{}
			}
			for i, h := range all {
				r.answer[id][of[i]] = h
			}
		})
	}
	wg.Wait()
}

func (r *round) leaving() bool { return r.v.members[r.v.self].Leaving }

// atOnce says how many of all a member is asked to read before it answers.
func atOnce[T any](all []T, size func(T) int64) int {
	n, bytes := 0, int64(0)
	for n < len(all) && (n == 0 || bytes+size(all[n]) <= readAtOnce) {
		bytes += size(all[n])
		n++
	}
	return n
}

// one compares one object and sends it where it lacks, if this member is the best
// of those that have it.
func (r *round) one(ctx context.Context, i blob.Info) error {
	born := i.Modified.Unix()
	erased, err := r.c.local.ErasedAt(i.Key)
	if err != nil {
		return err
	}
	owners := r.v.owners(i.Key)
	var holders, lacking []string
	silent := 0
	for _, id := range owners {
		h, known := r.answer[id][i.Key]
		erased = max(erased, h.Erased)
		switch {
		case id == r.v.self, known && h.Size == i.Size:
			holders = append(holders, id)
		case known:
			lacking = append(lacking, id)
		default:
			silent++
		}
	}
	if born <= erased {
		_, err := r.c.local.Erase(i.Key, erased)
		return err
	}
	mine := slices.Contains(owners, r.v.self)
	have := len(holders)
	if !mine && !r.leaving() {
		have++
	}
	best := len(holders) == 0 || holders[0] == r.v.self || r.force || r.leaving() // only that one has had them read
	unsent := len(lacking)
	if best && (len(lacking) > 0 || have < r.v.synced()) {
		sent, err := r.send(ctx, i, lacking, max(r.v.synced(), r.v.copies()-silent)-have)
		if err != nil {
			return err
		}
		if r.c.now.Load().set != r.v.set {
			// A receiver may have finished its round for the new members without this object.
			r.c.repair.lacks(i.Key, i.Size)
			return errChanged
		}
		have += len(sent)
		unsent = len(slices.DeleteFunc(slices.Clone(lacking), func(id string) bool { return slices.Contains(sent, id) }))
	}
	if have < r.v.synced() {
		r.short++
	}
	if best && silent > 0 {
		r.unheard++
	}
	switch {
	case best && (unsent > 0 || have < r.v.synced()):
		r.c.repair.lacks(i.Key, i.Size)
	case unsent+silent == 0:
		r.c.repair.mended(i.Key)
	}
	if !r.force {
		r.c.repair.recordCompared(i.Size)
	}
	if !mine && silent+len(lacking) == 0 && !r.leaving() {
		r.spare = append(r.spare, spareCopy{blob.Object{Key: i.Key, Size: i.Size, Born: born}, owners})
	}
	return nil
}

// repairDue brings copies of what is known to lack them.
func (c *Copies) repairDue(ctx context.Context) error {
	c.repair.rounds.Lock()
	defer c.repair.rounds.Unlock()
	if len(c.repair.keys()) == 0 {
		return nil
	}
	r := c.newRound(ctx, c.now.Load())
	if err := r.due(ctx); err != nil {
		return err
	}
	c.repair.lookedAfter(r.v, r.short)
	return nil
}

// due looks after what is known to lack copies, even if others could as well.
func (r *round) due(ctx context.Context) error {
	s := &r.c.repair
	r.force = true
	for keys := range slices.Chunk(s.keys(), maxKeys) {
		var page []blob.Info
		var erased []blob.Erasure
		for _, key := range keys {
			i, err := r.c.local.Stat(ctx, key)
			if err == nil {
				page = append(page, i)
				continue
			}
			if at, eraseErr := r.c.local.ErasedAt(key); eraseErr == nil && at > 0 {
				erased = append(erased, blob.Erasure{Key: key, At: at})
			} else if doc.CodeOf(err) == doc.NotFound {
				s.mended(key)
			} else {
				r.short++ // it may be here
			}
		}
		deaf, err := r.tell(ctx, erased)
		if err != nil {
			return err
		}
		for _, e := range erased {
			if len(deaf) == 0 {
				s.mended(e.Key)
			}
		}
		if err := r.page(ctx, page); err != nil {
			return err
		}
	}
	return nil
}

func sumHex(sum [32]byte) string { return hex.EncodeToString(sum[:]) }
