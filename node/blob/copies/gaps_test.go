package copies_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/blob"
	"github.com/recto-edge/recto/node/blob/blobtest"
	"github.com/recto-edge/recto/node/doc"
)

// A member can list without the founder only after it has recorded that the founder's objects
// are replicated. Until then its extent shows that, and only a listing with gaps succeeds.
func TestList_BeforeAndAfterConfirmation(t *testing.T) {
	t.Parallel()
	f := newFleet(t, 1, quiet)
	blobtest.Ingest(t, f.of("n0"), 1, 1000)
	f.add("n1")
	f.add("n2")
	f.tell()
	if err := f.of("n1").Confirm("n0", f.of("n0").Extent()); err != nil || f.of("n1").Placed("n0") {
		t.Fatalf("confirmed before anything was copied: %v", err)
	}
	if err := f.of("n0").Repair(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := f.of("n1").Confirm("n0", f.of("n0").Extent()); err != nil {
		t.Fatal(err)
	}
	f.restart("n1")
	f.setDown("n0", true)
	for id, confirmed := range map[string]bool{"n1": true, "n2": false} {
		m, listed := f.of(id), 0
		count := func(blob.Info) error { listed++; return nil }
		if unconfirmed := m.Extent().Unconfirmed; slices.Contains(unconfirmed, "n0") == confirmed {
			t.Errorf("%s reports %v as unconfirmed", id, unconfirmed)
		}
		if err := m.List(t.Context(), "", "", count); confirmed && err != nil || !confirmed && doc.CodeOf(err) != doc.Unavailable {
			t.Errorf("complete listing on %s: %v", id, err)
		}
		listed = 0
		ctx, gaps := blob.AllowGaps(t.Context())
		err := m.List(ctx, "", "", count)
		if reasons := strings.Join(gaps.Reasons(), ""); err != nil || listed != 1 || strings.Contains(reasons, "unreachable") == confirmed {
			t.Errorf("listing with gaps on %s: %d objects, gaps %q, %v", id, listed, reasons, err)
		}
	}
}
