package eval_test

import (
	"crypto/sha256"
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/learn/eval"
)

func TestScore_PaymentInstruction(t *testing.T) {
	t.Parallel()
	const account, transfer = "19-2000145399/0800", `"payment": {"method": "transfer"`
	digest := fmt.Sprintf("sha256:%.4x", sha256.Sum256([]byte("1920001453990800")))
	for name, c := range map[string]struct {
		label, method, amount, account, wrong string
		missing                               int
	}{
		"right":             {transfer + `}`, "transfer", "119.00", account, "", 0},
		"paid":              {`"paid": true`, "transfer", "119.00", "", eval.PaymentMethod, 0},
		"unpaid":            {transfer + `}`, "none", "0.00", "", eval.PaymentMethod, 0},
		"open":              {`"payment": {"method": ["transfer", "none"]}`, "none", "0.00", "", "", 0},
		"other amount":      {transfer + `}`, "transfer", "119.01", "", eval.PaymentAmount, 0},
		"no amount":         {transfer + `}`, "transfer", "", "", eval.PaymentAmount, 0},
		"labelled amount":   {transfer + `, "amount": 50}`, "transfer", "50.00", "", "", 0},
		"credit paid out":   {transfer + `}, "kind": "credit-note"`, "transfer", "119.00", "", eval.PaymentAmount, 0},
		"other notation":    {transfer + `, "account": "CZ65 0800 0000 1920 0014 5399"}`, "transfer", "119.00", account, "", 0},
		"digest":            {transfer + `, "account": "` + digest + `"}`, "transfer", "119.00", account, "", 0},
		"other account":     {transfer + `, "account": "` + digest + `"}`, "transfer", "119.00", "2000145399/0100", eval.PaymentAccount, 0},
		"invented account":  {transfer + `, "account": ""}`, "transfer", "119.00", account, eval.PaymentAccount, 0},
		"missing account":   {transfer + `, "account": "` + account + `"}`, "transfer", "119.00", "", "", 1},
		"no account needed": {`"paid": true, "payment": {"account": "` + account + `"}`, "none", "0.00", "", "", 0},
	} {
		cases, err := eval.Load(labels(t, `{"id": "a", "fields": {"gross_total": "119.00"}, `+c.label+`}`))
		if err != nil {
			t.Fatal(err)
		}
		result := doc.Result{
			Type: doc.TypeBooked, Route: doc.RouteLocal, Fields: []doc.Field{field("gross_total", "119.00", doc.Money, 1, true)},
			Payment: &doc.PaymentInstruction{Method: doc.PaymentMethod(c.method), Amount: c.amount, Account: c.account},
		}
		r := eval.Score(cases, []eval.Outcome{{ID: "a", Answer: eval.Answer{Result: result}}}, eval.Options{Form: form})
		n := len(strings.Fields(c.wrong))
		want := eval.PaymentCounts{Invoices: 1, Wrong: n, StraightThrough: 1, StraightThroughWrong: n, MissingAccount: c.missing}
		if r.Payments != want || r.WrongAlone != n || len(r.Misses) != n || n > 0 && r.Misses[0].Field != c.wrong {
			t.Errorf("%s: got %v and the misses %+v, want %q", name, r.Payments, r.Misses, c.wrong)
		}
	}
}

func TestLoad_InvalidPaymentLabel(t *testing.T) {
	t.Parallel()
	for label, want := range map[string]string{
		`{}`:                                       "needs the method",
		`{"method": "card"}`:                       "needs the method",
		`{"method": true}`:                         "neither a string",
		`{"method": "none", "iban": "1"}`:          `unknown field "iban"`,
		`{"method": "none", "amount": "all"}`:      "decimal number",
		`{"method": "none", "account": "sha256:"}`: "hexadecimal digits",
	} {
		_, err := eval.Load(labels(t, `{"id": "a", "payment": `+label+`}`))
		if doc.CodeOf(err) != doc.Invalid || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %q", label, err, want)
		}
	}
}
