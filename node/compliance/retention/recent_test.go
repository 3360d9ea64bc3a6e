package retention

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// countedDocuments counts the records and the IDs that are read.
type countedDocuments struct {
	documents
	reads  int
	broken doc.ID // cannot be read
}

func (d *countedDocuments) Get(ctx context.Context, id doc.ID) (doc.Record, error) {
	if d.reads++; id == d.broken {
		return doc.Record{}, doc.Errorf(doc.Unavailable, "the index cannot be read")
	}
	return d.documents.Get(ctx, id)
}

func (d *countedDocuments) Revisions(ctx context.Context, id doc.ID) ([]doc.Record, error) {
	d.reads++
	return d.documents.Revisions(ctx, id)
}

func (d *countedDocuments) Referrers(ctx context.Context, id doc.ID) ([]doc.ID, error) {
	ids, err := d.documents.Referrers(ctx, id)
	d.reads += 1 + len(ids)
	return ids, err
}

// splitByHand stores the file "batch", which was split twice into single pages, and returns all of its parts.
func splitByHand(t *testing.T, pages int) (k *Manager, counted *countedDocuments, parts []doc.ID) {
	t.Helper()
	k, fixtures := passThrough(t)
	rules := []doc.RetentionRule{{Type: "invoice", Years: 1}, {Type: "contract", Years: 30}}
	if err := k.setRulesAt(t.Context(), doc.Retention{Rules: rules}, day(2020, 1, 1)); err != nil {
		t.Fatal(err)
	}
	var split []doc.SplitDocument
	var children []doc.ID
	for page := 1; page <= pages; page++ {
		current, replaced := doc.ID(fmt.Sprint("part ", page)), doc.ID(fmt.Sprint("replaced ", page))
		for _, id := range []doc.ID{current, replaced} {
			fixtures.add(id, day(2020, 2, 1), func(r *doc.Record) {
				r.Parent, r.Replaced = "batch", id == replaced
				r.Assembly = &doc.Assembly{By: "user:anna", Sources: []doc.PageRef{{Document: "batch", Page: page}}}
			})
		}
		split, children, parts = append(split, doc.SplitDocument{Pages: []int{page}}), append(children, current), append(parts, current, replaced)
	}
	fixtures.add("batch", day(2020, 2, 1), func(r *doc.Record) {
		r.Children, r.Cut, r.Result.Pages, r.Result.Split = children, &doc.Cut{Documents: split}, pages, &doc.Split{Documents: split}
	})
	counted = &countedDocuments{documents: fixtures}
	k.cfg.Documents = counted
	return k, counted, parts
}

func TestErasingAllParts_ReadsEachOnce(t *testing.T) {
	t.Parallel()
	countReads := func(pages int, first ...doc.ID) int {
		k, counted, parts := splitByHand(t, pages)
		for _, id := range append(first, parts...) {
			if err := k.AuthoriseErasure(t.Context(), counted.documents[id], "user:anna"); err != nil {
				t.Fatal(err)
			}
			counted.documents[id] = doc.Record{Arrival: doc.Arrival{ID: id, Parent: counted.documents[id].Parent}, State: doc.StateErased, UpdatedAt: time.Now()}
			k.Changed(counted.documents[id])
			k.Changed(doc.Record{Arrival: doc.Arrival{ID: "upload beside " + id}})
		}
		return counted.reads
	}
	for _, first := range [][]doc.ID{nil, {"batch"}} {
		few, many := countReads(20, first...), countReads(200, first...)
		if t.Logf("after %v: %d reads for 20 pages, %d for 200", first, few, many); many > 11*few {
			t.Error("the reads grow faster than the batch")
		}
	}
}

func TestErasure_NoticesChangedRelatives(t *testing.T) {
	t.Parallel()
	asContract := func(r doc.Record, id doc.ID) doc.Record {
		r.ID, r.Type, r.Result = id, "contract", &doc.Result{Type: "contract"}
		return r
	}
	for _, id := range []doc.ID{"replaced 2", "new part"} {
		k, counted, _ := splitByHand(t, 3)
		if err := k.CheckErasure(t.Context(), counted.documents["part 2"]); err != nil {
			t.Fatal(err)
		}
		counted.documents[id] = asContract(counted.documents["replaced 2"], id)
		k.Changed(counted.documents[id])
		counted.broken = id
		if err := k.CheckErasure(t.Context(), counted.documents["part 2"]); doc.CodeOf(err) != doc.Unavailable {
			t.Errorf("while %s cannot be read: %v", id, err)
		}
		counted.broken = ""
		if err := k.CheckErasure(t.Context(), counted.documents["part 2"]); doc.CodeOf(err) != doc.Conflict {
			t.Errorf("%s was completed as a contract, but the erasure of its page gets %v", id, err)
		}
	}
}
