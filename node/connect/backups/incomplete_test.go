package backups

import (
	"context"
	"errors"
	"io"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/backup"
)

func TestIncompleteBackups_AreKeptAndExpireNothing(t *testing.T) {
	t.Parallel()
	ctx, s := t.Context(), Schedule{Address: t.TempDir(), Keep: "1"}
	_, complete := kept(t, 2)
	incomplete := func(ctx context.Context, w io.Writer, after time.Time) error {
		return errors.Join(complete(ctx, w, after), backup.ErrIncomplete)
	}
	day := func(n int) time.Time { return time.Date(2026, 11, n, 2, 0, 0, 0, time.UTC) }
	if err := s.createBackup(ctx, complete, time.Time{}, day(1)); err != nil {
		t.Fatal(err)
	}
	state := scheduleState{Good: day(1), Checked: true}
	for n := 2; n <= 5; n++ {
		saved, ok := errors.AsType[*incompleteError](s.createBackup(ctx, incomplete, state.base(), day(n)))
		if !ok {
			t.Fatalf("the backup of day %d is not reported as incomplete", n)
		}
		state = state.withIncomplete(ctx, s, saved.name)
	}
	names, err := s.backupNames(ctx, folderDestination(s.Address))
	want := []string{"recto-20261101-020000-full.tar", "recto-20261104-020000-full.tar", "recto-20261105-020000-full.tar"}
	if err != nil || !slices.Equal(names, want) {
		t.Errorf("the folder has %v, want %v: %v", names, want, err)
	}
	state.Tried = day(5)
	if state.due("02:00", day(5).Add(time.Hour)) || !state.due("02:00", day(5).Add(2*time.Hour)) {
		t.Error("the fourth incomplete backup is not retried after two hours")
	}
	if state.Incomplete = 100; !state.due("02:00", day(6)) {
		t.Error("the daily backup is not due")
	}
}

func TestUncheckedBackupIsNoBase(t *testing.T) {
	t.Parallel()
	if base := (scheduleState{Good: time.Now()}).base(); !base.IsZero() {
		t.Errorf("the next backup continues the unchecked one of %v", base)
	}
}

func TestIncompleteBackups_DisplaceNoCompleteOne(t *testing.T) {
	t.Parallel()
	names := []string{"recto-1-full.tar", "recto-2-full.tar", "recto-3-next.tar", "recto-4-full.tar", "recto-5-full.tar"}
	for keep, expired := range map[string]int{"1": 4, "2": 1, "3": 0, "9": 0} {
		if got := (Schedule{Keep: keep}).expiredBackups(names, names[2:4]...); !slices.Equal(got, names[:expired]) {
			t.Errorf("with %s to keep, %v expire", keep, got)
		}
	}
}
