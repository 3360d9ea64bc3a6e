package review

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

// TestCorrect_RemembersWhatModelsAnswered: what a language model answered is judged by what a
// person says, and so is what was read before its answer took the place.
func TestCorrect_RemembersWhatModelsAnswered(t *testing.T) {
	t.Parallel()
	rec, words := document("Papier GmbH", "Amount 12.50 EUR", "Other 1.234,56")
	read := doc.Pick{Field: "amount", Value: "12.50", Confidence: 0.4, Model: "slip@sha256:1"}
	rec.Result.Asked = []doc.LLMValue{{Field: "amount", Model: "m/prompt@1", Value: "1234.56", Score: 0.5, Read: &read}}
	got := correct(t, rec, words, doc.Correction{Fields: map[string]*string{"amount": pointer("1234.56")}}).Review.Read
	if !slices.Contains(got, read) || !slices.Contains(got, doc.Pick{Field: "amount", Value: "1234.56", Confidence: 0.5, Model: "m/prompt@1"}) {
		t.Errorf("remembered %+v", got)
	}
}
