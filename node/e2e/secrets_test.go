package e2e_test

import (
	"bytes"
	"encoding/base64"
	"errors"
	"io"
	"io/fs"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// encodedForms are how a text may stand in a file: as it is, or within base64, wherever it begins.
func encodedForms(text string) [][]byte {
	out := [][]byte{[]byte(text)}
	for shift := range 3 {
		in := base64.StdEncoding.EncodeToString([]byte(strings.Repeat(" ", shift) + text))
		out = append(out, []byte(in[4:len(in)-4])) // its ends depend on what stands beside it
	}
	return out
}

func containsText(raw []byte, text string) bool {
	for _, f := range encodedForms(text) {
		if bytes.Contains(raw, f) {
			return true
		}
	}
	return false
}

// Secrets of other systems stand in no backup and in no file of the node, as which name a key
// has does.
func TestSite_KeepsSecretsOutOfBackups(t *testing.T) {
	t.Parallel()
	s := nodetest.Start(t, 1)
	m := s.Members[0]
	const name = "copier-on-the-second-floor"
	if _, _, err := m.CreateKey(t.Context(), name, "station", time.Time{}); err != nil {
		t.Fatal(err)
	}
	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusTeapot) }))
	defer other.Close()

	secrets := map[string]string{"Postgres": "opensesame-of-the-database", "a bucket": "opensesame-of-the-bucket"}
	_, err := m.SetPostgres(t.Context(), doc.PostgresSetting{DSN: "host=" + t.TempDir() + " user=recto dbname=site password=" + secrets["Postgres"], Anyway: true})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := m.SetBucket(t.Context(), "scans", doc.BucketSetting{URL: other.URL + "/inbox/", Key: "recto", Secret: secrets["a bucket"], Anyway: true}); err != nil {
		t.Fatal(err)
	}
	hook, err := m.AddWebhook(t.Context(), doc.WebhookSetting{Name: "erp", URL: other.URL, Private: []string{"127.0.0.1"}})
	if err != nil || hook.Secret == "" {
		t.Fatalf("%+v, %v", hook, err)
	}
	secrets["a webhook"] = strings.TrimPrefix(hook.Secret, "whsec_")
	cloud, err := m.LLMStatus(t.Context())
	if err == nil {
		cloud.Settings.Providers = []doc.Provider{{Name: "cloud", Kind: doc.ProviderOpenAI, URL: other.URL + "/v1", Model: "m", Prices: &doc.Prices{}}}
		secrets["a proxy"] = "opensesame-of-the-proxy"
		cloud.Settings.Proxy = "http://recto:" + secrets["a proxy"] + "@" + other.Listener.Addr().String()
		_, err = m.SetLLMSettings(t.Context(), cloud.Settings)
	}
	secrets["a model"] = "opensesame-of-the-model"
	if err := errors.Join(err, m.SetLLMKey(t.Context(), "cloud", secrets["a model"])); err != nil {
		t.Fatal(err)
	}

	stream, err := m.Backup(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer stream.Close()
	backup, err := io.ReadAll(stream)
	if err != nil {
		t.Fatal(err)
	}
	if !containsText(backup, name) {
		t.Errorf("a backup of %d bytes does not show the name of a key: this proves nothing", len(backup))
	}
	for whose, secret := range secrets {
		if containsText(backup, secret) {
			t.Errorf("the backup holds the secret of %s", whose)
		}
	}
	err = filepath.WalkDir(m.Data, func(path string, d fs.DirEntry, err error) error {
		if errors.Is(err, fs.ErrNotExist) || err == nil && !d.Type().IsRegular() { // it runs
			return nil
		}
		raw, err := os.ReadFile(path)
		for whose, secret := range secrets {
			if err == nil && containsText(raw, secret) {
				t.Errorf("%s holds the secret of %s", path, whose)
			}
		}
		return nil
	})
	if err != nil {
		t.Error(err)
	}
}
