package scanner

import (
	"maps"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
)

// localStore is a node's key-value store in memory.
type localStore struct {
	connect.LocalStore
	mu     sync.Mutex
	values map[string][]byte
}

func (s *localStore) Get(keys ...string) ([][]byte, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return [][]byte{s.values[keys[0]]}, nil
}

func (s *localStore) Put(values map[string][]byte) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.Copy(s.values, values)
	return nil
}

// A step is "scan", "backs", "after PAGE" or "replace PAGE" with the sides in the feeder, or "remove PAGE" or "earlier PAGE".
func TestTray_SortsBacks(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		steps  []string
		want   string
		uneven bool
	}{
		"jams in both passes":    {[]string{"scan: F1 jam", "scan: F2 F3", "backs: B3 jam", "backs: B2 B1"}, "F1 B1 F2 B2 F3 B3", false},
		"an inserted front":      {[]string{"scan: F1 F3", "after F1: F2", "backs: B3 B2 B1"}, "F1 B1 F2 B2 F3 B3", false},
		"two inserted last":      {[]string{"scan: F1", "after F1: F2 F3", "backs: B3 B2 B1"}, "F1 B1 F2 B2 F3 B3", false},
		"a missed first front":   {[]string{"scan: F2 F3", "after F2: F1", "earlier F1", "backs: B3 B2 B1"}, "F1 B1 F2 B2 F3 B3", false},
		"two sheets fed as one":  {[]string{"scan: X F3", "replace X: F1 F2", "backs: B3 B2 B1"}, "F1 B1 F2 B2 F3 B3", false},
		"inserted during a jam":  {[]string{"scan: F1 F3", "backs: B3 jam", "after F1: F2", "backs: B2 B1"}, "F1 B1 F2 B2 F3 B3", false},
		"removed during a jam":   {[]string{"scan: F1 F2 F3", "backs: B3 jam", "remove F3", "remove B3", "backs: B2 B1"}, "F1 B1 F2 B2", false},
		"added to another stack": {[]string{"scan: X", "scan: F1 F2", "after X: Y", "backs: B2 B1"}, "X Y F1 B1 F2 B2", false},
		"a back is missing":      {[]string{"scan: F1 F3", "after F1: F2", "backs: B3 B2"}, "F1 F2 B2 F3 B3", true},
	} {
		mine, ids, sides := &tray{store: func(int) {}}, map[string]string{}, map[string]string{}
		for _, step := range c.steps {
			command, stack, isScan := strings.Cut(step, ": ")
			action, page, _ := strings.Cut(command, " ")
			if !isScan {
				if err := mine.editPage(ids[page], action); err != nil {
					t.Fatalf("%s, %s: %v", name, step, err)
				}
				continue
			}
			pass := map[string]scanPass{"backs": {back: true}, "after": {after: ids[page]}, "replace": {replace: ids[page]}}[action]
			if err := mine.beginPass(func() {}, "copier", oneSide, &pass); err != nil {
				t.Fatalf("%s, %s: %v", name, step, err)
			}
			stack, jams := strings.CutSuffix(stack, " jam")
			for side := range strings.FieldsSeq(stack) {
				file, err := blob.NewSpoolFile(t.TempDir())
				if err != nil {
					t.Fatal(err)
				}
				s := &scannedPage{file: file}
				mine.insertPage(s, oneSide, &pass)
				ids[side], sides[s.ID] = s.ID, side
			}
			mine.endPass(&pass, jams, nil)
		}
		var got []string
		for _, s := range mine.pages {
			got = append(got, sides[s.ID])
		}
		if strings.Join(got, " ") != c.want || (mine.uneven != [2]int{}) != c.uneven {
			t.Errorf("%s: %s with the counts %v, want %s", name, got, mine.uneven, c.want)
		}
		mine.clear()
	}
}

func TestTray_ReportsLostPages(t *testing.T) {
	t.Parallel()
	device := newCopier(t, &copier{})
	r := newRig(t, device.URL)
	scan := func(pages int) {
		t.Helper()
		device.mu.Lock()
		device.paper = pages
		device.mu.Unlock()
		if err := r.pass(oneSide, scanPass{}); err != nil {
			t.Fatal(err)
		}
	}
	restart := func(want int) {
		t.Helper()
		r.Stop()
		r.scanService = newScanService(r.site, none{})
		t.Cleanup(r.scanService.Stop)
		if got, other := r.trayFor("anna").lost, r.trayFor("ben").lost; got != want || other != 0 {
			t.Errorf("%d pages are reported lost, and %d to another user; want %d", got, other, want)
		}
	}
	scan(2)
	restart(2)
	scan(1) // from a page that was loaded before the restart, and does not show the warning yet
	restart(3)
	r.trayFor("anna").dismissLoss()
	restart(0)
	scan(2)
	r.trayFor("anna").clear()
	restart(0)
	scan(2)
	if _, err := r.submitTray(t.Context(), "anna", doc.Delivery{}); err != nil {
		t.Fatal(err)
	}
	restart(0)
}
