package backups

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/connect"
)

func TestBackupList(t *testing.T) {
	t.Parallel()
	s := Schedule{Address: filepath.Join(t.TempDir(), "Anna's disk")}
	if err := os.Mkdir(s.Address, 0o700); err != nil {
		t.Fatal(err)
	}
	names := []string{"recto-20260101-020000-full.tar", "recto-20260102-020000-full.tar.age", "recto-20260103-020000-next.tar.age", "notes.txt"}
	for i, name := range names {
		if err := os.WriteFile(filepath.Join(s.Address, name), make([]byte, i+1), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	var h *history
	for range maxFailures + 2 {
		h = h.withFailure(time.Now(), errors.New("disk full"))
	}
	list := s.backupList(h.withListing(t.Context(), s))
	if len(list.Rows) != maxFailures+3 || list.Rows[0].Error != "disk full" {
		t.Fatalf("rows: %+v", list.Rows)
	}
	if newest := list.Rows[maxFailures]; newest.File != names[2] || newest.Size != 3 || newest.Full || newest.At.Day() != 3 {
		t.Errorf("newest backup: %+v", newest)
	}
	for _, want := range []string{"--identity", `Anna'\''s disk/` + names[1] + "'", names[2]} {
		if !strings.Contains(list.Restore, want) || strings.Contains(list.Restore, names[0]) {
			t.Errorf("the restore command must have %q and omit the older full backup: %s", want, list.Restore)
		}
	}
	if command := s.restoreCommand(names[2:3]); command != "" {
		t.Errorf("an incremental backup without its base has the command %q", command)
	}
}

func TestLastRuns(t *testing.T) {
	t.Parallel()
	schedule := connect.SystemState[Schedule]{Setting: Schedule{Address: "/backups"}}
	if success, failure := lastRuns(schedule); success != nil || failure != nil {
		t.Errorf("a new schedule: %+v, %+v", success, failure)
	}
	schedule.State = []byte(`{"at":"/backups","history":{"sizes":{"recto-20260101-020000-full.tar":9,"recto-20260102-020000-next.tar":2},
		"failures":[{"at":"2026-01-03T02:00:00Z","error":"older"},{"at":"2026-01-04T02:00:00Z","error":"newer"}]}}`)
	if success, failure := lastRuns(schedule); success == nil || success.Bytes != 2 || success.At.Day() != 2 || failure == nil || failure.Error != "newer" {
		t.Errorf("got %+v, %+v", success, failure)
	}
}

func TestIncompleteBackupIsNoSuccess(t *testing.T) {
	t.Parallel()
	const complete, incomplete = "recto-20260101-020000-full.tar", "recto-20260102-020000-full.tar"
	schedule := connect.SystemState[Schedule]{Setting: Schedule{Address: "/backups"}}
	schedule.State = []byte(`{"at":"/backups","partial":["","` + incomplete + `"],"history":{
		"sizes":{"` + complete + `":9,"` + incomplete + `":2},"failures":[{"at":"2026-01-02T02:00:00Z","error":"gap"}]}}`)
	success, failure := lastRuns(schedule)
	if success == nil || success.File != complete || failure == nil || failure.Error != "gap" {
		t.Errorf("got %+v, %+v", success, failure)
	}
	if list := savedBackupList(schedule); !list.Rows[0].Incomplete || !strings.HasSuffix(list.Restore, complete) {
		t.Errorf("the list is %+v", list)
	}
}
