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

// Departures returns up to limit logged requests, newest first, for the document id or, if id is empty, for all
// documents.
func (g *Gate) Departures(ctx context.Context, id doc.ID, limit int) ([]doc.Departure, error) {
	heads, err := g.lastEntryNumbers()
	if err != nil {
		return nil, err
	}
	var out []doc.Departure
	for member, last := range heads {
		after := ""
		if id == "" && last > uint64(2*limit) { // each request also has an outcome entry
			after = fmt.Sprintf("%s%012d", memberPrefix(member), last-uint64(2*limit))
		}
		found, err := g.readRequests(ctx, memberPrefix(member), after, id)
		if err != nil {
			return nil, err
		}
		out = append(out, found...)
	}
	slices.SortFunc(out, func(a, b doc.Departure) int { return cmp.Or(b.At.Compare(a.At), cmp.Compare(b.ID, a.ID)) })
	return out[:min(limit, len(out))], nil
}

// lastEntryNumbers returns the approximate number of the last egress log entry of each node that has a log.
func (g *Gate) lastEntryNumbers() (map[string]uint64, error) {
	told, err := ledgerHeads.Of(g.cfg.State)
	out := map[string]uint64{}
	for member, end := range told {
		out[member] = end.Number
	}
	out[g.cfg.Member] = max(out[g.cfg.Member], g.ledger.End().Number)
	return out, err
}

// readRequests returns the logged requests under prefix whose keys sort after after, joined with their outcomes. A
// non-empty id selects one document.
func (g *Gate) readRequests(ctx context.Context, prefix, after string, id doc.ID) ([]doc.Departure, error) {
	var out []doc.Departure
	at := map[uint64]int{}
	keys, err := g.listEntryKeys(ctx, prefix, after, id)
	if err != nil {
		return nil, err
	}
	for _, key := range keys {
		e, _, err := readEntry(ctx, g.cfg.Store, key)
		if err != nil {
			return nil, err
		}
		if e.Sent != nil {
			at[e.Number] = len(out)
			out = append(out, doc.Departure{ID: doc.DepartureID(e.Member, e.Number), At: e.At, Sent: *e.Sent})
		} else if i, ok := at[e.Of]; ok {
			out[i].Outcome = e.Outcome
		}
	}
	return out, nil
}

// listEntryKeys returns the keys under prefix that sort after after. A non-empty id selects one document.
func (g *Gate) listEntryKeys(ctx context.Context, prefix, after string, id doc.ID) ([]string, error) {
	var keys []string
	err := g.cfg.Store.List(ctx, prefix, after, func(i blob.Info) error {
		if id == "" || strings.Contains(path.Base(i.Key), "-"+string(id)+"-") {
			keys = append(keys, i.Key)
		}
		return nil
	})
	return keys, err
}

// Departure returns the logged request with the given ID, and its body if that is still retained.
func (g *Gate) Departure(ctx context.Context, name string) (doc.Departure, []byte, error) {
	unknown := doc.Errorf(doc.NotFound, "nothing left under the name %q: see recto egress ls", name)
	member, number, ok := doc.ParseDeparture(name)
	if !ok || strings.ContainsAny(member, "/.") {
		return doc.Departure{}, nil, unknown
	}
	keys, err := g.listEntryKeys(ctx, fmt.Sprintf("%s%012d-", memberPrefix(member), number), "", "")
	if err != nil || len(keys) == 0 {
		return doc.Departure{}, nil, cmp.Or(err, error(unknown))
	}
	e, _, err := readEntry(ctx, g.cfg.Store, keys[0])
	if err != nil {
		return doc.Departure{}, nil, err
	}
	if e.Sent == nil {
		return doc.Departure{}, nil, unknown
	}
	all, err := g.readRequests(ctx, memberPrefix(member), fmt.Sprintf("%s%012d", memberPrefix(member), number), documentSegmentID(e.Sent.Document))
	if err != nil || len(all) == 0 {
		return doc.Departure{}, nil, cmp.Or(err, error(unknown))
	}
	body, err := blob.ReadAll(ctx, g.cfg.Store, bodyKey(*e.Sent), maxImageBytes)
	if doc.CodeOf(err) == doc.NotFound {
		err = nil // the body expired, or its document was erased
	}
	return all[0], body, err
}

// documentSegmentID returns documentSegment(id) as a doc.ID, for filtering entry keys.
func documentSegmentID(id doc.ID) doc.ID { return doc.ID(documentSegment(id)) }

// Check verifies the whole egress log and reports missing or altered entries.
func (g *Gate) Check(ctx context.Context) (doc.LedgerCheck, error) {
	var out doc.LedgerCheck
	if err := g.ledger.Settle(ctx); err != nil {
		return out, err
	}
	told, err := ledgerHeads.Of(g.cfg.State)
	if err != nil {
		return out, err
	}
	if own := g.ledger.End(); own.Number > 0 {
		told[g.cfg.Member] = own
	}
	keys, err := g.listEntryKeys(ctx, entryPrefix, "", "")
	if err != nil {
		return out, err
	}
	by := map[string][]string{}
	for member := range told {
		by[member] = nil
	}
	for _, k := range keys {
		member, _, _ := strings.Cut(strings.TrimPrefix(k, entryPrefix), "/")
		by[member] = append(by[member], k)
	}
	out.Members = len(by)
	for member, keys := range by {
		if err := g.verifyNodeChain(ctx, hashchain.Verifier{Member: member, Told: told[member]}, keys, &out); err != nil {
			return out, err
		}
	}
	slices.Sort(out.Problems)
	return out, g.cfg.Store.List(ctx, bodyPrefix, "", func(blob.Info) error { out.Bodies++; return nil })
}

// verifyNodeChain verifies the hash chain of one node's entries and adds the counts and problems to out.
func (g *Gate) verifyNodeChain(ctx context.Context, f hashchain.Verifier, keys []string, out *doc.LedgerCheck) error {
	open := map[uint64]bool{}
	for _, key := range keys {
		e, raw, err := readEntry(ctx, g.cfg.Store, key)
		if errors.Is(err, blob.ErrDamaged) {
			f.Changed(path.Base(key))
			continue
		}
		if err != nil {
			return err
		}
		out.Entries++
		f.Entry(hashchain.Link{Member: e.Member, Number: e.Number, Prev: e.Prev, At: e.At}, raw)
		if e.Sent != nil {
			out.Sent++
			open[e.Number] = true
		} else {
			delete(open, e.Of)
		}
	}
	f.End()
	out.Problems = append(out.Problems, f.Problems...)
	out.Open += len(open)
	return nil
}
