package audit

import (
	"cmp"
	"context"
	"errors"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/blob"
	"github.com/recto-edge/recto/node/chain"
	"github.com/recto-edge/recto/node/doc"
)

// later gives the last entry of this member that the store has behind one that its disk knows.
//
// It does not require unreachable members, or a dead member could never be removed: each entry that this member
// wrote is on its own disk or on two others.
func (j *Journal) later(ctx context.Context, behind chain.Last) (*chain.Last, error) {
	ctx, _ = blob.AllowGaps(ctx)
	days, err := j.days(ctx)
	if err != nil {
		return nil, err
	}
	for _, day := range slices.Backward(days) {
		at, err := time.Parse(time.DateOnly, day)
		if err != nil {
			continue
		}
		lines, err := j.lines(ctx, at, j.cfg.Member)
		if err != nil {
			return nil, err
		}
		if len(lines) == 0 {
			continue
		}
		last := slices.MaxFunc(lines, func(a, b line) int { return cmp.Compare(a.Number, b.Number) })
		if last.Number <= behind.Number { // also where only members of earlier versions wrote
			return nil, nil
		}
		return &chain.Last{Number: last.Number, Key: j.key(last.Deeds[0].At, last.raw), Entry: last.raw}, nil
	}
	return nil, nil
}

// Check reads the whole journal and says whether anything in it is missing, was changed or slipped in.
func (j *Journal) Check(ctx context.Context) (doc.JournalCheck, error) {
	var out doc.JournalCheck
	if err := j.chain.Settle(ctx); err != nil {
		return out, err
	}
	told, err := ends.Of(j.cfg.State)
	if err != nil {
		return out, err
	}
	if own := j.chain.End(); own.Number > 0 {
		told[j.cfg.Member] = own
	}
	days, err := j.days(ctx)
	if err != nil {
		return out, err
	}
	c := checker{told: told, out: &out, by: map[string]*reading{}}
	for member := range told {
		c.of(member)
	}
	for _, day := range days {
		at, err := time.Parse(time.DateOnly, day)
		if err == nil {
			err = c.day(ctx, j, at)
		}
		if err != nil {
			return out, err
		}
	}
	c.end()
	return out, nil
}

// checker reads the entries of all members day by day.
type checker struct {
	told map[string]chain.End
	by   map[string]*reading
	out  *doc.JournalCheck
}

// reading is how far the entries of one member are read. What somebody began before midnight and ended after it
// stands with the day before: so entries of two days are put in order.
type reading struct {
	chain.Follower
	ahead   []known // of the last day that was read, and of the day before when an entry was missing between them
	chained bool    // it has written entries: bare deeds of earlier versions may not follow
}

type known struct {
	chain.Link
	digest string
	day    time.Time
	deeds  int
}

func (c *checker) of(member string) *reading {
	r := c.by[member]
	if r == nil {
		r = &reading{Follower: chain.Follower{Member: member, Told: c.told[member]}}
		c.by[member] = r
	}
	return r
}

// day reads the objects of a day. Where some are brought together with others meanwhile, it begins again.
func (c *checker) day(ctx context.Context, j *Journal, at time.Time) error {
	keys, err := j.keys(ctx, at, "")
	if err != nil {
		return err
	}
	var lines []line
	var changed []string
	for _, key := range keys {
		raw, err := blob.ReadAll(ctx, j.cfg.Store, key, maxObject)
		if doc.CodeOf(err) == doc.NotFound {
			return c.day(ctx, j, at)
		}
		if err != nil && !errors.Is(err, blob.ErrDamaged) {
			return err
		}
		some, bad := linesOf(key, raw)
		if err != nil || bad != nil {
			changed = append(changed, "changed: "+path.Base(key))
		}
		lines = append(lines, some...)
	}
	c.out.Problems = append(c.out.Problems, changed...)
	for _, l := range lines {
		c.line(l, at)
	}
	for _, r := range c.by {
		r.read(at.AddDate(0, 0, -1), c.out)
	}
	return nil
}

func (c *checker) line(l line, day time.Time) {
	if l.Number > 0 {
		r := c.of(l.Member)
		r.ahead, r.chained = append(r.ahead, known{l.Link, chain.Digest(l.raw), day, countOutcomes(l.Deeds)}), true
		return
	}
	c.out.Unchained += len(l.Deeds)
	for member, r := range c.by {
		if r.chained && strings.Contains(l.key, "-"+member+"-") {
			c.out.Problems = append(c.out.Problems, "slipped in: "+path.Base(l.key))
		}
	}
}

// read follows what is in order, and all that is older than a day. What stands in two objects counts once.
func (r *reading) read(old time.Time, out *doc.JournalCheck) {
	slices.SortStableFunc(r.ahead, func(a, b known) int { return cmp.Or(cmp.Compare(a.Number, b.Number), cmp.Compare(a.digest, b.digest)) })
	r.ahead = slices.CompactFunc(r.ahead, func(a, b known) bool { return a.Number == b.Number && a.digest == b.digest })
	for len(r.ahead) > 0 && (r.Expects(r.ahead[0].Number) || !r.ahead[0].day.After(old)) {
		r.Digested(r.ahead[0].Link, r.ahead[0].digest)
		out.Entries++
		out.Deeds += r.ahead[0].deeds
		r.ahead = r.ahead[1:]
	}
}

func (c *checker) end() {
	c.out.Members = len(c.by)
	for _, r := range c.by {
		r.read(time.Now().AddDate(1, 0, 0), c.out)
		r.End()
		c.out.Problems = append(c.out.Problems, r.Problems...)
	}
	slices.Sort(c.out.Problems)
}
