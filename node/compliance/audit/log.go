// Package audit implements the tamper-evident audit log, which records who did what and when.
//
// It guarantees that an event is durable, on as many nodes as any other object, before the caller gets a response,
// and that a modified, removed or inserted event is detected. Each node writes its own hash chain, and every node
// reads all chains. The package does not interpret the events.
package audit

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/hashchain"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/sys/background"
)

// Config specifies where the audit log is stored.
type Config struct {
	// Store holds the audit entries.
	Store  blob.Store
	Member string // name of the writing node
	File   string // local file that holds the last entry
	// State is the cluster's shared state, in which each node publishes the end of its hash chain.
	State  setting.Store
	Logger *slog.Logger
}

// ends is where each node publishes the number of entries it has written.
var ends = hashchain.Ends{Kind: "audit"}

// entry is a group of audit events that were written together. It is one link of a node's hash chain, and is
// stored as one JSON line of an audit log file. A file may hold single events without a hash link
// instead.
type entry struct {
	hashchain.Link
	// Deeds holds the audit events.
	Deeds []doc.AuditEvent `json:"deeds"`
}

// Log is the audit log of all nodes. It is safe for concurrent use.
type Log struct {
	cfg   Config
	group *background.Group
	chain *hashchain.Writer

	mu      sync.Mutex
	next    *batch // events waiting to be written
	writing bool
	failed  bool // the last batch could not be fully replicated
}

// batch is a group of audit events that are written together.
type batch struct {
	events []doc.AuditEvent
	done   chan struct{}
	err    error
}

const (
	compactInterval    = time.Hour   // how often past days are compacted
	publishEndInterval = time.Minute // how often this node publishes the end of its chain
)

// Open returns the audit log and starts two background tasks. One merges the log files of each past day. The other
// publishes the last entry of this node's hash chain, so that entries missing at the end can be detected.
func Open(cfg Config) *Log {
	j := &Log{cfg: cfg, group: background.New()}
	j.chain = hashchain.New(hashchain.Config{
		Member: cfg.Member, File: cfg.File, Store: cfg.Store, State: cfg.State, Ends: ends, Name: "the audit log", Later: j.findLaterEntry, Logger: cfg.Logger,
	})
	j.group.Every(compactInterval, j.compactPastDays)
	j.group.Every(publishEndInterval, j.chain.PublishEnd)
	return j
}

// Close waits for pending writes and publishes the end of this node's chain.
func (j *Log) Close() {
	j.group.Stop()
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	j.chain.PublishEnd(ctx)
}

// closeTimeout limits how long Close spends publishing the end of the chain.
const closeTimeout = 2 * time.Second

// Ready returns nil if events can be written, and an Unavailable error otherwise. After a failed write, it retries
// that write first.
func (j *Log) Ready(ctx context.Context) error {
	j.mu.Lock()
	failed := j.failed
	j.mu.Unlock()
	if !failed {
		return nil
	}
	if err := j.chain.Flush(ctx); err != nil {
		return doc.Errorf(doc.Unavailable, "the audit log is unavailable, so changes are disabled: %w", err)
	}
	j.mu.Lock()
	defer j.mu.Unlock()
	j.failed = false
	return nil
}

// prefix is the key prefix of the audit log. Each day has a folder below it.
const prefix = "audit/"

// dayPrefix returns the key prefix of the audit objects for the UTC date of day.
func dayPrefix(day time.Time) string { return prefix + day.UTC().Format(time.DateOnly) + "/" }

// Write stores an audit event and returns once it is durable. Events that arrive during a write are committed
// together in the next batch.
func (j *Log) Write(ctx context.Context, event doc.AuditEvent) error {
	j.mu.Lock()
	if j.next == nil {
		j.next = &batch{done: make(chan struct{})}
	}
	b := j.next
	b.events = append(b.events, event)
	if !j.writing {
		j.writing = true
		j.group.Go(func(context.Context) { j.flushBatches() })
	}
	j.mu.Unlock()
	select {
	case <-b.done:
		return b.err
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// writeTimeout limits the write of one batch.
const writeTimeout = 20 * time.Second

// flushBatches writes pending batches until none is left.
func (j *Log) flushBatches() {
	for {
		j.mu.Lock()
		b := j.next
		j.next, j.writing = nil, b != nil
		j.mu.Unlock()
		if b == nil {
			return
		}
		ctx, cancel := context.WithTimeout(context.Background(), writeTimeout)
		b.err = j.appendEntry(ctx, b.events)
		cancel()
		j.mu.Lock()
		j.failed = b.err != nil
		j.mu.Unlock()
		close(b.done)
	}
}

// appendEntry appends the events to this node's hash chain as one entry, stored in an object of its own.
func (j *Log) appendEntry(ctx context.Context, events []doc.AuditEvent) error {
	_, err := j.chain.Append(ctx, func(l hashchain.Link) (string, []byte, error) {
		raw, err := json.Marshal(entry{l, events})
		return j.objectKey(events[0].At, raw), raw, err
	})
	if err != nil {
		return fmt.Errorf("write audit log: %w", err)
	}
	return nil
}

// objectKey returns the blob store key for an audit log file with the content body, written at the given time. The
// key consists of the date, the timestamp, the node name and a digest of body.
func (j *Log) objectKey(at time.Time, body []byte) string {
	return fmt.Sprintf("%s%020d-%s-%.24s.jsonl", dayPrefix(at), at.UnixNano(), j.cfg.Member, hashchain.Digest(body))
}
