package blob_test

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	miniogo "github.com/minio/minio-go/v7"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

// Permissions that a key may lack.
var (
	addedAfterRelease11 = []string{"s3:GetBucketVersioning", "s3:GetObjectRetention"}
	onlyForVersions     = append([]string{"s3:ListBucketVersions", "s3:DeleteObjectVersion"}, addedAfterRelease11...)
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// versionsOf returns the versions of an object that the bucket still has.
func versionsOf(t *testing.T, m *blobtest.Minio, bucket, key string) []miniogo.ObjectInfo {
	t.Helper()
	return slices.DeleteFunc(m.Versions(t, bucket), func(v miniogo.ObjectInfo) bool { return !strings.HasSuffix(v.Key, key) })
}

// storeObject creates a bucket with one object. versioning is "off", "enabled", "suspended" or "locked".
func storeObject(t *testing.T, m *blobtest.Minio, versioning string) (cfg blob.S3Config, key string) {
	t.Helper()
	if cfg = m.Config(t); versioning == "locked" {
		cfg = m.LockedBucket(t)
	}
	blobtest.PrepareS3(t, cfg)
	if versioning == "enabled" || versioning == "suspended" {
		must(t, m.Admin(t).EnableVersioning(t.Context(), cfg.Bucket))
	}
	key, _ = blobtest.Ingest(t, blobtest.PrepareS3(t, m.DocumentedKey(t, cfg)), 1, 1000)
	if versioning == "suspended" {
		must(t, m.Admin(t).SuspendVersioning(t.Context(), cfg.Bucket))
	}
	return cfg, key
}

func TestS3DeletesWithRestrictedKeys(t *testing.T) {
	t.Parallel()
	m := blobtest.StartMinio(t)
	for _, c := range []struct {
		versioning string
		without    []string
		refusal    string // part of the error; empty if the object is deleted
		healthy    bool
	}{
		{"off", nil, "", true},
		{"enabled", nil, "", true},
		{"suspended", nil, "", true},
		{"locked", nil, "until " + time.Now().UTC().AddDate(0, 0, 30).Format("2006-"), true},
		{"off", addedAfterRelease11, "", true},
		{"enabled", addedAfterRelease11, "", true},
		{"suspended", addedAfterRelease11, "", true},
		{"locked", addedAfterRelease11, "allow it s3:GetObjectRetention", true},
		{"off", onlyForVersions, "", true},
		{"suspended", onlyForVersions, "allow it s3:DeleteObjectVersion", true},
		{"enabled", []string{"s3:DeleteObjectVersion"}, "allow it s3:DeleteObjectVersion", false},
	} {
		t.Run(c.versioning+" without "+strings.Join(c.without, ","), func(t *testing.T) {
			cfg, key := storeObject(t, m, c.versioning)
			s := blobtest.PrepareS3(t, m.DocumentedKey(t, cfg, c.without...))
			for range 2 { // a repetition must not mistake a hidden object for a deleted one
				if err := s.Check(t.Context()); (err == nil) != c.healthy {
					t.Errorf("Check: %v", err)
				}
				err, left := s.Delete(t.Context(), key), versionsOf(t, m, cfg.Bucket, key)
				if c.refusal == "" && (err != nil || len(left) > 0) {
					t.Fatalf("Delete left %d versions: %v", len(left), err)
				}
				if c.refusal != "" && (!errors.Is(err, blob.ErrRetained) || !strings.Contains(err.Error(), c.refusal) || len(left) != 1) {
					t.Fatalf("Delete left %d versions: %v; want ErrRetained with %q", len(left), err, c.refusal)
				}
			}
			missing := s.MissingPermissions(t.Context())
			if c.without == nil && missing != nil || c.versioning == "locked" && !slices.Equal(missing, c.without) {
				t.Errorf("MissingPermissions returned %v", missing)
			}
		})
	}
}

func TestS3NamesMissingBasicPermissions(t *testing.T) {
	t.Parallel()
	m := blobtest.StartMinio(t)
	cfg, _ := storeObject(t, m, "off")
	for _, permission := range []string{"s3:GetObject", "s3:PutObject", "s3:DeleteObject", "s3:ListBucket"} {
		s := blobtest.OpenS3(t, m.DocumentedKey(t, cfg, permission))
		blobtest.WantInText(t, errors.Join(s.Prepare(t.Context()), s.Check(t.Context())), "needs "+permission+")")
	}
}

func TestS3ReportsALegalHoldOfTheBucket(t *testing.T) {
	t.Parallel()
	m := blobtest.StartMinio(t)
	cfg, admin, on := m.Config(t), m.Admin(t), miniogo.LegalHoldEnabled
	must(t, admin.MakeBucket(t.Context(), cfg.Bucket, miniogo.MakeBucketOptions{ObjectLocking: true}))
	s := blobtest.PrepareS3(t, m.DocumentedKey(t, cfg))
	key, _ := blobtest.Ingest(t, s, 1, 1000)
	must(t, admin.PutObjectLegalHold(t.Context(), cfg.Bucket, cfg.Prefix+"/"+key, miniogo.PutObjectLegalHoldOptions{Status: &on}))
	blobtest.WantInText(t, s.Delete(t.Context(), key), "without an end date")
}

// MinIO lets every key that may list objects also list versions, so these answers come from a fake.
func TestS3DeleteWithoutAnswersAboutVersions(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		status    int
		code      string
		versionID string
		want      doc.Code
	}{
		"denied, object without a version": {http.StatusForbidden, "AccessDenied", "", ""},
		"denied, object with a version":    {http.StatusForbidden, "AccessDenied", "v1", doc.Forbidden},
		"not implemented":                  {http.StatusNotImplemented, "NotImplemented", "", ""},
		"server busy":                      {http.StatusServiceUnavailable, "SlowDown", "", doc.Unavailable},
	} {
		s := blobtest.OpenS3(t, blobtest.StartFakeS3(t, func(w http.ResponseWriter, r *http.Request) bool {
			if r.Method == http.MethodHead && c.versionID != "" {
				w.Header().Set("X-Amz-Version-Id", c.versionID)
			}
			refused := r.URL.Query().Has("versioning") || r.URL.Query().Has("versions")
			if refused {
				blobtest.WriteS3Error(w, r, c.status, c.code)
			}
			return refused
		}))
		key, _ := blobtest.Ingest(t, s, 1, 1000)
		err := s.Delete(t.Context(), key)
		if _, statErr := s.Stat(t.Context(), key); doc.CodeOf(err) != c.want || (statErr == nil) != (c.want != "") {
			t.Errorf("%s: Delete: %v; Stat: %v", name, err, statErr)
		}
		if c.want == doc.Forbidden {
			blobtest.WantInText(t, err, "allow it s3:ListBucketVersions")
		}
	}
}
