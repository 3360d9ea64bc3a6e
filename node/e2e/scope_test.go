package e2e_test

import (
	"archive/zip"
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"html"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/e2e/nodetest"
)

// settingsNeedScope checks that the only changes open to every scope concern documents or the caller's own account.
func settingsNeedScope(t *testing.T, routes []api.Route) {
	t.Helper()
	for _, r := range routes {
		kind, _, _ := strings.Cut(r.Action, ".")
		own := r.Perm == auth.Public || r.Perm == auth.Account || r.Action == "bucket.event" || r.Action == "session.close"
		own = own || r.Action == "export.create"                                    // the scope depends on the type of the batch: see testBatches
		own = own || r.Action == "type.free_area" || r.Action == "type.unfree_area" // likewise of the document: see TestFreeArea
		if r.Of == api.ScopeAny && !own && !slices.Contains([]string{"", "document", "review"}, kind) {
			t.Errorf("%s %s (%s) changes a setting and is open to every scope", r.Method, r.Path, r.Action)
		}
	}
}

// scopedSite is a node with an admin's key.
type scopedSite struct {
	*rights
	site   *nodetest.Site
	member *nodetest.Member
	admin  string
}

func (s scopedSite) key(role string, types ...string) string {
	s.t.Helper()
	k, err := s.member.NewKey(s.t.Context(), client.KeyRequest{Name: role + " " + strings.Join(types, " "), Role: role, Sees: accessscope.Scope{Types: types}})
	if err != nil {
		s.t.Fatal(err)
	}
	return k.Secret
}

// settled waits until a document and its parts are processed, and returns the document.
func (s scopedSite) settled(id doc.ID) (r doc.Record) {
	s.t.Helper()
	s.site.Until("the document is processed", func(ctx context.Context) bool {
		var err error
		r, err = s.member.Get(ctx, id)
		return err == nil && r.State.Settled()
	})
	for _, part := range r.Children {
		s.settled(part)
	}
	return r
}

func (s scopedSite) submit(name string, content []byte) doc.Record {
	s.t.Helper()
	receipt, err := s.member.Submit(s.t.Context(), name, bytes.NewReader(content), int64(len(content)), client.SubmitOptions{})
	if err != nil {
		s.t.Fatal(err)
	}
	return s.settled(receipt.ID)
}

// lacks fails if one of the pages shows text to the holder of key.
func (s scopedSite) lacks(key, text string, paths ...string) {
	s.t.Helper()
	for _, path := range paths {
		if body := s.send(key, "GET", path, "", http.StatusOK); strings.Contains(body, text) {
			s.t.Errorf("%s shows %q", path, text)
		}
	}
}

func documentPath(id doc.ID) string { return "/api/v1/documents/" + string(id) }

func TestAccessScopes(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	site := nodetest.Start(t, 1)
	access, err := node.LocalAccess(site.Members[0].Data)
	if err != nil {
		t.Fatal(err)
	}
	with := func(t *testing.T) scopedSite {
		return scopedSite{&rights{t: t, url: access.URL, http: &http.Client{Timeout: patience}}, site, site.Members[0], access.Key}
	}
	batch := with(t).submit("payroll.pdf", batchPDF(shopInvoice("RE-1", "119.00"), printed(t, "contract"), typed("Agreement", "between two parties")))
	if len(batch.Children) != 2 {
		t.Fatalf("the batch has the parts %v, want an invoice and a contract", batch.Children)
	}
	t.Run("containers", func(t *testing.T) { with(t).testContainers(batch) })
	t.Run("names of parts", func(t *testing.T) { with(t).testPartNames(batch) })
	t.Run("page of a type", func(t *testing.T) { with(t).testTypePage(batch.Children[0], batch.Children[1]) })
	t.Run("settings", func(t *testing.T) { with(t).testSettings() })
	t.Run("batches", func(t *testing.T) { with(t).testBatches() })
	t.Run("links", func(t *testing.T) { with(t).testLinks() })
	t.Run("prefetch", func(t *testing.T) { with(t).testPrefetch(batch.Children[0]) })
	t.Run("protected parts", func(t *testing.T) { with(t).testProtectedParts(batch) })
}

const joinPages = `{"documents":[{"pages":[1,3],"confidence":1}]}`

func (s scopedSite) testContainers(batch doc.Record) {
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	f, err := z.Create("inside.xml")
	if err == nil {
		_, err = f.Write(nodetest.Invoice("ZIP-1"))
	}
	if err != nil || z.Close() != nil {
		s.t.Fatal("cannot write the archive", err)
	}
	mail := "From: a@example.org\r\nTo: b@example.org\r\nSubject: invoice\r\nMIME-Version: 1.0\r\nContent-Type: multipart/mixed; boundary=b\r\n\r\n--b\r\n" +
		"Content-Type: application/xml\r\nContent-Disposition: attachment; filename=attached.xml\r\nContent-Transfer-Encoding: base64\r\n\r\n" +
		base64.StdEncoding.EncodeToString(nodetest.Invoice("MAIL-1")) + "\r\n--b--\r\n"
	s.submit("earlier.xml", nodetest.Invoice("MAIL-1")) // so the attachment's parent is not the e-mail
	some, all := s.key("reviewer", "generic", "contract"), s.key("reviewer", "generic", "contract", "invoice")
	for _, c := range []doc.Record{batch, s.submit("archive.zip", archive.Bytes()), s.submit("message.eml", []byte(mail))} {
		for _, path := range []string{"", "/original", "/revisions", "/pages/1.jpg", "/pages/1/words"} {
			s.send(some, "GET", documentPath(c.ID)+path, "", http.StatusNotFound)
		}
		s.send(some, "POST", documentPath(c.ID)+"/split", joinPages, http.StatusNotFound)
		s.send(some, "POST", documentPath(c.ID)+"/retry", `{"type":"contract"}`, http.StatusNotFound)
		s.lacks(some, string(c.ID), "/api/v1/documents", "/api/v1/documents?q=papier", "/api/v1/documents?order=vendor", "/api/v1/export", "/review/"+string(batch.Children[1]))
		s.send(all, "GET", documentPath(c.ID)+"/original", "", http.StatusOK)
		if !strings.Contains(s.send(all, "GET", "/api/v1/documents", "", http.StatusOK), string(c.ID)) {
			s.t.Errorf("%s is not listed for a user who sees all of its parts", c.Name)
		}
	}
}

func (s scopedSite) testPartNames(batch doc.Record) {
	key, part := s.key("reviewer", "contract"), documentPath(batch.Children[1])
	s.lacks(key, "payroll", part, part+"/revisions", "/api/v1/documents", "/api/v1/documents?order=vendor", "/api/v1/export", "/documents/"+string(batch.Children[1]), "/review", "/")
	s.lacks(key, string(batch.Children[1]), "/api/v1/documents?q=payroll", "/api/v1/export?q=payroll")
	if body := s.send(key, "POST", part+"/tags", `{"add":["checked"]}`, http.StatusOK); !strings.Contains(body, `"batch, page 3.pdf"`) {
		s.t.Errorf("the response has no masked name: %.300s", body)
	}
	if name := s.settled(batch.Children[1]).Name; name != "payroll, page 3.pdf" {
		s.t.Errorf("a change by a limited user stored the name %q", name)
	}
}

func (s scopedSite) testTypePage(invoice, contract doc.ID) {
	key := s.key("reviewer", "contract", "receipt")
	s.lacks(key, string(invoice), "/types/invoice")
	s.lacks(key, "payroll", "/types/contract")
	s.lacks(key, `id="history"`, "/types/invoice?tab=fields")
	s.lacks(key, "/types/invoice/targets", "/types/invoice?tab=settings")
	if !strings.Contains(s.send(key, "GET", "/types/contract", "", http.StatusOK), string(contract)) {
		s.t.Error("the grid lacks a document in the user's scope")
	}
}

func (s scopedSite) testSettings() {
	const vendor = "name=Canary+GmbH&tax_id=&account=70001&expense="
	clerk := s.key("reviewer", "invoice")
	s.send(s.admin, "PUT", "/api/v1/suppliers/payments", `{"pays":true}`, http.StatusOK) // for the DATEV pages
	defer s.send(s.admin, "PUT", "/api/v1/suppliers/payments", `{"pays":false}`, http.StatusOK)
	s.send(clerk, "POST", "/datev", "consultant=1001&client=1&year=2026-01-01&expense=4900", http.StatusOK)
	s.send(clerk, "POST", "/datev/vendors", vendor, http.StatusOK)
	s.send(s.admin, "PUT", "/api/v1/retention", `{"rules":[{"type":"receipt","years":8}]}`, http.StatusNoContent)
	auditor := s.key("auditor", "contract")
	s.lacks(auditor, "Canary", "/audit", "/audit.csv", "/api/v1/audit/entries")
	s.lacks(auditor, `"more"`, "/api/v1/audit/entries?action=datev&limit=1")
	s.lacks(auditor, "receipt", "/api/v1/retention", "/api/v1/audit/entries?action=keeping")
	s.send(auditor, "GET", "/types/contract?tab=settings", "", http.StatusOK)
	if !strings.Contains(s.send(s.key("auditor", "invoice"), "GET", "/audit.csv", "", http.StatusOK), "Canary") {
		s.t.Error("an auditor who sees invoices does not see the change of a supplier's account")
	}
}

var target = regexp.MustCompile(`<(a|form|button)\b[^>]*?\b(?:href|action|formaction)="(/[^"#]*)[^>]*>`)

// testLinks follows every link on the pages of limited users, and compares their forms with the route table.
func (s scopedSite) testLinks() {
	for _, who := range [][2]string{{"operator", "contract"}, {"auditor", "contract"}, {"operator", "invoice"}} {
		key, seen := s.key(who[0], who[1]), map[string]bool{"/account": true} // keys have no account
		for todo := []string{"/", "/documents"}; len(todo) > 0; todo = todo[1:] {
			status, page := s.ask(key, api.Route{Method: "GET", Path: todo[0]}, "", "")
			if status == http.StatusForbidden || status == http.StatusNotFound {
				s.t.Errorf("%v is offered a link to %s, which answers %d", who, todo[0], status)
			}
			for _, m := range target.FindAllStringSubmatch(page, -1) {
				to := html.UnescapeString(m[2])
				path, _, _ := strings.Cut(to, "?")
				if m[1] == "a" && !seen[path] {
					seen[path], todo = true, append(todo, to)
				}
				if m[1] != "a" && slices.ContainsFunc(s.member.Routes(), func(r api.Route) bool {
					return r.Method == "POST" && r.Path == path && r.Of != api.ScopeAny && r.Of != who[1]
				}) {
					s.t.Errorf("%v is offered a form for %s on %s", who, path, todo[0])
				}
			}
		}
	}
}

func (s scopedSite) testPrefetch(id doc.ID) {
	key := s.key("reviewer")
	request := func(method, path string, prefetch bool, want ...string) {
		s.t.Helper()
		req, err := http.NewRequestWithContext(s.t.Context(), method, s.url+path, nil)
		if err != nil {
			s.t.Fatal(err)
		}
		req.Header.Set("Authorization", "Bearer "+key)
		if prefetch {
			req.Header.Set("Recto-Prefetch", "1")
		}
		res, err := s.http.Do(req)
		if err != nil || res.Body.Close() != nil || res.StatusCode != http.StatusOK {
			s.t.Fatalf("%s %s: %v %v", method, path, res, err)
		}
		var log struct{ Deeds []doc.AuditEvent }
		s.site.Until("the read is logged", func(context.Context) bool {
			body := s.send(s.admin, "GET", "/api/v1/audit/entries?name=reviewer&document="+string(id), "", http.StatusOK)
			return json.Unmarshal([]byte(body), &log) == nil && len(log.Deeds) >= len(want)
		})
		if !slices.EqualFunc(log.Deeds, want, func(d doc.AuditEvent, action string) bool { return d.Action == action }) {
			s.t.Errorf("after %s %s the log has %+v, want %q", method, path, log.Deeds, want)
		}
	}
	request("GET", "/review/"+string(id), true, "document.prefetch")
	request("GET", documentPath(id)+"/pages/1.jpg", true, "document.prefetch")
	request("HEAD", documentPath(id), false, "document.view", "document.prefetch")
	request("GET", documentPath(id)+"/original", true, "document.download", "document.view", "document.prefetch")
}

func (s scopedSite) testProtectedParts(batch doc.Record) {
	invoice, parts := documentPath(batch.Children[0]), documentPath(batch.ID)+"/split"
	s.send(s.admin, "PUT", invoice+"/hold", `{"reason":"lawsuit"}`, http.StatusNoContent)
	s.send(s.admin, "POST", parts, joinPages, http.StatusConflict)
	s.send(s.admin, "POST", "/review/"+string(batch.ID)+"/pages", "do=whole", http.StatusConflict)
	s.send(s.admin, "DELETE", invoice+"/hold", "", http.StatusNoContent)
	if now := s.settled(batch.ID); now.Revision != batch.Revision || s.settled(batch.Children[1]).Replaced {
		s.t.Errorf("a refused join changed the batch or its other part")
	}
	s.send(s.admin, "PUT", "/api/v1/retention", `{"rules":[{"type":"invoice","years":8}]}`, http.StatusNoContent) // retention does not stop the repair of a split
	s.send(s.admin, "POST", parts, joinPages, http.StatusOK)
	if !s.settled(batch.Children[0]).Replaced {
		s.t.Error("an unprotected part remains after the join")
	}
}

// testBatches checks that the routes of export batches need a scope that includes the type of the batch.
func (s scopedSite) testBatches() {
	const batches, csv = "/api/v1/export/batches", `{"format": "csv"}`
	submitDoneInvoice(s.t, s.member, "SCOPE-1")
	s.send(s.admin, "POST", batches, csv, http.StatusCreated)
	key := s.key("reviewer", "receipt")
	for _, path := range []string{batches, batches + "/preview", batches + "?type=contract"} {
		s.send(key, "POST", path, csv, http.StatusForbidden)
	}
	for _, path := range []string{batches + "/1", batches + "/1/file", "/exports/1", "/exports?type=invoice"} {
		s.send(key, "GET", path, "", http.StatusForbidden)
	}
	s.send(key, "POST", batches+"/preview?type=receipt", csv, http.StatusOK)
	s.lacks(key, "invoices-0001", batches)
	s.lacks(key, "/exports/1", "/exports")
}
