package all_test

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// What is set on one member holds for all: each takes its share, and who is asked by the
// server tells the others. The secret is in no answer and, but for its key, on no disk.
func TestBucket_RoutesOnSeveralNodes(t *testing.T) {
	srv := buckettest.NewServer(t)
	s := nodetest.Start(t, 3)
	set := srv.MakeBucketWithOptions("inbox", "scans/", minio.MakeBucketOptions{})
	put := func(n int) {
		t.Helper()
		srv.Put("inbox", fmt.Sprintf("scans/%d.xml", n), string(nodetest.Invoice(fmt.Sprint("B-", n))))
	}
	if trial, err := s.Members[1].SetBucket(t.Context(), "scans", set); err != nil || len(trial.Abilities) < 5 || trial.Setting.Secret != "" {
		t.Fatalf("%+v, %v", trial, err)
	}
	for n := range 12 {
		put(n)
	}
	there := func(n int) func(context.Context) bool {
		return func(ctx context.Context) bool {
			l, err := s.Running()[0].List(ctx, doc.Query{State: doc.StateDone, Channel: "bucket", Limit: 100})
			return err == nil && len(l.Documents) == n
		}
	}
	s.Until("all are read", there(12))
	for _, m := range s.Members {
		s.Until(m.Name+" knows that all are taken", func(ctx context.Context) bool {
			b, err := m.Buckets(ctx)
			return err == nil && len(b) == 1 && b[0].Objects == 12 && b[0].Waiting == 0 && b[0].Setting.Secret == ""
		})
		if found := holding(t, m.Data, set.Secret); found != "" {
			t.Errorf("%s keeps the secret in %s", m.Name, found)
		}
	}
	if text, err := s.Members[2].BucketEvents(t.Context(), "scans"); err != nil || !strings.Contains(text, "/api/v1/buckets/scans/events") {
		t.Errorf("events: %q, %v", text, err)
	}
	post(t, s.Members[0], "/api/v1/buckets/scans/events", http.StatusNoContent)
	post(t, s.Members[0], "/api/v1/buckets/other/events", http.StatusNotFound)
	s.Members[0].Stop()
	for n := range 6 {
		put(100 + n)
	}
	s.Until("the others take its share", there(18))
	s.Until("no more is taken", func(ctx context.Context) bool { return s.Members[1].RemoveBucket(ctx, "scans") == nil })
	if _, err := s.Members[1].TestBucket(t.Context(), "scans"); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("a bucket that was removed: %v", err)
	}
}

// post does what a server does that tells of a new object.
func post(t *testing.T, m *nodetest.Member, path string, want int) {
	t.Helper()
	a, err := node.LocalAccess(m.Data)
	if err != nil {
		t.Fatal(err)
	}
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPost, a.URL+path, strings.NewReader(`{"EventName": "s3:ObjectCreated:Put", "Key": "inbox/scans/a+b.pdf"}`))
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+a.Key)
	req.Header.Set("Content-Type", "application/json")
	resp, err := (&http.Client{Timeout: nodetest.Patience}).Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if body, err := io.ReadAll(resp.Body); err != nil || resp.StatusCode != want {
		t.Errorf("POST %s: %d %s %v, want %d", path, resp.StatusCode, body, err, want)
	}
}

// holding gives a file under dir that holds text, or "".
func holding(t *testing.T, dir, text string) string {
	t.Helper()
	found := ""
	err := filepath.WalkDir(dir, func(path string, d os.DirEntry, err error) error {
		if err != nil || !d.Type().IsRegular() {
			return nil //nolint:nilerr // a running node removes files
		}
		if raw, err := os.ReadFile(path); err == nil && bytes.Contains(raw, []byte(text)) {
			found = path
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

func TestBucket_ErasureNamesResultVersions(t *testing.T) {
	p, srv, ctx := startSingleNode(t), buckettest.NewServer(t), t.Context()
	mustGet(p.m.SetBucket(ctx, "scans", srv.CreateBucket("inbox", "")))(t)
	importObject := func(key string) doc.ID {
		srv.Put("inbox", key, string(nodetest.Invoice(key)))
		return p.awaitResult(srv, key).ID
	}
	if r := mustGet(p.m.EraseWithChoice(ctx, importObject("plain.xml"), doc.KeepRelated))(t); r.Reason != nil {
		t.Errorf("without versioning: %v", r.Reason)
	}
	earlier := importObject("earlier.xml")
	p.check(srv.EnableVersioning(ctx, "inbox"))
	for key, id := range map[string]doc.ID{"earlier.xml": earlier, "later.xml": importObject("later.xml")} {
		result := key + ".recto.json"
		if r := mustGet(p.m.EraseWithChoice(ctx, id, doc.KeepRelated))(t); r.Reason == nil || !strings.Contains(r.Reason.Message, result) {
			t.Errorf("the erasure does not name %s: %v", result, r.Reason)
		}
		for o := range srv.ListObjectsIter(ctx, "inbox", minio.ListObjectsOptions{Prefix: result, WithVersions: true}) {
			p.check(srv.RemoveObject(ctx, "inbox", o.Key, minio.RemoveObjectOptions{VersionID: o.VersionID}))
		}
		if r := mustGet(p.m.EraseWithChoice(ctx, id, doc.KeepRelated))(t); r.Reason != nil {
			t.Errorf("after the versions of %s were deleted: %v", result, r.Reason)
		}
	}
}

func TestBucket_ReadsTextOnlyWithAType(t *testing.T) {
	p, srv := startSingleNode(t), buckettest.NewServer(t)
	bucket := srv.CreateBucket("inbox", "")
	for name, documentType := range map[string]string{"typed": "receipt", "untyped": ""} {
		setting := bucket
		setting.URL, setting.Type = bucket.URL+name+"/", documentType
		srv.Put("inbox", name+"/a.txt", "Receipt from the "+name+" shop\nTotal 12.50 EUR\n")
		mustGet(p.m.SetBucket(t.Context(), name, setting))(t)
		if r := p.awaitResult(srv, name+"/a.txt"); (r.Result != nil) != (documentType != "") {
			t.Errorf("in the %s bucket, the text file is %s: %v", name, r.State, r.Reason)
		}
	}
}
