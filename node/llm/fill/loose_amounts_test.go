package fill_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/llm/prompt"
)

func TestReading_ExplainsLooseAmountOnlyExplicitly(t *testing.T) {
	t.Parallel()
	const gift, information = "We gave £35.00 to the lifeboats.", `{"amount":"35.00","effect":"information"}`
	for name, c := range map[string]struct {
		sentence, effects string
		finishes          bool
	}{
		"information":    {gift, information, true},
		"as a number":    {gift, `{"amount":35,"effect":"Information"}`, true},
		"silence":        {gift, "", false},
		"another amount": {gift, `{"amount":"36.00","effect":"information"}`, false},
		"contradiction":  {gift, information + `,{"amount":"35.00","effect":"changes_payment"}`, false},
		"a deduction":    {"Please deduct the £35.00 for the rope.", information, false},
		"a remainder":    {"Sam had £35.00 which leaves £85.00 for us.", information + `,{"amount":"85.00","effect":"information"}`, false},
	} {
		d, model := extracted(t, doc.FromText, nil, append(slices.Clone(firstInvoice), c.sentence)), answering(nil)
		d.Result.Models = append(d.Result.Models, template.ModelPrefix+"known")
		if c.effects != "" {
			model.response = `{"other_amounts":[` + c.effects + "]," + model.response[1:]
		}
		got := readWith(t, model, doc.CloudPage, d)
		if len(model.requests) != 1 || !strings.Contains(model.requests[0].User, prompt.AmountsNote+"35.00") {
			t.Errorf("%s: the model was not asked about the amount", name)
		}
		if (got.Route != doc.RouteReview) != c.finishes {
			t.Errorf("%s: route %s with %+v", name, got.Route, got.LooseAmounts)
		}
	}
}

func TestReading_CannotConfirmAnAssumedRole(t *testing.T) {
	t.Parallel()
	lines := slices.Clone(firstInvoice)
	lines[len(lines)-2] = "| | Tourist tax | 20.00"
	for want, models := range [][]string{{template.ModelPrefix + "known"}, nil} {
		d, model := extracted(t, doc.FromText, nil, lines), answering(nil)
		d.Result.Models = append(d.Result.Models, models...)
		model.response = `{"other_amounts":[{"amount":"20.00","effect":"information"}],` + model.response[1:]
		if got := readWith(t, model, doc.CloudPage, d); len(model.requests) != want || !got.HasWarning(doc.WarnRoleAssumed) {
			t.Errorf("got %d requests and the holds %+v, want %d requests", len(model.requests), got.Holds, want)
		}
	}
}
