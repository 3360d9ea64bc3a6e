package egress

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"path/filepath"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/hashchain"
)

// Key prefixes of egress log entries and request bodies in the blob store.
const (
	entryPrefix = "egress/"
	bodyPrefix  = "egress-bodies/"
	noDocument  = "none" // for requests without a document
)

// headPublishInterval is how often a node publishes the head of its log to the other nodes, so that they can
// detect truncation and add up the new entries.
const headPublishInterval = 2 * time.Second

var ledgerHeads = hashchain.Ends{Kind: stateKind, Prefix: keyHead}

// ledger writes this node's part of the egress log, which records every outbound LLM request. Each entry holds the
// hash of the previous one, so that changes can be detected.
type ledger struct {
	cfg Config
	*hashchain.Writer
	written chan doc.EgressLogRecord // new entries, in order; they are dropped while the channel is full
}

func newLedger(cfg Config) *ledger {
	l := &ledger{cfg: cfg, written: make(chan doc.EgressLogRecord, usageBatch)}
	l.Writer = hashchain.New(hashchain.Config{
		Member: cfg.Member, File: filepath.Join(cfg.Dir, "last.json"), Store: cfg.Store, State: cfg.State, Ends: ledgerHeads, Name: "the egress log",
		Later: l.lastEntryAfter, Account: cfg.Purse.Account, Resume: cfg.Purse.Resume, Logger: cfg.Logger,
	})
	return l
}

// nodePrefix returns the blob key prefix of a node's egress log entries.
func nodePrefix(nodeID string) string { return entryPrefix + nodeID + "/" }

// lastEntryAfter checks whether the blob store has egress log entries from this node that are newer than the entry
// known. It returns the newest of them, or nil if there is none. The node's running total of spending is not
// filled in.
func (l *ledger) lastEntryAfter(ctx context.Context, known hashchain.Last) (*hashchain.Last, error) {
	last := ""
	if err := l.cfg.Store.List(ctx, nodePrefix(l.cfg.Member), known.Key, func(i blob.Info) error { last = i.Key; return nil }); err != nil {
		return nil, doc.Errorf(doc.Unavailable, "cannot read the egress log, so no LLM requests are sent: %w", err)
	}
	if last == "" {
		return nil, nil
	}
	e, raw, err := readEntry(ctx, l.cfg.Store, last)
	if err != nil {
		return nil, err
	}
	return &hashchain.Last{Number: e.Number, Key: last, Entry: raw}, nil
}

// logIntent writes the LLM request p to the egress log before the request is sent. It also stores the request body
// if the settings retain bodies. It returns the number of the new log entry.
func (l *ledger) logIntent(ctx context.Context, p permit) (uint64, error) {
	if len(p.body) > 0 && p.settings.KeepBodiesDays > 0 && keepsBodies(ctx) {
		if err := l.cfg.Store.Put(ctx, bodyKey(p.sent), bytes.NewReader(p.body), int64(len(p.body))); err != nil {
			return 0, intentError(err)
		}
	}
	p.sent.Unstored = !keepsBodies(ctx)
	n, err := l.appendEntry(ctx, p.sent.Document, doc.EgressLogRecord{Sent: &p.sent})
	if err != nil {
		return 0, intentError(err)
	}
	return n, nil
}

// intentError wraps a failure to log a request, which prevents the request from being sent.
func intentError(err error) error {
	return doc.Errorf(doc.Unavailable, "cannot write to the egress log, so the LLM request is not sent: %w", err)
}

// logOutcome appends o, the outcome of the LLM request p, to the egress log. number identifies the earlier log
// entry that recorded the request.
func (l *ledger) logOutcome(ctx context.Context, p permit, number uint64, o doc.EgressOutcome) error {
	_, err := l.appendEntry(ctx, p.sent.Document, doc.EgressLogRecord{Of: number, Outcome: &o})
	if err != nil {
		return fmt.Errorf("log LLM request outcome: %w", err)
	}
	return nil
}

// bodyKey returns the blob key under which the body of an LLM request is retained.
func bodyKey(s doc.SentRequest) string {
	return bodyPrefix + documentSegment(s.Document) + "/" + s.BodySHA256
}

// documentSegment returns the part of a blob key that names a document: its ID, or noDocument.
func documentSegment(id doc.ID) string { return cmp.Or(string(id), noDocument) }

// entryKey returns the blob store key of one entry in the egress log, which records outbound LLM requests. number
// is the entry's sequence number on the node nodeID. id is the document concerned, if any. digest is the hash of
// the encoded entry.
func entryKey(nodeID string, number uint64, id doc.ID, digest string) string {
	return fmt.Sprintf("%s%012d-%s-%s.json", nodePrefix(nodeID), number, documentSegment(id), digest[:24])
}

// appendEntry writes the next entry and returns its number. The entry may have been stored even if an error is
// returned.
func (l *ledger) appendEntry(ctx context.Context, id doc.ID, e doc.EgressLogRecord) (uint64, error) {
	return l.Append(ctx, func(link hashchain.Link) (string, []byte, error) {
		e.Member, e.Number, e.Prev, e.At = link.Member, link.Number, link.Prev, link.At
		raw, err := json.Marshal(e)
		select {
		case l.written <- e:
		default:
		}
		return entryKey(e.Member, e.Number, id, hashchain.Digest(raw)), raw, err
	})
}

// readEntry returns the egress log entry stored under key, both decoded and as raw bytes.
func readEntry(ctx context.Context, s blob.Store, key string) (doc.EgressLogRecord, []byte, error) {
	const maxBytes = 64 << 10
	var e doc.EgressLogRecord
	raw, err := blob.ReadAll(ctx, s, key, maxBytes)
	if err != nil {
		return e, nil, err
	}
	if err := json.Unmarshal(raw, &e); err != nil {
		return e, raw, fmt.Errorf("decode egress log entry %s: %w", strings.TrimPrefix(key, entryPrefix), err)
	}
	return e, raw, nil
}
