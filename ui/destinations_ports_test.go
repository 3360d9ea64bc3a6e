package ui_test

import (
	"context"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/connect/bucket"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/record"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// buckets are some that a test made up: their server is another test's matter.
type buckets struct {
	mu   sync.Mutex
	list []doc.Bucket
	away string // why none can be used now
}

func (b *buckets) List(context.Context) []doc.Bucket {
	b.mu.Lock()
	defer b.mu.Unlock()
	return slices.Clone(b.list)
}

func (b *buckets) abilities() []doc.BucketCapability {
	return []doc.BucketCapability{
		{Name: "list", OK: true, Need: true}, {Name: "read", OK: true, Need: true}, {Name: "write", OK: true, Need: true},
		{Name: "tags", Text: "minio.example does not allow key \"recto\" to tag objects: grant that permission"}, {Name: "versions"}, {Name: "events", OK: true},
	}
}

func (b *buckets) Set(_ context.Context, name string, s doc.BucketSetting, _ string) (doc.BucketTestResult, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.away != "" && !s.Anyway {
		return doc.BucketTestResult{}, doc.Errorf(doc.Unavailable, "%s", b.away)
	}
	s.Secret = ""
	b.list = slices.DeleteFunc(b.list, func(o doc.Bucket) bool { return o.Name == name })
	b.list = append(b.list, doc.Bucket{Name: name, Setting: s})
	return doc.BucketTestResult{Name: name, Abilities: b.abilities()}, nil
}

func (b *buckets) Test(_ context.Context, name string) (doc.BucketTestResult, error) {
	return doc.BucketTestResult{Name: name, Abilities: b.abilities()}, nil
}

func (b *buckets) change(name string, fn func(*doc.Bucket)) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	i := slices.IndexFunc(b.list, func(o doc.Bucket) bool { return o.Name == name })
	if i < 0 {
		return doc.Errorf(doc.NotFound, "there is no bucket named %q", name)
	}
	fn(&b.list[i])
	return nil
}

func (b *buckets) Remove(_ context.Context, name string) error {
	err := b.change(name, func(o *doc.Bucket) { o.Name = "" })
	b.mu.Lock()
	defer b.mu.Unlock()
	b.list = slices.DeleteFunc(b.list, func(o doc.Bucket) bool { return o.Name == "" })
	return err
}

func (b *buckets) Pause(_ context.Context, name string, paused bool) error {
	return b.change(name, func(o *doc.Bucket) { o.Setting.Paused = paused })
}

func (b *buckets) ScanNow(context.Context, string) error    { return nil }
func (b *buckets) EventInstructions(string) (string, error) { return "", nil }
func (b *buckets) ApplyEvents(context.Context, string) (doc.BucketEvents, error) {
	return doc.BucketEvents{}, nil
}

// dayOfBuckets is how buckets stand on a busy day.
func dayOfBuckets() []doc.Bucket {
	at := time.Now().Add(-40 * time.Second)
	return []doc.Bucket{
		{Name: "radiology", Setting: doc.BucketSetting{URL: "https://minio.clinic.example:9000/radiology/reports/"}, Objects: 1204, ListedAt: &at},
		{
			Name: "post", Setting: doc.BucketSetting{URL: "https://storage.clinic.example/scans/mailroom/second-floor/"}, Objects: 96, Refused: 2, ListedAt: &at,
			Unread: []doc.FailedImport{{Key: "mailroom/second-floor/Überweisung + Anlage 100%.pdf", Why: "the object is empty"}, {Key: "mailroom/video.mov", Why: "the object is larger than limits.max_bytes allows"}},
		},
		{Name: "lab", Setting: doc.BucketSetting{URL: "https://clinic.blob.core.windows.net/lab/", Kind: "azure"}, Away: "clinic.blob.core.windows.net does not accept the key of account \"clinic\": configure the bucket again"},
		{Name: "archive", Setting: doc.BucketSetting{URL: "https://minio.clinic.example:9000/archive/", Paused: true}},
	}
}

// history is the site's documents as a log.
type history struct{ *site }

func (l history) revisions() []record.Revision {
	l.mu.Lock()
	defer l.mu.Unlock()
	var out []record.Revision
	for _, revs := range l.records {
		out = append(out, record.Revision{Record: revs[len(revs)-1]})
	}
	slices.SortFunc(out, func(a, b record.Revision) int { return strings.Compare(string(a.Record.ID), string(b.Record.ID)) })
	for i := range out {
		out[i].Seq = uint64(i + 1)
	}
	return out
}

func (l history) End(context.Context) (record.Position, error) {
	return record.Position{Log: "ui", Seq: uint64(len(l.revisions()))}, nil
}

func (l history) Behind(_ context.Context, at record.Position) ([]record.Revision, record.Position, error) {
	if at.Log != "ui" {
		at = record.Position{Log: "ui"}
	}
	return l.revisions()[at.Seq:], at, nil
}

func (l history) Wait(ctx context.Context, _ uint64) error { <-ctx.Done(); return ctx.Err() }

func (l history) Lag(context.Context, record.Position) (record.Lag, error) { return record.Lag{}, nil }

func (l history) History(context.Context, doc.ID) ([]record.Outline, error) { return nil, nil }

func (l history) AddArchived(_ context.Context, _ doc.ID, logged []record.Outline) ([]record.Outline, error) {
	return logged, nil
}

// connected is what the site lends to its connections.
func (s *site) connected() connect.Site {
	return connect.Site{
		Pages: &s.panels,
		State: settingtest.New(), Log: history{s}, Histories: history{s}, Document: documents{s}.Get, Types: s.types.List, How: s.connections,
		OnDuty: func(ctx context.Context) (context.Context, func(), bool) { return ctx, func() {}, true }, Logger: slog.New(slog.DiscardHandler),
	}
}

// connections are those of the site.
func (s *site) connections() []doc.Connection {
	var out []doc.Connection
	for _, b := range s.buckets.List(context.Background()) {
		out = append(out, bucket.ConnectionStatus(b))
	}
	if status, err := s.cloud.Status(); err == nil {
		out = append(out, status.Models...)
	}
	return append(out, s.hooks.Statuses(context.Background())...)
}
