package history_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/lab/chaos/history"
	"github.com/recto-edge/recto/node/doc"
)

// newErasedWorld returns a faultless run in which the third document was erased.
func newErasedWorld() *world {
	w := newWorld()
	p := w.papers[2]
	w.h.Erasures = []history.Erasure{{ID: p.ID, Member: "a", Acked: true}}
	for m := range w.f.Views {
		v, d := w.f.Views[m], w.f.Disks[m]
		v.Documents[2] = doc.Summary{ID: p.ID, State: doc.StateErased, Revision: 4}
		v.Revisions[p.ID], v.Originals[p.ID] = []doc.Record{{Revision: 4, State: doc.StateErased}}, ""
		delete(d.Originals, p.SHA256)
		d.Arrivals[p.ID], d.Records[p.ID] = 0, map[uint64][]string{4: {"d4"}}
	}
	return w
}

func TestCheck_Erasures(t *testing.T) {
	p := newWorld().papers[2]
	for name, c := range map[string]struct {
		forge func(*world)
		want  history.Kind // empty: no violation
	}{
		"complete":                    {func(*world) {}, ""},
		"complete, not acknowledged":  {func(w *world) { w.h.Erasures[0].Acked = false }, ""},
		"no effect, not acknowledged": {func(w *world) { w.f, w.h.Erasures[0].Acked = newWorld().f, false }, ""},
		"no effect":                   {func(w *world) { w.f = newWorld().f }, history.Revived},
		"not requested":               {func(w *world) { w.h.Erasures = nil }, history.Copies},
		"one node shows values":       {func(w *world) { w.f.Views[1].Revisions[p.ID] = revisions(p) }, history.Revived},
		"one node serves the file":    {func(w *world) { w.f.Views[1].Originals[p.ID] = p.SHA256 }, history.Revived},
		"an original remains":         {func(w *world) { w.f.Disks[2].Originals[p.SHA256] = true }, history.Residue},
		"an intake record remains":    {func(w *world) { w.f.Disks[2].Arrivals[p.ID] = 1 }, history.Residue},
		"a revision remains":          {func(w *world) { w.f.Disks[2].Records[p.ID][3] = []string{"d3"} }, history.Residue},
		"the tombstone is lost": {func(w *world) {
			for _, d := range w.f.Disks {
				delete(d.Records, p.ID)
			}
		}, history.Archive},
	} {
		w := newErasedWorld()
		c.forge(w)
		got := history.Check(w.h, w.f)
		found := slices.ContainsFunc(got, func(v history.Violation) bool { return v.Kind == c.want && v.ID == p.ID })
		if c.want == "" && len(got) > 0 || c.want != "" && !found {
			t.Errorf("%s: got %v, want %q", name, got, c.want)
		}
	}
}
