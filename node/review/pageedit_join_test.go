package review

import (
	"errors"
	"fmt"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/pageedit"
)

// openPagedDesk returns a desk with n waiting documents of one page each.
func openPagedDesk(n int) (*Dispatcher, *memory, []doc.ID) {
	d, m, ids := openDesk(n)
	for _, id := range ids {
		m.revisions[id][0].Result.Pages = 1
	}
	return d, m, ids
}

func (m *memory) latest(id doc.ID) doc.Record { return m.revisions[id][len(m.revisions[id])-1] }

// commitJoin appends the revision that commits a join, as a node does that dies before it changes any source.
func (m *memory) commitJoin(anchor doc.ID, with ...doc.ID) doc.Record {
	var refs []doc.PageRef
	for _, id := range append([]doc.ID{anchor}, with...) {
		refs = append(refs, doc.PageRef{Document: id, Page: 1})
	}
	next := m.latest(anchor)
	next.Revision, next.State, next.Cut = next.Revision+1, doc.StateQueued, &doc.Cut{Documents: []doc.SplitDocument{doc.DocumentOfPages(anchor, refs)}, By: "user:anna"}
	m.revisions[anchor] = append(m.revisions[anchor], next)
	return next
}

func TestPreparePageEdit_FinishesWhatTheRequestBegan(t *testing.T) {
	t.Parallel()
	d, m, ids := openPagedDesk(3)
	anchor := m.commitJoin(ids[0], ids[1], ids[2])
	for range 2 {
		plan, err := d.PreparePageEdit(t.Context(), anchor)
		if err != nil || !plan.IsPending || len(plan.Assemblies) != 1 || len(plan.Assemblies[0].Sources) != 3 || plan.Assemblies[0].By != "user:anna" {
			t.Fatalf("%v: %+v", err, plan.Assemblies)
		}
	}
	for _, id := range ids[1:] {
		if r := m.latest(id); !r.Replaced || r.ReplacedBy != ids[0] || r.Revision != 2 || r.Reason.AsRejection().Code != doc.RejectedJoined {
			t.Errorf("%s is %s at revision %d, replaced by %q", id, r.State, r.Revision, r.ReplacedBy)
		}
	}
}

func TestPreparePageEdit_OneOfTwoEditsWins(t *testing.T) {
	t.Parallel()
	d, m, ids := openPagedDesk(4)
	winner, loser := m.commitJoin(ids[0], ids[3]), m.commitJoin(ids[1], ids[2], ids[3])
	if _, err := d.PreparePageEdit(t.Context(), winner); err != nil {
		t.Fatal(err)
	}
	plan, err := d.PreparePageEdit(t.Context(), loser)
	if doc.CodeOf(err) != doc.Conflict || errors.Is(err, pageedit.ErrBusy) || !plan.IsPending || m.latest(ids[2]).ReplacedBy != loser.ID {
		t.Fatalf("the second edit: %v", err)
	}
	back, err := d.RollBackPageEdit(t.Context(), loser, err.Error())
	if err != nil || back.Cut != nil || back.State != doc.StateReview || !back.Result.HasWarning(doc.WarnPageEditFailed) {
		t.Fatalf("%v: rolled back to %s with %+v", err, back.State, back.Cut)
	}
	if own, shared := m.latest(ids[2]), m.latest(ids[3]); own.State != doc.StateReview || shared.ReplacedBy != winner.ID {
		t.Errorf("the loser's source is %s, and the shared one is replaced by %q", own.State, shared.ReplacedBy)
	}
}

func TestPreparePageEdit_CrossedEditsDoNotBothWait(t *testing.T) {
	t.Parallel()
	d, m, ids := openPagedDesk(2)
	first, second := m.commitJoin(ids[0], ids[1]), m.commitJoin(ids[1], ids[0])
	_, waits := d.PreparePageEdit(t.Context(), first)
	_, fails := d.PreparePageEdit(t.Context(), second)
	if !errors.Is(waits, pageedit.ErrBusy) || doc.CodeOf(fails) != doc.Conflict || errors.Is(fails, pageedit.ErrBusy) {
		t.Errorf("got %v and %v, want one edit to wait and the other to fail", waits, fails)
	}
}

func TestJoinDocuments_Refusals(t *testing.T) {
	t.Parallel()
	d, m, ids := openPagedDesk(5)
	m.revisions[ids[2]][0].Result.Pages = pageedit.MaxPages
	m.revisions[ids[3]][0].Result.Fields[0].Source = doc.FromXML
	locked := m.latest(ids[4])
	locked.State, locked.Reason = doc.StateHeld, doc.Unreadable(doc.DetailPassword, "password", nil)
	m.revisions[ids[4]] = append([]doc.Record{locked}, m.latest(ids[4]))
	var many []doc.ID
	for i := range pageedit.MaxSources + 1 {
		many = append(many, doc.ID(fmt.Sprint(i)))
	}
	for name, c := range map[string]struct {
		with []doc.ID
		want doc.Code
	}{
		"alone": {nil, doc.Invalid}, "with itself": {ids[:1], doc.Invalid}, "twice": {[]doc.ID{ids[1], ids[1]}, doc.Invalid},
		"unknown": {[]doc.ID{"none"}, doc.NotFound}, "too many pages": {ids[2:3], doc.TooLarge}, "too many sources": {many, doc.TooLarge},
		"e-invoice": {ids[3:4], doc.Conflict}, "password": {ids[4:], doc.Conflict},
	} {
		if _, err := d.JoinDocuments(t.Context(), ids[0], ActionRequest{By: "user:anna"}, c.with, doc.JoinAppend); doc.CodeOf(err) != c.want {
			t.Errorf("%s: got %v, want %s", name, err, c.want)
		}
	}
	if len(m.revisions[ids[0]]) != 1 {
		t.Error("a refused join changed the document")
	}
}

func TestEditPages_BlankPagesNeedNoMention(t *testing.T) {
	t.Parallel()
	d, m, ids := openPagedDesk(1)
	result := m.revisions[ids[0]][0].Result
	result.Pages, result.PageAccount = 3, []doc.PageEntry{{Page: 2, Role: doc.PageBlank}, {Page: 3, Role: doc.PageBack}}
	first, req := []doc.SplitDocument{{Pages: []int{1}}}, ActionRequest{By: "user:anna"}
	if _, err := d.EditPages(t.Context(), ids[0], req, first); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a back, which may bear a stamp, was left out: %v", err)
	}
	if _, err := d.EditPages(t.Context(), ids[0], req, first, doc.PageRef{Page: 3}); err != nil {
		t.Error(err)
	}
}
