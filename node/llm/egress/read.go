package egress

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/hashchain"
)

// Entries lists the outbound LLM requests recorded in the egress log, newest first. It returns at most limit
// requests. If id is not empty, only requests about that document are listed.
func (g *Gate) Entries(ctx context.Context, id doc.ID, limit int) ([]doc.EgressEntry, error) {
	startAfter := map[string]string{entryPrefix: ""}
	if id == "" {
		heads, err := g.lastEntryNumbers()
		if err != nil {
			return nil, err
		}
		nodeIDs, err := g.listNodesWithEntries(ctx)
		if err != nil {
			return nil, err
		}
		clear(startAfter)
		for _, nodeID := range nodeIDs {
			prefix, after := nodePrefix(nodeID), ""
			if last := heads[nodeID]; last > uint64(2*limit) { // each request also has an outcome entry
				after = fmt.Sprintf("%s%012d", prefix, last-uint64(2*limit))
			}
			startAfter[prefix] = after
		}
	}
	var out []doc.EgressEntry
	for prefix, after := range startAfter {
		found, err := g.readRequests(ctx, prefix, after, id)
		if err != nil {
			return nil, err
		}
		out = append(out, found...)
	}
	slices.SortFunc(out, func(a, b doc.EgressEntry) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(b.ID, a.ID)) })
	return out[:min(limit, len(out))], nil
}

// listNodesWithEntries returns the nodes that have entries in the blob store, by reading one key of each. The heads
// may lack a node, because it publishes its first head only after a delay, and can die before that.
func (g *Gate) listNodesWithEntries(ctx context.Context) ([]string, error) {
	const afterAllEntries = "z" // the name of an entry begins with a digit
	var nodeIDs []string
	for after := ""; ; {
		nodeID := ""
		err := g.cfg.Store.List(ctx, entryPrefix, after, func(i blob.Info) error {
			nodeID, _, _ = strings.Cut(strings.TrimPrefix(i.Key, entryPrefix), "/")
			return blob.Stop
		})
		if err != nil || nodeID == "" {
			return nodeIDs, err
		}
		nodeIDs, after = append(nodeIDs, nodeID), nodePrefix(nodeID)+afterAllEntries
	}
}

// lastEntryNumbers returns the approximate number of the last egress log entry of each node that has a log.
func (g *Gate) lastEntryNumbers() (map[string]uint64, error) {
	heads, err := ledgerHeads.Load(g.cfg.State)
	out := map[string]uint64{}
	for nodeID, end := range heads {
		out[nodeID] = end.Number
	}
	out[g.cfg.Member] = max(out[g.cfg.Member], g.ledger.End().Number)
	return out, err
}

// readRequests reads outbound LLM requests from the egress log, each with its outcome. Log entries are blobs; only
// those whose key starts with prefix and sorts after startAfter are read. If id is not empty, only requests about
// that document are returned.
func (g *Gate) readRequests(ctx context.Context, prefix, startAfter string, id doc.ID) ([]doc.EgressEntry, error) {
	var out []doc.EgressEntry
	indexByID := map[string]int{}
	keys, err := g.listEntryKeys(ctx, prefix, startAfter, id)
	if err != nil {
		return nil, err
	}
	for _, key := range keys {
		e, _, err := readEntry(ctx, g.cfg.Store, key)
		if err != nil {
			return nil, err
		}
		if e.Sent != nil {
			indexByID[doc.EgressEntryID(e.Member, e.Number)] = len(out)
			out = append(out, doc.EgressEntry{ID: doc.EgressEntryID(e.Member, e.Number), At: e.At, SentRequest: *e.Sent})
		} else if i, ok := indexByID[doc.EgressEntryID(e.Member, e.Of)]; ok {
			out[i].Outcome = e.Outcome
		}
	}
	return out, nil
}

// listEntryKeys returns the blob keys of egress log entries that begin with prefix and sort after startAfter. A
// non-empty id restricts them to one document.
func (g *Gate) listEntryKeys(ctx context.Context, prefix, startAfter string, id doc.ID) ([]string, error) {
	var keys []string
	err := g.cfg.Store.List(ctx, prefix, startAfter, func(i blob.Info) error {
		if id == "" || strings.Contains(path.Base(i.Key), "-"+string(id)+"-") {
			keys = append(keys, i.Key)
		}
		return nil
	})
	return keys, err
}

// Entry returns the outbound LLM request with the given ID from the egress log, and its body if that is still
// retained.
func (g *Gate) Entry(ctx context.Context, requestID string) (doc.EgressEntry, []byte, error) {
	errNotFound := doc.Errorf(doc.NotFound, "there is no logged LLM request with the ID %q: see recto llm egress ls", requestID)
	nodeID, number, ok := doc.ParseEgressEntryID(requestID)
	if !ok || strings.ContainsAny(nodeID, "/.") {
		return doc.EgressEntry{}, nil, errNotFound
	}
	keys, err := g.listEntryKeys(ctx, fmt.Sprintf("%s%012d-", nodePrefix(nodeID), number), "", "")
	if err != nil || len(keys) == 0 {
		return doc.EgressEntry{}, nil, cmp.Or(err, error(errNotFound))
	}
	e, _, err := readEntry(ctx, g.cfg.Store, keys[0])
	if err != nil {
		return doc.EgressEntry{}, nil, err
	}
	if e.Sent == nil {
		return doc.EgressEntry{}, nil, errNotFound
	}
	all, err := g.readRequests(ctx, nodePrefix(nodeID), fmt.Sprintf("%s%012d", nodePrefix(nodeID), number), cmp.Or(e.Sent.Document, noDocument))
	if err != nil || len(all) == 0 {
		return doc.EgressEntry{}, nil, cmp.Or(err, error(errNotFound))
	}
	if g.cfg.Gone != nil && g.cfg.Gone(e.Sent.Document) { // a locked bucket still has the body
		return all[0], nil, nil
	}
	body, err := blob.ReadAll(ctx, g.cfg.Store, bodyKey(*e.Sent), maxImageBytes)
	if doc.CodeOf(err) == doc.NotFound {
		err = nil // the body expired, or its document was erased
	}
	return all[0], body, err
}

// VerifyLog verifies the whole egress log and reports missing or altered entries.
func (g *Gate) VerifyLog(ctx context.Context) (doc.EgressLogCheck, error) {
	var out doc.EgressLogCheck
	if err := g.ledger.Flush(ctx); err != nil {
		return out, err
	}
	heads, err := ledgerHeads.Load(g.cfg.State)
	if err != nil {
		return out, err
	}
	if own := g.ledger.End(); own.Number > 0 {
		heads[g.cfg.Member] = own
	}
	keys, err := g.listEntryKeys(ctx, entryPrefix, "", "")
	if err != nil {
		return out, err
	}
	keysByNode := map[string][]string{}
	for nodeID := range heads {
		keysByNode[nodeID] = nil
	}
	for _, k := range keys {
		nodeID, _, _ := strings.Cut(strings.TrimPrefix(k, entryPrefix), "/")
		keysByNode[nodeID] = append(keysByNode[nodeID], k)
	}
	out.Members = len(keysByNode)
	for nodeID, keys := range keysByNode {
		if err := g.verifyNodeChain(ctx, hashchain.Verifier{Member: nodeID, Told: heads[nodeID]}, keys, &out); err != nil {
			return out, err
		}
	}
	slices.Sort(out.Problems)
	return out, g.cfg.Store.List(ctx, bodyPrefix, "", func(blob.Info) error { out.Bodies++; return nil })
}

// verifyNodeChain checks one node's part of the egress log for missing or altered entries. keys holds the blob
// keys of that node's entries, in order. The entry counts and any problems are added to out.
func (g *Gate) verifyNodeChain(ctx context.Context, verifier hashchain.Verifier, keys []string, out *doc.EgressLogCheck) error {
	pending := map[uint64]bool{}
	for _, key := range keys {
		e, raw, err := readEntry(ctx, g.cfg.Store, key)
		if errors.Is(err, blob.ErrDamaged) {
			verifier.MarkModified(path.Base(key))
			continue
		}
		if err != nil {
			return err
		}
		out.Entries++
		verifier.AddEntry(hashchain.Link{Member: e.Member, Number: e.Number, Prev: e.Prev, At: e.At}, raw)
		if e.Sent != nil {
			out.Sent++
			pending[e.Number] = true
		} else {
			delete(pending, e.Of)
		}
	}
	verifier.Finish()
	out.Problems = append(out.Problems, verifier.Problems...)
	out.Open += len(pending)
	return nil
}
