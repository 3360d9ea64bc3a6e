package e2e_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/deadline"
	"github.com/recto-edge/recto/node/llm/llmtest"
	"github.com/recto-edge/recto/node/review"
)

const packingListSchema = `{"type":"object","properties":{"shipment":{"type":"string"},"haulier":{"type":"string"},"remark":{"type":"string"},
	"seals":{"type":"array","items":{"type":"string"}},
	"goods":{"type":"array","items":{"type":"object","properties":{"code":{"type":"string"},"name":{"type":"string"},"pieces":{"type":"number"}}}}}}`

func packingList() []byte {
	var page strings.Builder
	for y, line := range [][]string{
		{"Harbour Supplies Ltd"}, {"Packing list"}, {}, {"Our ref", "S-4711"}, {"Your ref", "C-9020"}, {"Taken by", "Filey Freight"},
		{"Closed with", "X-101", "X-202"}, {}, {"Code", "Name", "Pieces", "Ordered"}, {"A-100", "Mooring rope", "12", "12"},
		{"A-200", "Boat hook", "7", "9"}, {"A-300", "Deck lamp", "4", "4"}, {"A-400", "Bilge pump", "2", "2"}, {},
		{"Z-900", "Signal flag", "30", "to follow"}, {}, {"Printed on recycled paper"},
	} {
		for x, cell := range line {
			fmt.Fprintf(&page, "BT /F 11 Tf %d %d Td (%s) Tj ET\n", 50+120*x, 780-22*y, cell)
		}
	}
	return pdfOfPages(page.String())
}

// startWithDifferingModels starts a node whose route compares a model that reads the packing list correctly with a later
// one that makes each kind of mistake.
func startWithDifferingModels(t *testing.T) *process {
	t.Helper()
	serve := func(labels map[string]string) string {
		server := httptest.NewServer(llmtest.New(llmtest.Config{Labels: llmtest.Labels{"list": labels}}))
		t.Cleanup(server.Close)
		return server.URL
	}
	settings := secondReaderSettings(serve(map[string]string{
		"shipment": "C-9020", "haulier": "", "remark": "Printed on recycled paper", "seals": "X-101",
		"goods": `[["A-100","Mooring rope","12"],["A-200","Boat hook","9"],["A-400","Bilge pump","2"],["Z-900","Signal flag","30"]]`,
	}), false)
	small := secondReaderSettings(serve(map[string]string{
		"shipment": "S-4711", "haulier": "Filey Freight", "remark": "", "seals": "X-101\nX-202",
		"goods": `[["A-100","Mooring rope","12"],["A-200","Boat hook","7"],["A-300","Deck lamp","4"],["A-400","Bilge pump","2"]]`,
	}), true).Providers[0]
	small.Name, small.Model, small.Confirms = "small", "small-local", false
	settings.Providers = append(settings.Providers, small)
	settings.Routes = []doc.ModelRoute{{Models: []string{"small", "large"}, Compare: true}}
	p := startedProcess(t)
	body, _ := json.Marshal(settings)
	p.ask(http.MethodPut, "/api/v1/llm", string(body), http.StatusOK, nil)
	p.ask(http.MethodPut, "/api/v1/types/packing/schema", packingListSchema, http.StatusOK, nil)
	return p
}

func expectTexts(t *testing.T, what, got string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(got, want) {
			t.Errorf("%s lacks %q:\n%s", what, want, got)
		}
	}
}

// A clerk takes the other model's reading of each difference with one key, and the export has the choices.
func TestModelDifferences_ClerkChoosesByKey(t *testing.T) {
	t.Parallel()
	c := &clerk{tab: openTab(t, deadline.Journey)}
	axe, err := os.ReadFile(axeScript)
	testenv.Require(t, "axe-core", err)
	p := startWithDifferingModels(t)
	c.p, c.site = p, "http://"+p.addr
	c.signUp(p, c.site)
	receipt, _ := p.upload("list.pdf?type=packing", packingList())
	id := receipt.ID
	p.until("both models have answered", func() bool { r := p.record(id); return r.State == doc.StateReview && !r.AwaitsModel() })
	expectTexts(t, "recto show", p.command("", "show", string(id)), "step 2: large (gpt-4o) was asked because the route compares two answers",
		`shipment: small-local read "S-4711"`, "goods[3]: small-local read no such row", "a further row: code=A-300")
	expectTexts(t, "the egress log", p.command("", "llm", "egress"), "small-local at step 1", "gpt-4o at step 2")
	_, metrics, _ := p.call(http.MethodGet, "/metrics", nil)
	expectTexts(t, "the metrics", string(metrics), `recto_llm_step_requests_total{model="large",outcome="answered",step="2"} 1`)

	c.start()
	c.current()
	editor := tableEditor{c.tab}
	editor.audit(axe, "differences")
	expectTexts(t, "the review screen", eval[string](c.tab, `document.querySelector('[data-panel]').innerText`),
		"gpt-4o read", "small-local read", "3 differences between the models", "Chosen to compare two answers")
	if n := eval[int](c.tab, `document.querySelectorAll('.box.offer').length`); n != 5 {
		t.Errorf("%d places of the other model are marked, want those of three values, a cell and a row", n)
	}
	const goods = `[...document.querySelectorAll('[data-dock=goods] tbody tr')].map((row) => row.querySelector('input').value).join()`
	for n := 0; !eval[bool](c.tab, `document.activeElement.matches('[data-approve]')`); n++ {
		if n == 20 {
			t.Fatal("Enter does not lead to Approve")
		}
		if eval[bool](c.tab, `Boolean(document.activeElement.closest('[data-check]').querySelector('[data-suggestion], [data-take-other]'))`) {
			c.do("take the other reading, go back, and take it again", chromedp.KeyEvent(kb.ArrowDown+kb.ArrowDown+kb.ArrowDown))
		}
		c.shot(fmt.Sprint("difference-", n))
		c.current() // waits until another Enter is no repetition
		c.do("confirm", chromedp.KeyEvent("\r"))
	}
	c.do("undo the removal of the row", chromedp.Evaluate[chromedp.Void](`void document.querySelector('[data-undo-row]').click()`))
	c.until("the row is back", goods+`.endsWith('Z-900') && document.querySelector('[data-change=surplus] [aria-pressed=false]')`)
	c.do("remove it with the mouse", chromedp.Click(chromedp.CSS(`[data-change=surplus] [data-take-other]`)))
	c.current()
	c.reload()
	c.until("the draft has the choices", goods+` === 'A-100,A-200,A-300,A-400' && document.querySelectorAll('[data-take-other][aria-pressed=true]').length === 3`)
	c.approve(c.current())
	p.until("the document is done", func() bool { return p.record(id).State == doc.StateDone })
	expectChoices(t, p, id)
	p.ask(http.MethodPost, "/api/v1/documents/"+string(id)+"/retry", "{}", http.StatusAccepted, nil)
	p.until("the document is reprocessed", func() bool { r := p.record(id); return r.State == doc.StateDone && !r.IsByPerson() })
	expectChoices(t, p, id)
	expectTexts(t, "the evaluation", p.command("", "llm", "models", "evaluate", "small", "large", "--compare", "--type", "packing", "--yes"),
		"the route small, large would be evaluated on 1 of 1 reviewed documents", "0 of 1 would pass", "recto llm route small large --compare --type packing")
}

// expectChoices checks that the export of the packing list has the clerk's choices, and that no offer is left.
func expectChoices(t *testing.T, p *process, id doc.ID) {
	t.Helper()
	const want = `{"data":{"shipment":"S-4711","haulier":"Filey Freight","seals":["X-101","X-202"],"goods":[
		{"code":"A-100","name":"Mooring rope","pieces":12},{"code":"A-200","name":"Boat hook","pieces":7},
		{"code":"A-300","name":"Deck lamp","pieces":4},{"code":"A-400","name":"Bilge pump","pieces":2}]}}`
	var got, wanted struct{ Data map[string]any }
	_, export, err := p.call(http.MethodGet, "/api/v1/export?format=jsonl&type=packing", nil)
	if err != nil || json.Unmarshal(export, &got) != nil || json.Unmarshal([]byte(want), &wanted) != nil || !reflect.DeepEqual(got, wanted) {
		t.Errorf("the export is %s, %v", export, err)
	}
	if r := p.record(id); len(review.Differences(*r.Result))+len(r.OpenHolds()) > 0 || len(r.Result.Steps) != 2 {
		t.Errorf("left: the offers %+v, the holds %+v and the steps %+v", review.Differences(*r.Result), r.OpenHolds(), r.Result.Steps)
	}
}
