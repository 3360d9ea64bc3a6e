package review

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// The claim of the first approver does not keep out the second.
func TestClaimEndsWithFirstApproval(t *testing.T) {
	t.Parallel()
	d, m, ids := openDesk(1)
	anna, ben := Reviewer{Name: "anna", Role: "reviewer", By: "user:anna"}, Reviewer{Name: "ben", Role: "reviewer", By: "user:ben"}
	if _, err := d.ClaimDocument(t.Context(), ids[0], anna); err != nil {
		t.Fatal(err)
	}
	m.revisions[ids[0]][0].Looks = []doc.Approval{{By: anna.By}}
	if claim, err := d.ClaimDocument(t.Context(), ids[0], ben); err != nil || claim.By != ben.By {
		t.Errorf("got the claim %+v (%v), want the second approver's", claim, err)
	}
}
