package record

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/doc"
)

// When a single node shuts down cleanly and its archive is consistent with its index, it writes a checkpoint that
// lists the documents still to be verified. The next start then skips the full comparison, whose cost grows with
// the number of documents. Other sinks may have been restored to an older state in the meantime, so they are
// always compared.

const (
	checkpointFile    = "agreed.json"
	maxCheckpointDocs = 1000 // documents still to verify; with more, all are compared
)

// shutdownCheckpoint records that archive and index were consistent at a clean shutdown.
type shutdownCheckpoint struct {
	Applied uint64   `json:"applied"` // last sequence number applied to the index
	Recent  []doc.ID `json:"recent"`  // documents still to verify
}

// writeCheckpoint writes the shutdown checkpoint if this is a single node whose archive is consistent with its
// index. It is called after all log consumers have stopped.
func (l *Log) writeCheckpoint() {
	recent := l.archiveFeed.recent.olderThan(time.Now().Add(time.Hour))
	if !l.cfg.Members.IsSingleNode() || !l.indexComplete() || l.archiveFeed.needsComparison.Load() || len(recent) > maxCheckpointDocs {
		return
	}
	a := shutdownCheckpoint{Applied: l.index().Applied()}
	for id := range recent {
		a.Recent = append(a.Recent, id)
	}
	raw, err := json.Marshal(a)
	if err == nil {
		err = durable.WriteFile(filepath.Join(l.cfg.Dir, checkpointFile), bytes.NewReader(raw))
	}
	if err != nil {
		l.log.Warn("cannot write shutdown checkpoint; the next start will compare all documents", "error", err)
	}
}

// consumeCheckpoint decides at start-up which sinks (the archive and external databases) must be compared in full
// with the index. It schedules all of them, but skips the archive if a valid checkpoint from a clean shutdown
// exists. It deletes the checkpoint, so that a killed process leaves none.
func (l *Log) consumeCheckpoint() {
	l.scheduleFullComparison()
	path := filepath.Join(l.cfg.Dir, checkpointFile)
	raw, err := os.ReadFile(path)
	var a shutdownCheckpoint
	if err != nil || durable.Remove(path) != nil || json.Unmarshal(raw, &a) != nil || !l.cfg.Members.IsSingleNode() || a.Applied != l.index().Applied() {
		return
	}
	l.archiveFeed.needsComparison.Store(false)
	for _, id := range a.Recent {
		l.archiveFeed.recent.add(id, time.Now())
	}
}
