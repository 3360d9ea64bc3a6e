package copies_test

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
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
	if err := f.of("n1").Confirm("n0", f.of("n0").ReplicationStatus()); err != nil || f.of("n1").Placed("n0") {
		t.Fatalf("confirmed before anything was copied: %v", err)
	}
	if err := f.of("n0").Repair(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := f.of("n1").Confirm("n0", f.of("n0").ReplicationStatus()); err != nil {
		t.Fatal(err)
	}
	f.restart("n1")
	f.setDown("n0", true)
	for id, confirmed := range map[string]bool{"n1": true, "n2": false} {
		m, listed := f.of(id), 0
		count := func(blob.Info) error { listed++; return nil }
		if unconfirmed := m.ReplicationStatus().Unconfirmed; slices.Contains(unconfirmed, "n0") == confirmed {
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

// A third member joins while the founder sends an object to the second, and the second finishes
// its own round before the object arrives. The object must still reach the third.
func TestRepair_MemberJoinsDuringATransfer(t *testing.T) {
	t.Parallel()
	for seed := range uint64(6) { // the second member ranks first for some of these objects
		f := newFleet(t, 1, quiet)
		key, _ := blobtest.Ingest(t, f.of("n0"), seed, 1000)
		f.add("n1")
		f.tell()
		f.fault("n0", "n1", func(req *http.Request, pass passOn) (*http.Response, error) {
			if req.Method == http.MethodPut {
				f.add("n2")
				f.tell()
				if err := errors.Join(f.of("n1").Repair(t.Context()), f.of("n2").Repair(t.Context())); err != nil {
					t.Error(err)
				}
			}
			return pass(req)
		})
		if err := f.of("n0").Repair(t.Context()); err == nil {
			t.Fatal("the round did not notice the new member")
		}
		f.fault("n0", "n1", nil)
		if err := f.of("n0").Repair(t.Context()); err != nil {
			t.Fatal(err)
		}
		if holders := f.holders(key); len(holders) != 3 {
			t.Errorf("object %d is on %v, and %v report that all is replicated", seed, holders, f.whole())
		}
	}
}
