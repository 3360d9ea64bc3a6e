package review

import (
	"fmt"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doctypes/typechange"
)

func TestUpdateOfApprovedDocument(t *testing.T) {
	text := func(name string) doc.FieldSpec { return doc.FieldSpec{Name: name, Type: doc.Text} }
	printed := func(name, value string, failed ...string) doc.Field {
		return doc.Field{Name: name, Value: value, Type: doc.Text, Source: doc.FromText, Page: 1, Box: &doc.Box{}, FailedChecks: failed}
	}
	type specs = []doc.FieldSpec
	former := doc.Type{Name: "slip", Fields: specs{text("code"), text("load")}}
	for name, c := range map[string]struct {
		fields        specs
		read          doc.Field
		isUnanswered  bool
		want, waitFor string
	}{
		"added":      {fields: specs{text("load"), text("depot")}, read: printed("depot", "N"), want: "load=12 depot=N? "},
		"disputed":   {fields: specs{text("depot")}, read: printed("depot", "N", "pattern"), want: "depot=N? ", waitFor: "depot"},
		"required":   {fields: specs{text("load"), {Name: "depot", Type: doc.Text, Required: true}}, want: "load=12 ", waitFor: "depot"},
		"removed":    {fields: specs{text("code")}, read: printed("code", "other"), want: "code=A "},
		"alias":      {fields: specs{{Name: "mass", Type: doc.Text, Aliases: []string{"load"}}}, want: "mass=12 "},
		"renamed":    {fields: specs{text("mass")}, read: printed("mass", "72"), want: "mass=72? ", waitFor: "mass"},
		"new kind":   {fields: specs{{Name: "load", Type: doc.Money}}, want: "load=12.00 "},
		"unfit kind": {fields: specs{{Name: "code", Type: doc.Date}}, want: "code=? ", waitFor: "code"},
		"no answer":  {fields: specs{{Name: "depot", Type: doc.Text, Required: true}}, isUnanswered: true, want: "code=A load=12 "},
	} {
		t.Run(name, func(t *testing.T) {
			stored := doc.Result{Type: "slip", TypeRevision: former.Revision(), Fields: []doc.Field{printed("code", "A"), printed("load", "72")}}
			approval := doc.Correction{Approve: true, Fields: map[string]*string{"load": new("12")}}
			before, err := Correct(doc.Record{State: doc.StateReview, Result: &stored}, former, doc.Reading{}, approval, "user:anna", time.Now())
			if err != nil {
				t.Fatal(err)
			}
			before.CountApprovals(true)
			edited, next := doc.Type{Name: "slip", Fields: c.fields}, before
			next.Result = &doc.Result{Type: "slip", TypeRevision: edited.Revision(), Fields: []doc.Field{c.read}}
			if c.isUnanswered {
				next.Result.AddWarnings(doc.NewWarning(doc.WarnLLMFailed, "model", "down"))
			}
			history := []doc.TypeChange{{At: time.Now(), Digest: former.Revision(), Type: former}}
			updateFinished(before, &next, edited, *typechange.Between(history, before, edited), doc.Reading{})
			got, waitFor := "", ""
			for _, f := range next.Result.Fields {
				got += fmt.Sprintf("%s=%s%s ", f.Name, f.Value, map[bool]string{false: "?"}[f.Accepted])
			}
			for _, reason := range next.ExtractionReasons(edited) {
				waitFor += reason.Field
			}
			if got != c.want || waitFor != c.waitFor || (next.CountApprovals(false) == 1) != (c.waitFor == "") {
				t.Errorf("got %q, waiting for %q, with approvals %v; want %q and %q", got, waitFor, next.Looks, c.want, c.waitFor)
			}
			if isOutdated := next.Result.TypeRevision != edited.Revision(); isOutdated != c.isUnanswered {
				t.Errorf("the result is outdated: %t", isOutdated)
			}
			next, err = Correct(next, edited, doc.Reading{}, doc.Correction{Approve: true}, "user:anna", time.Now())
			if err != nil || len(next.ExtractionReasons(edited))+len(next.Result.Added) > 0 {
				t.Errorf("an approval does not finish the document: %v", err)
			}
		})
	}
}

func TestAmountKeepsItsCurrencyAsText(t *testing.T) {
	u := typeUpdate{}
	u.hints.Currency = "USD"
	amount, text := doc.FieldSpec{Name: "price", Type: doc.Money}, doc.FieldSpec{Name: "price", Type: doc.Text}
	for raw, currency := range map[string]string{"EUR 17.50": "EUR", "£17.50": "GBP", "17.50": "USD", "": "CHF"} {
		f, _ := u.convertValue(doc.Field{Type: doc.Money, Value: "17.50", Raw: raw, Currency: currency}, amount, text)
		if got, ok := u.convertValue(f, text, amount); !ok || got.Value != "17.50" || got.Currency != currency {
			t.Errorf("%q becomes %s %s, want 17.50 %s", f.Value, got.Value, got.Currency, currency)
		}
	}
}
