package doctypes

import (
	"errors"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/extract/core/types"
)

func TestSavePlan_FailureNeverLoosensTheReview(t *testing.T) {
	for _, from := range modesByStrictness {
		for _, to := range modesByStrictness {
			for failing := range 4 { // 0: no write fails
				mode, isSaved, writes := from, false, 0
				write := func(change func()) error {
					if writes++; writes == failing {
						return errors.New("no quorum")
					}
					change()
					return nil
				}
				plan := savePlan{before: doc.Targets{Review: from}, after: doc.Targets{Review: to}}
				plan.request = doc.Targets{Review: to, Default: doc.Target{Precision: 0.9}}
				err := plan.apply(func(r doc.Targets) error { return write(func() { mode = r.Review }) }, func(afterwards func() error) error {
					if err := write(func() { isSaved = true }); err != nil {
						return err
					}
					return afterwards()
				})
				meant := map[bool]doc.ReviewMode{false: from, true: to}[isSaved]
				if slices.Index(modesByStrictness, mode) > slices.Index(modesByStrictness, meant) || err == nil && (!isSaved || mode != to) {
					t.Errorf("%s to %s, write %d fails: saved %t with %s, error %v", from, to, failing, isSaved, mode, err)
				}
			}
		}
	}
}

func TestRuleExamples_UseTheFieldsAndLists(t *testing.T) {
	referral := doc.Type{Fields: []doc.FieldSpec{
		{Name: "number", Type: doc.Identifier}, {Name: "patient", Type: doc.Identifier}, {Name: "name", Type: doc.Name},
		{Name: "start", Type: doc.Date}, {Name: "end", Type: doc.Date},
	}}
	lists := []reflist.Info{{Name: "doctors"}, {Name: "patients", Key: "id", Columns: []string{"id", "town", "name"}}}
	var got []string
	for _, e := range ruleExamples(referral, lists) {
		got = append(got, e.Check)
	}
	want := []string{"start <= end", "start >= received - 28", "present(number)", "patient in patients", "name == patients[patient].name"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
	for _, typ := range types.Shipped() {
		if !typ.OpenKeys && len(ruleExamples(typ, nil)) == 0 {
			t.Errorf("%s has no example", typ.Name)
		}
	}
}
