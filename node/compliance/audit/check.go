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

// findLaterEntry returns this node's last audit entry in the blob store if it is newer than onDisk, the last entry
// recorded on the node's disk, and nil otherwise.
//
// It tolerates unreachable nodes, because otherwise a dead node could never be removed: each entry that this node
// wrote is on its own disk or on two others.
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
func (j *Log) Check(ctx context.Context) (doc.JournalCheck, error) {
	var out doc.JournalCheck
	if err := j.chain.Flush(ctx); err != nil {
		return out, err
	}
	published, err := ends.Of(j.cfg.State)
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

// addEntry queues an audit entry for hash chain verification. An event in the legacy format, which has no chain,
// is only counted, and is reported as inserted if its node has already written chained entries.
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

// verifyPending verifies the queued entries that come next in the node's hash chain and adds them to the counts in
// out. Entries from the day cutoff or earlier are verified even if there is a gap before them. An entry that is
// stored in two objects counts once.
func (r *chainVerifier) verifyPending(cutoff time.Time, out *doc.JournalCheck) {
	slices.SortStableFunc(r.pending, func(a, b entrySummary) int {
		return cmp.Or(cmp.Compare(a.Number, b.Number), cmp.Compare(a.digest, b.digest))
	})
	r.pending = slices.CompactFunc(r.pending, func(a, b entrySummary) bool { return a.Number == b.Number && a.digest == b.digest })
	for len(r.pending) > 0 && (r.Expects(r.pending[0].Number) || !r.pending[0].day.After(cutoff)) {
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
