package filing

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

// bucketFixture files documents in a MinIO bucket, with a key that has the manual's policy.
type bucketFixture struct {
	*fixture
	server   *blobtest.Minio
	config   blob.S3Config
	settings Filing
	// hidesVersions denies the listing of versions, which MinIO allows to every key that may list objects.
	hidesVersions atomic.Bool
}

func newBucketFixture(t *testing.T, server *blobtest.Minio, config blob.S3Config) *bucketFixture {
	f := &bucketFixture{fixture: newFixture(t), server: server, config: config}
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: server.Addr})
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPut && r.Header.Get("Content-Md5") == "" { // as AWS does in a bucket with object lock
			blobtest.WriteS3Error(w, r, http.StatusBadRequest, "InvalidRequest")
			return
		}
		if r.URL.Query().Has("versions") && f.hidesVersions.Load() {
			blobtest.WriteS3Error(w, r, http.StatusForbidden, "AccessDenied")
			return
		}
		proxy.ServeHTTP(w, r)
	}))
	t.Cleanup(front.Close)
	key := f.deny()
	f.settings = Filing{Address: front.URL + "/" + config.Bucket + "/in/", AccessKey: key.AccessKey, Secret: key.SecretKey, Private: []string{"127.0.0.1"}}
	d, err := f.settings.destination("")
	f.must(err)
	f.open = d.open
	return f
}

func (f *bucketFixture) deny(permissions ...string) blob.S3Config {
	f.hidesVersions.Store(slices.Contains(permissions, "s3:ListBucketVersions"))
	return f.server.KeyOfPage(f.t, "reference/outputs.md", f.config, permissions...)
}

// versionsWith returns the keys of the versions and delete markers that have text in their key or content.
func (f *bucketFixture) versionsWith(text string) (keys []string) {
	admin := f.server.Admin(f.t)
	for o := range admin.ListObjectsIter(f.t.Context(), f.config.Bucket, minio.ListObjectsOptions{Recursive: true, WithVersions: true}) {
		object, err := admin.GetObject(f.t.Context(), f.config.Bucket, o.Key, minio.GetObjectOptions{VersionID: o.VersionID})
		f.must(err)
		content, _ := io.ReadAll(object) // a delete marker has none
		if object.Close(); strings.Contains(o.Key+string(content), text) {
			keys = append(keys, o.Key)
		}
	}
	return keys
}

func (f *bucketFixture) kept(id doc.ID) (kept *remainder) {
	f.use(func(l ledger) {
		all, err := l.incompleteErasures(f.t.Context())
		f.must(err)
		kept = all[id]
	})
	return kept
}

func TestBucket(t *testing.T) {
	t.Parallel()
	server := blobtest.StartMinio(t)
	first, moved, erased := referral("a", 3, "P-one", "N"), referral("a", 4, "P-two", "N"), inState(referral("a", 5, "", ""), doc.StateErased, "ann")
	newVersioned := func(t *testing.T) *bucketFixture {
		config := server.Config(t)
		if err := server.Admin(t).MakeBucket(t.Context(), config.Bucket, minio.MakeBucketOptions{ObjectLocking: true}); err != nil {
			t.Fatal(err)
		}
		return newBucketFixture(t, server, config)
	}

	t.Run("versions", func(t *testing.T) {
		f := newVersioned(t)
		f.must(f.settings.Test(t.Context()))
		f.file(first, moved)
		if got := f.versionsWith("%PDF"); !slices.Equal(got, []string{"in/P-two/N.pdf"}) || len(f.versionsWith("P-one")) > 0 {
			t.Errorf("copies of the PDF: %q; of the former name: %q", got, f.versionsWith("P-one"))
		}
		f.must(server.Admin(t).RemoveObject(t.Context(), f.config.Bucket, "in/P-two/N.pdf", minio.RemoveObjectOptions{})) // the receiver collects it
		if f.file(erased); len(f.versionsWith("P-")) > 0 || f.kept("a") != nil || len(f.versionsWith(`"erased"`)) != 1 {
			t.Errorf("after the erasure: %q, and %v is kept", f.versionsWith(""), f.kept("a"))
		}
	})

	t.Run("permissions", func(t *testing.T) {
		f := newVersioned(t)
		for _, permission := range []string{"s3:ListBucket", "s3:GetObject", "s3:PutObject", "s3:DeleteObject", "s3:ListBucketVersions", "s3:DeleteObjectVersion"} {
			f.deny(permission)
			if err := f.settings.Test(t.Context()); err == nil || !strings.Contains(err.Error(), permission) {
				t.Errorf("without %s, the test gives %v (%s)", permission, err, connect.CauseCode(err))
			}
		}
		f.file(first, erased)
		if kept := f.kept("a"); kept == nil || !kept.Until.IsZero() {
			t.Errorf("without the permission to delete versions, %v is kept", kept)
		}
		f.deny()
		if f.must(f.tryFor(erased, purpose{purge: true})); len(f.versionsWith("P-")) > 0 || f.kept("a") != nil {
			t.Errorf("with the permission, %q remain, and %v is kept", f.versionsWith("P-"), f.kept("a"))
		}
	})

	t.Run("lock", func(t *testing.T) {
		f := newBucketFixture(t, server, server.LockedBucket(t))
		f.must(f.settings.Test(t.Context()))
		f.file(first, moved)
		before := f.versionsWith("P-")
		f.file(erased)
		after := slices.DeleteFunc(f.versionsWith("P-"), func(key string) bool { return !strings.Contains(key, ledgerFolder) })
		if before = slices.DeleteFunc(before, func(key string) bool { return !strings.Contains(key, ledgerFolder) }); !slices.Equal(before, after) || len(f.versionsWith("%PDF")) != 2 {
			t.Errorf("the erasure has made copies: %q became %q", before, after)
		}
		if kept := f.kept("a"); kept == nil || time.Until(kept.Until) < 29*24*time.Hour {
			t.Fatalf("%v is kept, want the end of the lock", kept)
		}
		server.ShortenLocks(t, f.config.Bucket, server.Versions(t, f.config.Bucket), 3*time.Second)
		time.Sleep(4 * time.Second)
		if f.must(f.tryFor(erased, purpose{purge: true})); len(f.versionsWith("P-")) > 0 || f.kept("a") != nil {
			t.Errorf("after the lock, %q remain, and %v is kept", f.versionsWith("P-"), f.kept("a"))
		}
	})
}
