package fill_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/llm/fill"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// statingEffects returns a model that gives fields, and an effect for each amount in a text such as "35.00=information".
func statingEffects(t *testing.T, fields object, effects string) *scripted {
	t.Helper()
	stated := []object{}
	for pair := range strings.FieldsSeq(effects) {
		amount, effect, _ := strings.Cut(pair, "=")
		stated = append(stated, object{"amount": amount, "effect": effect})
	}
	return &scripted{response: string(marshal(t, object{"fields": fields, "other_amounts": stated}))}
}

func TestSchema_ModelExplainsLooseAmount(t *testing.T) {
	t.Parallel()
	const (
		gift, handed = "We gave £35.00 to the lifeboats.", "Sam has handed us £35.00 towards this."
		rows         = `:{"type":"array","items":{"type":"object","properties":{"label":{"type":"string"},"amount":{"type":"number"}}}}`
		history      = "Your usual spend;Season | Spend;In spring | £35.00;In summer | £41.50"
	)
	list := func(first string) []object {
		return []object{{"label": first, "amount": 35}, {"label": "In summer", "amount": 41.5}}
	}
	for name, c := range map[string]struct {
		lines, names, more string
		values             object
		effects            string
		passes             bool
	}{
		"information":           {gift, "total amount_due", "", nil, "35.00=information", true},
		"only an amount due":    {gift, "amount_due", "", nil, "35.00=information", true},
		"delivered information": {gift, "total amount_due gift", "", object{"gift": 35}, "35.00=information", true},
		"silence":               {gift, "total amount_due", "", nil, "", false},
		"unclear":               {gift, "total amount_due", "", nil, "35.00=unclear", false},
		"another total":         {gift, "total amount_due", "", object{"total": 100}, "35.00=information", false},
		"a word of deduction":   {"Please deduct the £35.00 for the rope.", "total amount_due", "", nil, "35.00=information", false},
		"a remainder":           {"Sam had £35.00 which leaves £85.00 for us.", "total amount_due", "", nil, "35.00=information 85.00=information", false},

		"a payment":                 {handed, "total amount_due", "", nil, "35.00=changes_payment", false},
		"a payment in any field":    {handed, "total amount_due from_sam", "", object{"from_sam": 35}, "35.00=changes_payment", false},
		"a deposit as information":  {handed, "total amount_due deposit", "", object{"deposit": 35}, "35.00=information", false},
		"a credit as information":   {handed, "total amount_due credit", "", object{"credit": 35}, "35.00=information", false},
		"a payment as information":  {handed, "total amount_due amount_paid", "", object{"amount_paid": 35}, "35.00=information", false},
		"a sentence as a cell":      {handed, "total amount_due", `,"notes"` + rows, object{"notes": list("Sam")[:1]}, "", false},
		"cells":                     {history, "total amount_due", `,"spend"` + rows, object{"spend": list("In spring")}, "", true},
		"cells that are not asked":  {history, "total amount_due", "", nil, "", false},
		"cells that change payment": {history, "total amount_due", `,"spend"` + rows, object{"spend": list("In spring")}, "35.00=changes_payment", false},
		"cells that are unclear":    {history, "total amount_due", `,"spend"` + rows, object{"spend": list("In spring")}, "35.00=unclear", false},
		"cells of payments":         {history, "total amount_due", `,"payments"` + rows, object{"payments": list("In spring")}, "35.00=information 41.50=information", false},
		"a deposit among cells":     {strings.Replace(history, "In spring", "Deposit", 1), "total amount_due", `,"spend"` + rows, object{"spend": list("Deposit")}, "", false},
		"cells with a remainder":    {history + ";That leaves £43.50 for us.", "total amount_due", `,"spend"` + rows, object{"spend": list("In spring")}, "43.50=information", false},
	} {
		for _, title := range []string{"Invoice", "Mooring"} {
			d := withSchema(t, numberSchema(title, c.names, c.more), firstInvoice, strings.Split(c.lines, ";"))
			values := object{"total": 120, "amount_due": 120}
			maps.Copy(values, c.values)
			model := statingEffects(t, values, c.effects)
			got := readWith(t, model, doc.CloudPage, d)
			isAsked := !strings.Contains(c.lines, "Deposit") // such a line continues the totals, and needs a reviewer
			if len(model.requests) != 1 || strings.Contains(model.requests[0].User, prompt.AmountsNote) != isAsked {
				t.Errorf("%s, %s: asked about the amount: %t; holds %+v", title, name, !isAsked, d.Result.Holds)
			}
			out := verdictOn(t, d, got)
			if jsonschema.FailsStrict(out) == c.passes || got.HasHold(doc.HoldLooseAmount) == c.passes {
				t.Errorf("%s, %s: got the doubts %+v", title, name, out.Doubts)
			}
		}
	}
}

func TestSchema_LooseAmountNeedsAConfirmingModelAndAnUnredactedPage(t *testing.T) {
	t.Parallel()
	schema, values := numberSchema("Invoice", "total amount_due", ""), object{"total": 120, "amount_due": 120}
	page := append(slices.Clone(firstInvoice), "We gave £35.00 to the lifeboats.")
	weak := reader
	weak.Confirms = false
	settings := doc.LLMSettings{Providers: []doc.Provider{weak}, Policy: pagePolicy, MaxPages: doc.AllPages}
	model := statingEffects(t, values, "35.00=information")
	filler := fill.New(fill.Config{Settings: func() (doc.LLMSettings, error) { return settings, nil }, Model: model, Audit: -1})
	if got := filler.Complete(t.Context(), withSchema(t, schema, page)); len(model.requests) != 1 || !got.HasHold(doc.HoldLooseAmount) {
		t.Errorf("a model that may not confirm: %d requests, and the holds %+v", len(model.requests), got.Holds)
	}
	model = statingEffects(t, values, "35.00=information")
	if got := readWith(t, model, doc.CloudMasked, withSchema(t, schema, page)); !got.HasHold(doc.HoldLooseAmount) {
		t.Errorf("a redacted page: got the holds %+v", got.Holds)
	}
	readWith(t, model, doc.CloudPage, withSchema(t, schema, firstInvoice))
	for i, q := range model.requests {
		if strings.Contains(q.User+string(q.Schema), prompt.AmountsMember) {
			t.Errorf("request %d asks about amounts", i)
		}
	}
}
