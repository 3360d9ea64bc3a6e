package audit

import (
	"cmp"
	"context"
	"errors"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/hashchain"
)

// findLaterEntry returns this node's last entry in the store if it is newer than behind, the last entry on the
// node's disk, and nil otherwise.
//
// It tolerates unreachable nodes, because otherwise a dead node could never be removed: each entry that this node
// wrote is on its own disk or on two others.
func (j *Log) findLaterEntry(ctx context.Context, behind hashchain.Last) (*hashchain.Last, error) {
	ctx, _ = blob.AllowGaps(ctx)
	days, err := j.listDays(ctx)
	if err != nil {
		return nil, err
	}
	for _, day := range slices.Backward(days) {
		at, err := time.Parse(time.DateOnly, day)
		if err != nil {
			continue
		}
		lines, err := j.entriesOfDay(ctx, at, j.cfg.Member)
		if err != nil {
			return nil, err
		}
		if len(lines) == 0 {
			continue
		}
		last := slices.MaxFunc(lines, func(a, b storedEntry) int { return cmp.Compare(a.Number, b.Number) })
		if last.Number <= behind.Number { // also if there are only unchained events
			return nil, nil
		}
		return &hashchain.Last{Number: last.Number, Key: j.objectKey(last.Deeds[0].At, last.raw), Entry: last.raw}, nil
	}
	return nil, nil
}

// Check verifies the hash chains of the whole audit log and reports entries that are missing, modified or
// inserted.
func (j *Log) Check(ctx context.Context) (doc.JournalCheck, error) {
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
	days, err := j.listDays(ctx)
	if err != nil {
		return out, err
	}
	c := checker{chainEnds: told, out: &out, byNode: map[string]*chainVerifier{}}
	for member := range told {
		c.verifierFor(member)
	}
	for _, day := range days {
		at, err := time.Parse(time.DateOnly, day)
		if err == nil {
			err = c.checkDay(ctx, j, at)
		}
		if err != nil {
			return out, err
		}
	}
	c.finish()
	return out, nil
}

// checker verifies the audit log entries of all nodes, one day at a time.
type checker struct {
	chainEnds map[string]hashchain.End
	byNode    map[string]*chainVerifier
	out       *doc.JournalCheck
}

// chainVerifier tracks the verification of one node's hash chain. An action that spans midnight is stored under
// the day on which it began, so the entries of two days are sorted together.
type chainVerifier struct {
	hashchain.Verifier
	pending []entrySummary // unverified entries of the last day read, and of the day before if there is a gap
	chained bool           // the node has written chained entries, so no unchained events may follow
}

// entrySummary is what verification needs of an entry: its chain link, digest, day and number of events.
type entrySummary struct {
	hashchain.Link
	digest string
	day    time.Time
	events int
}

// verifierFor returns the chainVerifier of a node, creating it if necessary.
func (c *checker) verifierFor(member string) *chainVerifier {
	r := c.byNode[member]
	if r == nil {
		r = &chainVerifier{Verifier: hashchain.Verifier{Member: member, Told: c.chainEnds[member]}}
		c.byNode[member] = r
	}
	return r
}

// checkDay reads and verifies the objects of one day. It starts again if an object disappears because of
// concurrent compaction.
func (c *checker) checkDay(ctx context.Context, j *Log, at time.Time) error {
	keys, err := j.listKeys(ctx, at, "")
	if err != nil {
		return err
	}
	var lines []storedEntry
	var changed []string
	for _, key := range keys {
		raw, err := blob.ReadAll(ctx, j.cfg.Store, key, maxObject)
		if doc.CodeOf(err) == doc.NotFound {
			return c.checkDay(ctx, j, at)
		}
		if err != nil && !errors.Is(err, blob.ErrDamaged) {
			return err
		}
		some, bad := parseEntries(key, raw)
		if err != nil || bad != nil {
			changed = append(changed, "changed: "+path.Base(key))
		}
		lines = append(lines, some...)
	}
	c.out.Problems = append(c.out.Problems, changed...)
	for _, l := range lines {
		c.addEntry(l, at)
	}
	for _, r := range c.byNode {
		r.verifyPending(at.AddDate(0, 0, -1), c.out)
	}
	return nil
}

// addEntry queues a chained entry for verification. It counts an unchained event, and reports it as inserted if
// its node has already written chained entries.
func (c *checker) addEntry(l storedEntry, day time.Time) {
	if l.Number > 0 {
		r := c.verifierFor(l.Member)
		r.pending, r.chained = append(r.pending, entrySummary{l.Link, hashchain.Digest(l.raw), day, countOutcomes(l.Deeds)}), true
		return
	}
	c.out.Unchained += len(l.Deeds)
	for member, r := range c.byNode {
		if r.chained && strings.Contains(l.key, "-"+member+"-") {
			c.out.Problems = append(c.out.Problems, "slipped in: "+path.Base(l.key))
		}
	}
}

// verifyPending verifies the pending entries that are next in sequence and, despite any gap, those of the day old
// or earlier. An entry that is stored in two objects counts once.
func (r *chainVerifier) verifyPending(old time.Time, out *doc.JournalCheck) {
	slices.SortStableFunc(r.pending, func(a, b entrySummary) int {
		return cmp.Or(cmp.Compare(a.Number, b.Number), cmp.Compare(a.digest, b.digest))
	})
	r.pending = slices.CompactFunc(r.pending, func(a, b entrySummary) bool { return a.Number == b.Number && a.digest == b.digest })
	for len(r.pending) > 0 && (r.Expects(r.pending[0].Number) || !r.pending[0].day.After(old)) {
		r.AddDigest(r.pending[0].Link, r.pending[0].digest)
		out.Entries++
		out.Deeds += r.pending[0].events
		r.pending = r.pending[1:]
	}
}

// finish verifies all remaining entries and the end of each chain, and collects the problems in sorted order.
func (c *checker) finish() {
	c.out.Members = len(c.byNode)
	for _, r := range c.byNode {
		r.verifyPending(time.Now().AddDate(1, 0, 0), c.out)
		r.End()
		c.out.Problems = append(c.out.Problems, r.Problems...)
	}
	slices.Sort(c.out.Problems)
}
