package filing

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// restore makes Recto lose the revisions of a document that follow the number kept.
func (f *fixture) restore(id doc.ID, kept uint64) {
	for len(f.revisions[id]) > 0 && f.revisions[id][len(f.revisions[id])-1].Revision > kept {
		f.revisions[id] = f.revisions[id][:len(f.revisions[id])-1]
	}
	f.takeOver()
}

// afterRestore returns r with a time that is later than that of every lost revision.
func afterRestore(r doc.Record) doc.Record {
	r.UpdatedAt = r.UpdatedAt.Add(time.Hour)
	return r
}

func reviewed(r doc.Record) doc.Record {
	r.Review = &doc.Review{By: "ann", At: r.UpdatedAt}
	return r
}

func missing(id doc.ID) doc.Record { return doc.Record{Arrival: doc.Arrival{ID: id}} }

func (f *fixture) wantHeld(records ...doc.Record) {
	f.t.Helper()
	before := f.contents(true)
	for _, r := range records {
		if err := f.try(r); !errors.Is(err, errHeld) || !maps.Equal(before, f.contents(true)) {
			f.t.Fatalf("revision %d gives %v and the files %q", r.Revision, err, f.contents(false))
		}
	}
}

func TestRestore_NewerFilesStay(t *testing.T) {
	t.Parallel()
	first := referral("a", 3, "P1", "N")
	for name, lost := range map[string]doc.Record{
		"corrected": referral("a", 4, "P2", "N"), "rejected": inState(referral("a", 4, "P1", "N"), doc.StateFailed, "ann"),
		"erased": inState(referral("a", 4, "", ""), doc.StateErased, "ann"),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t)
			f.file(first, lost)
			f.restore("a", 3)
			f.wantHeld(first, afterRestore(referral("a", 4, "P1", "N")), afterRestore(referral("a", 5, "P1", "N"))) // tagged twice
			f.wantHeld(reviewed(afterRestore(referral("a", 6, "P1", "Other"))))                                     // the lost value is not corrected
			f.file(afterRestore(inState(referral("a", 7, "", ""), doc.StateErased, "ann")))
			f.wantStems()
			f.wantNoTrace("P2")
		})
	}
}

func TestRestore_ResentDocumentChangesNoFile(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.file(referral("a", 3, "P1", "N"), referral("a", 4, "P2", "N"))
	f.collect()
	f.restore("a", 0)
	f.wantHeld(missing("a"), afterRestore(inState(referral("a", 3, "P1", "N"), doc.StateReview, "")), reviewed(afterRestore(referral("a", 4, "P1", "N"))))
	f.file(reviewed(afterRestore(referral("a", 5, "P2", "N")))) // as before the loss
	f.wantStems()
	f.file(afterRestore(inState(referral("a", 6, "P2", "N"), doc.StateReview, "")))
	if n := f.onlyNotice(); n.Reason != "reopened" {
		t.Errorf("once Recto agrees with the files: %+v", n)
	}
}

func TestRestore_NoticesContinueTheSequence(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.file(referral("a", 3, "P1", "N"), referral("a", 4, "P3", "N"), referral("a", 5, "P2", "N"))
	f.collect()
	f.restore("a", 3)
	f.file(reviewed(afterRestore(referral("a", 4, "P3", "N"))), reviewed(afterRestore(referral("a", 5, "P4", "N"))))
	all := f.notices()
	if len(all) != 2 || all[0].Revision != 6 || all[0].Result.Revision != 6 || all[1].Revision != 7 || all[1].NewFile != "P4/N.pdf" {
		t.Errorf("after the receiver got revision 5: %+v", all)
	}
}

func TestRestore_PersonDecides(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	first := referral("a", 3, "P1", "N")
	f.file(first, referral("a", 4, "P2", "N"), referral("b", 3, "P3", "N"))
	f.restore("a", 3)
	f.restore("b", 0)
	for _, r := range []doc.Record{first, missing("b")} {
		f.must(f.tryFor(r, purpose{choice: chooseFiles}))
	}
	f.file(first, afterRestore(referral("a", 4, "P1", "N")), missing("b"))
	f.wantStems("P2/N", "P3/N")

	changed := afterRestore(referral("a", 5, "P1", "M"))
	f.wantHeld(changed)
	for _, r := range []doc.Record{changed, missing("b")} {
		f.must(f.tryFor(r, purpose{choice: chooseRecto}))
	}
	f.file(missing("b"), afterRestore(referral("a", 6, "P4", "M")))
	f.wantStems("P4/M")
	f.file(afterRestore(referral("b", 3, "P5", "N")))
	f.wantStems("P4/M", "P5/N")
}

func TestRestore_NothingUndoesAnErasure(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	first := referral("a", 3, "P1", "N")
	f.file(first, inState(referral("a", 4, "", ""), doc.StateErased, "ann"))
	f.restore("a", 3)
	if err := f.tryFor(first, purpose{choice: chooseRecto}); !errors.Is(err, errHeld) {
		t.Errorf("the decision gives %v", err)
	}
	f.wantHeld(afterRestore(inState(referral("a", 4, "P1", "N"), doc.StateReview, "")), reviewed(afterRestore(referral("a", 5, "P1", "N"))))
	f.wantNoTrace("P1")
}

func TestRestore_HeldDocumentNamesItsChange(t *testing.T) {
	t.Parallel()
	first := referral("a", 3, "P1", "N")
	for want, lost := range map[string]doc.Record{
		"corrected [patient] P2/N.pdf": referral("a", 4, "P2", "N"),
		"withdrawn [] ":                inState(referral("a", 4, "P1", "N"), doc.StateReview, ""),
		"erased [] ":                   inState(referral("a", 4, "", ""), doc.StateErased, "ann"),
	} {
		f := newFixture(t)
		f.file(first, lost)
		f.use(func(l ledger) {
			e, _, _, err := l.load(t.Context(), "a")
			f.must(err)
			var h HeldDocument
			if h.describe(e, first); fmt.Sprintf("%s %v %s", h.Change, h.Fields, h.File) != want {
				t.Errorf("got %+v, want %s", h, want)
			}
		})
	}
}

func TestRestore_OtherDoubtsHoldNothing(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	learned := referral("a", 3, "P1", "N")
	learned.Result.Fields[0].Accepted = true
	f.file(learned)
	before := f.contents(false)
	f.restore("a", 0)
	if f.file(afterRestore(referral("a", 3, "P1", "N"))); maps.Equal(before, f.contents(false)) {
		t.Error("the result has not changed")
	}
	f.wantStems("P1/N")
}

func TestRestore_NoticesSortByName(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	first := referral("a", 3, "P1", "N")
	f.file(first)
	f.collect()
	f.file(referral("a", 4, "P2", "N"))
	f.restore("a", 3)
	f.must(f.tryFor(first, purpose{choice: chooseRecto}))
	if names := slices.Sorted(maps.Keys(f.contents(false))); len(names) != 2 || !strings.HasSuffix(names[1], "-5.json") {
		t.Errorf("notices: %q", names)
	}
}
