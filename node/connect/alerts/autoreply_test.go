package alerts

import (
	"context"
	"encoding/json"
	"io"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// book is a document log, and an index that follows it only as far as somebody waits for it.
type book struct {
	connect.Log
	mu      sync.Mutex
	all     []record.Revision
	applied uint64
	stalls  int // waits that are in vain
}

// receive adds a message with a file that is damaged.
func (b *book) receive(from string) {
	now := time.Now().UTC()
	message := doc.First(doc.Arrival{ID: doc.ID(from), Channel: "email", ReturnPath: "<" + from + "@customer.example>", ReceivedAt: now})
	file := doc.First(doc.Arrival{ID: message.ID + "-file", Parent: message.ID, Name: "7.pdf", ReceivedAt: now})
	message.State, message.Children = doc.StateDone, []doc.ID{file.ID}
	file.State, file.By, file.Reason = doc.StateFailed, "worker", &doc.Error{Code: doc.Invalid, Message: "it is damaged"}
	for _, r := range []doc.Record{message, file} {
		b.all = append(b.all, record.Revision{Seq: uint64(len(b.all) + 1), Record: r})
	}
}

func (b *book) End(context.Context) (record.Position, error) {
	return record.Position{Log: "first", Seq: uint64(len(b.all))}, nil
}

func (b *book) Behind(_ context.Context, at record.Position) ([]record.Revision, record.Position, error) {
	return b.all[at.Seq:], at, nil
}

func (b *book) Wait(ctx context.Context, seq uint64) error {
	if seq > uint64(len(b.all)) {
		<-ctx.Done()
		return ctx.Err()
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.stalls--; b.stalls >= 0 {
		return context.DeadlineExceeded
	}
	b.applied = max(b.applied, seq)
	return nil
}

func (b *book) document(_ context.Context, id doc.ID) (doc.Record, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, r := range b.all[:b.applied] {
		if r.Record.ID == id {
			return r.Record, nil
		}
	}
	return doc.Record{}, doc.Errorf(doc.NotFound, "there is no document %s", id)
}

// A sender is answered whose message came after the setting was saved and before any member worked for it, however far the
// index is behind the log. What came before the setting is not answered.
func TestAnswer_FromTheSettingOn(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		changed bool
		applied uint64
		stalls  int
	}{
		"it was added":        {applied: 4},
		"it was changed":      {applied: 4, changed: true},
		"the index is behind": {},
		"the index stalls":    {stalls: 1},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			address, got := mailbox(t)
			log, kept := &book{applied: c.applied, stalls: c.stalls}, settingtest.New()
			log.receive("early")
			now, end := time.Now().UTC(), record.Position{Log: "first", Seq: 2}
			entry := map[string]any{"made": now, "from": end, "setting": Recipients{Address: address, From: "in@site.example", Answer: []string{smtpSource}, Private: []string{"127.0.0.1"}}}
			if c.changed {
				entry["made"], entry["from"], entry["saved"] = now.Add(-time.Hour), record.Position{Log: "first"}, map[string]any{"at": now, "end": end}
			}
			log.receive("bert")
			raw, err := json.Marshal(entry)
			if err == nil {
				err = kept.Put(t.Context(), "alarm", "house", raw, 0)
			}
			if err != nil {
				t.Fatal(err)
			}
			alarms := Kind.Open(connect.Site{
				State: kept, Log: log, Document: log.document, Logger: slog.New(slog.NewTextHandler(t.Output(), nil)),
				In: func(string) connect.Language { return nil },
				Original: func(context.Context, doc.ID) (io.ReadCloser, error) {
					return io.NopCloser(strings.NewReader("Subject: 7\r\n\r\n")), nil
				},
				OnDuty: func(ctx context.Context) (context.Context, func(), bool) { return ctx, func() {}, true },
			})
			alarms.Start()
			defer alarms.Stop()
			select {
			case answer := <-got:
				if !strings.Contains(answer, "To: <bert@customer.example>") {
					t.Errorf("the first answer is\n%s", answer)
				}
			case <-time.After(30 * time.Second):
				t.Error("nobody was answered")
			}
		})
	}
}
