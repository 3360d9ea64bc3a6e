package record

import (
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// told keeps the changes that a log told of.
type told struct {
	deaf
	changes []string
}

func (l *told) Changed(before, now doc.Record) {
	l.changes = append(l.changes, fmt.Sprintf("%s %d to %d", now.Name, before.Revision, now.Revision))
}

// Revisions that are taken in together are told of as if each had come alone.
func TestApply_TellsOfEachChange(t *testing.T) {
	t.Parallel()
	l, _ := newLog(t)
	var heard told
	l.cfg.Listener = &heard
	a, b := history(t, 1), history(t, 2)
	if err := l.applyToIndex([]Revision{{Seq: 1, Record: a[0]}}); err != nil {
		t.Fatal(err)
	}
	if err := l.applyToIndex([]Revision{{Seq: 2, Record: a[1]}, {Seq: 3, Record: b[0]}, {Seq: 4, Record: a[2]}}); err != nil {
		t.Fatal(err)
	}
	if want := []string{"1 0 to 1", "1 1 to 2", "2 0 to 1", "1 2 to 3"}; !slices.Equal(heard.changes, want) {
		t.Errorf("told of %q, want %q", heard.changes, want)
	}
	if now, ok := l.index().Get(a[0].ID); !ok || now.Revision != 3 || l.index().Applied() != 4 {
		t.Errorf("the index is at %d and has revision %d", l.index().Applied(), now.Revision)
	}
}

// slowListener calls onChange for each change.
type slowListener struct {
	deaf
	onChange func()
}

func (l slowListener) Changed(_, _ doc.Record) { l.onChange() }

func TestWaitNotified_CoversARevisionThatIsAlreadyVisible(t *testing.T) {
	t.Parallel()
	l, _ := newLog(t)
	r, reached, returned := history(t, 1)[0], make(chan struct{}), make(chan struct{})
	var isNotified atomic.Bool
	l.cfg.Listener = slowListener{onChange: func() {
		close(reached)
		select {
		case <-returned:
		case <-time.After(100 * time.Millisecond):
			isNotified.Store(true)
		}
	}}
	applied := make(chan error)
	go func() { applied <- l.applyToIndex([]Revision{{Seq: 1, Record: r}}) }()
	<-reached
	_, isVisible := l.index().Get(r.ID)
	if l.WaitNotified(); !isVisible || !isNotified.Load() {
		t.Errorf("the revision is visible: %t; the listener has been notified: %t", isVisible, isNotified.Load())
	}
	close(returned)
	if err := <-applied; err != nil {
		t.Error(err)
	}
}
