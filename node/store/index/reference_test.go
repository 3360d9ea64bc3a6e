package index

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
)

func TestReferenceFilterIsExact(t *testing.T) {
	t.Parallel()
	x := openTest(t).Index()
	references := []string{"PO-1", "PO-10", "po-1", `Ä "<7>"`, "7", ""}
	for i, reference := range references {
		r := record(i)
		r.Reference = reference
		if err := x.Apply(uint64(i+1), r); err != nil {
			t.Fatal(err)
		}
	}
	for i, reference := range references[:5] {
		for _, order := range doc.Orders {
			list, err := x.List(doc.Query{Reference: reference, Order: order})
			if err != nil || list.Matched != 1 || !slices.Equal(ids(list), []doc.ID{docID(i)}) || list.Documents[0].Reference != reference {
				t.Errorf("reference %q, order %s: %+v, %v", reference, order, list, err)
			}
		}
		if found, _, err := x.Select(doc.Query{Reference: reference}, "", 10); err != nil || len(found) != 1 {
			t.Errorf("reference %q: selected %d documents, %v", reference, len(found), err)
		}
	}
}

// Rows are searched for JSON keys without being decoded.
func TestMetadataCannotImitateARow(t *testing.T) {
	t.Parallel()
	x, r := openTest(t).Index(), record(1)
	r.Sender, r.Metadata = "key:real", doc.NewMetadata(map[string]string{"sender": "key:other", "reference": "PO-1"})
	if err := x.Apply(1, r); err != nil {
		t.Fatal(err)
	}
	if list, err := x.WithScope(accessscope.Scope{Sources: []string{"key:other"}}).List(doc.Query{}); err != nil || list.Matched != 0 {
		t.Errorf("metadata changed the access scope: %+v, %v", list, err)
	}
	if list, err := x.List(doc.Query{Reference: "PO-1"}); err != nil || list.Matched != 0 {
		t.Errorf("metadata counts as the reference: %+v, %v", list, err)
	}
	if list, err := x.List(doc.Query{}); err != nil || len(list.Documents) != 1 || list.Documents[0].Metadata != r.Metadata {
		t.Errorf("the list lacks the metadata: %+v, %v", list, err)
	}
}
