package migrate

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc/accessscope"
)

func TestDecodeHidesTheTextOfOtherDocuments(t *testing.T) {
	r, err := DecodeRevision([]byte(`{"paid": {"account": "hidden 1", "missing": true},
		"review_reasons": [{"code": "layout_changed", "value": "hidden 2"}, {"code": "layout_changed", "value": "own 1"},
			{"code": "new_account", "value": "hidden 1"}, {"code": "new_account", "value": "own 2"}],
		"result": {"payment_numbers": [], "other_accounts": ["own 2"],
			"fields": [{"evidence": [{"by": "template", "effect": "doubts", "value": "hidden 2"}]}],
			"holds": [{"code": "missing_text", "former": "hidden 2"},
				{"code": "changed_text", "quote": "own 1", "former": "hidden 3"}]}}`))
	if err != nil {
		t.Fatal(err)
	}
	if served, _ := json.Marshal(r); strings.Contains(string(served), "hidden") || strings.Count(string(served), "own ") != 4 {
		t.Errorf("the record is served as %s", served)
	}
	if stored, _ := EncodeRevision(r); !strings.Contains(string(stored), `"former": "hidden 3"`) {
		t.Errorf("a copy of the revision has lost its text: %s", stored)
	}
	if merged := nextRevision(t, r).Result.Holds[1]; merged.Former != "" || merged.PrivateFormer != "hidden 3" {
		t.Errorf("a revision that keeps the result has the hold %+v", merged)
	}
	*r.Result = accessscope.WithoutFormerText(*r.Result)
	if stored, _ := EncodeRevision(r); strings.Contains(string(stored), "hidden") {
		t.Errorf("the next revision is stored as %s", stored)
	}
}
