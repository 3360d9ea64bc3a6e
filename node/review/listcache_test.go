package review

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// TestListing_NobodyWaitsForAnothersList: while one person's list is made anew, others get the one before; who
// asks for it as it is now waits, and can give up.
func TestListing_NobodyWaitsForAnothersList(t *testing.T) {
	t.Parallel()
	var l listCache
	at := uint64(1)
	applied := func() uint64 { return at }
	made := func(ids ...doc.ID) func(context.Context) ([]doc.Summary, error) {
		return func(context.Context) ([]doc.Summary, error) {
			var out []doc.Summary
			for _, id := range ids {
				out = append(out, doc.Summary{ID: id})
			}
			return out, nil
		}
	}
	if all, err := l.get(t.Context(), time.Minute, applied, made("a", "b")); err != nil || len(all) != 2 {
		t.Fatal(all, err)
	}
	at = 2
	begun, end := make(chan struct{}), make(chan struct{})
	slow := make(chan []doc.Summary)
	go func() {
		all, _ := l.get(context.Background(), 0, applied, func(ctx context.Context) ([]doc.Summary, error) {
			close(begun)
			<-end
			return made("a", "b", "c")(ctx)
		})
		slow <- all
	}()
	<-begun
	l.mu.Lock()
	l.begun = time.Now().Add(-time.Hour) // too old for anybody, were it not being made anew
	l.mu.Unlock()
	if all, err := l.get(t.Context(), time.Second, applied, made()); err != nil || len(all) != 2 {
		t.Errorf("%v: who may have the list before got %v", err, all)
	}
	short, cancel := context.WithTimeout(t.Context(), time.Millisecond)
	defer cancel()
	if _, err := l.get(short, 0, applied, made()); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("who wants it as it is now and cannot wait: %v", err)
	}
	l.patch(func(all []doc.Summary) ([]doc.Summary, bool) { return all[1:], true }) // a is decided meanwhile
	close(end)
	if all := <-slow; len(all) != 2 || all[0].ID != "b" {
		t.Errorf("what was decided while the list was made is in it: %v", all)
	}
	if all, err := l.get(t.Context(), 0, applied, made()); err != nil || len(all) != 2 || all[1].ID != "c" {
		t.Errorf("%v: then it is %v", err, all)
	}
}
