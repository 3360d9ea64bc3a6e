package audit

import (
	"fmt"
	"log/slog"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
	"github.com/recto-edge/recto/node/sys/background"
)

func open(t *testing.T, store blob.Store, member string) *Log {
	return openIn(t, store, settingtest.New(), member)
}

func openIn(t *testing.T, store blob.Store, s setting.Store, member string) *Log {
	t.Helper()
	j := Open(Config{Store: store, Member: member, File: filepath.Join(t.TempDir(), "last.json"), State: s, Logger: slog.New(slog.DiscardHandler)})
	// Open starts a compaction, which must not overlap with a test that writes, compacts or alters past days.
	j.group.Stop()
	j.group = background.New()
	t.Cleanup(j.Close)
	return j
}

// Deeds of all members are read, the latest first, also after those of a past day were brought together.
func TestJournal_KeepsWhatWasDone(t *testing.T) {
	t.Parallel()
	store, err := blob.OpenFiles(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	one, two := open(t, store, "n1"), open(t, store, "n2")
	yesterday := time.Now().UTC().Truncate(24 * time.Hour).Add(-12 * time.Hour)
	var writing sync.WaitGroup
	for i := range 40 {
		writing.Go(func() {
			j, d := one, doc.AuditEvent{At: yesterday.Add(time.Duration(i) * time.Second), Name: "anna", Action: "document.review", Document: doc.ID(fmt.Sprint("d", i))}
			if i%4 == 0 {
				j, d.Name, d.Action = two, "ben", "key.create"
			}
			if err := j.Write(t.Context(), d); err != nil {
				t.Error(err)
			}
		})
	}
	writing.Wait()
	if err := one.Write(t.Context(), doc.AuditEvent{At: time.Now().UTC(), Name: "anna", Action: "session.open"}); err != nil {
		t.Fatal(err)
	}
	look := func() {
		t.Helper()
		for _, x := range []struct {
			q    doc.AuditQuery
			want int
			more bool
		}{
			{doc.AuditQuery{Limit: 100}, 41, false}, {doc.AuditQuery{Limit: 7}, 7, true}, {doc.AuditQuery{Limit: 100, Name: "ben"}, 10, false},
			{doc.AuditQuery{Limit: 100, Action: "document"}, 30, false}, {doc.AuditQuery{Limit: 100, Action: "doc"}, 0, false}, {doc.AuditQuery{Limit: 100, Document: "d7"}, 1, false},
			{doc.AuditQuery{Limit: 100, From: yesterday.Add(10 * time.Second), To: yesterday.Add(20 * time.Second)}, 10, false},
		} {
			got, more, err := two.Read(t.Context(), x.q)
			if err != nil || len(got) != x.want || more != x.more {
				t.Errorf("%+v gives %d deeds, more %v, %v; want %d, %v", x.q, len(got), more, err, x.want, x.more)
			}
			for i := range max(len(got)-1, 0) {
				if got[i].At.Before(got[i+1].At) {
					t.Errorf("%+v: not the latest first", x.q)
				}
			}
		}
	}
	look()
	one.compactPastDays(t.Context())
	if keys, err := one.listKeys(t.Context(), yesterday, "n1"); err != nil || len(keys) != 1 {
		t.Errorf("%v: a past day of one member stands in %d objects", err, len(keys))
	}
	look()
}
