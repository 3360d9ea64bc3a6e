package e2e_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/url"
	"os"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/changes"
	"github.com/recto-edge/recto/node/doc/recovery"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
	"github.com/recto-edge/recto/node/store/owner"
)

// bucketNode is the first node of a cluster that stores its originals in a bucket.
type bucketNode struct {
	restoreNode
	config *config.Config // its Blob and Cluster.Join apply at the next start
}

// newBucketNode returns a node that has not started yet.
func newBucketNode(t *testing.T, bucket blob.S3Config) bucketNode {
	settings := &config.Config{Blob: config.Blob{Kind: "s3", S3: config.S3{
		Endpoint: bucket.Endpoint, Bucket: bucket.Bucket, Prefix: bucket.Prefix, AccessKey: bucket.AccessKey, SecretKey: bucket.SecretKey,
		PlainHTTP: true, Create: true,
	}}}
	site := nodetest.New(t, func(c *config.Config) {
		if c.Blob = settings.Blob; settings.Cluster.Join != "" {
			c.Cluster.Join, c.Cluster.Token, c.Cluster.Name = settings.Cluster.Join, settings.Cluster.Token, "joined"
		}
	})
	return bucketNode{restoreNode{site.Invite(), site, t}, settings}
}

// takeOver starts the node as its refusal advises.
func (n bucketNode) takeOver() {
	n.t.Helper()
	err := n.TryStart(n.t.Context())
	if !errors.Is(err, owner.ErrForeign) {
		n.t.Fatalf("starting with another cluster's bucket: %v", err)
	}
	n.config.Blob.TakeOver = regexp.MustCompile(`--take-over ([\w-]+)`).FindStringSubmatch(err.Error())[1]
	n.Start()
}

func (n restoreNode) wantErasureRefused(id doc.ID, reason string) {
	n.t.Helper()
	_, err := n.Erase(n.t.Context(), id)
	blobtest.WantInText(n.t, err, reason)
}

func (n restoreNode) wantOriginal(id doc.ID, number string) {
	n.t.Helper()
	body, _, err := n.Original(n.t.Context(), id)
	n.must(err)
	raw, err := io.ReadAll(body)
	n.must(err, body.Close())
	if !bytes.Equal(raw, nodetest.Invoice(number)) {
		n.t.Errorf("the original of %s is %q", number, raw)
	}
}

func (n restoreNode) awaitAuditEvent(action, detail string) {
	n.t.Helper()
	n.site.Until("the audit log has "+action, func(ctx context.Context) bool {
		events, _, _ := n.AuditEvents(ctx, url.Values{})
		return slices.ContainsFunc(events, func(e doc.AuditEvent) bool {
			return e.Action == action && e.Status < 300 && regexp.MustCompile(detail).MatchString(e.Detail)
		})
	})
}

func TestStoreOwner_SecondClusterIsRefusedAndCanJoin(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	ctx, bucket := t.Context(), blobtest.StartMinio(t).Config(t)
	production, trial := newBucketNode(t, bucket), newBucketNode(t, bucket)
	production.Start()
	id := production.submit("R-1")
	production.must(production.Hold(ctx, id, "lawsuit"))
	view, err := production.Cluster(ctx)
	production.must(err)

	err = trial.TryStart(ctx)
	if !errors.Is(err, owner.ErrForeign) {
		t.Fatalf("starting with the bucket of production: %v", err)
	}
	blobtest.WantInText(t, err, view.Members[0].Peer, "--join", "--take-over")
	production.wantOriginal(id, "R-1")

	token, err := production.JoinToken(ctx, time.Hour)
	production.must(err)
	trial.config.Cluster = config.Cluster{Join: view.Members[0].Peer, Token: token.Token}
	trial.Start()
	trial.wantErasureRefused(id, "lawsuit")

	// A cluster of several nodes must not keep uploads on its disks, as it does while the bucket is unreachable.
	newBucketNode(t, bucket).takeOver()
	for _, former := range []bucketNode{production, trial} {
		body := nodetest.Invoice("R-2")
		_, err = former.Submit(ctx, "late.xml", bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
		blobtest.WantInText(t, err, "taken over")
		former.wantOriginal(id, "R-1")
	}
}

func TestStoreOwner_TakeoverAndRestore(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	ctx, bucket := t.Context(), blobtest.StartMinio(t).Config(t)
	former, n := newBucketNode(t, bucket), newBucketNode(t, bucket)
	former.Start()
	held, free := former.submit("R-1"), former.submit("R-2")
	former.must(former.Hold(ctx, held, "lawsuit"))

	n.takeOver()
	n.wantErasureRefused(held, "erasure is suspended")
	n.awaitProblem("erasure_suspended", true)
	n.awaitAuditEvent("cluster.take_over", n.config.Blob.TakeOver)
	_, err := n.restore(n.backUp(nil), recovery.RestoreOptions{})
	n.must(err)
	n.wantErasureRefused(free, "erasure is suspended")

	former.Stop()
	former.Start()
	former.awaitProblem("store_taken_over", true)
	if _, err := former.Erase(ctx, free); err == nil {
		t.Error("the former owner has erased a document")
	}
	n.wantOriginal(free, "R-2")

	_, err = n.restore(former.backUp(nil), recovery.RestoreOptions{})
	n.must(err)
	n.awaitAuditEvent("cluster.resume_erasure", "")
	n.Stop()
	n.Start() // with the setting left behind
	n.wantErasureRefused(held, "lawsuit")
	_, err = n.Erase(ctx, free)
	n.must(err)
}

// replaceWithCopy replaces the data folder of a stopped node with the folder from.
func (n restoreNode) replaceWithCopy(from string) {
	n.t.Helper()
	n.must(os.RemoveAll(n.Data), os.Rename(from, n.Data))
}

// copyData copies the data folder of a stopped node.
func (n restoreNode) copyData() string {
	n.t.Helper()
	n.must(os.CopyFS(n.Data+".copy", os.DirFS(n.Data)))
	return n.Data + ".copy"
}

func TestStoreOwner_CopiedFolderAndWaiver(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	ctx, n := t.Context(), newBucketNode(t, blobtest.StartMinio(t).Config(t))
	n.Start()
	held, free := n.submit("R-1"), n.submit("R-2")
	n.Stop()
	n.replaceWithCopy(n.copyData())
	n.Start()
	n.wantErasureRefused(free, "the data folder is a copy")
	if status, err := n.Retention(ctx); err != nil || status.ErasureSuspended != string(owner.AfterCopy) {
		t.Errorf("the retention status is %+v: %v", status, err)
	}
	blobtest.WantInText(t, n.WaiveHolds(ctx, " "), "give a reason")
	n.must(n.Hold(ctx, held, "lawsuit"), n.WaiveHolds(ctx, "moved to a larger disk"))
	n.awaitAuditEvent("cluster.waive_holds", "moved to a larger disk")
	n.wantErasureRefused(held, "lawsuit")
	_, err := n.Erase(ctx, free)
	n.must(err)
}

func TestChanges_ExpireAfterARollbackAndAnErasure(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	ctx, n := t.Context(), startRestoreNode(t)
	position := func() string {
		page, err := n.Changes(ctx, changes.Query{Since: changes.Now})
		n.must(err)
		return page.Next
	}
	first, kept := n.submit("R-1"), position()
	n.Stop()
	snapshot := n.copyData()
	n.Start()
	n.submit("R-2")
	n.submit("R-3")
	discarded := position()
	n.Stop()
	n.replaceWithCopy(snapshot)
	n.Start()
	n.submit("S-1")
	for _, id := range []doc.ID{n.submit("S-2"), first} { // their revisions are at the two positions
		_, err := n.Erase(ctx, id)
		n.must(err)
	}
	var refusal *doc.Error
	if page, err := n.Changes(ctx, changes.Query{Since: discarded}); !errors.As(err, &refusal) || refusal.Detail != changes.DetailPositionExpired {
		t.Errorf("a position from after the snapshot: %+v, %v", page, err)
	}
	if page, err := n.Changes(ctx, changes.Query{Since: kept}); err != nil || len(page.Changes) != 3 {
		t.Errorf("a position from before the snapshot: %+v, %v", page, err)
	}
}
