package retention

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
)

// enableAutomaticErasure stores a rule under which all invoices of the fixture have expired at the returned time.
func enableAutomaticErasure(t *testing.T, k *Manager) time.Time {
	t.Helper()
	if err := k.Set(t.Context(), doc.Retention{Rules: []doc.RetentionRule{{Type: "invoice", Years: 1, Erase: true}}}); err != nil {
		t.Fatal(err)
	}
	return time.Now().AddDate(5, 0, 0)
}

func TestErasureSeesChangesThatTheNodeHasNotReceived(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(context.Context, *Manager) error{
		"legal hold": func(ctx context.Context, k *Manager) error { return k.Hold(ctx, "old", "lawsuit", "anna") },
		"retention period": func(ctx context.Context, k *Manager) error {
			return k.Set(ctx, doc.Retention{Rules: []doc.RetentionRule{{Type: "invoice", Years: 100}}})
		},
	} {
		k, stored, _ := site(t)
		k.cfg.Sync = func(ctx context.Context) error { return change(ctx, k) }
		if err := k.AuthoriseErasure(t.Context(), stored["old"], "ben"); doc.CodeOf(err) != doc.Conflict {
			t.Errorf("%s: got %v, want a conflict", name, err)
		}
	}
}

func TestNothingIsErasedWithoutALeader(t *testing.T) {
	t.Parallel()
	k, stored, events := site(t)
	ctx, later := t.Context(), enableAutomaticErasure(t, k)
	k.cfg.Sync = func(context.Context) error { return errors.New("no quorum") }
	_, sweepErr := k.EraseExpired(ctx, later)
	for name, err := range map[string]error{
		"AuthoriseErasure": k.AuthoriseErasure(ctx, stored["passport"], "anna"),
		"CheckErasure":     k.CheckErasure(ctx, stored["passport"]),
		"CheckHold":        k.CheckHold(ctx, "passport"),
		"EraseExpired":     sweepErr,
	} {
		if !errors.Is(err, ErrNoLeader) || doc.CodeOf(err) != doc.Unavailable {
			t.Errorf("%s: got %v, want ErrNoLeader", name, err)
		}
	}
	if len(*events) > 0 {
		t.Errorf("the sweep erased documents: %v", *events)
	}
}

func TestSweepEndsWhenAutomaticErasureIsDisabled(t *testing.T) {
	t.Parallel()
	k, _, events := site(t)
	later := enableAutomaticErasure(t, k)
	k.cfg.Sync = func(ctx context.Context) error {
		if len(*events) == 0 {
			return nil
		}
		return k.Set(ctx, doc.Retention{Rules: []doc.RetentionRule{{Type: "invoice", Years: 1}}})
	}
	if erased, err := k.EraseExpired(t.Context(), later); erased != 1 || !errors.Is(err, errRulesChanged) {
		t.Errorf("the sweep erased %d documents, want only the first: %v", erased, err)
	}
}
