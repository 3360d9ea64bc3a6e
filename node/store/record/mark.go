package record

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/store/queue"
)

// logMark is a node's saved record of the document log that its index was built from. Comparing it with the actual
// log reveals a replaced or damaged log. It is written only when log and archive are known to be consistent, so
// that an interrupted repair starts again.
type logMark struct {
	ID   string `json:"id"`
	Gaps uint64 `json:"gaps"` // messages known to be lost and restored as later messages

	Looked   uint64             `json:"looked,omitempty"`   // compaction has scanned up to this sequence number; see compact.go
	Dropping *pendingCompaction `json:"dropping,omitempty"` // compaction in progress when the mark was written
}

// pendingCompaction describes a log compaction that was about to start. It is saved so that, after a crash,
// messages removed by compaction are not mistaken for damage to the log.
type pendingCompaction struct {
	Gone uint64 `json:"gone"` // messages already removed before the compaction
	Most uint64 `json:"most"` // maximum number that the compaction removes
}

// accountsFor reports whether this interrupted compaction explains the messages missing from the log. removed is
// the total number of missing messages. It must lie between d.Gone and d.Gone+d.Most. The result is false if d is
// nil.
func (d *pendingCompaction) accountsFor(removed uint64) bool {
	return d != nil && removed >= d.Gone && removed-d.Gone <= d.Most
}

const markFile = "log.json"

// readMark loads the log marker, which records the ID and known gaps of the log that the index was built from. A
// missing or corrupt file yields the zero value.
func (l *Log) readMark() (logMark, error) {
	var m logMark
	raw, err := os.ReadFile(filepath.Join(l.cfg.Dir, markFile))
	if errors.Is(err, fs.ErrNotExist) {
		return m, nil
	}
	if err != nil {
		return m, fmt.Errorf("read %s: %w", markFile, err)
	}
	if json.Unmarshal(raw, &m) != nil {
		m = logMark{} // treated as missing: the log is compared with the archive
	}
	return m, nil
}

// repairReason returns why the log must be repaired from the archive before anything is appended, or "" if it
// matches the index. Appending to a truncated log would reuse sequence numbers that the index has already applied.
func (l *Log) repairReason(ctx context.Context, q *queue.Queue) (string, error) {
	mark, err := l.readMark()
	if err != nil {
		return "", err
	}
	first, last, err := q.Bounds(ctx)
	if err != nil {
		return "", err
	}
	gaps, err := q.Gaps(ctx)
	if err != nil {
		return "", err
	}
	gone, err := q.Gone(ctx)
	if err != nil {
		return "", err
	}
	applied := l.index().Applied()
	switch {
	case mark.ID != q.LogID() && applied > 0 && first > applied:
		return "", nil // recreated to continue the old log; see refill.go
	case mark.ID != "" && mark.ID != q.LogID():
		return "it is not the same log as before", nil
	case last < applied:
		return fmt.Sprintf("it ends at %d, the index was at %d", last, applied), nil
	case gaps != mark.Gaps && !mark.Dropping.accountsFor(gone) && l.cfg.Members.IsSingleNode(): // in a cluster, another node may have erased documents, and replicas are compared instead
		return fmt.Sprintf("%d messages are missing from it", gaps), nil
	case mark.ID != "" && applied > 0, !l.cfg.Members.IsSingleNode(): // a joining node starts with the cluster's log
		return "", nil
	}
	// Neither mark nor index has any history, so check the archive.
	none, err := l.archive.empty(ctx)
	if err != nil || none {
		return "", err
	}
	return "there is an archive but no index", nil
}

// Known reports whether this node has used a log before.
func (l *Log) Known() bool {
	m, err := l.readMark()
	return err != nil || m.ID != ""
}

// currentMark returns a log marker with the present ID of the log and its number of gaps.
func currentMark(ctx context.Context, q *queue.Queue) (logMark, error) {
	gaps, err := q.Gaps(ctx)
	return logMark{ID: q.LogID(), Gaps: gaps}, err
}

// markConsistent saves the log's present ID and number of gaps, to record that log and archive are consistent. It
// keeps the compaction position.
func (l *Log) markConsistent(ctx context.Context, q *queue.Queue) error {
	m, err := currentMark(ctx, q)
	if err != nil {
		return err
	}
	old, err := l.readMark()
	if err != nil {
		return err
	}
	if old.ID == m.ID {
		m.Looked = old.Looked
	}
	return l.saveMark(m)
}

// saveMark durably writes m to the data directory.
func (l *Log) saveMark(m logMark) error {
	b, err := json.MarshalIndent(m, "", "  ")
	if err != nil {
		return fmt.Errorf("write %s: %w", markFile, err)
	}
	return durable.WriteFile(filepath.Join(l.cfg.Dir, markFile), bytes.NewReader(append(b, '\n')))
}
