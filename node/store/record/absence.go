package record

import (
	"context"
	"encoding/base32"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/sys/background"
)

const (
	// resolveTimeout limits how long Resolve waits for the log and the other nodes.
	resolveTimeout = 5 * time.Second
	// confirmRetryDelay is the pause between two attempts to confirm the end of the log.
	confirmRetryDelay = 100 * time.Millisecond
)

// Resolve makes the next Get of document id conclusive: if Resolve returns nil, Get finds the document if any node
// acknowledged it before the call. It returns at once for a document that this node already has. Errors: Unavailable.
func (l *Log) Resolve(ctx context.Context, id doc.ID) error {
	if l.has(id) || !id.Valid() || l.swept.Load() && l.cfg.Members.IsSingleNode() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, resolveTimeout)
	defer cancel()
	end, err := l.confirmedEnd(ctx)
	if err == nil {
		err = l.Wait(ctx, end)
	}
	if err == nil && !l.has(id) {
		err = l.findUnlogged(ctx, id)
	}
	if err == nil || l.has(id) {
		return nil
	}
	unconfirmed := doc.Errorf(doc.Unavailable, "this node cannot confirm yet whether the document exists: try again in a few seconds")
	unconfirmed.Err = err
	return unconfirmed
}

// has reports whether document id is indexed or was accepted by this node.
func (l *Log) has(id doc.ID) bool {
	_, isAccepted := l.accepted.Load(id) // first, because indexing removes the document from accepted
	_, isIndexed := l.index().Head(id)
	return isAccepted || isIndexed
}

// confirmedEnd is like ConfirmedEnd, but retries until ctx is done.
func (l *Log) confirmedEnd(ctx context.Context) (end uint64, err error) {
	for {
		if end, err = l.ConfirmedEnd(ctx); err == nil || !background.Sleep(ctx, confirmRetryDelay) {
			return end, err
		}
	}
}

// findUnlogged searches the blob store for a document that is not in the log. An upload is acknowledged before it is
// appended, and a replaced log is refilled only gradually. findUnlogged tracks an upload as accepted, and returns an
// error for a document that the log has lost.
func (l *Log) findUnlogged(ctx context.Context, id doc.ID) error {
	prefix, err := originalPrefix(id)
	if err != nil {
		return err
	}
	var original blob.Info
	err = l.cfg.Store.List(ctx, prefix, "", func(i blob.Info) error { original = i; return blob.Stop })
	if err != nil || original.Key == "" {
		return err
	}
	archived, err := l.archive.Held(ctx, id)
	if err != nil {
		return err
	}
	if archived.Last > 0 {
		return doc.Errorf(doc.Unavailable, "document %s is archived but not in the log yet", id)
	}
	arrival, found, err := l.archive.findArrival(ctx, id, original.Modified)
	if found { // otherwise the upload broke off before it was acknowledged
		l.trackArrival(arrival)
	}
	return err
}

// idDecoding decodes the leading bits of a SHA-256 digest from a document ID. It reverses doc.IDFromDigest.
var idDecoding = base32.NewEncoding("0123456789abcdefghjkmnpqrstvwxyz").WithPadding(base32.NoPadding)

// originalPrefix returns the beginning of the key under which the original of document id is stored.
func originalPrefix(id doc.ID) (string, error) {
	digest, err := idDecoding.DecodeString(string(id))
	if err != nil {
		return "", fmt.Errorf("decode document ID %s: %w", id, err)
	}
	digits := hex.EncodeToString(digest)
	return blob.Originals + digits[:2] + "/" + digits, nil
}

// findArrival returns an intake record of document id, whose original was stored at the given time.
func (a archive) findArrival(ctx context.Context, id doc.ID, stored time.Time) (arrival doc.Arrival, found bool, err error) {
	for _, prefix := range arrivalPrefixes(id, stored) {
		key := ""
		if err := a.store.List(ctx, prefix, "", func(i blob.Info) error { key = i.Key; return blob.Stop }); err != nil {
			return arrival, false, err
		}
		if key == "" {
			continue
		}
		body, err := blob.ReadAll(ctx, a.store, key, maxRecord)
		if err == nil {
			err = json.Unmarshal(body, &arrival)
		}
		return arrival, err == nil, err
	}
	return arrival, false, nil
}
