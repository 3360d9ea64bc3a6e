package api

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

// A device puts a file with the user name and password of its station, and can do nothing else with them.
func TestDevicesPutFiles(t *testing.T) {
	t.Parallel()
	w := start(t)
	key, _, err := w.auth.CreateKey(t.Context(), "test", "copier", auth.Station, time.Time{})
	if err != nil {
		t.Fatal(err)
	}
	login, password, err := w.auth.IssueStationLogin(t.Context(), key.ID, nil)
	if err != nil {
		t.Fatal(err)
	}
	as := func(name, password string) edit { return func(r *http.Request) { r.SetBasicAuth(name, password) } }
	a := w.do("PUT", docs+"/scan.pdf", strings.NewReader("one"), as(login, password))
	wantStatus(t, "put", a, 202)
	if got := decode[doc.Receipt](t, a); got.Name != "scan.pdf" {
		t.Errorf("receipt %+v", got)
	}
	wantStatus(t, "put with a whole key", w.do("PUT", docs+"/b.pdf", strings.NewReader("two"), as("anybody", w.keys[auth.Station])), 202)
	a = w.do("PUT", docs+"/c.pdf", strings.NewReader("three"), as(login, "wrong"))
	wantFailure(t, "wrong password", a, 401, doc.Unauthorized, "")
	if !strings.Contains(a.Header.Get("WWW-Authenticate"), "Basic") {
		t.Errorf("a device is asked for %q", a.Header.Get("WWW-Authenticate"))
	}
	wantFailure(t, "a form, as browsers send it", w.do("POST", docs, strings.NewReader("x"), as("x", w.keys[auth.Admin])), 401, doc.Unauthorized, "")
	wantFailure(t, "reading", w.do("GET", docs, nil, as("x", w.keys[auth.Admin])), 401, doc.Unauthorized, "")
}
