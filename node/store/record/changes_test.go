package record

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/doc/changes"
	"github.com/recto-edge/recto/node/store/queue"
)

// submitIndexed uploads a file whose content is its name, and waits until it is indexed.
func submitIndexed(t *testing.T, l *Log, d doc.Delivery) doc.Receipt {
	t.Helper()
	d.Channel = "http"
	events, err := l.Subscribe(t.Context(), "")
	if err != nil {
		t.Fatal(err)
	}
	receipt, err := l.Submit(t.Context(), strings.NewReader(d.Name), d)
	if err != nil {
		t.Fatal(err)
	}
	for _, ok := l.index().Get(receipt.ID); !ok; _, ok = l.index().Get(receipt.ID) {
		<-events
	}
	return receipt
}

// drainChanges reads the feed to its end, one change at a time. It returns "ID state" for each change, and the last position.
func drainChanges(ctx context.Context, t *testing.T, l *Log, since string) (listed []string, next string) {
	t.Helper()
	for {
		page, err := l.Changes(ctx, changes.Query{Since: since, Limit: 1})
		if err != nil || len(page.Changes) > 1 {
			t.Fatalf("page %+v, error %v", page, err)
		}
		for _, c := range page.Changes {
			listed = append(listed, strings.TrimSpace(fmt.Sprint(c.ID, " ", c.State, " ", c.Name, c.Reference, c.Metadata)))
		}
		if since = page.Next; !page.More {
			return listed, since
		}
	}
}

func TestChanges_ListLatestRevisionsAndErasuresInScope(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	l, stop := s.start()
	_, empty := drainChanges(t.Context(), t, l, changes.Now)
	a := submitIndexed(t, l, doc.Delivery{Name: "a", Type: "invoice", Sender: "key:one", Reference: "PO-1", Metadata: `{"k":"v"}`}).ID
	b := submitIndexed(t, l, doc.Delivery{Name: "b", Type: "identity", Sender: "key:two"}).ID
	c := submitIndexed(t, l, doc.Delivery{Name: "c", Type: "invoice", Sender: "key:two"}).ID
	expect := func(scope accessscope.Scope, since string, want ...string) string {
		t.Helper()
		got, next := drainChanges(accessscope.NewContext(t.Context(), scope), t, l, since)
		if !slices.Equal(got, want) {
			t.Errorf("scope %v since %q: got %q, want %q", scope, since, got, want)
		}
		return next
	}
	all, invoices := accessscope.Scope{}, accessscope.Scope{Types: []string{"invoice"}}
	uploaded := expect(all, empty, string(a)+` queued aPO-1{"k":"v"}`, string(b)+" queued b", string(c)+" queued c")
	now := expect(all, changes.Now)
	expect(invoices, "", string(a)+` queued aPO-1{"k":"v"}`, string(c)+" queued c")
	for _, id := range []doc.ID{c, b, a} { // c's revision is the one that the positions refer to
		if _, err := l.Erase(t.Context(), id, "test"); err != nil {
			t.Fatal(err)
		}
	}
	stop()
	l, _ = s.start()
	for _, since := range []string{"", uploaded, now} {
		expect(all, expect(all, since, string(c)+" erased", string(b)+" erased", string(a)+" erased"))
		expect(invoices, since, string(c)+" erased", string(a)+" erased")
		expect(accessscope.Scope{Sources: []string{"key:one"}}, since, string(a)+" erased")
		expect(accessscope.Nobody, since)
	}
}

func TestChanges_RejectPositionsOfAnotherHistory(t *testing.T) {
	t.Parallel()
	l, _ := newSite(t).start()
	submitIndexed(t, l, doc.Delivery{Name: "a"})
	_, next := drainChanges(t.Context(), t, l, "")
	at, err := parseFeedPosition(next)
	if err != nil {
		t.Fatal(err)
	}
	for name, position := range map[string]feedPosition{
		"another log":            {Position{Log: "OTHER", Seq: at.Seq}, at.checksum},
		"a truncated log":        {Position{Log: at.Log, Seq: at.Seq + 1}, at.checksum},
		"a log that grew afresh": {at.Position, at.checksum + 1},
	} {
		if _, err := l.Changes(t.Context(), changes.Query{Since: position.String()}); !errors.Is(err, errPositionExpired) {
			t.Errorf("%s: got %v, want an expired position", name, err)
		}
	}
	for _, text := range []string{"7", "a.b.c", "2026-11-23", next + ".1"} {
		if _, err := l.Changes(t.Context(), changes.Query{Since: text}); doc.CodeOf(err) != doc.Invalid {
			t.Errorf("%q: got %v, want Invalid", text, err)
		}
	}
}

func TestChanges_WaitForAChange(t *testing.T) {
	t.Parallel()
	l, _ := newSite(t).start()
	idle, err := l.Changes(t.Context(), changes.Query{Wait: time.Millisecond})
	if err != nil || len(idle.Changes) > 0 || idle.Next == "" {
		t.Fatalf("page %+v, error %v", idle, err)
	}
	pages := make(chan changes.ChangeList)
	go func() {
		page, err := l.Changes(t.Context(), changes.Query{Since: idle.Next, Wait: time.Hour})
		if err != nil {
			t.Error(err)
		}
		pages <- page
	}()
	id := submitIndexed(t, l, doc.Delivery{Name: "a"}).ID
	if page := <-pages; len(page.Changes) != 1 || page.Changes[0].ID != id {
		t.Errorf("got %+v, want the upload", page)
	}
}

func TestSubmit_KeepsTheFirstReference(t *testing.T) {
	t.Parallel()
	l, _ := newSite(t).start()
	first := doc.Delivery{Name: "a", Reference: "PO-1", Metadata: `{"k":"v"}`}
	id := submitIndexed(t, l, first).ID
	for d, ignored := range map[doc.Delivery]bool{
		first: false, {Name: "a"}: false, {Name: "a", Reference: "PO-2"}: true, {Name: "a", Reference: "PO-1", Metadata: `{"k":"w"}`}: true,
	} {
		r := submitIndexed(t, l, d)
		if !r.Duplicate || r.ReferenceIgnored != ignored || (r.Reference == "PO-1") != (d == first) {
			t.Errorf("upload %+v: receipt %+v", d, r)
		}
	}
	if r, err := l.Get(t.Context(), id); err != nil || r.Reference != first.Reference || r.Metadata != first.Metadata {
		t.Errorf("record %+v, error %v", r, err)
	}
}

// A position of a history that a rollback discarded has the log's ID and a valid sequence number, but another checksum.
func TestChanges_VerifyPositionsWhoseRevisionIsGone(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	l, stop := s.start()
	id := submitIndexed(t, l, doc.Delivery{Name: "a"}).ID
	_, honest := drainChanges(t.Context(), t, l, "")
	discarded, err := parseFeedPosition(honest)
	discarded.checksum++
	if _, eraseErr := l.Erase(t.Context(), id, "test"); err != nil || eraseErr != nil {
		t.Fatal(err, eraseErr)
	}
	expect := func(when string, wantDiscarded error) {
		t.Helper()
		if listed, _ := drainChanges(t.Context(), t, l, honest); !slices.Equal(listed, []string{string(id) + " erased"}) {
			t.Errorf("%s: the valid position lists %q", when, listed)
		}
		if _, err := l.Changes(t.Context(), changes.Query{Since: discarded.String()}); !errors.Is(err, wantDiscarded) {
			t.Errorf("%s: the discarded position: got %v, want %v", when, err, wantDiscarded)
		}
	}
	restartWithout := func(file string) {
		t.Helper()
		stop()
		if err := os.Remove(filepath.Join(s.dir, file)); err != nil {
			t.Fatal(err)
		}
		l, stop = s.start()
	}
	expect("after the erasure", errPositionExpired)
	restartWithout("cache.db")
	expect("with a rebuilt index", errPositionExpired)
	restartWithout(checksumFile)
	expect("erased by an earlier release", nil)
}

func TestChecksums_OfADiscardedHistoryAreDropped(t *testing.T) {
	t.Parallel()
	l := &Log{cfg: Config{Dir: t.TempDir()}}
	at := func(seq, revision uint64) Revision { return Revision{Seq: seq, Record: doc.Record{Revision: revision}} }
	err := errors.Join(l.saveChecksums([]Revision{at(1, 1), at(2, 2), at(3, 3)}), l.saveChecksums([]Revision{at(1, 1), at(2, 7)}))
	for seq, want := range map[uint64]uint32{1: revisionChecksum(at(1, 1).Record), 2: revisionChecksum(at(2, 7).Record), 3: unknownChecksum} {
		if got, loadErr := l.loadChecksum(seq); got != want || err != nil || loadErr != nil {
			t.Errorf("at %d: got %d, want %d: %v, %v", seq, got, want, err, loadErr)
		}
	}
}

func TestChecksums_StaySmallAfterTheLogIsRecreated(t *testing.T) {
	t.Parallel()
	l := &Log{cfg: Config{Dir: t.TempDir()}}
	var revs []Revision
	for i, seq := range []uint64{1, 2, queue.RecreationGap + 2, queue.RecreationGap + 3, 2*queue.RecreationGap + 3} {
		revs = append(revs, Revision{Seq: seq, Record: doc.Record{Revision: uint64(i + 1)}})
	}
	if err := l.saveChecksums(revs); err != nil {
		t.Fatal(err)
	}
	for _, r := range revs {
		if got, err := l.loadChecksum(r.Seq); got != revisionChecksum(r.Record) || err != nil {
			t.Errorf("at %d: got %d, want %d: %v", r.Seq, got, revisionChecksum(r.Record), err)
		}
		info, err := os.Stat(l.checksumPath(r.Seq))
		if err != nil {
			t.Fatal(err)
		}
		if info.Size() > 4*checksumSize {
			t.Errorf("%s has %d bytes", info.Name(), info.Size())
		}
	}
}
