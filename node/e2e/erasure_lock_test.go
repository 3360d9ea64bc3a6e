package e2e_test

import (
	"context"
	"io"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/recovery"
	"github.com/recto-edge/recto/node/health"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

// versionsContaining returns the versions in a bucket that contain text.
func versionsContaining(t *testing.T, m *blobtest.Minio, bucket, text string) []minio.ObjectInfo {
	t.Helper()
	admin := m.Admin(t)
	return slices.DeleteFunc(m.Versions(t, bucket), func(v minio.ObjectInfo) bool {
		body, err := readDownload(admin.GetObject(t.Context(), bucket, v.Key, minio.GetObjectOptions{VersionID: v.VersionID}))
		if err != nil && minio.ToErrorResponse(err).StatusCode != http.StatusNotFound { // deleted since it was listed
			t.Fatal(err)
		}
		return !strings.Contains(string(body), text)
	})
}

// proofOfErasure returns the CSV file of erased documents.
func (n restoreNode) proofOfErasure() string {
	n.t.Helper()
	access, err := node.LocalAccess(n.Data)
	n.must(err)
	req, err := http.NewRequestWithContext(n.t.Context(), http.MethodGet, access.URL+"/api/v1/retention/erased", nil)
	n.must(err)
	req.Header.Set("Authorization", "Bearer "+access.Key)
	req.Close = true
	resp, err := http.DefaultClient.Do(req)
	n.must(err)
	body, err := io.ReadAll(resp.Body)
	n.must(err, resp.Body.Close())
	return string(body)
}

// wantPendingErasure erases a document, and requires a reason with the given text.
func (n restoreNode) wantPendingErasure(id doc.ID, text string) *doc.Error {
	n.t.Helper()
	r, err := n.Erase(n.t.Context(), id)
	n.must(err)
	if r.State != doc.StateErased || r.Reason == nil || !strings.Contains(r.Reason.Message, text) {
		n.t.Fatalf("the erasure returned %s with the reason %v, want %q", r.State, r.Reason, text)
	}
	return r.Reason
}

func TestErasure_InALockedBucket(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const number = "locked-4711"
	ctx, server := t.Context(), blobtest.StartMinio(t)
	bucket := server.DocumentedKey(t, server.LockedBucket(t))
	n := newBucketNode(t, bucket)
	n.Start()
	id, before := n.submit(number), n.backUp(nil)

	reason := n.wantPendingErasure(id, "locks objects (originals: 1,")
	if reason.Until == nil || reason.Until.Before(time.Now().AddDate(0, 0, 29)) {
		t.Errorf("the lock of 30 days ends at %v", reason.Until)
	}
	n.awaitAuditEvent("document.erase", "not complete.*until")
	n.site.Until("the node's disk no longer has the values", func(context.Context) bool {
		return len(filesContaining(t, n.Data, []string{number})) == 0
	})
	n.site.Until("health has a note and no problem", func(ctx context.Context) bool {
		var report health.Report
		return n.Call(ctx, http.MethodGet, "/api/v1/health", nil, &report) == nil && len(report.Notes) == 1 &&
			len(report.ProblemsOf(health.Copies))+len(report.ProblemsOf(health.Integrity)) == 0
	})
	if r, err := n.Get(ctx, id); err != nil || r.Reason == nil {
		t.Errorf("the document is shown as completely erased: %v", err)
	}
	wantInSummary(t, n.proofOfErasure(), "remains_until")
	after := n.backUp(nil)
	if strings.Contains(string(after), number) {
		t.Error("the backup contains the erased document")
	}
	for _, backup := range [][]byte{before, after} {
		_, err := n.restore(backup, recovery.RestoreOptions{})
		n.must(err)
	}
	n.Stop()

	successor := newBucketNode(t, bucket)
	successor.takeOver()
	for _, backup := range [][]byte{successor.backUp(nil), after} { // only the second ends the suspension of erasure
		_, err := successor.restore(backup, recovery.RestoreOptions{})
		successor.must(err)
	}
	successor.Stop()
	ofDocument := slices.DeleteFunc(server.Versions(t, bucket.Bucket), func(v minio.ObjectInfo) bool { return strings.Contains(v.Key, "/erasures/") })
	server.ShortenLocks(t, bucket.Bucket, ofDocument, 5*time.Second)
	successor.Start()
	successor.awaitAuditEvent("document.erase_complete", "")
	if left := versionsContaining(t, server, bucket.Bucket, number); len(left) > 0 {
		t.Errorf("the erasure is audited as complete, but %s remains", left[0].Key)
	}
	successor.site.Until("the proof of erasure shows nothing that remains", func(context.Context) bool {
		proof := successor.proofOfErasure()
		return strings.Contains(proof, string(id)) && !strings.Contains(proof, "remains_until")
	})
	if r, err := successor.Erase(ctx, id); err != nil || r.Reason != nil {
		t.Errorf("a repeated erasure returned %v, %v", r.Reason, err)
	}
}

func TestErasure_NamesAMissingPermission(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	server := blobtest.StartMinio(t)
	bucket := server.DocumentedKey(t, server.LockedBucket(t), "s3:GetBucketVersioning", "s3:GetObjectRetention") // as documented up to 0.11.0
	n := newBucketNode(t, bucket)
	n.Start()
	id := n.submit("R-1")
	n.wantPendingErasure(id, "s3:GetObjectRetention")
	n.awaitProblem("erasure_blocked", true)
	n.wantOriginal(n.submit("R-2"), "R-2")

	server.DocumentedKey(t, bucket)
	n.wantPendingErasure(id, "until")
	n.awaitProblem("erasure_blocked", false)
}

func TestErasure_WithSuspendedVersioning(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const number = "suspended-4711"
	ctx, server := t.Context(), blobtest.StartMinio(t)
	bucket, admin := server.Config(t), server.Admin(t)
	blobtest.PrepareS3(t, bucket)
	n := newBucketNode(t, server.DocumentedKey(t, bucket, "s3:GetBucketVersioning", "s3:GetObjectRetention"))
	n.must(admin.EnableVersioning(ctx, bucket.Bucket))
	n.Start()
	id := n.submit(number)
	n.site.Until("the result is archived", func(context.Context) bool { return len(versionsContaining(t, server, bucket.Bucket, number)) > 1 })
	n.must(admin.SuspendVersioning(ctx, bucket.Bucket))
	if r, err := n.Erase(ctx, id); err != nil || r.Reason != nil {
		t.Fatalf("the erasure returned %v, %v", r.Reason, err)
	}
	n.site.Until("no version remains", func(context.Context) bool { return len(versionsContaining(t, server, bucket.Bucket, number)) == 0 })
}
