package bucket

import (
	"context"
	"encoding/json"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

func TestResult_HasSchemaData(t *testing.T) {
	t.Parallel()
	ticket, err := jsonschema.Convert([]byte(`{"properties": {"netWeight": {"type": "number"}}}`), "ticket")
	if err != nil {
		t.Fatal(err)
	}
	stored := doc.Record{State: doc.StateDone, Result: &doc.Result{Type: "ticket", Fields: []doc.Field{{Name: "net_weight", Type: doc.Number, Value: "12.5"}}}}
	w := watcher{b: &Buckets{cfg: Config{Documents: siteAdapter{site: connect.Site{
		Document: func(context.Context, doc.ID) (doc.Record, error) { return stored, nil },
		Types:    func(context.Context) ([]doc.Type, error) { return []doc.Type{ticket}, nil },
	}}}}}
	result, _, err := w.loadResult(t.Context(), "id")
	if file, _ := json.Marshal(result); err != nil || !strings.Contains(string(file), `"data":{"netWeight":12.5}`) {
		t.Errorf("%s, %v", file, err)
	}
}
