package copies_test

import (
	"bytes"
	"fmt"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

func TestCopies(t *testing.T) {
	t.Parallel()
	for _, n := range []int{1, 3, 5} {
		t.Run(fmt.Sprint(n), func(t *testing.T) {
			blobtest.Run(t, func(t *testing.T) blob.Store { return newFleet(t, n, nil).of("n0") })
		})
	}
}

func TestCopiesAnyMemberReads(t *testing.T) {
	t.Parallel()
	f := newFleet(t, 5, nil)
	for i := range 20 {
		key, body := blobtest.Ingest(t, f.of(f.ids[i%5]), uint64(i), 10_000)
		for _, id := range f.ids {
			blobtest.WantRead(t, f.of(id), key, body)
			if info, err := f.of(id).Stat(t.Context(), key); err != nil || info.Size != 10_000 {
				t.Errorf("Stat on %s: %+v, %v", id, info, err)
			}
		}
	}
}

func TestCopiesOfTwoNeedBoth(t *testing.T) {
	t.Parallel()
	f := newFleet(t, 2, nil)
	key, body := blobtest.Ingest(t, f.of("n0"), 1, 1000)
	if h := f.holders(key); len(h) != 2 {
		t.Errorf("on %v", h)
	}
	f.setDown("n1", true)
	_, _, _, err := f.of("n0").Ingest(t.Context(), bytes.NewReader(blobtest.Bytes(2, 1000)), 0)
	if doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("Ingest: %v; want unavailable", err)
	}
	blobtest.WantInText(t, err, "box-n1", "back online")
	if err := blob.Check(t.Context(), f.of("n0")); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("Check: %v; want unavailable", err)
	}
	blobtest.WantRead(t, f.of("n0"), key, body)
	f.setDown("n1", false)
	blobtest.Ingest(t, f.of("n0"), 2, 1000)
	if err := blob.Check(t.Context(), f.of("n0")); err != nil {
		t.Error(err)
	}
}

func TestCopiesOfThreeStandTheLossOfOne(t *testing.T) {
	t.Parallel()
	for name, x := range map[string]fault{"refuses": refuse, "hangs": hang, "answers 500": fail500, "cuts": cut, "flips": flip, "is slow": slow} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFleet(t, 3, nil)
			f.fault("n0", "n1", x)
			for i := range 5 {
				key, body := blobtest.Ingest(t, f.of("n0"), uint64(i), 100_000)
				blobtest.WantRead(t, f.of("n0"), key, body)
				blobtest.WantRead(t, f.of("n2"), key, body)
				blobtest.WantRead(t, f.of("n1"), key, body)
			}
		})
	}
}

// Check tries a member's own disk with an object that it deletes there alone. A round of
// repair that comes between the two leaves that object where it is.
func TestCopiesDoNotSpreadAProbe(t *testing.T) {
	t.Parallel()
	const probe = "check/under-way"
	f := newFleet(t, 3, nil)
	if err := f.of("n0").files.Put(t.Context(), probe, bytes.NewReader([]byte("x")), 1); err != nil {
		t.Fatal(err)
	}
	f.repair()
	if on := f.holders(probe); len(on) != 1 {
		t.Errorf("the probe of n0 is on %v", on)
	}
	err := f.of("n1").List(t.Context(), "", "", func(i blob.Info) error { return fmt.Errorf("%s is listed", i.Key) })
	if err != nil {
		t.Error(err)
	}
}
