package e2e_test

import (
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/auth"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

const ticketSchema = `{"title": "Weighbridge ticket", "type": "object",
	"properties": {"number": {"type": "string", "title": "Ticket no."}}}`

// startWithTicketType starts a node that has the type "weighing", and signs in as its admin.
func startWithTicketType(t *testing.T) (b *tab, p *process, origin string) {
	t.Helper()
	b, p = openTab(t, deadline.Journey), newProcess(t)
	p.start()
	p.ready()
	origin = "http://" + p.addr
	b.signUp(p, origin)
	p.ask(http.MethodPut, "/api/v1/types/weighing/schema", ticketSchema, http.StatusOK, nil)
	return b, p, origin
}

func tutorialTicket(t *testing.T, name string) []byte {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(readmeRoot, "packaging/samples/tutorial", name))
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func TestUseType_TheShownCallsWorkWithTheOfferedKey(t *testing.T) {
	t.Parallel()
	testenv.Tool(t, "curl")
	testenv.Tool(t, "python3")
	b, p, origin := startWithTicketType(t)
	b.do("create a key", browser.Navigate(origin+"/types/weighing?tab=api"),
		chromedp.Click(chromedp.CSS("[data-started] [data-create-key]")), chromedp.WaitVisible(chromedp.CSS("[data-new-key]")))
	b.shot("use-type")
	shown := func(name string) string {
		return eval[string](b, `document.querySelector('[data-code=`+name+`]').textContent`) + "\n"
	}
	var keys []auth.Key
	p.ask(http.MethodGet, "/api/v1/api-keys", "", http.StatusOK, &keys)
	if !slices.ContainsFunc(keys, func(k auth.Key) bool {
		return k.Role == auth.Integration && k.Sees != nil && slices.Equal(k.Sees.Types, []string{"weighing"})
	}) {
		t.Errorf("no key is limited to the type: %+v", keys)
	}
	var device struct{ Secret string }
	p.ask(http.MethodPost, "/api/v1/api-keys", `{"name":"copier","role":"station"}`, http.StatusCreated, &device)
	for _, c := range []struct{ file, script, want string }{
		{"ticket-1.pdf", shown("key") + shown("curl"), `"data":{"number":"WT-7711"}`},
		{"ticket-2.pdf", shown("key") + "python3 - <<'END'\n" + shown("python") + "END", "review {'number': 'WT-7738'}"},
		{"ticket-3.pdf", "RECTO_KEY=" + device.Secret + "\n" + shown("curl"), "use a key with the role Integration"},
	} {
		cmd := exec.CommandContext(t.Context(), "sh", "-c", c.script)
		cmd.Dir, cmd.Env = t.TempDir(), []string{"PATH=" + os.Getenv("PATH")}
		if err := os.WriteFile(filepath.Join(cmd.Dir, "document.pdf"), tutorialTicket(t, c.file), 0o600); err != nil {
			t.Fatal(err)
		}
		if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), c.want) {
			t.Errorf("%s printed %s (%v), want %s", c.script, out, err, c.want)
		}
	}
}

func TestUseType_ListsAndDownloadHaveItsFields(t *testing.T) {
	t.Parallel()
	b, p, origin := startWithTicketType(t)
	expectCells := func(path, want string) {
		t.Helper()
		b.do("open the list", browser.Navigate(origin+path))
		const cells = `[...document.querySelectorAll('.documents :is(th.col-vendor, th.col-due, .col-field)')]`
		if got := eval[string](b, cells+`.map((c) => c.textContent.trim()).join('|')`); got != want {
			t.Errorf("%s shows %q, want %q", path, got, want)
		}
	}
	p.deliver("ticket-1.pdf", "weighing", tutorialTicket(t, "ticket-1.pdf"))
	for _, path := range []string{"/", "/documents", "/review"} {
		expectCells(path, "Document|Ticket no.|WT-7711")
	}
	b.do("open the download", browser.Navigate(origin+"/download"))
	b.shot("download-workbook")
	name := await[string](b, `fetch(document.querySelector('main .primary').href)
		.then((r) => r.url + ' ' + r.headers.get('Content-Disposition'))`)
	if !strings.Contains(name, "complete=true") || !strings.Contains(name, "Weighbridge") {
		t.Errorf("the main download is %s, want the complete workbook of the type", name)
	}

	p.ask(http.MethodPut, "/api/v1/types/second/schema", ticketSchema, http.StatusOK, nil)
	p.deliver("ticket-2.pdf", "second", tutorialTicket(t, "ticket-2.pdf"))
	expectCells("/documents", "Document|Values|Ticket no.: WT-7738|Ticket no.: WT-7711")
	p.deliver("invoice.xml", "invoice", invoiceXML("A-1"))
	expectCells("/documents", "Supplier or file|Due|Ticket no.: WT-7738|Ticket no.: WT-7711")
	b.shot("list-mixed")
	expectCells("/documents?type=weighing", "Document|Ticket no.|WT-7711")
}

// The steps in the browser with which docs/tutorial.md begins.
func TestUseType_TutorialDefinesAndUploadsInTheBrowser(t *testing.T) {
	t.Parallel()
	e := openTypeEditor(t)
	ticket, err := filepath.Abs(filepath.Join(readmeRoot, "packaging/samples/tutorial/ticket-1.pdf"))
	if err != nil {
		t.Fatal(err)
	}
	e.do("choose the ticket", chromedp.SetUploadFiles(chromedp.CSS("#files"), []string{ticket}))
	e.until("the ticket is shown", `document.querySelector('.editor-page')`)
	e.waitUntilIdle()
	e.expect("#fields", "WT-7711")
	e.expect("[data-field=date] select", "date")
	e.addFields("Net weight")
	e.expect("[data-field=net_weight] .def-value", "Not found")
	e.saveAndUpload()
	e.p.until("the ticket waits for review", func() bool {
		all := e.p.all()
		return len(all) == 1 && all[0].State == doc.StateReview
	})
	if uploaded := e.p.record(e.p.all()[0].ID); uploaded.Type != "weighbridge_ticket" {
		t.Errorf("the upload names the type %q", uploaded.Type)
	}
}
