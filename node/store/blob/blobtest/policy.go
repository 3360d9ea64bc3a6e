package blobtest

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"
	"github.com/minio/minio-go/v7/pkg/signer"

	"github.com/recto-edge/recto/node/store/blob"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Admin returns a client with all permissions.
func (m *Minio) Admin(t *testing.T) *minio.Client {
	t.Helper()
	c, err := minio.New(m.Addr, &minio.Options{Creds: credentials.NewStaticV4(MinioUser, MinioSecret, "")})
	must(t, err)
	return c
}

// LockedBucket creates a bucket whose objects are locked for 30 days, in governance mode.
func (m *Minio) LockedBucket(t *testing.T) blob.S3Config {
	t.Helper()
	cfg, admin := m.Config(t), m.Admin(t)
	mode, days, unit := minio.Governance, uint(30), minio.Days
	must(t, admin.MakeBucket(t.Context(), cfg.Bucket, minio.MakeBucketOptions{ObjectLocking: true}))
	must(t, admin.SetBucketObjectLockConfig(t.Context(), cfg.Bucket, &mode, &days, &unit))
	return cfg
}

// Versions returns all versions in a bucket, without delete markers.
func (m *Minio) Versions(t *testing.T, bucket string) (versions []minio.ObjectInfo) {
	t.Helper()
	for o := range m.Admin(t).ListObjectsIter(t.Context(), bucket, minio.ListObjectsOptions{Recursive: true, WithVersions: true}) {
		must(t, o.Err)
		if !o.IsDeleteMarker {
			versions = append(versions, o)
		}
	}
	return versions
}

// ShortenLocks makes the locks of some versions in a bucket made by LockedBucket end after d.
func (m *Minio) ShortenLocks(t *testing.T, bucket string, versions []minio.ObjectInfo, d time.Duration) {
	t.Helper()
	admin := m.Admin(t)
	for _, v := range versions {
		mode, until := minio.Governance, time.Now().Add(d).UTC()
		must(t, admin.PutObjectRetention(t.Context(), bucket, v.Key, minio.PutObjectRetentionOptions{
			GovernanceBypass: true, Mode: &mode, RetainUntilDate: &until, VersionID: v.VersionID,
		}))
	}
}

// policy is an S3 access policy.
type policy struct {
	Version   string
	Statement []statement
}

type statement struct {
	Effect           string
	Action, Resource []string
}

// documentedPolicy returns the policy that a page of the manual gives for a bucket.
func documentedPolicy(t *testing.T, page, bucket string) policy {
	t.Helper()
	manual, err := os.ReadFile(filepath.Join(moduleRoot(t), "docs", page))
	must(t, err)
	text := regexp.MustCompile("(?s)```json([^`]*s3:PutObject[^`]*)```").FindSubmatch(manual)
	if text == nil {
		t.Fatalf("docs/%s has no bucket policy", page)
	}
	var p policy
	must(t, json.Unmarshal([]byte(strings.ReplaceAll(string(text[1]), "BUCKET", bucket)), &p))
	return p
}

// DocumentedKey returns cfg with a key whose policy is that of the manual, less the permissions in without. Another call
// for the same bucket changes the key's policy.
func (m *Minio) DocumentedKey(t *testing.T, cfg blob.S3Config, without ...string) blob.S3Config {
	t.Helper()
	return m.KeyOfPage(t, "install.md", cfg, without...)
}

// KeyOfPage is DocumentedKey for the policy on the named page of the manual.
func (m *Minio) KeyOfPage(t *testing.T, page string, cfg blob.S3Config, without ...string) blob.S3Config {
	t.Helper()
	p := documentedPolicy(t, page, cfg.Bucket)
	if len(without) > 0 { // unlike AWS, MinIO infers some permissions from others unless they are denied
		p.Statement = append(p.Statement, statement{"Deny", slices.Clone(without), []string{"arn:aws:s3:::" + cfg.Bucket, "arn:aws:s3:::" + cfg.Bucket + "/*"}})
	}
	cfg.AccessKey, cfg.SecretKey, cfg.Create = "key-"+cfg.Bucket, "restricted-secret", false
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	for name, content := range map[string]any{
		"policies":      p,
		"users":         map[string]string{"secretKey": cfg.SecretKey, "status": "enabled"},
		"user_mappings": map[string]any{"version": 1, "policy": cfg.AccessKey},
	} {
		f, err := w.Create("iam-assets/" + name + ".json")
		must(t, err)
		must(t, json.NewEncoder(f).Encode(map[string]any{cfg.AccessKey: content}))
	}
	must(t, w.Close())
	m.importIAM(t, archive.Bytes())
	return cfg
}

// importIAM creates the users and policies of a ZIP archive. The other admin requests need an encrypted body.
func (m *Minio) importIAM(t *testing.T, archive []byte) {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), http.MethodPut, "http://"+m.Addr+"/minio/admin/v3/import-iam", bytes.NewReader(archive))
	must(t, err)
	req.Close = true
	req.Header.Set("X-Amz-Content-Sha256", fmt.Sprintf("%x", sha256.Sum256(archive)))
	client := http.Client{Timeout: StartTimeout}
	resp, err := client.Do(signer.SignV4(*req, MinioUser, MinioSecret, "", "us-east-1"))
	must(t, err)
	body, err := io.ReadAll(resp.Body)
	must(t, err)
	must(t, resp.Body.Close())
	if resp.StatusCode != http.StatusOK {
		t.Fatalf("create a MinIO user: %s: %s", resp.Status, body)
	}
}
