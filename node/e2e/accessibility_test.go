package e2e_test

import (
	"encoding/csv"
	"fmt"
	"net/http"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/network"
	cdppage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
)

// axeScript is where "make axe" puts axe-core.
const axeScript = "../../.cache/axe/axe.min.js"

// unlinkedRoutes are the GET routes with a path parameter that no page of the test's node links to.
var unlinkedRoutes = []string{
	"/static/*",           // not a page
	"/scan/sheets/:sheet", // an image
	"/login/with/:name",   // redirects to a single sign-on provider
}

// axeRun is a JavaScript expression that lists the page's serious and critical violations. It expands collapsed
// sections first, and repeats the rules that depend on colours in the dark scheme. To save time, it skips rules of
// lower impact, and checks the menus that all pages share only on the overview and the settings page.
const axeRun = `(async () => {
	for (const section of document.querySelectorAll('details:not(.menu)')) section.open = true;
	const found = [];
	const rules = { 'label-content-name-mismatch': { enabled: true } };
	for (const rule of axe._audit.rules) if (['minor', 'moderate'].includes(rule.impact)) rules[rule.id] = { enabled: false };
	const context = ['/', '/settings'].includes(location.pathname) ? document : { exclude: ['.top', '[data-live=settings-menu]'] };
	for (const [scheme, options] of [
		['light', { rules }],
		['dark', { runOnly: ['color-contrast', 'link-in-text-block'] }],
	]) {
		document.documentElement.dataset.theme = scheme;
		const { violations } = await axe.run(context, { ...options, resultTypes: ['violations'], preload: false });
		for (const rule of violations.filter((v) => ['serious', 'critical'].includes(v.impact))) {
			found.push(scheme + ', ' + rule.id + ': ' + rule.help + '. Elements: ' + rule.nodes.length + ', the first: ' + rule.nodes[0].html.slice(0, 200));
		}
	}
	return found;
})()`

// pageAudit runs axe-core on pages of one node.
type pageAudit struct {
	*tab
	origin  string
	audited map[string]bool // by path and query
	links   []string        // paths that the audited pages link to
}

// TestAccessibility runs axe-core on every page, with data, in the light and dark schemes. The pages come from the
// table of routes, so a new page is included automatically.
func TestAccessibility(t *testing.T) {
	t.Parallel()
	source, err := os.ReadFile(axeScript)
	testenv.Require(t, "axe-core", err)
	p := newProcess(t)
	p.keepsPaymentSetting = true
	p.start()
	p.ready()
	a := &pageAudit{tab: openTab(t, deadline.Journey), origin: "http://" + p.addr, audited: map[string]bool{}}
	if _, err := chromedp.Call(a.ctx, cdppage.AddScriptToEvaluateOnNewDocument, cdppage.AddScriptToEvaluateOnNewDocumentParams{Source: string(source)}); err != nil {
		t.Fatalf("load axe-core: %v", err)
	}
	setupLink := regexp.MustCompile(`(/setup\?token=\S+)\s`)
	p.until("the console shows the link", func() bool { return setupLink.MatchString(p.log.String()) })
	a.audit(setupLink.FindStringSubmatch(p.log.String())[1])
	a.signUp(p, a.origin)
	a.auditCurrent("the overview of a new installation")
	for _, path := range a.fill(p) {
		a.audit(path)
	}
	a.auditRoutes()
	if _, err := chromedp.Call(a.ctx, network.DeleteCookies, network.DeleteCookiesParams{Name: "recto", URL: a.origin}); err != nil {
		t.Fatalf("sign out: %v", err)
	}
	a.audit("/login?next=/")
	t.Logf("audited %d pages", len(a.audited))
}

// fill adds data of every kind to the node. It returns the paths of pages that show a state which following the
// first link to each route would miss.
func (a *pageAudit) fill(p *process) []string {
	a.t.Helper()
	p.knowing(nordlicht)
	files := map[string][]byte{"done.xml": invoiceXML("A-1"), "broken.pdf": []byte("%PDF-1.7 broken")}
	for name, path := range map[string]string{"invoice.pdf": "testdata/one-invoice/invoice.pdf", "copy.pdf": "testdata/one-invoice/invoice-again.pdf", "contract.pdf": "../../packaging/samples/consulting-agreement.pdf"} {
		content, err := os.ReadFile(path)
		if err != nil {
			a.t.Fatal(err)
		}
		files[name] = content
	}
	files["deposit.pdf"] = pdfOfPages(testInvoice{number: "R-7", net: 400}.page(), "Sie haben uns 150,00 EUR gegeben.")
	paths := []string{"/nowhere", "/datev?month=2026-11", "/exports?format=xlsx&all=true", "/documents?q=Nordlicht"}
	for _, tab := range []string{"", "?tab=api", "?tab=rules", "/changes", "/layouts", "/models", "/targets"} { // the last four redirect
		paths = append(paths, "/types/contract"+tab)
	}
	for name, content := range files {
		receipt, ok := p.upload(name, content)
		if !ok {
			a.t.Fatalf("%s was not acknowledged", name)
		}
		paths = append(paths, "/documents/"+string(receipt.ID))
		if name == "contract.pdf" { // has two pages and needs review
			paths = append(paths, "/review/"+string(receipt.ID), "/review/"+string(receipt.ID)+"/pages")
		}
	}
	p.settled(len(files))
	p.ask(http.MethodPost, "/api/v1/export/batches", `{"format":"xlsx"}`, http.StatusCreated, nil)
	for path, form := range map[string]string{
		"/people":               "name=carla&role=reviewer",
		"/keys":                 "name=Accounting&role=reader&days=30",
		"/retention/country":    "country=DE",
		"/datev":                "consultant=1001&client=1&year=2026-01-01&expense=4900",
		"/destinations/backups": "name=nightly&unencrypted=true&address=" + a.t.TempDir(),
	} {
		if status := await[int](a.tab, fmt.Sprintf(`fetch(%q, { method: 'POST', body: new URLSearchParams(%q) }).then((r) => r.status)`, path, form)); status != http.StatusOK {
			a.t.Fatalf("POST %s: status %d", path, status)
		}
	}
	p.ask(http.MethodPut, "/api/v1/lists/patients", "Number,Name\n004711,Ada Quill\n", http.StatusOK, nil)
	p.setUpRouteModels() // last, so that a model reads only the letter
	p.awaitLetters(p.uploadLetter(1, doc.Normal))
	var cluster struct{ Members []struct{ ID string } }
	p.ask(http.MethodGet, "/api/v1/cluster", "", http.StatusOK, &cluster)
	return append(paths, "/cluster/members/"+cluster.Members[0].ID+"/remove")
}

// auditRoutes audits one page for each GET route outside the API. A route with parameters is reached through a link.
func (a *pageAudit) auditRoutes() {
	a.t.Helper()
	table, err := os.ReadFile("../../docs/routes.csv") // TestRoutes checks that it is complete
	if err != nil {
		a.t.Fatal(err)
	}
	rows, err := csv.NewReader(strings.NewReader(string(table))).ReadAll()
	if err != nil {
		a.t.Fatal(err)
	}
	var withParameters []string
	for _, row := range rows {
		switch method, path := row[0], row[1]; {
		case method != http.MethodGet || strings.HasPrefix(path, "/api/") || slices.Contains(unlinkedRoutes, path):
		case strings.ContainsAny(path, ":*"):
			withParameters = append(withParameters, path)
		default:
			a.audit(path)
		}
	}
	parameter := regexp.MustCompile(`:\w+|\*`)
	for _, route := range withParameters { // sorted, so a page comes before the pages below it
		pattern := regexp.MustCompile("^" + parameter.ReplaceAllString(route, "[^/]+") + "$")
		if i := slices.IndexFunc(a.links, pattern.MatchString); i >= 0 {
			a.audit(a.links[i])
		} else {
			a.t.Errorf("no page links to %s: add the data that it needs in fill, or list it in unlinkedRoutes", route)
		}
	}
}

// audit opens path and audits it, unless it is not a page or leads to a page that has been audited.
func (a *pageAudit) audit(path string) {
	a.t.Helper()
	a.links = append(a.links, path)
	if len(a.audited) > 0 { // before the first page, the tab has no origin to fetch from
		path = await[string](a.tab, fmt.Sprintf(`fetch(%q, { headers: { Accept: 'text/html' } }).then(async (r) => {
			await r.blob();
			const isPage = r.headers.get('Content-Type')?.startsWith('text/html') && !r.headers.has('Content-Disposition');
			return isPage ? r.url.slice(location.origin.length) : '';
		})`, path))
	}
	if path == "" || a.audited[path] {
		return
	}
	a.audited[path] = true
	a.do("open "+path, browser.Navigate(a.origin+path))
	a.auditCurrent(path)
}

// auditCurrent reports the violations on the page that is open, and records its links.
func (a *pageAudit) auditCurrent(name string) {
	a.t.Helper()
	for _, violation := range await[[]string](a.tab, axeRun) {
		a.t.Errorf("%s: %s", name, violation)
	}
	a.links = append(a.links, eval[[]string](a.tab, `[...document.querySelectorAll('a[href^="/"]')].map((link) => link.pathname)`)...)
}

// await returns the value of a JavaScript expression that yields a promise.
func await[T any](b *tab, expression string) T {
	b.t.Helper()
	v, err := chromedp.Run(b.ctx, chromedp.Evaluate[T](expression, chromedp.EvalAwaitPromise))
	if err != nil {
		b.t.Fatalf("evaluate %s: %v", expression, err)
	}
	return v
}
