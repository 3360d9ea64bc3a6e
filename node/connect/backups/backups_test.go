package backups

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"filippo.io/age"

	"github.com/recto-edge/recto/node/backup"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

// kept is a store with some objects, and what writes its backup.
func kept(t *testing.T, n int) (*blob.Files, backupWriter) {
	t.Helper()
	s, err := blob.OpenFiles(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for i := range n {
		if _, _, _, err := s.Ingest(t.Context(), strings.NewReader(fmt.Sprint("paper ", i)), 0); err != nil {
			t.Fatal(err)
		}
	}
	return s, func(ctx context.Context, w io.Writer, after time.Time) error {
		return backup.Write(ctx, w, s, backup.Source{Version: "test", Node: "a", Control: func(w io.Writer) error {
			_, err := io.WriteString(w, "state")
			return err
		}}, after)
	}
}

func TestBackups_InAFolder(t *testing.T) {
	t.Parallel()
	keepsAndRestores(t, Schedule{Address: t.TempDir()})
}

func TestBackups_InABucket(t *testing.T) {
	t.Parallel()
	server := blobtest.StartMinio(t)
	cfg := server.Config(t)
	blobtest.PrepareS3(t, cfg)
	s := Schedule{Address: "http://" + server.Addr + "/" + cfg.Bucket + "/recto/", AccessKey: cfg.AccessKey, Secret: cfg.SecretKey, Private: []string{"127.0.0.1"}}
	keepsAndRestores(t, s)
	s.Secret = "wrong"
	if err := s.Test(t.Context()); err == nil || !strings.Contains(err.Error(), "the permissions of the access key") {
		t.Errorf("with a wrong secret: %v", err)
	}
}

// keepsAndRestores makes one backup a day for two weeks: as many are kept as were asked for, with the
// complete one that they go on from, and what is kept, encrypted, brings everything back.
func keepsAndRestores(t *testing.T, s Schedule) {
	t.Helper()
	key, err := age.GenerateX25519Identity()
	if err != nil {
		t.Fatal(err)
	}
	s.Keep, s.Full, s.To = "4", "5", key.Recipient().String()
	if err := errors.Join(s.Check(), s.Test(t.Context())); err != nil {
		t.Fatal(err)
	}
	store, all := kept(t, 10)
	began := time.Now().AddDate(0, 0, -14)
	var good time.Time
	for day := range 14 {
		now := began.AddDate(0, 0, day)
		if err := s.createBackup(t.Context(), all, good, now); err != nil {
			t.Fatal(err)
		}
		good = now
	}
	there, err := s.openDestination()
	if err != nil {
		t.Fatal(err)
	}
	names, err := s.backupNames(t.Context(), there)
	if err != nil {
		t.Fatal(err)
	}
	if len(names) != 4 || !isFullBackup(names[0]) || isFullBackup(names[1]) { // of 14 the 11th is complete
		t.Errorf("kept are %q", names)
	}
	back, err := blob.OpenFiles(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range names {
		f, err := there.open(t.Context(), name)
		if err != nil {
			t.Fatal(err)
		}
		plain, err := age.Decrypt(f, key)
		if err != nil {
			t.Fatal(err)
		}
		contents, err := backup.Scan(t.Context(), plain, func(ctx context.Context, key string, size int64, r io.Reader) error {
			return backup.StoreObject(ctx, back, key, size, r)
		})
		if err != nil || string(contents.Control) != "state" {
			t.Errorf("%s cannot be restored: %v", name, err)
		}
		if err := f.Close(); err != nil {
			t.Error(err)
		}
	}
	n := 0
	err = store.List(t.Context(), "", "", func(i blob.Info) error {
		n++
		_, err := back.Stat(t.Context(), i.Key)
		return err
	})
	if err != nil || n != 10 {
		t.Errorf("of %d objects not all came back: %v", n, err)
	}
}

// TestBackups_OneThatCannotBeRestoredHasNoName: neither a store that fails on the way nor a damaged object nor a folder
// that is away leaves something that looks like a backup, and the message says how old the last good one is.
func TestBackups_OneThatCannotBeRestoredHasNoName(t *testing.T) {
	t.Parallel()
	_, all := kept(t, 3)
	cut := errors.New("the disk fails")
	for name, broken := range map[string]backupWriter{
		"fails": func(context.Context, io.Writer, time.Time) error { return cut },
		"is cut": func(ctx context.Context, w io.Writer, after time.Time) error {
			return all(ctx, &limited{w, 2000}, after)
		},
		"is changed": func(ctx context.Context, w io.Writer, after time.Time) error {
			return all(ctx, changed{w}, after)
		},
	} {
		s := Schedule{Address: t.TempDir()}
		err := s.createBackup(t.Context(), broken, time.Time{}, time.Now())
		left, _ := os.ReadDir(s.Address)
		if err == nil || len(left) > 0 {
			t.Errorf("a backup that %s: %v, and %v is left", name, err, left)
		}
	}
	s := Schedule{Address: filepath.Join(t.TempDir(), "away")}
	err := s.createBackup(t.Context(), all, time.Time{}, time.Now())
	if !errors.As(err, new(*doc.Cause)) {
		t.Errorf("a folder that is not there: %v", err)
	}
	now := time.Now()
	m := scheduleState{Tried: now, Away: true}
	if m = m.resetIfReachable(t.Context(), s); m.due("02:00", now) {
		t.Error("a folder that is away is tried again at once")
	}
	if err := os.Mkdir(s.Address, 0o700); err != nil {
		t.Fatal(err)
	}
	if m = m.resetIfReachable(t.Context(), s); !m.due("02:00", now) {
		t.Error("a folder that is back waits")
	}
	good := scheduleState{Good: time.Date(2026, 12, 19, 2, 0, 0, 0, time.UTC)}
	if text := good.describeFailure(err).Error(); !strings.HasPrefix(text, "the last backup that can be restored is from 2026-12-19 02:00 UTC: ") || !strings.Contains(text, "check that the folder exists") {
		t.Error(text)
	}
}

// limited drops what comes after some bytes, without a word.
type limited struct {
	w    io.Writer
	left int
}

func (l *limited) Write(b []byte) (int, error) {
	n := min(l.left, len(b))
	l.left -= n
	if _, err := l.w.Write(b[:n]); err != nil {
		return 0, err
	}
	return len(b), nil
}

// changed writes other papers.
type changed struct{ w io.Writer }

func (c changed) Write(b []byte) (int, error) {
	if _, err := c.w.Write([]byte(strings.ReplaceAll(string(b), "paper 1", "paper 7"))); err != nil {
		return 0, err
	}
	return len(b), nil
}

func TestSchedule_IsDueOnceADay(t *testing.T) {
	t.Parallel()
	at := func(day, hour int) time.Time { return time.Date(2026, 12, day, hour, 0, 0, 0, time.Local) }
	for _, c := range []struct {
		m    scheduleState
		now  time.Time
		want bool
	}{
		{scheduleState{}, at(5, 12), true},
		{scheduleState{Good: at(5, 12)}, at(5, 23), false},
		{scheduleState{Good: at(5, 12)}, at(6, 1), false},
		{scheduleState{Good: at(5, 12)}, at(6, 2), true},
		{scheduleState{Good: at(5, 12), Tried: at(6, 2)}, at(6, 2), false},
		{scheduleState{Good: at(5, 12), Tried: at(6, 2)}, at(6, 3), true},
	} {
		if got := c.m.due("02:00", c.now); got != c.want {
			t.Errorf("%+v at %v: %v", c.m, c.now, got)
		}
	}
	for _, bad := range []Schedule{{Address: "backup"}, {Address: "https://minio.example"}, {Address: "http://minio/b"}, {Address: "/b", Time: "2"}, {Address: "/b", Keep: "0"}, {Address: "/b", To: "age"}} {
		if doc.CodeOf(bad.Check()) != doc.Invalid {
			t.Errorf("%+v is taken", bad)
		}
	}
	s, now := Schedule{Address: "/b"}, at(5, 12)
	m := scheduleState{Good: now, Tried: now}.forSettings(s)
	if m.Good, m.Tried = now, now; m.forSettings(s) != m || !m.forSettings(Schedule{Address: "/b", Keep: "9"}).Tried.IsZero() || m.forSettings(Schedule{Address: "/b", Keep: "9"}).Good != now || !m.forSettings(Schedule{Address: "/c"}).Good.IsZero() {
		t.Errorf("%+v is not what is true under other settings", m)
	}
	there := []string{"recto-1-full.tar", "recto-2-next.tar", "recto-3-full.tar", "recto-4-next.tar"}
	if old := (Schedule{Keep: "1"}).expiredBackups(there); !slices.Equal(old, there[:2]) {
		t.Errorf("%q may go", old)
	}
}
