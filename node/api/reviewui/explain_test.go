package reviewui

import (
	"encoding/json"
	"os"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/ui"
)

// Every rule, reason, check and reader has a text in each language, and the English text is that of the commands.
func TestExplanations_AreTranslated(t *testing.T) {
	t.Parallel()
	sentences := accept.Sentences()
	for _, language := range ui.Languages {
		path := "../../../ui/messages/" + language + ".explain.json"
		raw, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		var texts struct{ Explain, Evidence map[string]string }
		if err := json.Unmarshal(raw, &texts); err != nil {
			t.Fatal(err)
		}
		for key, english := range sentences {
			if got := texts.Evidence[key]; got == "" || (got == english) != (language == "en") {
				t.Errorf("%s has %q for %q; update it and its translations to: %s", path, got, key, english)
			}
		}
		for key := range texts.Evidence {
			if sentences[key] == "" {
				t.Errorf("%s has the unused key %q", path, key)
			}
		}
		for _, reader := range accept.Precedence() {
			if texts.Explain["by_"+string(reader)] == "" {
				t.Errorf("%s lacks the reader %q", path, reader)
			}
		}
	}
}

func TestExplanations_AreHiddenInSpotChecks(t *testing.T) {
	t.Parallel()
	result := doc.Result{Fields: []doc.Field{
		{Name: "total", Value: "1.00", Accepted: true},
		{Name: "items", Type: doc.Table, Accepted: true, Rows: [][]doc.Field{{{Name: "text", Value: "Tea"}}}},
	}}
	view := reviewView(doc.Record{State: doc.StateDone, Result: &result}, doc.Type{}, nil)
	if view.Groups[0].Values[0].Explanation == nil || view.Tables[0].Explanation == nil {
		t.Fatalf("a finished document lacks an explanation: %+v", view)
	}
	prepareSampleReview(&view, result, nil)
	if slices.ContainsFunc(view.Check, func(v ui.Value) bool { return v.Explanation != nil }) || view.Tables[0].Explanation != nil {
		t.Errorf("a spot check has an explanation: %+v", view)
	}
}
