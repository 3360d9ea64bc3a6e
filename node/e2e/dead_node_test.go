package e2e_test

import (
	"bytes"
	"context"
	"io"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/auth/local"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// The founder dies before the others have recorded that its files are replicated. A backup
// is possible and marked as incomplete, the founder can be removed, and the audit log shows it.
func TestSite_DeadFounderCanBeRemoved(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 3)
	founder, survivors := s.Members[0], s.Members[1:]
	receipt := submit(t, founder, "D-1")
	view, err := founder.Cluster(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range s.Members {
		m.Stop()
	}
	for _, m := range survivors {
		path := filepath.Join(m.Data, "blobs", ".placed")
		if raw, err := os.ReadFile(path); !bytes.Contains(raw, []byte(view.Self)) {
			t.Errorf("the cluster was reported as safe before %s had recorded the founder's replicas: %s, %v", m.Name, raw, err)
		}
		if err := os.Remove(path); err != nil {
			t.Fatal(err)
		}
	}
	s.StartAll(survivors...)
	m := survivors[0]
	backUp := func() (marked bool, err error) {
		t.Helper()
		body, err := m.Backup(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		defer func() { _ = body.Close() }()
		raw, err := io.ReadAll(body)
		if !bytes.Contains(raw, []byte("objects/originals/"+receipt.SHA256[:2]+"/"+receipt.SHA256)) || !bytes.Contains(raw, []byte("end.json")) {
			t.Errorf("the backup lacks the original or its end mark: %v", err)
		}
		return bytes.Contains(raw, []byte(`"incomplete":["node box1 is unreachable`)), err
	}
	if marked, err := backUp(); !marked || err == nil {
		t.Errorf("backup before the removal: marked as incomplete %v, error %v; want both", marked, err)
	}

	s.Until("the removal is accepted", func(ctx context.Context) bool { return m.Remove(ctx, founder.Name, true) == nil })
	s.Until("the removal is in the audit log", func(ctx context.Context) bool {
		events, _, err := m.AuditEvents(ctx, url.Values{"action": {"member.remove"}})
		return err == nil && slices.ContainsFunc(events, func(d doc.AuditEvent) bool { return d.Status/100 == 2 })
	})
	s.Until("the removed node's key is revoked", func(ctx context.Context) bool {
		keys, err := m.Keys(ctx)
		return err == nil && !slices.ContainsFunc(keys, func(k client.Key) bool { return k.Name == local.KeyName(founder.Name) })
	})
	if check, err := m.CheckAuditLog(t.Context()); err != nil || len(check.Problems) > 0 {
		t.Errorf("audit check: %+v, %v", check, err)
	}
	if marked, err := backUp(); marked || err != nil {
		t.Errorf("backup after the removal: marked as incomplete %v, error %v", marked, err)
	}
}
