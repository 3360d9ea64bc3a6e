package broker

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestDirectoryIsSyncedAfterEachChange(t *testing.T) {
	t.Parallel()
	var s dirSyncer
	dir, past := t.TempDir(), time.Now().Add(-time.Hour)
	for _, step := range []struct {
		name      string
		change    func() error
		syncErr   error
		wantsSync bool
	}{
		{"a failing sync", func() error { return os.Chtimes(dir, past, past) }, io.ErrClosedPipe, true},
		{"the next attempt", nil, nil, true},
		{"no change", nil, nil, false},
		{"a new block", func() error { return os.WriteFile(filepath.Join(dir, "2.blk"), nil, 0o600) }, nil, true},
		{"a time that another change can share", func() error { return os.Chtimes(dir, past, past.Add(2*time.Hour)) }, nil, true},
		{"that time again", nil, nil, true},
	} {
		if step.change != nil {
			if err := step.change(); err != nil {
				t.Fatal(err)
			}
		}
		synced := false
		err := s.syncIfChanged(dir, func(string) error { synced = true; return step.syncErr })
		if synced != step.wantsSync || !errors.Is(err, step.syncErr) {
			t.Errorf("%s: synced = %v, error %v", step.name, synced, err)
		}
	}
}
