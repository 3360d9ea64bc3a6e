package e2e_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/node"
	"github.com/recto-edge/recto/node/client"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/accessscope"
	"github.com/recto-edge/recto/node/e2e/nodetest"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
)

// TestNobodyErasesBeforeItsTime sets a time on the page, and finds that neither people nor programs erase a document before it.
func TestNobodyErasesBeforeItsTime(t *testing.T) {
	t.Parallel()
	b := openTab(t, patience)
	p := newProcess(t)
	p.start()
	p.ready()
	sample, err := os.ReadFile("../../packaging/samples/e-invoice.pdf")
	if err != nil {
		t.Fatal(err)
	}
	r, ok := p.upload("e-invoice.pdf", sample)
	if !ok {
		t.Fatal("not taken")
	}
	p.settled(1)
	at := "http://" + p.addr + "/retention"
	b.signUp(p, "http://"+p.addr)
	b.do("take the times of Germany", browser.Navigate(at), chromedp.SetValue(chromedp.CSS(`[name=country]`), "DE"), chromedp.Click(chromedp.CSS(`form[action="/retention/country"] button`)),
		chromedp.WaitReady(chromedp.CSS(`.plain-table tbody tr`)))
	b.shot("retention")
	path := "/api/v1/documents/" + string(r.ID)
	p.ask(http.MethodDelete, path, "", http.StatusConflict, nil)

	b.do("find the document and put it on hold", chromedp.SendKeys(chromedp.CSS(`#holds [name=q]`), "RE-2025\r"),
		chromedp.SendKeys(chromedp.CSS(`#holds [name=reason]`), "lawsuit\r"), chromedp.WaitReady(chromedp.CSS(`form[action="/retention/release"]`)))
	p.ask(http.MethodPut, path+"/hold", `{"reason":"tax audit"}`, http.StatusNoContent, nil)
	p.ask(http.MethodPut, "/api/v1/retention", `{"rules":[]}`, http.StatusNoContent, nil)
	p.ask(http.MethodDelete, path, "", http.StatusConflict, nil)
	p.ask(http.MethodDelete, path+"/hold", "", http.StatusNoContent, nil)
	p.ask(http.MethodDelete, path, "", http.StatusOK, nil)
	code, proof, err := p.call(http.MethodGet, "/api/v1/retention/erased", nil)
	if err != nil || code != http.StatusOK || !strings.Contains(string(proof), string(r.ID)) {
		t.Errorf("%d %s %v: no proof", code, proof, err)
	}
}

// send asks as a program does, or as a page's form when the body is no JSON, and gives the answer.
func (w *rights) send(key, method, path, body string, want int) string {
	w.t.Helper()
	req, err := http.NewRequestWithContext(w.t.Context(), method, w.url+path, strings.NewReader(body))
	if err != nil {
		w.t.Fatal(err)
	}
	req.Header.Set("Authorization", "Bearer "+key)
	req.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	if strings.HasPrefix(body, "{") {
		req.Header.Set("Content-Type", "application/json")
	}
	res, err := w.http.Do(req)
	if err != nil {
		w.t.Fatal(err)
	}
	defer res.Body.Close()
	text, err := io.ReadAll(res.Body)
	if err != nil || res.StatusCode != want {
		w.t.Fatalf("%s %s: %d, want %d: %.300s %v", method, path, res.StatusCode, want, text, err)
	}
	return string(text)
}

// TestWhatAnAuditorFinds has people do and try things, and reads what became of them with the rights of an auditor.
func TestWhatAnAuditorFinds(t *testing.T) {
	t.Parallel()
	s := nodetest.Start(t, 1)
	m := s.Members[0]
	access, err := node.LocalAccess(m.Data)
	if err != nil {
		t.Fatal(err)
	}
	w := &rights{t: t, url: access.URL, http: &http.Client{Timeout: patience}}
	key := func(name, role string, types ...string) string {
		t.Helper()
		k, err := m.NewKey(t.Context(), client.KeyRequest{Name: name, Role: role, Sees: accessscope.Scope{Types: types}})
		if err != nil {
			t.Fatal(err)
		}
		return k.Secret
	}
	admin, otto, auditor, carla := key("anna", "admin"), key("otto", "operator"), key("ada", "auditor"), key("carla", "reader", "contract")
	kept, gone := w.deliver(otto, "kept.xml", "CANARY-1"), w.deliver(otto, "gone.xml", "OTHER-2")
	is := func(id doc.ID, typ string) {
		t.Helper()
		s.Until("it is read as "+typ, func(ctx context.Context) bool {
			r, err := m.Get(ctx, id)
			return err == nil && r.State.Settled() && r.Kind() == typ
		})
	}
	is(kept, "invoice")
	is(gone, "invoice")
	one := "/api/v1/documents/" + string(kept)

	w.send(otto, "GET", "/documents?q=canary", "", http.StatusOK)
	w.send(otto, "POST", "/many/excel", "id="+string(kept)+"&id="+string(gone), http.StatusOK)
	w.send(admin, "POST", "/new-type/preview", `{"document":"`+string(kept)+`"}`, http.StatusOK)
	w.send(admin, "POST", "/new-type/preview", `{"draft":{"name":"invoice"}}`, http.StatusOK)
	w.send(carla, "GET", one+"/original", "", http.StatusNotFound)
	w.send(admin, "POST", "/api/v1/users", `{"name":"dora","role":"reviewer","password":"correct horse battery"}`, http.StatusCreated)
	w.send(admin, "PUT", "/api/v1/users/dora/scope", `{"types":["contract"]}`, http.StatusNoContent)
	w.send("", "POST", "/api/v1/login", `{"name":"dora","password":"a wrong guess"}`, http.StatusUnauthorized)
	w.send("", "POST", "/api/v1/login", `{"name":"canary for a password","password":"dora"}`, http.StatusUnauthorized)
	w.send(otto, "DELETE", "/api/v1/documents/"+string(gone), "", http.StatusOK)
	w.send(admin, "PUT", "/api/v1/retention", `{"rules":[{"type":"invoice","years":8}]}`, http.StatusNoContent)
	w.send(otto, "POST", "/many/erase", "id="+string(kept), http.StatusOK)
	w.send(otto, "POST", one+"/review", `{"approve":true}`, http.StatusOK)
	w.send(otto, "POST", one+"/retry", `{"type":"contract"}`, http.StatusAccepted)
	is(kept, "contract")
	if said := w.send(admin, "DELETE", one, "", http.StatusConflict); !strings.Contains(said, "was completed as invoice") {
		t.Errorf("as another type: %s", said)
	}
	w.send(otto, "POST", "/retention/hold", "reason=lawsuit&document="+string(kept), http.StatusOK)

	var log string
	for _, line := range []string{
		"otto,document.search,,,200,127.0.0.1,1: %[1]s", "otto,document.export,%[1]s,,200", "otto,document.export,%[2]s,,200", "carla,document.download,%[1]s,,404",
		"anna,user.create,,dora,200,127.0.0.1,reviewer", "anna,user.sees,,dora,200,127.0.0.1,contract", "anonymous,session.open,,dora,401", "anna,keeping.set,,,200,127.0.0.1,invoice=8",
		"otto,document.erase,%[2]s,,200", "otto,document.erase,%[1]s,,409", "otto,document.hold,%[1]s,,200", "anna,document.view,%[1]s,,200", "anna,type.try,,invoice,200",
	} {
		line = strings.NewReplacer("%[1]s", string(kept), "%[2]s", string(gone)).Replace(line)
		s.Until("the log says "+line, func(context.Context) bool { // what was only seen follows the answer
			log = w.send(auditor, "GET", "/audit.csv", "", http.StatusOK)
			return strings.Contains(log, line)
		})
	}
	if strings.Contains(strings.ToLower(log), "canary") || strings.Contains(log, fmt.Sprintf("erase,%s,,200", kept)) {
		t.Errorf("the log has what people typed, or an erasure that was refused:\n%s", log)
	}
	for path, want := range map[string]string{
		"/api/v1/audit/entries?document=" + string(kept): "document.search", "/retention": "lawsuit", "/api/v1/retention/erased": ",otto\n", "/api/v1/procedure?language=en": "invoice=8",
	} {
		if got := w.send(auditor, "GET", path, "", http.StatusOK); !strings.Contains(got, want) {
			t.Errorf("%s does not say %q: %.500s", path, want, got)
		}
	}
}
