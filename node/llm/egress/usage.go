package egress

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/listing"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/sys/background"
)

// Usage stores the sums of the egress logs of all nodes, from which all figures of tokens and costs come. The node's
// index implements it.
type Usage interface {
	RequestLogPosition(node string) (uint64, error)
	ApplyRequestLog(entries []doc.EgressLogRecord, settings doc.LLMSettings) error
	DocumentModelUse(id doc.ID) (listing.ModelUse, error)
	DailyModelUse(now time.Time, days int) ([]listing.ModelUse, error)
}

const (
	usageBatch = 500 // entries per transaction
	// rescanPeriod is how often the store is searched for entries that no published head covers, such as the last ones
	// of a node that died.
	rescanPeriod = 5 * time.Minute
	// gapPatience is how long a missing entry may take to appear. Then it is skipped, and VerifyLog reports it.
	gapPatience = time.Minute
	// listPauseFactor is the pause after listing a log, as a multiple of the time that the listing took.
	listPauseFactor = 10
)

// usageFollower passes the entries of all egress logs to Config.Usage.
type usageFollower struct {
	gate *Gate

	// Only readLogs uses these.
	rescanned time.Time
	settings  uint64               // the revision of the settings at that time
	behind    map[string]time.Time // by node: since when the next entry of its log has been missing
}

// followUsage starts the tasks that keep Config.Usage up to date.
func (g *Gate) followUsage() {
	f := &usageFollower{gate: g, behind: map[string]time.Time{}}
	g.work.Go(f.applyOwnEntries)
	g.work.Every(time.Second, func(ctx context.Context) {
		if err := f.readLogs(ctx); err != nil && ctx.Err() == nil {
			g.cfg.Logger.Warn("cannot add up the egress log; tokens and costs are shown late", "error", err)
			background.Sleep(ctx, upkeepPeriod)
		}
	})
}

// applyOwnEntries applies this node's entries as they are written, so that they need not be read from the store.
// readLogs catches up with those that it misses.
func (f *usageFollower) applyOwnEntries(ctx context.Context) {
	for written := f.gate.ledger.written; ; {
		select {
		case <-ctx.Done():
			return
		case first := <-written:
			entries := []doc.EgressLogRecord{first}
			for range len(written) {
				entries = append(entries, <-written)
			}
			if _, err := f.apply(entries, false); err != nil {
				f.gate.cfg.Logger.Debug("cannot add up new entries of the egress log", "error", err)
			}
		}
	}
}

// apply stores one node's entries up to the first gap in their numbers, or all of them if skipsGaps is set. It reports
// whether it stored all.
func (f *usageFollower) apply(entries []doc.EgressLogRecord, skipsGaps bool) (isComplete bool, err error) {
	if len(entries) == 0 {
		return true, nil
	}
	position, err := f.gate.cfg.Usage.RequestLogPosition(entries[0].Member)
	if err != nil {
		return false, err
	}
	n := 0
	for ; n < len(entries) && (skipsGaps || entries[n].Number <= position+1); n++ {
		position = max(position, entries[n].Number)
	}
	settings, err := f.gate.settings.Get()
	if err != nil || n == 0 {
		return false, err
	}
	return n == len(entries), f.gate.cfg.Usage.ApplyRequestLog(entries[:n], settings)
}

// readLogs reads the entries that the sums lack from the store.
func (f *usageFollower) readLogs(ctx context.Context) error {
	settings, err := f.gate.settings.Get()
	if err != nil {
		return err
	}
	heads, err := f.gate.lastEntryNumbers()
	if err != nil {
		return err
	}
	// A restore changes the settings. A site that has never had a model has none.
	isRescan := settings.Revision != f.settings || settings.Revision > 0 && time.Since(f.rescanned) > rescanPeriod
	if isRescan {
		if err := f.addStoredLogs(ctx, heads); err != nil {
			return err
		}
	}
	for node, head := range heads {
		position, err := f.gate.cfg.Usage.RequestLogPosition(node)
		since, isBehind := f.behind[node]
		isTruncated := isBehind && time.Since(since) > 2*gapPatience
		if err == nil && (isRescan || position < head && !isTruncated) {
			err = f.readLog(ctx, node, position, head)
		}
		if err != nil {
			return err
		}
	}
	if isRescan {
		f.rescanned, f.settings = time.Now(), settings.Revision
	}
	return nil
}

// addStoredLogs adds to heads the nodes that have a log in the store, but have published no head.
func (f *usageFollower) addStoredLogs(ctx context.Context, heads map[string]uint64) error {
	for after := ""; ; {
		node := ""
		err := f.gate.cfg.Store.List(ctx, entryPrefix, after, func(i blob.Info) error {
			node, _, _ = strings.Cut(strings.TrimPrefix(i.Key, entryPrefix), "/")
			return blob.Stop
		})
		if err != nil || node == "" {
			return err
		}
		heads[node], after = max(heads[node], 1), nodePrefix(node)+"z" // the names of entries begin with a digit
	}
}

// readLog applies the entries of one node's log that follow position. The log is known to reach head.
func (f *usageFollower) readLog(ctx context.Context, node string, position, head uint64) error {
	began, prefix := time.Now(), nodePrefix(node)
	keys, err := f.gate.listEntryKeys(ctx, prefix, fmt.Sprintf("%s%012d", prefix, position+1), "")
	if err != nil {
		return err
	}
	pause := min(listPauseFactor*time.Since(began), upkeepPeriod) // in proportion to the listing alone
	defer background.Sleep(ctx, pause)
	since, wasBehind := f.behind[node]
	isComplete := len(keys) > 0 || position >= head
	for batch := range slices.Chunk(keys, usageBatch) {
		entries, err := f.readEntries(ctx, batch)
		if err == nil {
			isComplete, err = f.apply(entries, wasBehind && time.Since(since) > gapPatience)
		}
		if err != nil {
			return err
		}
		if !isComplete {
			break
		}
	}
	if isComplete {
		delete(f.behind, node)
	} else if !wasBehind {
		f.behind[node] = time.Now()
	}
	return nil
}

// readEntries returns the entries with the given keys, except those that are damaged.
func (f *usageFollower) readEntries(ctx context.Context, keys []string) (entries []doc.EgressLogRecord, err error) {
	for _, key := range keys {
		e, _, err := readEntry(ctx, f.gate.cfg.Store, key)
		if errors.Is(err, blob.ErrDamaged) || doc.CodeOf(err) == doc.NotFound {
			continue
		}
		if err != nil {
			return nil, err
		}
		entries = append(entries, e)
	}
	return entries, nil
}

// spending returns the costs of the day and month of now.
func (g *Gate) spending(now time.Time) (out doc.LLMSpending, err error) {
	if g.cfg.Usage == nil {
		return out, nil
	}
	days, err := g.cfg.Usage.DailyModelUse(now, now.UTC().Day())
	for _, day := range days {
		out.Today, out.PossibleToday = day.Micros, day.PossibleMicros
		out.Month += day.Micros
		out.PossibleMonth += day.PossibleMicros
	}
	return out, err
}
