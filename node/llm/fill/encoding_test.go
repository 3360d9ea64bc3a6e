package fill_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/llmtest"
)

func TestComplete_DoubtsAnswersInAGuessedEncoding(t *testing.T) {
	t.Parallel()
	for _, isGuessed := range []bool{false, true} {
		d := paper(t, slices.Concat([]string{"Pekara Periæ"}, receiptLines[1:])...)
		if d.Result.Fields = nil; isGuessed {
			d.Result.AddWarnings(doc.NewWarning(doc.WarnEncodingGuessed, "windows-1252"))
		}
		d.Type.Needed = append([]string{"company"}, d.Type.Needed...)
		labels := llmtest.Labels{"a": {"company": "Pekara Periæ", "date": "2026-03-05", "total": "12.50", "currency": "EUR"}}
		s := &site{settings: doc.LLMSettings{Providers: []doc.Provider{cloud}, Policy: all}, samples: reviewed(100)}
		got := s.asker(t, llmtest.Config{Labels: labels}).Complete(t.Context(), d)
		if f := got.Field("company"); f == nil || slices.Contains(f.FailedChecks, "code-page") != isGuessed || isGuessed && f.Accepted ||
			len(got.Field("total").FailedChecks) > 0 {
			t.Errorf("guessed %v: got %+v", isGuessed, got.Fields)
		}
	}
}
