package eval_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/learn/eval"
)

func TestScore_Also(t *testing.T) {
	t.Parallel()
	cases, err := eval.Load(labels(t, `{"id": "a", "file": "a.pdf", "fields": {"total": "12.00"}, "also": {"total": ["11.60"]}}`))
	if err != nil {
		t.Fatal(err)
	}
	for total, right := range map[string]bool{"12.00": true, "11.60": true, "11.00": false} {
		result := doc.Result{Type: slip.Name, Fields: []doc.Field{{Name: "total", Type: doc.Money, Value: total}}}
		report := eval.Score(cases, []eval.Outcome{{ID: "a", Answer: eval.Answer{Result: result}}}, eval.Options{Types: []doc.Type{slip}, Form: form})
		if (len(report.Misses) == 0) != right {
			t.Errorf("%s: misses are %v, want right: %v", total, report.Misses, right)
		}
	}
	if _, err := eval.Load(labels(t, `{"id": "a", "also": {"total": "11.60"}}`)); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("a value instead of a list gives the error %v", err)
	}
}
