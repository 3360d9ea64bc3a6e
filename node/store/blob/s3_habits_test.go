package blob_test

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"io"
	"math/big"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	miniogo "github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

// asOwner is a client with all rights, as whoever runs the bucket has one.
func asOwner(t *testing.T, cfg blob.S3Config) *miniogo.Client {
	t.Helper()
	c, err := miniogo.New(cfg.Endpoint, &miniogo.Options{Creds: credentials.NewStaticV4(blobtest.MinioUser, blobtest.MinioSecret, "")})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// versionsLeft counts what somebody who may list versions can still read.
func versionsLeft(t *testing.T, cfg blob.S3Config) (n int) {
	t.Helper()
	for o := range asOwner(t, cfg).ListObjectsIter(t.Context(), cfg.Bucket, miniogo.ListObjectsOptions{Recursive: true, WithVersions: true}) {
		if o.Err != nil {
			t.Fatal(o.Err)
		}
		n++
	}
	return n
}

// Where a bucket keeps versions, what is deleted is gone all the same.
func TestS3DeletesAllVersions(t *testing.T) {
	t.Parallel()
	m := blobtest.StartMinio(t)
	for _, suspended := range []bool{false, true} {
		cfg := m.Config(t)
		s := blobtest.PrepareS3(t, cfg)
		if err := asOwner(t, cfg).EnableVersioning(t.Context(), cfg.Bucket); err != nil {
			t.Fatal(err)
		}
		key, _ := blobtest.Ingest(t, s, 1, 1000)
		if suspended {
			if err := asOwner(t, cfg).SuspendVersioning(t.Context(), cfg.Bucket); err != nil {
				t.Fatal(err)
			}
		}
		kept, _ := blobtest.Ingest(t, s, 2, 1000)
		if err := s.Delete(t.Context(), key); err != nil {
			t.Fatal(err)
		}
		if n := versionsLeft(t, cfg); n != 1 {
			t.Errorf("suspended %v: %d versions can be read; want that of %s alone", suspended, n, kept)
		}
		if err := blob.Check(t.Context(), s); err != nil {
			t.Error(err)
		}
	}
}

// A bucket that locks what is written takes documents, and says until when one stays.
func TestS3LockedBucket(t *testing.T) {
	t.Parallel()
	m := blobtest.StartMinio(t)
	cfg := m.Config(t)
	owner := asOwner(t, cfg)
	if err := owner.MakeBucket(t.Context(), cfg.Bucket, miniogo.MakeBucketOptions{ObjectLocking: true}); err != nil {
		t.Fatal(err)
	}
	mode, days, unit := miniogo.Compliance, uint(3), miniogo.Days
	if err := owner.SetBucketObjectLockConfig(t.Context(), cfg.Bucket, &mode, &days, &unit); err != nil {
		t.Fatal(err)
	}
	s := blobtest.PrepareS3(t, cfg)
	for range 4 { // as a node does every few seconds
		if err := blob.Check(t.Context(), s); err != nil {
			t.Fatal(err)
		}
	}
	if n := versionsLeft(t, cfg); n > 3 {
		t.Errorf("%d locked objects are left of looking four times whether the bucket works; want 3 at most", n)
	}
	key, _ := blobtest.Ingest(t, s, 1, 1000)
	err := s.Delete(t.Context(), key)
	if doc.CodeOf(err) != doc.Conflict {
		t.Errorf("Delete: %v; want conflict", err)
	}
	blobtest.WantInText(t, err, "locks", key, time.Now().UTC().AddDate(0, 0, 3).Format(time.DateOnly))
}

// AWS refuses what comes without a sum into a bucket that locks objects.
func TestS3SendsSums(t *testing.T) {
	t.Parallel()
	cfg := blobtest.StartFakeS3(t, func(w http.ResponseWriter, r *http.Request) bool {
		if r.Method != http.MethodPut || r.Header.Get("Content-Md5") != "" {
			return false
		}
		blobtest.WriteS3Error(w, r, http.StatusBadRequest, "InvalidRequest")
		return true
	})
	s := blobtest.OpenS3(t, cfg)
	if err := blob.Check(t.Context(), s); err != nil {
		t.Error(err)
	}
	blobtest.Ingest(t, s, 1, 1000)
}

// What a proxy answers while the server behind it is away says nothing of an object.
func TestS3BehindAProxy(t *testing.T) {
	t.Parallel()
	var away atomic.Bool
	cfg := blobtest.StartFakeS3(t, func(w http.ResponseWriter, _ *http.Request) bool {
		if away.Load() {
			http.Error(w, "404 page not found", http.StatusNotFound)
		}
		return away.Load()
	})
	s := blobtest.OpenS3(t, cfg)
	key, body := blobtest.Ingest(t, s, 1, 1000)
	away.Store(true)
	if _, err := s.Open(t.Context(), key); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("Open: %v; want unavailable", err)
	}
	if _, err := s.Stat(t.Context(), key); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("Stat: %v; want unavailable", err)
	}
	if err := s.Delete(t.Context(), key); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("Delete: %v; want unavailable", err)
	}
	away.Store(false)
	blobtest.WantRead(t, s, key, body)
}

// A HEAD is refused without a word; the reason is found out.
func TestS3TellsWhyAHeadWasRefused(t *testing.T) {
	t.Parallel()
	for code, c := range map[string]struct {
		status int
		text   string
	}{
		"RequestTimeTooSkewed":         {http.StatusForbidden, "clocks"},
		"AuthorizationHeaderMalformed": {http.StatusBadRequest, "blob.s3.region"},
		"ExpiredToken":                 {http.StatusBadRequest, "expired"},
		"SomethingNew":                 {http.StatusBadRequest, "SomethingNew"},
	} {
		t.Run(code, func(t *testing.T) {
			t.Parallel()
			s := blobtest.OpenS3(t, blobtest.StartFakeS3(t, func(w http.ResponseWriter, r *http.Request) bool {
				blobtest.WriteS3Error(w, r, c.status, code)
				return true
			}))
			_, err := s.Stat(t.Context(), "intake/x")
			if doc.CodeOf(err) != doc.Unavailable {
				t.Errorf("Stat: %v (%s); want unavailable", err, doc.CodeOf(err))
			}
			blobtest.WantInText(t, err, c.text)
			blobtest.WantInText(t, s.Prepare(t.Context()), c.text)
		})
	}
}

// A HEAD says the same of a missing object and of a missing bucket.
func TestS3TellsAMissingBucketFromAMissingObject(t *testing.T) {
	t.Parallel()
	var gone atomic.Bool
	s := blobtest.OpenS3(t, blobtest.StartFakeS3(t, func(w http.ResponseWriter, r *http.Request) bool {
		if gone.Load() {
			blobtest.WriteS3Error(w, r, http.StatusNotFound, "NoSuchBucket")
		}
		return gone.Load()
	}))
	gone.Store(true)
	if _, err := s.Stat(t.Context(), "intake/x"); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("Stat without a bucket: %v (%s); want unavailable", err, doc.CodeOf(err))
	} else {
		blobtest.WantInText(t, err, "is missing")
	}
	gone.Store(false)
	if _, err := s.Stat(t.Context(), "intake/x"); doc.CodeOf(err) != doc.NotFound {
		t.Errorf("Stat without an object: %v (%s); want not found", err, doc.CodeOf(err))
	}
}

// Servers differ in what they make of a write that must replace nothing.
func TestS3WritesOnce(t *testing.T) {
	t.Parallel()
	var refused atomic.Int32
	for name, habit := range map[string]func(w http.ResponseWriter, r *http.Request) bool{
		"never heard of it": nil, // fakeS3 replaces whatever is there
		"not implemented": func(w http.ResponseWriter, r *http.Request) bool {
			if r.Header.Get("If-None-Match") == "" {
				return false
			}
			blobtest.WriteS3Error(w, r, http.StatusNotImplemented, "NotImplemented")
			return true
		},
		"two at once": func(w http.ResponseWriter, r *http.Request) bool {
			if r.Method != http.MethodPut || refused.Add(1) > 2 {
				return false
			}
			blobtest.WriteS3Error(w, r, http.StatusConflict, "ConditionalRequestConflict")
			return true
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := blobtest.OpenS3(t, blobtest.StartFakeS3(t, habit))
			const key = "models/invoice/1.documents.json"
			for range 2 {
				if err := s.Put(t.Context(), key, strings.NewReader("one"), 3); err != nil {
					t.Fatal(err)
				}
			}
			if err := s.Put(t.Context(), key, strings.NewReader("two"), 3); doc.CodeOf(err) != doc.Conflict {
				t.Errorf("Put of other bytes: %v; want conflict", err)
			}
			blobtest.WantRead(t, s, key, []byte("one"))
		})
	}
}

func TestS3ConnectionBreaksInMidObject(t *testing.T) {
	t.Parallel()
	s := blobtest.OpenS3(t, blobtest.StartFakeS3(t, func(w http.ResponseWriter, r *http.Request) bool {
		if r.Method != http.MethodGet {
			return false
		}
		w.Header().Set("Content-Length", "1000")
		w.Header().Set("Last-Modified", "Mon, 23 Nov 2026 08:00:00 GMT")
		_, _ = io.WriteString(w, "half")
		return true // the server closes a connection that is short of bytes
	}))
	_, err := s.Open(t.Context(), "intake/x")
	if doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("Open: %v (%s); want unavailable", err, doc.CodeOf(err))
	}
	blobtest.WantInText(t, err, "was lost during a transfer")
}

func TestS3ExpiredCertificate(t *testing.T) {
	t.Parallel()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	tmpl := &x509.Certificate{
		SerialNumber: big.NewInt(1), Subject: pkix.Name{CommonName: "recto test"}, NotBefore: time.Now().Add(-48 * time.Hour), NotAfter: time.Now().Add(-24 * time.Hour),
		IPAddresses: []net.IP{net.IPv4(127, 0, 0, 1)}, IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageDigitalSignature | x509.KeyUsageCertSign,
	}
	der, err := x509.CreateCertificate(rand.Reader, tmpl, tmpl, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	srv := httptest.NewUnstartedServer(blobtest.NewFakeS3(nil))
	srv.TLS = &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: key}}, MinVersion: tls.VersionTLS12}
	srv.StartTLS()
	t.Cleanup(srv.Close)
	ca := filepath.Join(t.TempDir(), "ca.pem")
	if err := os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600); err != nil {
		t.Fatal(err)
	}
	err = blob.Check(t.Context(), blobtest.OpenS3(t, blob.S3Config{Endpoint: srv.Listener.Addr().String(), Bucket: "bucket", Region: "eu", PathStyle: true,
		AccessKey: blobtest.MinioUser, SecretKey: blobtest.MinioSecret, CAFile: ca, Spool: t.TempDir()}))
	if doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("Check: %v; want unavailable", err)
	}
	blobtest.WantInText(t, err, "expired", "renew it")
}
