package restore

import (
	"bytes"
	"context"
	"io"
	"math"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/cluster"
	"github.com/recto-edge/recto/node/backup"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/recovery"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// fakeControl counts restores. The merge has its own tests.
type fakeControl struct{ restores int }

func (*fakeControl) Member(string) (cluster.Member, bool) { return cluster.Member{}, false }

func (c *fakeControl) RestoreMerged(io.Reader, cluster.MergeFunc) error {
	c.restores++
	return nil
}

func openStore(t *testing.T) *blob.Files {
	t.Helper()
	store, err := blob.OpenFiles(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return store
}

const (
	liveKey   = "records/live/0000000001.json"
	erasedKey = "records/erased/0000000009.json" // a later revision than the node's tombstone
)

func writeBackup(t *testing.T, after time.Time) []byte {
	t.Helper()
	store := openStore(t)
	for _, key := range []string{liveKey, erasedKey} {
		if err := store.Put(t.Context(), key, strings.NewReader("{}"), 2); err != nil {
			t.Fatal(err)
		}
	}
	var out bytes.Buffer
	if err := backup.Write(t.Context(), &out, store, backup.Source{Node: "other", Control: cluster.NewState().Write}, after); err != nil {
		t.Fatal(err)
	}
	return out.Bytes()
}

func TestRestore(t *testing.T) {
	t.Parallel()
	full, incremental := writeBackup(t, time.Time{}), writeBackup(t, time.Now())
	const noSpace = math.MaxInt64
	for _, c := range []struct {
		name        string
		backup      []byte
		minFree     int64
		withoutBase bool
		code        doc.Code
		stored      bool
	}{
		{name: "full", backup: full, stored: true},
		{name: "truncated", backup: full[:len(full)-2048], code: doc.Invalid},
		{name: "base missing", backup: incremental, code: doc.Conflict},
		{name: "base lost", backup: incremental, withoutBase: true, stored: true},
		{name: "too large to stage", backup: full, minFree: noSpace, stored: true},
		{name: "too large to stage, base missing", backup: incremental, minFree: noSpace, code: doc.Conflict, stored: true},
	} {
		store, control, state := openStore(t), &fakeControl{}, settingtest.New()
		if err := state.Put(t.Context(), kindHostKey, "ssh", []byte("sealed"), 0); err != nil {
			t.Fatal(err)
		}
		target := Target{
			Cipher: settingtest.NoCipher{},
			Store:  store, State: state, Control: control, Dir: t.TempDir(), MinFree: c.minFree,
			Erased: func(id doc.ID) bool { return id == "erased" }, CanDecrypt: func(context.Context, string, string) bool { return false },
		}
		_, report, err := target.Restore(t.Context(), bytes.NewReader(c.backup), recovery.RestoreOptions{WithoutBase: c.withoutBase})
		if doc.CodeOf(err) != c.code || (control.restores == 1) != (err == nil) {
			t.Errorf("%s: %v, settings restored %d times", c.name, err, control.restores)
		}
		if err == nil && (len(report.SetUpAgain) != 1 || len(state.List(kindHostKey)) > 0) {
			t.Errorf("%s: the undecryptable host key is not replaced and reported: %+v", c.name, report)
		}
		if _, err := store.Stat(t.Context(), liveKey); (err == nil) != c.stored {
			t.Errorf("%s: object stored: %v, want %v", c.name, err == nil, c.stored)
		}
		if _, err := store.Stat(t.Context(), erasedKey); err == nil {
			t.Errorf("%s: a revision of an erased document is back", c.name)
		}
	}
}

// fullDisk refuses every object, but only once all objects of writeBackup are being written at the same time.
type fullDisk struct {
	backup.Objects
	started sync.WaitGroup
}

func (d *fullDisk) Put(context.Context, string, io.Reader, int64) error {
	d.started.Done()
	d.started.Wait()
	return doc.Errorf(doc.Full, "the disk is full")
}

func TestRestore_FailsIfAConcurrentWriteFails(t *testing.T) {
	t.Parallel()
	store, control, state := &fullDisk{}, &fakeControl{}, settingtest.New()
	store.started.Add(2)
	target := Target{Store: store, State: state, Control: control, Dir: t.TempDir(), Erased: func(doc.ID) bool { return false }}
	_, _, err := target.Restore(t.Context(), bytes.NewReader(writeBackup(t, time.Time{})), recovery.RestoreOptions{})
	if doc.CodeOf(err) != doc.Full || !strings.Contains(err.Error(), "restore records/") {
		t.Errorf("got %v, want a full disk and the object's key", err)
	}
	if control.restores > 0 || len(state.List(kindProgress)) > 0 {
		t.Error("the settings were merged, or the backup counts as restored")
	}
}
