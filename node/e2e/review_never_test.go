package e2e_test

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strings"
	"sync"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

// The call that docs/schemas.md gives for volume returns the schema's JSON, also if the model is slower than the wait.
func TestReviewNever_UploadReturnsTheDataOfASlowModel(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	const invented = "A flood in the cellar" // no letter prints it
	for name, lan := range map[string]bool{"external": false, "own server": true} {
		t.Run(name, func(t *testing.T) {
			p, open := startedProcess(t), make(chan struct{})
			model, respond := llmtest.New(llmtest.Config{Labels: llmtest.Labels{"letter": {"summary": invented, "sender": "Letter L00001"}}}), sync.OnceFunc(func() { close(open) })
			defer respond()
			p.setUpLetters(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				<-open
				model.ServeHTTP(w, r)
			}), lan, doc.RateLimits{})
			p.command(`{"type":"object","properties":{"sender":{"type":"string"},"summary":{"type":"string"}}}`, "types", "add", "-", "--name", "letter", "--review", "never")
			upload := func(wait string, want int) (r doc.Record) {
				status, body, err := p.call(http.MethodPut, "/api/v1/documents/1.txt?type=letter&split=never&wait="+wait, bytes.NewReader(letterText(1)))
				if err != nil || status != want || json.Unmarshal(body, &r) != nil {
					t.Fatalf("upload: status %d, want %d: %s, %v", status, want, body, err)
				}
				return r
			}
			id := upload("1s", http.StatusAccepted).ID
			p.until("the letter awaits the model", func() bool { return p.record(id).AwaitsModel() })
			if r := p.record(id); r.State != doc.StateReading && r.State != doc.StateHeld {
				t.Errorf("before the model's answer, the letter is %s", r.State)
			}
			respond()
			r := upload("60s", http.StatusOK)
			if r.State != doc.StateDone || !strings.Contains(string(r.Data), invented) || len(model.Requests()) != 1 {
				t.Fatalf("after %d requests, the letter is %s with the data %s and the reasons %v", len(model.Requests()), r.State, r.Data, r.ReviewReasons)
			}
			if r.DataStatuses["/summary"] != doc.ValueNotOnPage || len(r.DataDoubts) == 0 {
				t.Errorf("the invented value has the statuses %v and the doubts %+v", r.DataStatuses, r.DataDoubts)
			}
			_, export, err := p.call(http.MethodGet, "/api/v1/export?format=jsonl&type=letter&sure=true", nil)
			if err != nil || !strings.Contains(string(export), string(id)) || strings.Contains(string(export), invented) {
				t.Errorf("the export of accepted values is %s, %v", export, err)
			}
		})
	}
}
