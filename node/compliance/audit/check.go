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

// findLaterEntry checks whether this node has written audit entries that its local disk does not record. onDisk is
// the last entry according to the disk. If the blob store holds a newer entry by this node, findLaterEntry returns
// the newest one. Otherwise it returns nil.
//
// Unreachable nodes are not an error, because otherwise a dead node could never be removed. That is safe because
// each entry that this node wrote is on its own disk or on two others.
func (j *Log) findLaterEntry(ctx context.Context, onDisk hashchain.Last) (*hashchain.Last, error) {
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
		entries, err := j.entriesOfDay(ctx, at, j.cfg.Member)
		if err != nil {
			return nil, err
		}
		if len(entries) == 0 {
			continue
		}
		last := slices.MaxFunc(entries, func(a, b storedEntry) int { return cmp.Compare(a.Number, b.Number) })
		if last.Number <= onDisk.Number { // also if there are only unchained events
			return nil, nil
		}
		return &hashchain.Last{Number: last.Number, Key: j.objectKey(last.Deeds[0].At, last.raw), Entry: last.raw}, nil
	}
	return nil, nil
}

// Check verifies the hash chains of the whole audit log and reports entries that are missing, modified or
// inserted.
func (j *Log) Check(ctx context.Context) (doc.AuditLogCheck, error) {
	var out doc.AuditLogCheck
	if err := j.chain.Flush(ctx); err != nil {
		return out, err
	}
	published, err := ends.Load(j.cfg.State)
	if err != nil {
		return out, err
	}
	if own := j.chain.End(); own.Number > 0 {
		published[j.cfg.Member] = own
	}
	days, err := j.listDays(ctx)
	if err != nil {
		return out, err
	}
	c := checker{chainEnds: published, out: &out, byNode: map[string]*chainVerifier{}}
	for node := range published {
		c.verifierFor(node)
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
	// chainEnds holds the last entry that each node has published for its hash chain, by node name.
	chainEnds map[string]hashchain.End
	byNode    map[string]*chainVerifier
	// out accumulates the result of the verification.
	out *doc.AuditLogCheck
}

// chainVerifier verifies the hash chain of the audit log entries that one node wrote. Entries are read day by day,
// but can be out of order around midnight, because an action is stored under the day on which it began. The
// verifier therefore holds entries back and sorts those of two days together.
type chainVerifier struct {
	hashchain.Verifier
	pending []entrySummary // entries that were read but are not verified yet
	chained bool           // the node has written an entry with a hash link, so any later event without one is suspect
}

// entrySummary is what verification needs of an entry: its chain link, digest, day and number of events.
type entrySummary struct {
	hashchain.Link
	digest string
	day    time.Time
	events int
}

// verifierFor returns the chainVerifier of a node, creating it if necessary.
func (c *checker) verifierFor(node string) *chainVerifier {
	verifier := c.byNode[node]
	if verifier == nil {
		verifier = &chainVerifier{Verifier: hashchain.Verifier{Member: node, Told: c.chainEnds[node]}}
		c.byNode[node] = verifier
	}
	return verifier
}

// checkDay reads the audit log objects of one day and verifies their hash chains. It starts again if an object
// disappears because of concurrent compaction.
func (c *checker) checkDay(ctx context.Context, j *Log, day time.Time) error {
	keys, err := j.listKeys(ctx, day, "")
	if err != nil {
		return err
	}
	var entries []storedEntry
	var changed []string
	for _, key := range keys {
		raw, err := blob.ReadAll(ctx, j.cfg.Store, key, maxObject)
		if doc.CodeOf(err) == doc.NotFound {
			return c.checkDay(ctx, j, day)
		}
		if err != nil && !errors.Is(err, blob.ErrDamaged) {
			return err
		}
		parsed, parseErr := parseEntries(key, raw)
		if err != nil || parseErr != nil {
			changed = append(changed, "changed: "+path.Base(key))
		}
		entries = append(entries, parsed...)
	}
	c.out.Problems = append(c.out.Problems, changed...)
	for _, l := range entries {
		c.addEntry(l, day)
	}
	for _, r := range c.byNode {
		r.verifyPending(day.AddDate(0, 0, -1), c.out)
	}
	return nil
}

// addEntry queues an audit entry for verification of its hash chain. day is the date under which the entry is
// stored. The events of an entry without a hash link are only counted. Such an entry is also
// reported as "inserted" if the same node has already written entries with hash links.
func (c *checker) addEntry(e storedEntry, day time.Time) {
	if e.Number > 0 {
		r := c.verifierFor(e.Member)
		r.pending, r.chained = append(r.pending, entrySummary{e.Link, hashchain.Digest(e.raw), day, countOutcomes(e.Deeds)}), true
		return
	}
	c.out.Unchained += len(e.Deeds)
	for node, r := range c.byNode {
		if r.chained && strings.Contains(e.key, "-"+node+"-") {
			c.out.Problems = append(c.out.Problems, "inserted: "+path.Base(e.key))
		}
	}
}

// verifyPending verifies one node's queued audit entries in hash chain order, and adds them to the counts in out.
// It stops at a gap in the entry numbers, because the missing entry may still be read. Entries stored on or before
// the day cutoff do not wait, and are verified despite a gap. An entry that was read twice counts once.
func (r *chainVerifier) verifyPending(cutoff time.Time, out *doc.AuditLogCheck) {
	slices.SortStableFunc(r.pending, func(a, b entrySummary) int {
		return cmp.Or(cmp.Compare(a.Number, b.Number), cmp.Compare(a.digest, b.digest))
	})
	r.pending = slices.CompactFunc(r.pending, func(a, b entrySummary) bool { return a.Number == b.Number && a.digest == b.digest })
	for len(r.pending) > 0 && (r.IsNext(r.pending[0].Number) || !r.pending[0].day.After(cutoff)) {
		r.AddDigest(r.pending[0].Link, r.pending[0].digest)
		out.Entries++
		out.Deeds += r.pending[0].events
		r.pending = r.pending[1:]
	}
}

// finish completes the verification of the audit log. It verifies the entries that are still queued and the end of
// each node's hash chain, and adds the problems found to the result, sorted.
func (c *checker) finish() {
	c.out.Members = len(c.byNode)
	for _, r := range c.byNode {
		r.verifyPending(time.Now().AddDate(1, 0, 0), c.out)
		r.Finish()
		c.out.Problems = append(c.out.Problems, r.Problems...)
	}
	slices.Sort(c.out.Problems)
}
