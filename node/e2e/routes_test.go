package e2e_test

import (
	"bytes"
	"cmp"
	"context"
	"encoding/csv"
	"io"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/api/openapi/openapitest"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// published is the table of all routes: who may call them, and which line they leave in the audit log.
// RECTO_PROMISE=add writes it anew, for somebody to read the difference.
const published = "../../docs/routes.csv"

// silent says why a route leaves no line. One that is not named here has to leave one.
var silent = []struct{ method, path, why string }{
	{"", `^/(static|assets)/`, "style and scripts"},
	{"", `^/(healthz|readyz|metrics)$|/openapi\.json$`, "figures for machines"},
	{"GET", `^/(setup|login|welcome|account|try$)`, "a form to fill in"},
	{"GET", `^/api/v1/(me$|me/passkeys|login/passkey)`, "says who asks, or begins to"},
	{"GET", `^/api/v1/changes$`, "a list without values: reading a document leaves a line"},
	{"GET", `^/$`, "a list: opening a document leaves a line"},
	{"GET", `^/api/v1/documents/:id/state$`, "how far a delivery is"},
	{"GET", `^/api/v1/(events|overview|dashboard|status|connections|health)$|^/status$`, "how the work goes"},
	{"GET", `reports(\.csv)?$`, "figures about many documents"},
	{"GET", `^/datev$`, "figures; the file leaves a line"},
	{"", `^/exports|^/api/v1/export/(batches|datev/omissions)|/:id/exports$`, "a list; creating or downloading a batch leaves a line"},
	{"GET", `^/export-templates|^/api/v1/export/(templates|sources)`, "export templates; each previewed document is logged as viewed"},
	{"POST", `^/(export-templates|api/v1/export/templates)/preview$`, "changes nothing; each previewed document is logged as viewed"},
	{"GET", `^/download$|^/api/v1/export/omissions$`, "a list; each previewed document and the download are logged"},
	{"GET", `^/scan`, "pages that are not delivered yet"},
	{"GET", `^/station`, "what a copier delivered today, by name"},
	{"GET", `^/api/v1/lists$`, "names and columns; reading entries leaves a line"},
	{"GET", `^/api/v1/queue$`, "how much waits"},
	{"GET", `^/types/:type$`, "each document in the grid is logged as viewed"},
	{"GET", `types|/new-type$`, "how documents are read"},
	{"GET", `suppliers|/api/v1/companies$`, "master data"},
	{"GET", `^/(people|keys)|^/api/v1/(users|api-keys(/policy)?|second-factor|security-policy)$`, "who has which rights"},
	{"GET", `^(/api/v1)?/retention`, "periods, holds and what is left of erased documents"},
	{"POST", `^/api/v1/retention/preview$`, "a preview that changes nothing"},
	{"GET", `audit/check$`, "checks the log"},
	{"GET", `^/manual/`, "the manual"},
	{"GET", `^/settings|^/api/v1/(ocr/languages|deadlines)$`, "settings, without secrets"},
	{"GET", `^/cluster|^/api/v1/cluster`, "nodes"},
	{"GET", `^/cloud|^/api/v1/llm|^/api/v1/egress(/check)?$`, "settings, figures and what left: its content leaves a line"},
	{"GET", `^/destinations|^/api/v1/(buckets|postgres|webhooks?|hooks|stations?|scanner|smb|mailbox|syslog|traces|alerts|ldap|oidc|backups|folders|filing)`, "settings of connections, without secrets"},
	{"POST", `^/(upload|scan)|^/api/v1/documents$`, "the document itself says who delivered it, and when"},
	{"PUT", `^/api/v1/documents/:id$`, "the document itself says who delivered it, and when"},
	{"", `/claims?$|^/review$`, "keeps a document from others for minutes; what is decided leaves a line"},
	{"GET", `^/api/v1/documents/:id/erasure$`, "asks first and changes nothing"},
	{"POST", `^/many/`, "asks first and changes nothing"},
}

// quiet are actions that leave no line, as the API has them.
var quiet = []string{"", "review.claim", "review.free", "document.submit", "document.ask"}

func logged(r api.Route) string {
	if !slices.Contains(quiet, r.Action) {
		return r.Action
	}
	if r.Sees != "" {
		return r.Sees
	}
	for _, s := range silent {
		if (s.method == "" || s.method == r.Method) && regexp.MustCompile(s.path).MatchString(r.Path) {
			return "none: " + s.why
		}
	}
	return ""
}

// scopeColumn names what a caller's access scope must include.
func scopeColumn(r api.Route) string {
	return cmp.Or(map[string]string{api.ScopeAny: "any", api.ScopeAll: "unlimited", api.ScopePathType: "the type in the path"}[r.Of], r.Of)
}

func may(role auth.Role, r api.Route) bool {
	return auth.Principal{Kind: auth.ByKey, Role: role}.May(r.Perm)
}

// TestRoutes checks the whole table on a running node: what is published is what holds, and who may see some documents
// gets nothing of others from any route.
func TestRoutes(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	s := nodetest.Start(t, 1)
	m := s.Members[0]
	openapitest.ValidateResponses(t, m.Node())
	routes := m.Routes()
	t.Run("settings need a scope", func(t *testing.T) { settingsNeedScope(t, routes) })
	t.Run("published", func(t *testing.T) { isPublished(t, routes) })
	access, err := node.LocalAccess(m.Data)
	if err != nil {
		t.Fatal(err)
	}
	w := &rights{t: t, url: access.URL, http: &http.Client{Timeout: deadline.Request, CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}}
	t.Run("openapi", func(t *testing.T) { checkOpenAPI(t, w.http, w.url, routes) })
	copier, err := m.NewKey(t.Context(), client.KeyRequest{Name: "copier", Role: "station"})
	if err != nil {
		t.Fatal(err)
	}
	hidden := w.deliver(access.Key, "hidden-canary.xml", "HIDDEN-77-CANARY")
	seen := w.deliver(copier.Secret, "seen.xml", "SEEN-1")
	s.Until("both are read", func(ctx context.Context) bool {
		for _, id := range []doc.ID{hidden, seen} {
			if r, err := m.Get(ctx, id); err != nil || !r.State.Settled() {
				return false
			}
		}
		return true
	})
	before, err := m.Get(t.Context(), hidden)
	if err != nil {
		t.Fatal(err)
	}
	for _, role := range auth.Roles {
		all, err := m.NewKey(t.Context(), client.KeyRequest{Name: "all " + string(role), Role: string(role)})
		if err != nil {
			t.Fatal(err)
		}
		w.roles(role, all.Secret, routes, string(seen))
		if role == auth.Admin {
			continue // sees everything
		}
		some, err := m.NewKey(t.Context(), client.KeyRequest{Name: "some " + string(role), Role: string(role), Sees: accessscope.Scope{Types: []string{"contract"}, Sources: []string{"key:" + copier.Key.ID}}})
		if err != nil {
			t.Fatal(err)
		}
		w.limited(role, some.Secret, routes, hidden, seen)
	}
	if after, err := m.Get(t.Context(), hidden); err != nil || after.Revision != before.Revision {
		t.Errorf("somebody who cannot see a document changed it: revision %d, %d before (%v)", after.Revision, before.Revision, err)
	}
}

func isPublished(t *testing.T, routes []api.Route) {
	t.Helper()
	head := []string{"method", "path", "permission"}
	for _, role := range auth.Roles {
		head = append(head, string(role))
	}
	rows := [][]string{append(head, "audit log", "access scope")}
	for _, r := range routes {
		row := []string{r.Method, r.Path, string(r.Perm)}
		for _, role := range auth.Roles {
			row = append(row, map[bool]string{true: "yes", false: "no"}[may(role, r)])
		}
		line := logged(r)
		if line == "" {
			t.Errorf("%s %s leaves no line in the audit log, and nothing says why", r.Method, r.Path)
		}
		rows = append(rows, append(row, line, scopeColumn(r)))
	}
	slices.SortFunc(rows[1:], func(a, b []string) int { return strings.Compare(a[1]+" "+a[0], b[1]+" "+b[0]) })
	var now bytes.Buffer
	if err := csv.NewWriter(&now).WriteAll(rows); err != nil {
		t.Fatal(err)
	}
	if os.Getenv("RECTO_PROMISE") == "add" {
		if err := os.WriteFile(published, now.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	file, err := os.ReadFile(published)
	if err != nil {
		t.Fatal(err)
	}
	there := strings.Split(string(file), "\n")
	for line := range strings.SplitSeq(now.String(), "\n") {
		if !slices.Contains(there, line) {
			t.Errorf("%s does not say: %s", published, line)
		}
	}
	if len(there) != len(rows)+1 {
		t.Errorf("%s has %d lines for %d routes", published, len(there), len(rows))
	}
}

// rights asks a node as several people.
type rights struct {
	t    *testing.T
	url  string
	http *http.Client
}

func (w *rights) deliver(key, name, number string) doc.ID {
	w.t.Helper()
	c, err := client.New(w.url, key, client.TLS{})
	if err != nil {
		w.t.Fatal(err)
	}
	defer c.Close()
	body := nodetest.Invoice(number)
	r, err := c.Submit(w.t.Context(), name, bytes.NewReader(body), int64(len(body)), client.SubmitOptions{})
	if err != nil {
		w.t.Fatal(err)
	}
	return r.ID
}

// each does something with all routes, many at a time: refusals are written down, and what is written together costs one
// turn of the disk.
func each(routes []api.Route, do func(api.Route)) {
	var all sync.WaitGroup
	slots := make(chan struct{}, 24)
	for _, r := range routes {
		slots <- struct{}{}
		all.Go(func() {
			defer func() { <-slots }()
			do(r)
		})
	}
	all.Wait()
}

// ask sends a request and gives status and what came of the answer within a second: some never end.
func (w *rights) ask(key string, r api.Route, id, query string) (int, string) {
	w.t.Helper()
	path := strings.NewReplacer(":id", id, ":n.jpg", "1.jpg", ":n", "1", ":type", "invoice", ":supplier", "none", ":name", "none", ":key", "none", ":user", "nobody", ":member", "none", ":model", "shipped", ":sheet", "none", ":batch", "1", "*", "x").Replace(r.Path)
	ctx, cancel := context.WithCancel(w.t.Context())
	defer cancel()
	var body io.Reader
	if r.Method != http.MethodGet {
		body = strings.NewReader("{}")
	}
	req, err := http.NewRequestWithContext(ctx, r.Method, w.url+path+query, body)
	if err != nil {
		w.t.Error(err)
		return 0, ""
	}
	req.Header.Set("Authorization", "Bearer "+key)
	if r.Page && body != nil {
		req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		req.Body = io.NopCloser(strings.NewReader("id=" + id))
		req.ContentLength = int64(len("id=" + id))
	} else if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	res, err := w.http.Do(req)
	if err != nil {
		w.t.Errorf("%s %s: %v", r.Method, path, err)
		return 0, ""
	}
	defer res.Body.Close()
	if strings.HasSuffix(r.Path, "/events") {
		defer time.AfterFunc(time.Second/2, cancel).Stop()
	}
	text, err := io.ReadAll(res.Body)
	if err != nil && ctx.Err() == nil {
		w.t.Errorf("%s %s: %v", r.Method, path, err)
	}
	return res.StatusCode, string(text)
}

// roles checks that a role may do what is published: what it may not is refused, whatever the route does.
func (w *rights) roles(role auth.Role, key string, routes []api.Route, id string) {
	w.t.Helper()
	each(routes, func(r api.Route) {
		allowed := may(role, r)
		if allowed && (r.Method != http.MethodGet || strings.HasPrefix(r.Path, "/login")) {
			return // it would be done
		}
		if got, _ := w.ask(key, r, id, ""); (got == http.StatusForbidden) == allowed || got == http.StatusUnauthorized {
			w.t.Errorf("%s %s as %s: %d, but the table says %v", r.Method, r.Path, role, got, allowed)
		}
	})
}

// limited checks that nothing is heard of a document that somebody may not see, and nothing done to it.
func (w *rights) limited(role auth.Role, key string, routes []api.Route, hidden, seen doc.ID) {
	w.t.Helper()
	each(routes, func(r api.Route) {
		about := strings.Contains(r.Path, ":id")
		if r.Of != api.ScopeAny { // paths name the type invoice, and the key is limited to contracts
			if status, _ := w.ask(key, r, string(seen), ""); status != http.StatusForbidden {
				w.t.Errorf("%s %s as a limited %s: %d, want 403", r.Method, r.Path, role, status)
			}
			return
		}
		if !may(role, r) || r.Perm == auth.Public || r.Method != http.MethodGet && !about && !strings.HasPrefix(r.Path, "/many/") || r.Action == "document.submit" {
			return
		}
		queries := []string{""}
		if !about {
			queries = append(queries, "?q=canary")
		}
		for _, query := range queries {
			status, text := w.ask(key, r, string(hidden), query)
			named := r.Method == http.MethodGet && !about && !strings.HasPrefix(r.Path, "/audit") && strings.Contains(text, string(hidden)) // the log has what they asked for themselves
			if named || strings.Contains(text, "CANARY") || strings.Contains(text, "hidden-canary") {
				w.t.Errorf("%s %s%s as a limited %s tells of a document that they may not see", r.Method, r.Path, query, role)
			}
			// Whoever names a document by its ID has had its bytes, and may hear how its delivery stands.
			if about && r.Method == http.MethodGet && status != http.StatusNotFound && !strings.HasSuffix(r.Path, "/state") {
				w.t.Errorf("%s %s as a limited %s: %d, want 404", r.Method, r.Path, role, status)
			}
			if about && r.Method != http.MethodGet && status < 400 {
				w.t.Errorf("%s %s as a limited %s: %d", r.Method, r.Path, role, status)
			}
		}
	})
	if !may(role, api.Route{Perm: auth.Read}) {
		return
	}
	get := api.Route{Method: http.MethodGet, Path: "/api/v1/documents/:id"}
	if status, text := w.ask(key, get, string(seen), ""); status != http.StatusOK || !strings.Contains(text, "SEEN-1") {
		w.t.Errorf("a limited %s does not see what came from the copier: %d", role, status)
	}
	get.Path = "/api/v1/overview"
	if _, text := w.ask(key, get, "", ""); !strings.Contains(text, `"total":1`) {
		w.t.Errorf("the figures of a limited %s: %s", role, text)
	}
	get.Path = "/api/v1/documents"
	if _, text := w.ask(key, get, "", ""); !strings.Contains(text, `"matched":1`) {
		w.t.Errorf("the list of a limited %s: %s", role, text)
	}
}
