package all_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/backup"
	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/store/blob"
)

// Each test in this file gives an input or output one item that always fails. The other items must pass, and health
// must name the failing one.

// startSingleNode starts a node without retention rules.
func startSingleNode(t *testing.T) passThrough {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 1)
	return passThrough{s, t, s.Members[0]}
}

// wantInHealth waits until a problem or note of the health report contains both the connection and the item.
func (p passThrough) wantInHealth(connection, item string) {
	p.t.Helper()
	p.Until("health names "+item+" at "+connection, func(context.Context) bool {
		var report struct {
			Problems []struct{ Message string }
			Notes    []string
		}
		p.check(json.Unmarshal([]byte(requestPage(p.t, p.m, "GET", "/api/v1/health", nil, "")), &report))
		texts := report.Notes
		for _, problem := range report.Problems {
			texts = append(texts, problem.Message)
		}
		i := slices.IndexFunc(texts, func(s string) bool { return strings.Contains(s, connection) && strings.Contains(s, item) })
		if i >= 0 {
			p.t.Log(texts[i])
		}
		return i >= 0
	})
}

// awaitResult waits for the result of an object in the bucket inbox.
func (p passThrough) awaitResult(srv *buckettest.Server, key string) (r doc.Record) {
	p.t.Helper()
	p.Until(key+" has a result", func(context.Context) bool {
		return json.Unmarshal([]byte(srv.Read("inbox", key+".recto.json")), &r) == nil
	})
	return r
}

func TestFailingItem_Bucket(t *testing.T) {
	p, srv := startSingleNode(t), buckettest.NewServer(t)
	setting := srv.CreateBucket("inbox", "")
	for n := range 7 {
		invoice := nodetest.Invoice(fmt.Sprint("E-", n))
		mustGet(p.m.EraseWithChoice(t.Context(), p.process(invoice).ID, doc.KeepRelated))(t)
		srv.Put("inbox", fmt.Sprintf("erased-%d.xml", n), string(invoice))
	}
	srv.Put("inbox", "new.xml", string(nodetest.Invoice("N-1")))
	mustGet(p.m.SetBucket(t.Context(), "scans", setting))(t)
	p.awaitResult(srv, "new.xml")
	p.wantInHealth("bucket scans", "erased-0.xml")

	tooLong := strings.Repeat("a", 250) + ".xml" // MinIO refuses the name of its result
	srv.Put("inbox", tooLong, string(nodetest.Invoice("N-2")))
	p.wantInHealth("bucket scans", tooLong)
	srv.Put("inbox", "next.xml", string(nodetest.Invoice("N-3")))
	p.awaitResult(srv, "next.xml")
}

func TestFailingItem_Folder(t *testing.T) {
	p, dir := startSingleNode(t), t.TempDir()
	tooLong := strings.Repeat("a", 250) + ".xml" // for a second file of that name in done/
	p.check(os.Mkdir(filepath.Join(dir, "done"), 0o700))
	p.check(os.WriteFile(filepath.Join(dir, "done", tooLong), []byte("earlier"), 0o600))
	p.check(os.WriteFile(filepath.Join(dir, tooLong), nodetest.Invoice("R-1"), 0o600))
	requestPage(t, p.m, "POST", "/destinations/folders", url.Values{"name": {"scans"}, "address": {dir}}, "notice good")
	p.wantInHealth("scans", tooLong)
	p.check(os.WriteFile(filepath.Join(dir, "next.xml"), nodetest.Invoice("R-2"), 0o600))
	p.Until("the next file is imported", func(context.Context) bool {
		_, err := os.Stat(filepath.Join(dir, "done", "next.xml"))
		return err == nil
	})
}

func TestFailingItem_WebhookAndPostgres(t *testing.T) {
	p, srv := startSingleNode(t), newPostgres(t)
	database, invoice := srv.CreateDatabase(t), nodetest.Invoice("R-1")
	refused := string(doc.IDFromDigest(sha256.Sum256(invoice)))
	var received sync.Map
	receiver := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		id, _, _ := strings.Cut(r.Header.Get("Webhook-Id"), "-")
		if received.Store(doc.ID(id), true); id == refused {
			w.WriteHeader(http.StatusInternalServerError)
		}
	}))
	t.Cleanup(receiver.Close)
	mustGet(p.m.AddWebhook(t.Context(), doc.WebhookSetting{Name: "erp", URL: receiver.URL, Private: []string{"127.0.0.1"}}))(t)
	mustGet(p.m.SetPostgres(t.Context(), doc.PostgresSetting{DSN: srv.DSN(database)}))(t)
	srv.Exec(t, database, "ALTER TABLE recto.headers ADD CONSTRAINT picky CHECK (document <> '"+refused+"')")

	p.process(invoice)
	next := p.process(nodetest.Invoice("R-2")).ID
	p.Until("both outputs have the next document", func(context.Context) bool {
		_, ok := received.Load(next)
		return ok && strings.Contains(srv.Query(t, database, "SELECT document FROM recto.headers"), string(next))
	})
	p.wantInHealth("webhook erp", refused)
	p.wantInHealth("postgres", refused)
}

func TestFailingItem_ScheduledBackup(t *testing.T) {
	p, dir := startSingleNode(t), t.TempDir()
	damaged, intact := p.process(nodetest.Invoice("R-1")), nodetest.Invoice("R-2")
	p.process(intact)
	original := filepath.Join(p.m.Data, "blobs", mustGet(blob.OriginalKeyHex(damaged.SHA256))(t))
	p.check(os.WriteFile(original, []byte("damaged"), 0o600))
	requestPage(t, p.m, "POST", "/destinations/backups", url.Values{"name": {"nightly"}, "address": {dir}, "unencrypted": {"true"}}, "nightly")
	p.wantInHealth("nightly", string(damaged.ID))
	names := mustGet(filepath.Glob(filepath.Join(dir, "*-full.tar")))(t)
	if len(names) != 1 {
		t.Fatalf("backups: %v", names)
	}
	content := mustGet(os.ReadFile(names[0]))(t)
	if err := backup.Check(t.Context(), bytes.NewReader(content)); err != nil || !bytes.Contains(content, intact) {
		t.Errorf("the backup lacks the intact document, or cannot be restored: %v", err)
	}
}
