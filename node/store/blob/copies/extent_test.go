package copies_test

import (
	"bytes"
	"crypto/sha256"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/durable"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
	"github.com/recto-edge/recto/node/store/blob/copies"
)

// quiet has a fleet whose members repair only when they are told to.
func quiet(c *copies.Config) { c.Soon = time.Hour }

// whole says of which members it is known that all they have is copied to those of today.
func (f *fleet) whole() []string {
	var out []string
	stay := slices.DeleteFunc(slices.Clone(f.ids), func(id string) bool { return f.leaving[id] })
	for _, id := range f.ids {
		if e := f.of(id).ReplicationStatus(); e.Whole && e.Set == copies.SetOf(stay) {
			out = append(out, id)
		}
	}
	return out
}

// What is not known yet counts as not copied, and it is never whole before it is on every disk.
func TestExtent_BeginsUnknownAndGrowsWithTheCopies(t *testing.T) {
	t.Parallel()
	f := newFleet(t, 1, quiet)
	var keys []string
	for i := range 20 {
		key, _ := blobtest.Ingest(t, f.of("n0"), uint64(i), 100_000)
		keys = append(keys, key)
	}
	if e := f.of("n0").ReplicationStatus(); !e.Whole || e.Due != 0 {
		t.Errorf("alone: %+v; want whole", e)
	}
	for n, id := range []string{"n1", "n2"} {
		f.add(id)
		f.tell()
		if e := f.of("n0").ReplicationStatus(); e.Whole || e.Due == 0 || n == 0 && e.Spare {
			t.Errorf("when %s has just come: %+v; want unknown", id, e)
		}
		var seen []copies.ReplicationStatus
		f.fault("n0", id, func(req *http.Request, pass passOn) (*http.Response, error) {
			if req.Method == http.MethodPut {
				f.tell() // nothing new, as every second
				seen = append(seen, f.of("n0").ReplicationStatus())
			}
			return pass(req)
		})
		f.repair()
		f.fault("n0", id, nil)
		if len(seen) == 0 || slices.ContainsFunc(seen, func(e copies.ReplicationStatus) bool {
			return e.Whole || e.Due == 0 || e.Copied >= e.Bytes || e.Bytes != 2_000_000
		}) {
			t.Errorf("while %s is sent its copies: %+v", id, seen)
		}
		if w := f.whole(); len(w) != n+2 {
			t.Errorf("whole on %v after the repair", w)
		}
		for _, key := range keys {
			if h := f.holders(key); len(h) != n+2 {
				t.Errorf("%s on %v", key, h)
			}
		}
		if e := f.of("n0").ReplicationStatus(); e.Due != 0 || e.Copied != e.Bytes || !e.Spare {
			t.Errorf("after the repair: %+v", e)
		}
	}
}

// A member that is away may lack anything; what came meanwhile is known to lack a copy.
func TestExtent_WhileAMemberIsAway(t *testing.T) {
	t.Parallel()
	f := newFleet(t, 3, quiet)
	blobtest.Ingest(t, f.of("n0"), 1, 1000)
	f.repair()
	f.setDown("n2", true)
	blobtest.Ingest(t, f.of("n0"), 2, 1000)
	until(t, "the third copy is given up", func() bool { return f.of("n0").ReplicationStatus().Due == 1 })
	if e := f.of("n0").ReplicationStatus(); e.Whole || !e.Spare {
		t.Errorf("got %+v", e)
	}
	f.restart("n0")
	f.tell()
	if err := f.of("n0").Repair(t.Context()); err != nil {
		t.Fatal(err)
	}
	if e := f.of("n0").ReplicationStatus(); e.Whole {
		t.Errorf("without an answer of the third: %+v", e)
	}
	f.setDown("n2", false)
	f.repair()
	if w := f.whole(); len(w) != 3 {
		t.Errorf("whole on %v when all are back", w)
	}
}

// An orderly stop keeps what is known, a kill does not; a new member ends it in any case.
func TestExtent_OverARestart(t *testing.T) {
	t.Parallel()
	f := newFleet(t, 2, quiet)
	blobtest.Ingest(t, f.of("n0"), 1, 1000)
	f.repair()
	f.restart("n0")
	if e := f.of("n0").ReplicationStatus(); !e.Whole || !e.Spare {
		t.Errorf("after an orderly stop: %+v", e)
	}
	left := filepath.Join(t.TempDir(), "left") // as a kill would leave it
	if err := os.CopyFS(left, os.DirFS(f.of("n0").root)); err != nil {
		t.Fatal(err)
	}
	f.of("n0").halt()
	if e := f.start("n0", left).ReplicationStatus(); e.Whole || e.Due == 0 || !e.Spare {
		t.Errorf("after a kill: %+v", e)
	}
	f.repair()
	f.add("n2")
	f.restart("n0")
	f.tell()
	if e := f.of("n0").ReplicationStatus(); e.Whole {
		t.Errorf("with a new member: %+v", e)
	}
}

// gate is a disk on which nothing becomes an original before it is let through.
type gate struct {
	durable.OS
	reached, open chan struct{}
}

// Rename implements durable.FS.
func (g gate) Rename(from, to string) error {
	if strings.Contains(to, "originals") {
		g.reached <- struct{}{}
		<-g.open
	}
	return g.OS.Rename(from, to)
}

// Who sends a document while a second member comes is answered by two disks.
func TestDelivery_WhileTheSecondComes(t *testing.T) {
	t.Parallel()
	g := gate{reached: make(chan struct{}, 1), open: make(chan struct{})}
	f := newFleet(t, 1, func(c *copies.Config) {
		quiet(c)
		if c.Self != "n0" {
			return
		}
		var err error
		if c.Local, err = blob.OpenFilesOn(t.TempDir(), g); err != nil {
			t.Fatal(err)
		}
	})
	type answer struct {
		sum     [sha256.Size]byte
		existed bool
		err     error
	}
	answered := make(chan answer, 1)
	go func() { // its answer is taken below
		var a answer
		a.sum, _, a.existed, a.err = f.of("n0").Ingest(t.Context(), bytes.NewReader(blobtest.Bytes(1, 1<<20)), 0)
		answered <- a
	}()
	<-g.reached
	f.add("n1")
	f.tell()
	close(g.open)
	a := <-answered
	if a.err != nil || a.existed {
		t.Fatalf("existed %v, %v", a.existed, a.err)
	}
	if h := f.holders(blob.OriginalKey(a.sum)); !slices.Contains(h, "n1") {
		t.Errorf("answered before the second had it")
	}
}
