package e2e_test

import (
	"bytes"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/config"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// Languages that are saved on one node apply to all without a restart, to reprocessed scans, and after a restore.
func TestOCRLanguages(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const path = "/api/v1/ocr/languages"
	site := nodetest.New(t, func(c *config.Config) { c.Reading.Languages = []string{"de"} })
	first, second := site.Add(), site.Add()
	site.Settle()
	s, other := atMember(t, site, first), atMember(t, site, second)
	admin := s.key("admin", "")
	expect := func(at *controlledSite, a *actor, want string) {
		t.Helper()
		at.await("the languages are "+want, func() bool { _, got := at.send(a, "GET", path, ""); return strings.TrimSpace(got) == want })
	}
	expect(s, admin, `{"languages":["de"],"shared":false}`)
	scan, err := os.ReadFile("../extract/read/ocr/testdata/scripts/th-receipt.jpg")
	s.check(err)
	unread := s.upload("thai.jpg", scan)

	for _, body := range []string{`{"languages":["xx"]}`, `{}`} {
		if status, _ := s.send(admin, "PUT", path, body); status != http.StatusBadRequest {
			t.Errorf("%s gets status %d", body, status)
		}
	}
	s.must(admin, "POST", "/settings/languages", "language=th&language=en")
	const saved = `{"languages":["en","th"],"shared":true}`
	expect(other, admin, saved)
	s.await("the page shows the languages of both nodes", func() bool {
		return strings.Count(s.must(admin, "GET", "/settings/languages", ""), "English, Thai") == 2
	})
	s.must(admin, "POST", documentPath(unread.ID)+"/retry", "{}")
	var again doc.Record
	s.await("the scan is reprocessed", func() bool { again = s.processed(unread.ID); return again.Revision > unread.Revision })
	if strings.Join(again.Result.Warnings, " ") == strings.Join(unread.Result.Warnings, " ") { // with or without Tesseract
		t.Errorf("the scan was not read again: it still has the warnings %q", again.Result.Warnings)
	}
	if log := s.must(admin, "GET", "/api/v1/audit/entries?action=ocr.languages", ""); !strings.Contains(log, "languages=en,th") {
		t.Errorf("the audit log has %s", log)
	}

	stream, err := first.Backup(t.Context())
	s.check(err)
	backup, err := io.ReadAll(stream)
	s.check(err)
	s.check(stream.Close())
	s.must(admin, "DELETE", path, "")
	expect(other, admin, `{"languages":["de"],"shared":false}`)
	empty := nodetest.Start(t, 1)
	restored := atMember(t, empty, empty.Members[0])
	_, err = restored.admin.Restore(t.Context(), bytes.NewReader(backup), int64(len(backup)))
	s.check(err)
	expect(restored, restored.key("reader", ""), saved)
}
