package backups

import (
	"testing"
	"time"
)

func TestNamed_FullWhenTheBaseIsGone(t *testing.T) {
	t.Parallel()
	good := time.Date(2026, 12, 21, 2, 0, 0, 5, time.UTC)
	there := []string{"recto-20261220-020000-full.tar", "recto-20261221-020000-next.tar"}
	if name, full := (Schedule{}).nextBackupName(there, good, good.AddDate(0, 0, 1)); full {
		t.Errorf("with its base: %s", name)
	}
	if name, full := (Schedule{}).nextBackupName(there[:1], good, good.AddDate(0, 0, 1)); !full {
		t.Errorf("without its base: %s", name)
	}
}
