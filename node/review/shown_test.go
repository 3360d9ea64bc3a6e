package review

import (
	"maps"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// acceptAll marks every value of a waiting document as accepted.
func acceptAll(m *memory, id doc.ID) {
	fields := m.revisions[id][0].Result.Fields
	for i := range fields {
		fields[i].Accepted = true
	}
}

func TestApprovalConfirmsShownValues(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		by         string
		correction doc.Correction
		confirms   bool
	}{
		"browser":            {"user:anna", doc.Correction{Approve: true, Seen: []string{}}, true},
		"command line":       {"key:cli", doc.Correction{Approve: true}, true},
		"key that sets seen": {"key:erp", doc.Correction{Approve: true, Seen: []string{}}, false},
		"no approval":        {"user:anna", doc.Correction{}, false},
	} {
		d, m, ids := openDesk(2)
		acceptAll(m, ids[0])
		got, err := d.Review(t.Context(), ids[0], c.correction, c.by)
		if err != nil {
			t.Fatal(err)
		}
		if len(got.Review.Labels) > 0 || (len(got.Review.Confirmed) > 0) != c.confirms {
			t.Errorf("%s: labels %v, confirmed %v; want no label, and confirmed values: %v", name, got.Review.Labels, got.Review.Confirmed, c.confirms)
		}
		if !c.confirms {
			continue
		}
		typing := doc.Correction{Approve: true, Fields: map[string]*string{}, Seen: []string{}}
		for _, f := range got.Result.Fields {
			if slipType.RequiresVerified(f.Name) {
				typing.Fields[f.Name] = &f.Value
			}
		}
		typed, err := d.Review(t.Context(), ids[1], typing, "key:erp")
		if err != nil {
			t.Fatal(err)
		}
		if !maps.Equal(got.Review.ConfirmedValues(), typed.Review.Labels) || got.Review.Vendor != typed.Review.Vendor || len(got.Review.Unfound) != len(typed.Review.Unfound) {
			t.Errorf("%s: the approval gives %+v, typing gives %+v", name, got.Review, typed.Review)
		}
		later, err := d.Review(t.Context(), ids[0], doc.Correction{Fields: map[string]*string{"amount": pointer("1.00")}}, c.by)
		if err != nil {
			t.Fatal(err)
		}
		if values := later.Review.ConfirmedValues(); values["amount"] != "1.00" || values["company"] != "Papier GmbH" || len(later.Review.Confirmed) != len(got.Review.Confirmed)-1 {
			t.Errorf("%s: after a later correction, the review is %+v", name, later.Review)
		}
	}
}

func TestBulkApprovalConfirmsNothing(t *testing.T) {
	t.Parallel()
	d, m, ids := openDesk(1)
	acceptAll(m, ids[0])
	got, err := d.ApproveUnopened(t.Context(), ids[0], "user:anna")
	if err != nil {
		t.Fatal(err)
	}
	if values := got.Review.ConfirmedValues(); got.State != doc.StateDone || len(values) > 0 {
		t.Errorf("the document is %s, with the confirmed values %v", got.State, values)
	}
}
