package fill_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/internal/induction"
	"github.com/recto-edge/recto/node/llm/fill"
)

// fixedModel gives one response to every request, and counts the requests.
type fixedModel struct {
	response []byte
	requests int
}

func (m *fixedModel) Send(context.Context, doc.Provider, doc.LLMRequest) (doc.LLMResponse, error) {
	m.requests++
	return doc.LLMResponse{Text: string(m.response)}, nil
}

const inspectionSchema = `{"type":"object","properties":{"serial":{"type":"string"},"site":{"type":"object","properties":{"town":{"type":"string"}}},
	"tested_on":{"type":"string"},"result":{"enum":["passed","failed"]},"follow_up":{"type":"boolean"},"remarks":{"type":"string"},
	"checks":{"type":"array","items":{"type":"object","properties":{"part":{"type":"string"},"load":{"type":"number"},"sound":{"type":"boolean"}}}}}}`

// inspection returns the lines of the nth report of one layout, its data, and the passages that a model cites.
func inspection(n int) (lines []string, data object, passages []object) {
	serial, date := fmt.Sprintf("HX %d %d", 410+n, 700+3*n), time.Date(2026, 3, 13+n, 0, 0, 0, 0, time.UTC)
	town, result := []string{"Aldmoor", "Port Brenwick", "Corvale"}[n%3], []string{"Safe to operate", "Withdraw from service"}[n%2]
	revisit := []string{"Yes", "No", "No"}[n%3]
	lines = []string{"Davit record", "Orvenna Marine Ltd", "", "Unit: | " + serial, "Place: | " + town, "Day: | " + date.Format("2 January 2006"),
		"Verdict: | " + result, "Revisit: | " + revisit, "", "Component | Force | State"}
	var checks []object
	for i := range 2 + n%4 {
		part, load, isSound := []string{"Winch", "Wire rope", "Hook", "Brake", "Sheave"}[(n+i)%5], 120+7*n+31*i, (n+i)%3 > 0
		lines = append(lines, fmt.Sprintf("%s | %d | %s", part, load, map[bool]string{true: "OK", false: "NOK"}[isSound]))
		checks = append(checks, object{"part": part, "load": load, "sound": isSound})
	}
	data = object{
		"serial": fmt.Sprintf("HX%d%d", 410+n, 700+3*n), "site": object{"town": town}, "tested_on": date.Format(time.DateOnly),
		"result": []string{"passed", "failed"}[n%2], "follow_up": revisit == "Yes", "checks": checks,
	}
	passages = []object{{"field": "serial", "text": serial}, {"field": "result", "text": result}, {"field": "follow_up", "text": revisit}}
	return append(lines, "", "Keep this record for five years."), data, passages
}

func TestLearnedLayout_TakesOverFromTheModel(t *testing.T) {
	t.Parallel()
	var examples []*induction.Example
	model := &fixedModel{}
	filler := fill.New(fill.Config{
		Settings: func() (doc.LLMSettings, error) {
			return doc.LLMSettings{Providers: []doc.Provider{reader}, Policy: pagePolicy, MaxPages: doc.AllPages}, nil
		},
		Model: model, Audit: -1, Examples: func(context.Context, string) []*induction.Example { return examples },
	})
	process := func(n int, remarks string) doc.Result {
		lines, data, passages := inspection(n)
		want := marshal(t, data)
		if data["remarks"] = nil; remarks != "" {
			lines, data["remarks"] = append(lines, "Note: | "+remarks), remarks
			want = marshal(t, data)
		}
		d := withSchema(t, inspectionSchema, lines)
		d.Record.ID, model.response = doc.ID(fmt.Sprint("report", n)), marshal(t, object{"fields": data, "passages": passages})
		got := filler.Complete(t.Context(), d)
		expectShape(t, d, got, want)
		if words, _ := d.Words(t.Context()); len(got.NeedsModel) > 0 {
			t.Logf("report %d needs the model for %v", n, got.NeedsModel)
			examples = append(examples, induction.Learn(d.Type, words, induction.Answer{ID: d.Record.ID, At: time.Unix(int64(n), 0), Result: got}))
		}
		return got
	}
	for n := range 50 {
		if got := process(n, ""); got.Usage.Questions == 0 && got.Field("result").Accepted {
			t.Errorf("report %d: a value that only the model has taught is accepted", n)
		}
	}
	if t.Logf("%d requests", model.requests); model.requests > 6 {
		t.Errorf("%d requests for 50 reports, want at most 6", model.requests)
	}
	if got := process(50, "Grease the hook"); got.Usage.Questions != 1 {
		t.Error("a value where all examples had none causes no request")
	}
}
