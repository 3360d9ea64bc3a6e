package api

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
)

func neverCurrent(context.Context) bool { return false }

func wantBehind(t *testing.T, what string, a answer, status int, isBehind bool) {
	t.Helper()
	if got := a.Header.Get(BehindHeader) == "true"; a.StatusCode != status || got != isBehind {
		t.Errorf("%s: status %d and behind %t, want %d and %t", what, a.StatusCode, got, status, isBehind)
	}
}

func TestCatchUp_PrecedesAuthentication(t *testing.T) {
	t.Parallel()
	w := start(t)
	for _, request := range [][2]string{{"GET", docs}, {"PUT", docs + "/a.pdf"}} {
		key, secret, err := w.srv.auth.CreateKey(t.Context(), "test", "erp-"+request[0], auth.Operator, time.Time{})
		if err != nil {
			t.Fatal(err)
		}
		w.node.member.set(func(ctx context.Context) bool { return w.srv.auth.DeleteKey(ctx, key.ID) == nil })
		wantBehind(t, request[0]+" with a key that another node has deleted", w.send(request[0], request[1], "", withKey(secret)), 401, false)
	}
}

func TestCatchUp_MarksOrRefuses(t *testing.T) {
	t.Parallel()
	demand := withHeader(RequireCurrentHeader, "true")
	lenient, strict := start(t), start(t, func(c *Config) { c.RequireCurrent = true })
	wantBehind(t, "a current node", strict.as(auth.Reader, "GET", docs, "", demand), 200, false)
	lenient.node.member.set(neverCurrent)
	strict.node.member.set(neverCurrent)

	wantBehind(t, "by default", lenient.as(auth.Reader, "GET", docs, ""), 200, true)
	wantBehind(t, "an unknown key", lenient.do("GET", docs, nil, withKey("rk_unknown")), 401, true)
	wantFailure(t, "the request's demand", lenient.as(auth.Reader, "GET", docs, "", demand), 503, doc.Unavailable, doc.DetailBehind)
	wantFailure(t, "the site's demand", strict.as(auth.Reader, "GET", docs, ""), 503, doc.Unavailable, doc.DetailBehind)
	wantBehind(t, "an upload", strict.as(auth.Operator, "PUT", docs+"/a.pdf", "x", demand), 202, true)
	wantBehind(t, "the cluster, for its repair", strict.as(auth.Admin, "GET", prefix+"/cluster", ""), 200, true)
	wantBehind(t, "the cluster, on demand", strict.as(auth.Admin, "GET", prefix+"/cluster", "", demand), 503, true)
	for _, path := range []string{"/healthz", "/readyz", prefix + "/openapi.json"} {
		wantBehind(t, path, strict.do("GET", path, nil, demand), 200, false)
	}
}

func TestCatchUp_PagesShowABanner(t *testing.T) {
	t.Parallel()
	w := start(t)
	session := withCookie(w.login())
	for _, isBehind := range []bool{false, true} {
		w.node.member.set(func(context.Context) bool { return !isBehind })
		a := w.send("GET", "/documents", "", session)
		if wantBehind(t, "page", a, 200, isBehind); strings.Contains(a.text, `class="behind-banner"`) != isBehind {
			t.Errorf("the banner is wrong on a node whose lag is %t", isBehind)
		}
	}
}

func TestCatchUp_UploadsDoNotWaitForAnElection(t *testing.T) {
	t.Parallel()
	w := start(t)
	w.node.member.set(func(ctx context.Context) bool { <-ctx.Done(); return false })
	wantBehind(t, "upload", w.as(auth.Operator, "PUT", docs+"/a.pdf", "x"), 202, true)
}

// No handler runs, and so none responds with 404, while the node cannot confirm whether the document exists.
func TestRoutesThatNameADocumentResolveItFirst(t *testing.T) {
	t.Parallel()
	w := start(t)
	id := doc.IDFromDigest([32]byte{1})
	w.srv.ports.ResolveDocument = func(_ context.Context, got doc.ID) error {
		if got != id {
			t.Errorf("resolved %q, want %q", got, id)
		}
		return doc.Errorf(doc.Unavailable, "not confirmed")
	}
	path := docs + "/" + string(id)
	for _, suffix := range []string{"", "/state", "/revisions", "/original", "/attachments/1", "/pages/1.jpg", "/pages/1/words"} {
		wantStatus(t, "GET "+suffix, w.as(auth.Admin, "GET", path+suffix, ""), 503)
	}
	wantStatus(t, "review", w.as(auth.Admin, "POST", path+"/review", `{"approve":true}`, withHeader("Content-Type", "application/json")), 503)
	wantStatus(t, "erasure", w.as(auth.Admin, "DELETE", path, ""), 503)
	wantStatus(t, "an upload whose name looks like an ID", w.as(auth.Admin, "PUT", path, "x"), 202)
}
