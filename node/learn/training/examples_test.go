package training

import (
	"encoding/json"
	"testing"

	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/learn/eval"
)

func TestLabelsFor_ChoosesTheSameOfTwoAliasesEveryTime(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	c := eval.Case{Labels: map[string]json.RawMessage{"issuer": []byte(`"Quellmoor"`), "partner_name": []byte(`"Quellmoor GmbH"`)}}
	for range 50 {
		if got := labelsFor(invoice, c, map[string]bool{"seller_name": true})["seller_name"]; got != "Quellmoor GmbH" {
			t.Fatalf("got %q", got)
		}
	}
}
