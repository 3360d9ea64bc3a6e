package all_test

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// An admin connects a database, tries it, compares and ends it, in the browser and by
// calls. No answer tells the password.
func TestPostgres_RoutesAndPage(t *testing.T) {
	srv := newPostgres(t)
	s := nodetest.Start(t, 1)
	a, err := node.LocalAccess(s.Members[0].Data)
	if err != nil {
		t.Fatal(err)
	}
	c := &http.Client{Timeout: nodetest.Patience}
	send := func(method, path, media, body string, status int, holds string) {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), method, a.URL+path, strings.NewReader(body))
		if err != nil {
			t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+a.Key)
		if media != "" {
			req.Header.Set("Content-Type", media)
		}
		resp, err := c.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer resp.Body.Close()
		text, err := io.ReadAll(resp.Body)
		if err != nil || resp.StatusCode != status || !strings.Contains(string(text), holds) || strings.Contains(string(text), "geheim") {
			t.Errorf("%s %s %s: %d, %v, want %d with %q:\n%s", method, path, body, resp.StatusCode, err, status, holds, text)
		}
	}
	const base, page = "/api/v1/postgres", "/destinations/postgres"
	call := func(method, path, body string, status int, holds string) {
		t.Helper()
		media := ""
		if body != "" {
			media = "application/json"
		}
		send(method, base+path, media, body, status, holds)
	}
	form := func(path string, v url.Values, status int, holds string) {
		t.Helper()
		send("POST", page+path, "application/x-www-form-urlencoded", v.Encode(), status, holds)
	}
	dsn := srv.DSN(srv.CreateDatabase(t)) + " password=geheim"
	away := "host=" + srv.Dir + "/none user=u dbname=d password=geheim"

	call("GET", "", "", 200, `"on":false`)
	call("GET", "/sql", "", 200, "CREATE SCHEMA")
	call("PUT", "", `{}`, 400, "specify a database")
	call("PUT", "", `{"dsn": "`+away+`"}`, 503, "cannot be reached")
	call("POST", "/reconcile", "", 400, "no database is configured")
	call("GET", "/reconcile", "", 404, "no reconciliation has run")
	send("GET", page, "", "", 200, "Connect a database")
	form("", url.Values{"dsn": {"nonsense"}}, 400, "use the form postgres://")
	form("", url.Values{"dsn": {away}}, 503, `name="anyway"`)
	form("", url.Values{"dsn": {dsn}}, 200, "postgres@"+srv.Dir)
	s.Until("the copy is up to date", func(ctx context.Context) bool {
		p, err := s.Members[0].Postgres(ctx)
		return err == nil && p.On && p.Behind == 0 && p.State == doc.CopyWorks
	})
	form("/test", nil, 200, "can be used")
	form("/reconcile", url.Values{"check": {"true"}}, 200, "Compare with Recto")
	s.Until("it was compared", func(ctx context.Context) bool {
		p, err := s.Members[0].Postgres(ctx)
		return err == nil && p.Reconciled != nil && p.Reconciled.IsInSync()
	})
	send("GET", page, "", "", 200, "no differences")
	call("GET", "/reconcile", "", 200, `"different":0`)
	call("POST", "/test", "", 200, srv.Dir)
	form("/off", nil, 200, "Connect a database")
	call("DELETE", "", "", 204, "")
}
