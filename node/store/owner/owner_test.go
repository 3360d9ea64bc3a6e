package owner

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"log/slog"
	"maps"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
	"github.com/recto-edge/recto/node/store/location"
	"github.com/recto-edge/recto/node/store/setting"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// memoryBucket is a bucket in memory that can be made unreachable.
type memoryBucket struct {
	blob.Bucket
	objects  map[string]string
	down     bool
	afterPut func(key string)
}

func newBucket() *memoryBucket { return &memoryBucket{objects: map[string]string{}} }

var errDown = doc.Errorf(doc.Unavailable, "connection refused")

type memoryFile struct{ *strings.Reader }

func (memoryFile) Close() error { return nil }

func (b *memoryBucket) Put(ctx context.Context, key string, r io.Reader, size int64) error {
	return blob.PutInto(ctx, b, key, r, size)
}

func (b *memoryBucket) PutBytes(_ context.Context, key string, body []byte, _ func()) error {
	if old, ok := b.objects[key]; ok && old != string(body) {
		return doc.Errorf(doc.Conflict, "%s exists", key)
	}
	b.objects[key] = string(body)
	if b.afterPut != nil {
		b.afterPut(key)
	}
	return nil
}

func (b *memoryBucket) Stat(_ context.Context, key string) (blob.Info, error) {
	if b.down {
		return blob.Info{}, errDown
	}
	if _, ok := b.objects[key]; !ok {
		return blob.Info{}, doc.Errorf(doc.NotFound, "%s is missing", key)
	}
	return blob.Info{Key: key}, nil
}

func (b *memoryBucket) Open(ctx context.Context, key string) (blob.File, error) {
	_, err := b.Stat(ctx, key)
	return memoryFile{strings.NewReader(b.objects[key])}, err
}

func (b *memoryBucket) Delete(_ context.Context, key string) error {
	delete(b.objects, key)
	return nil
}

func (b *memoryBucket) List(_ context.Context, prefix, _ string, fn func(blob.Info) error) error {
	if b.down {
		return errDown
	}
	for _, key := range slices.Sorted(maps.Keys(b.objects)) {
		if !strings.HasPrefix(key, prefix) {
			continue
		}
		if err := fn(blob.Info{Key: key}); errors.Is(err, blob.Stop) {
			return nil
		} else if err != nil {
			return err
		}
	}
	return nil
}

// testNode is a single node, whose data folder and state outlive its Guard.
type testNode struct {
	*Guard
	t       *testing.T
	bucket  blob.Bucket
	config  Config
	cluster Cluster
	audited []string
}

func newNode(t *testing.T, name string, bucket blob.Bucket) *testNode {
	n := &testNode{t: t, bucket: bucket, cluster: Cluster{ID: name, Node: name + "-1", State: settingtest.New(), Alone: true, Inode: 1}}
	n.config = Config{
		Bucket: bucket, Store: location.Location{Kind: "s3", Bucket: "docs"}, Dir: t.TempDir(), Logger: slog.New(slog.DiscardHandler),
		Audit: func(_ context.Context, action, _ string) { n.audited = append(n.audited, action) },
	}
	return n
}

// start starts the node, or starts it again, and returns the result of its first verification.
func (n *testNode) start() (err error) {
	if n.Guard, err = Open(n.config); err != nil {
		return err
	}
	return errors.Join(n.Start(n.cluster), n.Verify(n.t.Context()))
}

// mark records the store and writes its marker, as release 0.10.0 does too.
func (n *testNode) mark() *testNode {
	n.t.Helper()
	guard := location.Guard{Own: n.config.Store, Bucket: n.bucket}
	wantIs(n.t, guard.Sync(n.t.Context(), n.cluster.State, true), nil)
	return n
}

func (n *testNode) mustStart() *testNode {
	n.t.Helper()
	wantIs(n.t, n.start(), nil)
	return n.mark()
}

// takeOver follows the advice in the node's refusal.
func (n *testNode) takeOver() *testNode {
	n.t.Helper()
	err := n.start()
	if err == nil {
		n.t.Fatal("the node is not refused")
	}
	n.config.TakeOver = regexp.MustCompile(`--take-over ([\w-]+)`).FindStringSubmatch(err.Error())[1]
	return n.mustStart()
}

func (n *testNode) put(key string) error {
	return n.Fence(n.bucket).Put(n.t.Context(), key, strings.NewReader("x"), 1)
}

func (n *testNode) remove(key string) error { return n.Fence(n.bucket).Delete(n.t.Context(), key) }

func (n *testNode) stat(key string) error {
	_, err := n.Fence(n.bucket).Stat(n.t.Context(), key)
	return err
}

func (n *testNode) restore(from setting.Store) {
	n.t.Helper()
	wantIs(n.t, n.ResumeAfterRestore(n.t.Context(), func(kind, key string) []byte {
		value, _, _ := from.Get(kind, key)
		return value
	}), nil)
}

func (n *testNode) wantSuspension(want Suspension) {
	n.t.Helper()
	got, _ := n.Suspension()
	if err := n.CheckErasure(n.t.Context()); got != want || (doc.CodeOf(err) == doc.Conflict) != (want != "") {
		n.t.Errorf("the suspension is %q, want %q; an erasure: %v", got, want, err)
	}
}

func wantIs(t *testing.T, err, want error) {
	t.Helper()
	if !errors.Is(err, want) {
		t.Fatalf("got the error %v, want %v", err, want)
	}
}

func TestAnotherClusterIsRefused(t *testing.T) {
	t.Parallel()
	bucket := newBucket()
	wantIs(t, newNode(t, "production", bucket).mustStart().put("records/a"), nil)
	before, trial := maps.Clone(bucket.objects), newNode(t, "trial", bucket)
	err := trial.start()
	wantIs(t, err, ErrForeign)
	blobtest.WantInText(t, err, "cluster production", "production-1", "--join", "--take-over production-")
	_, originalErr := trial.Fence(bucket).PutOriginal(t.Context(), sha256.Sum256(nil), nil, 0, func() {})
	for _, err := range []error{
		trial.CheckNewCluster(t.Context(), "trial"), trial.stat("records/a"), trial.put("records/b"), trial.remove("records/a"), originalErr,
		trial.Fence(bucket).List(t.Context(), "", "", nil), blob.Check(t.Context(), trial.Fence(bucket)), trial.CheckErasure(t.Context()),
	} {
		wantIs(t, err, ErrForeign)
	}
	if !maps.Equal(before, bucket.objects) {
		t.Errorf("the refused node changed the bucket: %v", bucket.objects)
	}
}

func TestUnreachableBucketFailsClosed(t *testing.T) {
	t.Parallel()
	bucket := newBucket()
	production, trial := newNode(t, "production", bucket).mustStart(), newNode(t, "trial", bucket)
	wantIs(t, production.put("records/a"), nil)
	bucket.down = true
	for _, err := range []error{production.remove("records/a"), production.CheckErasure(t.Context()), production.start(), trial.start(), trial.put("records/b")} {
		wantIs(t, err, errDown)
	}
	bucket.down = false
	wantIs(t, trial.stat("records/a"), ErrForeign)
	wantIs(t, production.remove("records/a"), nil)
}

func TestOneOfSeveralNewClustersWins(t *testing.T) {
	t.Parallel()
	bucket := blobtest.PrepareS3(t, blobtest.StartMinio(t).Config(t))
	results := make([]error, 8)
	var starts sync.WaitGroup
	for i := range results {
		n := newNode(t, string(rune('a'+i/2)), bucket) // two nodes in each cluster
		starts.Go(func() { results[i] = n.start() })
	}
	starts.Wait()
	winner := slices.Index(results, nil)
	for i, err := range results {
		if winner < 0 || (err == nil) != (i/2 == winner/2) || err != nil && !errors.Is(err, ErrForeign) {
			t.Errorf("node %d: %v; the first owner is node %d", i, err, winner)
		}
	}
}

func TestFormerOwnerOnlyReads(t *testing.T) {
	t.Parallel()
	bucket := newBucket()
	idle := newNode(t, "old", bucket).mustStart()
	wantIs(t, idle.put("records/a"), nil)
	deleting, erasing := newNode(t, "old", bucket).mustStart(), newNode(t, "old", bucket).mustStart()
	newNode(t, "new", bucket).takeOver()
	before := maps.Clone(bucket.objects)
	for _, err := range []error{idle.put("records/b"), deleting.remove("records/a"), erasing.CheckErasure(t.Context()), idle.start()} {
		wantIs(t, err, ErrTakenOver)
	}
	wantIs(t, idle.stat("records/a"), nil)
	if !maps.Equal(before, bucket.objects) {
		t.Errorf("the former owner changed the bucket: %v", bucket.objects)
	}
	bucket.down = true
	wantIs(t, idle.start(), errDown)
	if successor, lost := idle.TakenOver(); !lost || successor.Cluster != "new" {
		t.Errorf("after a restart without the bucket, the successor is %+v", successor)
	}
}

func TestUploadDuringATakeoverIsNotAcknowledged(t *testing.T) {
	t.Parallel()
	bucket := newBucket()
	old := newNode(t, "old", bucket).mustStart()
	bucket.afterPut = func(string) {
		bucket.afterPut = nil
		newNode(t, "new", bucket).takeOver()
	}
	wantIs(t, old.put("intake/a"), ErrTakenOver)
}

func TestTakeOverSettingWorksOnce(t *testing.T) {
	t.Parallel()
	bucket := newBucket()
	first := newNode(t, "first", bucket).mustStart()
	second := newNode(t, "second", bucket).takeOver()
	wantIs(t, second.start(), nil)
	copied := newNode(t, "copied", bucket)
	copied.config.TakeOver = second.config.TakeOver
	wantIs(t, copied.start(), ErrForeign)

	first.takeOver().wantSuspension(AfterTakeover)
	first.restore(first.cluster.State)
	first.wantSuspension(AfterTakeover)
	wantIs(t, second.start(), ErrTakenOver) // although its setting names the same cluster
	wantIs(t, copied.start(), ErrForeign)
	if _, lost := first.TakenOver(); lost {
		t.Error("the first cluster has not got its bucket back")
	}
}

func TestNewOwnerErasesNothingWithoutTheHolds(t *testing.T) {
	t.Parallel()
	bucket := newBucket()
	old := newNode(t, "old", bucket).mustStart()
	wantIs(t, old.put("records/a"), nil)
	interim := newNode(t, "interim", bucket).takeOver()
	wantIs(t, interim.RecordSuspension(t.Context()), nil)
	n := newNode(t, "new", bucket).takeOver()
	n.wantSuspension(AfterTakeover)
	if err := n.remove("records/a"); doc.CodeOf(err) != doc.Conflict || n.stat("records/a") != nil {
		t.Errorf("a deletion: %v", err)
	}
	wantIs(t, n.remove("records/erased-earlier"), nil)
	for _, withoutHolds := range []setting.Store{
		n.cluster.State, interim.cluster.State, settingtest.New(), newNode(t, "unrelated", newBucket()).mustStart().cluster.State,
	} {
		n.restore(withoutHolds)
		n.wantSuspension(AfterTakeover)
	}
	n.restore(old.cluster.State)
	n.mustStart().wantSuspension("")
	wantIs(t, errors.Join(n.RecordSuspension(t.Context()), n.remove("records/a")), nil)
	if want := []string{"cluster.take_over", "cluster.resume_erasure"}; !slices.Equal(n.audited, want) {
		t.Errorf("the audit events are %q, want %q", n.audited, want)
	}
	if err := n.Resume(t.Context()); doc.CodeOf(err) != doc.Conflict {
		t.Errorf("a waiver without a suspension: %v", err)
	}
}

func TestCopiedDataFolderSuspendsErasure(t *testing.T) {
	t.Parallel()
	n := newNode(t, "production", newBucket()).mustStart()
	n.cluster.Inode, n.cluster.Alone = 2, false
	n.mustStart().wantSuspension("")
	n.cluster.Inode, n.cluster.Alone = 3, true
	n.mustStart().mustStart().wantSuspension(AfterCopy)
	wantIs(t, n.RecordSuspension(t.Context()), nil)
	n.mustStart().wantSuspension(AfterCopy)
	wantIs(t, n.Resume(t.Context()), nil)
	n.mustStart().wantSuspension("")
}

func TestBucketsOfEarlierReleases(t *testing.T) {
	t.Parallel()
	t.Run("markers of several clusters", func(t *testing.T) {
		bucket := newBucket()
		lost, recovered := newNode(t, "lost", bucket).mark(), newNode(t, "recovered", bucket).mark()
		wantIs(t, newNode(t, "trial", bucket).start(), ErrForeign)
		recovered.mustStart().wantSuspension("")
		wantIs(t, lost.start(), ErrTakenOver)
	})
	t.Run("a node that joins before it has the state", func(t *testing.T) {
		bucket := newBucket()
		record, _ := location.Recorded(newNode(t, "production", bucket).mark().cluster.State)
		joining := newNode(t, "production", bucket)
		wantIs(t, joining.start(), ErrForeign)
		wantIs(t, errors.Join(joining.NoteJoin(record.ID), joining.start()), nil)
	})
	t.Run("takeover by the marker", func(t *testing.T) {
		bucket := newBucket()
		lost, n := newNode(t, "lost", bucket).mark(), newNode(t, "new", bucket).takeOver()
		n.wantSuspension(AfterTakeover)
		n.restore(lost.cluster.State)
		n.wantSuspension("")
	})
	t.Run("no marker", func(t *testing.T) {
		bucket := newBucket()
		bucket.objects["records/a"] = "x"
		wantIs(t, newNode(t, "trial", bucket).start(), ErrForeign)
		upgraded := newNode(t, "production", bucket)
		upgraded.config.Unrecorded, bucket.down = true, true
		wantIs(t, upgraded.start(), errDown)
		upgraded.config.Unrecorded, bucket.down = false, false
		upgraded.mustStart().wantSuspension("")
	})
	t.Run("takeover without a marker", func(t *testing.T) {
		bucket := newBucket()
		bucket.objects["records/a"] = "x"
		n := newNode(t, "new", bucket).takeOver()
		n.wantSuspension(AfterTakeover)
		n.restore(settingtest.New())
		n.wantSuspension("")
	})
}

func TestDamagedClaimCanBeTakenOver(t *testing.T) {
	t.Parallel()
	bucket := newBucket()
	n := newNode(t, "production", bucket).mustStart()
	bucket.objects[claimKey(1)] = "{"
	wantIs(t, n.remove("records/a"), ErrTakenOver)
	n.takeOver()
}
