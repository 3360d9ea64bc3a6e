package e2e_test

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/llm/prompt"
)

const berthSchema = `{"properties": {"rows": {"type": "array", "items": {"type": "object", "properties": {
	"vessel": {"type": "string"}, "quay": {"type": "string"}, "cargo": {"type": "string"},
	"draught": {"type": "number"}, "fee": {"type": "number"}}}}}}`

type berth struct {
	Vessel  string      `json:"vessel"`
	Quay    string      `json:"quay"`
	Cargo   string      `json:"cargo"`
	Draught json.Number `json:"draught"`
	Fee     json.Number `json:"fee"`
}

// berthLog returns a Markdown table and its rows.
func berthLog(count int) (string, []berth) {
	var text strings.Builder
	text.WriteString("# Harbour log\n")
	rows := make([]berth, count)
	for i := range rows {
		if i%5000 == 0 { // the reader limits the length of one table
			text.WriteString("\n| Vessel | Quay | Cargo | Draught | Fee |\n|---|---|---|---|---|\n")
		}
		b := berth{
			fmt.Sprintf("V-%05d", i+1), []string{"North", "South"}[i%2], "Refrigerated containers of herring",
			json.Number(fmt.Sprint(1+i%7, ".125")), json.Number(fmt.Sprint(100+i*37%900, ".25")),
		}
		fmt.Fprintf(&text, "| %s | %s | %s | %s | %s |\n", b.Vessel, b.Quay, b.Cargo, b.Draught, b.Fee)
		rows[i] = b
	}
	return text.String(), rows
}

// serveBerths returns the URL of a model that answers one request for each permit, with the request's rows.
func serveBerths(t *testing.T, rows []berth, permits <-chan struct{}) string {
	byVessel, vessel := map[string]berth{}, regexp.MustCompile(`V-\d{5}`)
	for _, b := range rows {
		byVessel[b.Vessel] = b
	}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		select {
		case <-permits:
		case <-t.Context().Done():
			return
		}
		_, text, _ := strings.Cut(string(body), prompt.DocumentHeading+`\n`)
		text, _, _ = strings.Cut(text, prompt.AfterHeading)
		found := []berth{}
		for _, name := range vessel.FindAllString(text, -1) {
			found = append(found, byVessel[name])
		}
		_, _ = fmt.Fprintf(w, `{"choices": [{"finish_reason": "stop", "message": {"content": %q}}],
			"usage": {"prompt_tokens": %d, "completion_tokens": 100}}`,
			fmt.Sprintf(`{"fields": {"rows": %s}}`, prompt.Marshal(found)), len(body))
	}))
	t.Cleanup(server.Close)
	return server.URL
}

// The page follows the model through the parts of a long table. A reviewer then edits two ranges of rows, and the
// export differs from the model's rows by exactly those edits.
func TestLongTable_ProgressAndCorrections(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	b, p, permits := openTab(t, deadline.Journey), newProcess(t), make(chan struct{}, 6)
	p.http.Timeout = patience // the test does not time the export
	text, want := berthLog(10_000)
	misread := slices.Clone(want)
	misread[7004].Quay = "Atlantis"
	settings := secondReaderSettings(serveBerths(t, misread, permits), false)
	settings.MaxPages, settings.Caps[0].Micros = doc.AllPages, 500_000_000
	p.start()
	p.ready()
	p.ask(http.MethodPut, "/api/v1/llm", string(prompt.Marshal(settings)), http.StatusOK, nil)
	p.ask(http.MethodPut, "/api/v1/types/berths/schema", berthSchema, http.StatusOK, nil)
	b.signUp(p, "http://"+p.addr)
	receipt, ok := p.upload("log.md?type=berths&split=never", []byte(text))
	if !ok {
		t.Fatal("the upload is refused")
	}
	started := chromedp.WaitReady(chromedp.CSS(`html[data-started]`))
	see := func(selector, text string) {
		t.Helper()
		defer b.shot(text)
		p.until(selector+" shows "+text, func() bool {
			return eval[bool](b, fmt.Sprintf(`Boolean(document.querySelector(%q)?.innerText.includes(%q))`, selector, text))
		})
	}
	b.do("open the document", browser.Navigate(fmt.Sprintf("http://%s/documents/%s", p.addr, receipt.ID)), started)
	see("[data-panel]", "part 1 of")
	for range cap(permits) {
		permits <- struct{}{}
	}
	see("[data-panel]", "part 7 of")
	if reason := p.record(receipt.ID).Reason; reason == nil || !strings.Contains(reason.Message, "part 7 of") {
		t.Errorf("the API gives the reason %v", reason)
	}
	close(permits)
	see("[data-desk][data-decimals] [data-row-pager]", "doubtful rows: 1")

	click := func(selector string) { b.do("click "+selector, chromedp.Click(chromedp.CSS(selector)), started) }
	click("[data-open-table]")
	b.do("correct the doubtful row", chromedp.KeyEvent(kb.ArrowRight), chromedp.KeyEvent("North"))
	click("[data-row-pager] summary")
	see("[data-row-pager]", "Rows 7001–7200 of 10000")
	click("[data-row-pager] li:first-child a")
	see("[data-table].changed", "Rows 1–200")
	size := eval[int](b, `performance.getEntriesByType('navigation')[0].decodedBodySize`)
	if t.Logf("the page has %d bytes", size); size > 3<<20 {
		t.Error("the page is too large")
	}
	click("[data-open-table]")
	b.do("delete the first row", chromedp.KeyEvent(kb.Delete, chromedp.KeyModifiers(chromedp.ModifierCtrl)))
	see("[data-table] [data-row-count]", "9999")
	// For 300 ms after a document appears, the screen ignores an approval, which may be meant for the previous document.
	tableEditor{b}.until("the screen accepts an approval", `performance.now() > (window.from ??= performance.now()) + 300`)
	click("[data-approve]")
	b.do("wait for the approved document", chromedp.WaitReady(chromedp.CSS(`div.desk [data-row-pager]`)))
	see("[data-row-pager]", "of 9999")

	var exported struct{ Data struct{ Rows []berth } }
	p.ask(http.MethodGet, "/api/v1/export?type=berths&format="+string(doc.ExportLines), "", http.StatusOK, &exported)
	if got := exported.Data.Rows; !slices.Equal(got, want[1:]) {
		t.Errorf("the export has %d rows, which differ from the %d corrected rows", len(got), len(want)-1)
	}
}
