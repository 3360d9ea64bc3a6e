package record

import (
	"testing"
	"time"
)

// A start after an orderly stop compares no document but those that came last; any other
// compares all.
func TestStart_ComparesWhatMayBeMissing(t *testing.T) {
	t.Parallel()
	s := newSite(t)
	l, stop := s.start()
	if !l.archiveFeed.needsComparison.Load() {
		t.Error("a first start trusts what it finds")
	}
	appendAll(t, l, 0, 3)
	within(t, "all is archived", func() bool { return archivedAll(t, l, 3) })
	l.archiveFeed.needsComparison.Store(false) // as after comparing
	stop()

	l, stop = s.start()
	if l.archiveFeed.needsComparison.Load() {
		t.Error("all documents are compared after an orderly stop")
	}
	if n := len(l.archiveFeed.recent.olderThan(time.Now().Add(time.Hour))); n != 3 {
		t.Errorf("%d documents are looked after, want the 3 that came last", n)
	}
	l.archiveFeed.needsComparison.Store(true) // as when comparing broke off
	stop()

	l, stop = s.start()
	defer stop()
	if !l.archiveFeed.needsComparison.Load() {
		t.Error("nothing is compared, though it was to be before the stop")
	}
}
