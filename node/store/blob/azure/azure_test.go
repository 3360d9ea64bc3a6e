package azure_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/connect/bucket/buckettest"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/store/blob"
	"github.com/recto-edge/recto/node/store/blob/azure"
	"github.com/recto-edge/recto/node/store/blob/blobtest"
)

func open(t *testing.T, cfg azure.Config) *azure.Store {
	t.Helper()
	cfg.Spool = t.TempDir()
	s, err := azure.New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// TestAzure runs the suite of all stores against an emulator, and says what is wrong with a setting.
func TestAzure(t *testing.T) {
	t.Parallel()
	srv := buckettest.NewAzurite(t)
	set := srv.CreateBucket("papers", "")
	t.Run("conformance", func(t *testing.T) { // its parallel tests end before the server does
		blobtest.Run(t, func(t *testing.T) blob.Store {
			return open(t, azure.Config{URL: set.URL + strings.ToLower(strings.ReplaceAll(t.Name(), "/", "-")), Key: set.Secret})
		})
	})
	other := strings.Replace(set.URL, "papers", "others", 1)
	made := open(t, azure.Config{URL: other, Key: set.Secret})
	err := made.Prepare(t.Context())
	if doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("without a container: %v", err)
	}
	blobtest.WantInText(t, err, "others", "blob.azure.create")
	made = open(t, azure.Config{URL: other, Key: set.Secret, Create: true})
	for range 2 {
		if err := made.Prepare(t.Context()); err != nil {
			t.Error(err)
		}
	}
	err = open(t, azure.Config{URL: set.URL, Key: "d3Jvbmc="}).Prepare(t.Context())
	if doc.CodeOf(err) != doc.Unavailable || strings.Contains(err.Error(), "d3Jvbmc=") {
		t.Errorf("with a wrong key: %v", err)
	}
	blobtest.WantInText(t, err, "blob.azure.key")
	srv.Kill()
	if err := blob.Check(t.Context(), made); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("without a server: %v", err)
	} else {
		blobtest.WantInText(t, err, "is unreachable")
	}
}

// TestDelete_OfVersions: where a container keeps earlier versions, who erases a document learns what is left to do, also after a
// restart and when it is tried again.
func TestDelete_OfVersions(t *testing.T) {
	t.Parallel()
	const key = "models/invoice/1.documents.json"
	there := true
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case r.Method == http.MethodGet && strings.Contains(r.URL.Query().Get("include"), "versions"):
			fmt.Fprintf(w, `<?xml version="1.0" encoding="utf-8"?><EnumerationResults><Blobs><Blob><Name>%s</Name><VersionId>2026-12-21T10:00:00.0000000Z</VersionId><Properties/></Blob></Blobs><NextMarker/></EnumerationResults>`, key)
		case r.Method == http.MethodDelete && there:
			there = false
			w.WriteHeader(http.StatusAccepted)
		default:
			w.Header().Set("X-Ms-Error-Code", "BlobNotFound")
			w.WriteHeader(http.StatusNotFound)
		}
	}))
	defer srv.Close()
	s := open(t, azure.Config{URL: srv.URL + "/account/papers", Key: "d3Jvbmc="})
	for range 2 {
		err := s.Delete(t.Context(), key)
		if doc.CodeOf(err) != doc.Forbidden {
			t.Errorf("got %v", err)
		}
		blobtest.WantInText(t, err, "earlier versions", key)
	}
}

// Accounts with a hierarchical namespace list folders as empty blobs. The emulator has no such accounts.
func TestList_OmitsDataLakeFolders(t *testing.T) {
	t.Parallel()
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		var metadata string
		if strings.Contains(r.URL.Query().Get("include"), "metadata") {
			metadata = "<Metadata><hdi_isfolder>true</hdi_isfolder></Metadata>"
		}
		_, _ = fmt.Fprintf(w, `<?xml version="1.0" encoding="utf-8"?><EnumerationResults><Blobs>
<Blob><Name>audit</Name><Properties><Content-Length>0</Content-Length></Properties>%s</Blob>
<Blob><Name>audit/2026-12-21</Name><Properties><ResourceType>directory</ResourceType></Properties></Blob>
<Blob><Name>audit/2026-12-21/1.jsonl</Name><Properties><Content-Length>9</Content-Length><ResourceType>file</ResourceType></Properties></Blob>
</Blobs><NextMarker/></EnumerationResults>`, metadata)
	}))
	defer srv.Close()
	var keys []string
	err := open(t, azure.Config{URL: srv.URL + "/account/papers", Key: "d3Jvbmc="}).List(t.Context(), "", "", func(i blob.Info) error {
		keys = append(keys, i.Key)
		return nil
	})
	if err != nil || len(keys) != 1 || keys[0] != "audit/2026-12-21/1.jsonl" {
		t.Errorf("listed %q: %v", keys, err)
	}
}
