package review

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// openGrid returns a dispatcher with one document that waits only for its unverified values.
func openGrid() (*Dispatcher, *memory, doc.Record) {
	d, m, ids := openDesk(1)
	r := m.revisions[ids[0]][0]
	r.Result.TypeRevision = slipType.Revision()
	return d, m, r
}

func TestApproveInGrid_ConfirmsTheValuesWithoutLabels(t *testing.T) {
	t.Parallel()
	d, _, r := openGrid()
	release := d.ClaimAll(t.Context(), []doc.ID{r.ID}, Reviewer{By: "user:anna"})
	if _, err := d.ApproveInGrid(t.Context(), r.ID, r.Revision, "user:ben"); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("approving another user's document: %v, want a conflict", err)
	}
	got, err := d.ApproveInGrid(t.Context(), r.ID, r.Revision, "user:anna")
	if err != nil || got.State != doc.StateDone || len(got.Review.Confirmed) == 0 || len(got.Review.Labels) > 0 {
		t.Errorf("state %s, review %+v, error %v", got.State, got.Review, err)
	}
	if release(); d.Holder(r.ID).By != "" {
		t.Error("the document is still claimed")
	}
}

func TestCheckGridApproval_AllowsOnlyTextThatIsQuotedInFull(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		code   doc.HoldCode
		quote  string
		copies int
		want   bool
	}{
		"changed text": {doc.HoldChangedText, "Batch released by J. Weber", 1, true},
		"new text":     {doc.HoldNewText, "Store in a dry place", 2, true},
		"a cut text":   {doc.HoldNewText, strings.Repeat("word ", 16), 1, false},
		"many changes": {doc.HoldNewText, "Store in a dry place", 8, false},
		"a stamp":      {doc.HoldNewMark, "VOID", 1, false},
		"a warning":    {doc.HoldNewHeading, "Cancelled", 1, false},
	} {
		d, _, r := openGrid()
		for page := range c.copies {
			r.Result.AddHolds(doc.ReviewHold{Code: c.code, Quote: c.quote, Page: page + 1})
		}
		if err := d.CheckGridApproval(t.Context(), r, "user:anna"); (err == nil) != c.want {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestApproveInGrid_RefusesWhatTheGridHasNotShown(t *testing.T) {
	t.Parallel()
	changes := map[string]func(*doc.Record){
		"a replaced value": func(r *doc.Record) {
			r.Result.Added = []doc.AddedField{{Field: r.Result.Fields[0].Name, NeedsReview: true}}
		},
		"no revision":      func(r *doc.Record) { r.Revision = 0 },
		"another revision": func(r *doc.Record) { r.Revision++ },
		"an edited type":   func(r *doc.Record) { r.Result.TypeRevision = "earlier" },
		"missing values":   func(r *doc.Record) { r.Result.Fields = nil },
		"a long table":     func(r *doc.Record) { r.Result.Fields[0].Rows = make([][]doc.Field, MaxGridTableRows+1) },
	}
	for _, code := range doc.HoldCodes() {
		if !code.IsDerived() && !code.IsClearedBy(doc.ClearedByBulkApproval) {
			changes[string(code)] = func(r *doc.Record) { r.Result.AddHolds(doc.ReviewHold{Code: code}) }
		}
	}
	for name, change := range changes {
		d, m, r := openGrid()
		change(&r)
		_, err := d.ApproveInGrid(t.Context(), r.ID, r.Revision, "user:anna")
		if doc.CodeOf(err) != doc.Conflict || len(m.revisions[r.ID]) != 1 {
			t.Errorf("%s: error %v and %d revisions; want a conflict and no change", name, err, len(m.revisions[r.ID]))
		}
	}
}

func TestApproveInGrid_VerifiesTheValues(t *testing.T) {
	t.Parallel()
	d, _, r := openGrid()
	extracted := slices.Clone(r.Result.Fields)
	got, err := d.ApproveInGrid(t.Context(), r.ID, r.Revision, "user:anna")
	if err != nil {
		t.Fatal(err)
	}
	if names := got.Result.UnverifiedFields(); len(names) > 0 || len(got.Result.WithoutUnverified().Fields) != len(extracted) {
		t.Errorf("unverified after the approval: %v", names)
	}
	before := got.Result.Fields
	got.Result = &doc.Result{Type: slipType.Name, Fields: extracted}
	keep(&got, slipType, doc.Reading{}, before)
	if names := got.Result.UnverifiedFields(); len(names) > 0 {
		t.Errorf("unverified after reprocessing: %v", names)
	}
}

func TestMarkSeenInGrid_VerifiesTables(t *testing.T) {
	t.Parallel()
	allRequired := billType
	allRequired.Needed = nil
	r := bill().Result
	for i := range r.Fields {
		markApproved(&r.Fields[i])
	}
	r.Fields = decideValues(allRequired, r.Fields)
	if markSeenInGrid(r, allRequired); len(r.UnverifiedFields()) > 0 {
		t.Errorf("unverified: %v", r.UnverifiedFields())
	}
}

func TestMarkSeenInGrid_VerifiesOptionalValuesThatFailNoCheck(t *testing.T) {
	t.Parallel()
	form := doc.Type{Name: "form", Needed: []string{"number"}, Fields: []doc.FieldSpec{
		{Name: "number", Type: doc.Identifier}, {Name: "hours", Type: doc.Number}, {Name: "fee", Type: doc.Money},
	}}
	r := &doc.Result{Fields: []doc.Field{
		{Name: "hours", Value: "2"}, {Name: "fee", Value: "9.00", FailedChecks: []string{"sum"}}, {Name: "no_column", Value: "x"},
	}}
	if markSeenInGrid(r, form); !slices.Equal(r.UnverifiedFields(), []string{"fee", "no_column"}) {
		t.Errorf("unverified: %v", r.UnverifiedFields())
	}
}
