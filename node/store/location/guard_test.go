package location

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// server is an object store that can be made unreachable.
type server struct {
	blob.Store
	down bool
}

func (s *server) Stat(ctx context.Context, key string) (blob.Info, error) {
	if s.down {
		return blob.Info{}, doc.Errorf(doc.Unavailable, "connection refused")
	}
	return s.Store.Stat(ctx, key)
}

func newServer(t *testing.T) *server {
	t.Helper()
	files, err := blob.OpenFiles(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return &server{Store: files}
}

func onFiles(dir string) *Guard { return &Guard{Own: Location{Kind: KindFiles}, Dir: dir} }

func onBucket(dir, endpoint string, s *server) *Guard {
	return &Guard{Own: Location{Kind: "s3", Endpoint: endpoint, Bucket: "docs"}, Bucket: s, Dir: dir}
}

// start runs the checks of a node that must start.
func start(t *testing.T, g *Guard, state setting.Store, alone bool) *Guard {
	t.Helper()
	if err := errors.Join(g.CheckStart(t.Context(), state, alone), g.Sync(t.Context(), state, alone)); err != nil {
		t.Fatal(err)
	}
	return g
}

func wantDiffers(t *testing.T, g *Guard, state setting.Store, want bool) {
	t.Helper()
	if err := g.Sync(t.Context(), state, false); err != nil {
		t.Fatal(err)
	}
	if _, differs := g.Status(); differs != want {
		t.Errorf("%s differs from the cluster's store: %v, want %v", g.Own, differs, want)
	}
}

func wantError(t *testing.T, err error, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if err == nil || !strings.Contains(err.Error(), part) {
			t.Errorf("got %v, want an error with %q", err, part)
		}
	}
}

func TestCheckJoin(t *testing.T) {
	t.Parallel()
	ctx, state, minio := t.Context(), settingtest.New(), newServer(t)
	first := onBucket(t.TempDir(), "minio:9000", minio)
	wantError(t, onFiles("").CheckJoin(ctx, first.JoinInfo(state)), "different stores") // before anything is recorded
	info := start(t, first, state, true).JoinInfo(state)

	wantError(t, onFiles("").CheckJoin(ctx, info), "the S3 bucket docs at minio:9000", "the data folder", `blob.s3.bucket = "docs"`, "still valid")
	wantError(t, onBucket("", "other:9000", newServer(t)).CheckJoin(ctx, info), "minio:9000", "other:9000")
	wantError(t, onBucket("", "minio:9000", newServer(t)).CheckJoin(ctx, info), "leads to the same server")
	wantError(t, onBucket("", "minio:9000", &server{down: true}).CheckJoin(ctx, info), "cannot check", "connection refused")
	wantError(t, first.CheckJoin(ctx, onFiles("").JoinInfo(settingtest.New())), `blob.kind = "files"`)
	if err := onBucket("", "proxy.example", minio).CheckJoin(ctx, info); err != nil {
		t.Errorf("through a proxy, or with an earlier release: %v", err)
	}
}

func TestCheckStart_ChangedSettings(t *testing.T) {
	t.Parallel()
	ctx, state, dir, minio := t.Context(), settingtest.New(), t.TempDir(), newServer(t)
	start(t, onFiles(dir), state, true)
	wantError(t, onBucket(dir, "minio:9000", minio).CheckStart(ctx, state, false), "different stores", "blob.replaces")
	id := start(t, onBucket(dir, "minio:9000", minio), state, true).Cluster(state).ID // a single node may move to a bucket

	wantError(t, onFiles(dir).CheckStart(ctx, state, true), "minio:9000", "the data folder", id)
	wantError(t, onBucket(dir, "other:9000", newServer(t)).CheckStart(ctx, state, true), "different stores")
	minio.down = true
	wantError(t, onBucket(dir, "new:9000", minio).CheckStart(ctx, state, true), "cannot check")
	if err := onBucket(dir, "minio:9000", minio).CheckStart(ctx, state, true); err != nil {
		t.Errorf("unchanged settings while the bucket is down: %v", err)
	}
	minio.down = false
	if r := start(t, onBucket(dir, "new:9000", minio), state, true).Cluster(state); r.ID != id || r.Endpoint != "new:9000" {
		t.Errorf("after the bucket moved, the record is %+v", r)
	}
}

func TestReplaces_ChangesTheStoreNodeByNode(t *testing.T) {
	t.Parallel()
	state, minio := settingtest.New(), newServer(t)
	a, b := start(t, onBucket(t.TempDir(), "minio:9000", minio), state, false), start(t, onBucket(t.TempDir(), "minio:9000", minio), state, false)
	id := a.Cluster(state).ID
	a = onFiles(a.Dir)
	a.Replaces = id
	wantDiffers(t, start(t, a, state, false), state, false)
	wantDiffers(t, b, state, true)
	wantDiffers(t, start(t, onFiles(b.Dir), state, false), state, false)

	again := onBucket(a.Dir, "other:9000", newServer(t))
	again.Replaces = id
	wantError(t, again.CheckStart(t.Context(), state, false), "different stores")
}

func TestUpgrade_MixedClusterStartsAndChoosesTheBucket(t *testing.T) {
	t.Parallel()
	state, minio := settingtest.New(), newServer(t)
	files := start(t, onFiles(t.TempDir()), state, false) // upgraded first
	bucket := start(t, onBucket(t.TempDir(), "minio:9000", minio), state, false)
	other := start(t, onBucket(t.TempDir(), "other:9000", newServer(t)), state, false)
	wantDiffers(t, bucket, state, false)
	wantDiffers(t, other, state, true)
	wantDiffers(t, start(t, onFiles(files.Dir), state, false), state, true)
	wantDiffers(t, start(t, onBucket(files.Dir, "minio:9000", minio), state, false), state, false)
}

func TestSync_ReportsADeletedMarker(t *testing.T) {
	t.Parallel()
	state, minio := settingtest.New(), newServer(t)
	g := start(t, onBucket(t.TempDir(), "minio:9000", minio), state, true)
	if err := minio.Delete(t.Context(), g.Cluster(state).markerKey()); err != nil {
		t.Fatal(err)
	}
	wantDiffers(t, g, state, true)
	g.Replaces = g.Cluster(state).ID
	wantDiffers(t, g, state, false)
}

func TestAzure_DropsTheSignature(t *testing.T) {
	t.Parallel()
	if got := Azure("https://account.example/docs/?sig=secret").Endpoint; got != "https://account.example/docs" {
		t.Errorf("the location is %q", got)
	}
}
