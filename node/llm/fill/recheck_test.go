package fill_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
)

// numberSchema returns a schema with the named numbers, followed by the JSON text of further properties.
func numberSchema(title, names, more string) string {
	var properties []string
	for name := range strings.FieldsSeq(names) {
		properties = append(properties, `"`+name+`":{"type":"number"}`)
	}
	return `{"title":"` + title + `","type":"object","properties":{` + strings.Join(properties, ",") + more + "}}"
}

func TestRecheck_SumNeedsItsTerms(t *testing.T) {
	t.Parallel()
	page := slices.Concat(firstInvoice[:len(firstInvoice)-1], []string{"| | Total | £127.00"})
	for names, want := range map[string]doc.ValueStatus{"total": doc.ValuePrinted, "subtotal tax total": doc.ValueDisputed} {
		d := withSchema(t, numberSchema("Invoice", names, ""), page)
		if before := *d.Result.Field("total"); !slices.Contains(before.FailedChecks, accept.Sum) {
			t.Fatalf("%s: without a model, the total is %s", names, describe(before))
		}
		got := readOverHTTP(t, d, doc.AllPages, func(string) object { return object{"subtotal": 100, "tax": 20, "total": 127} })
		if total := *got.Field("total"); accept.StatusOf(total) != want {
			t.Errorf("%s: the total is %s, want %s", names, describe(total), want)
		}
	}
}

func TestRecheck_DeliveredItemExplainsLooseAmount(t *testing.T) {
	t.Parallel()
	const items = `,"items":{"type":"array","items":{"type":"object","properties":{"description":{"type":"string"},"amount":{"type":"number"}}}}`
	for name, c := range map[string]struct {
		title, item, note string
		rows              int
		isHeld            bool
	}{
		"a charge":           {"Mooring", "Harbour lights", "", 3, false},
		"an invoice to pay":  {"Invoice", "Harbour lights", "", 3, true},
		"not delivered":      {"Mooring", "Harbour lights", "", 2, true},
		"arrears":            {"Mooring", "Still owing", "", 3, true},
		"an earlier month":   {"Mooring", "From February", "", 3, true},
		"a payment":          {"Mooring", "Harbour lights", "Sam has handed us £35.00 towards this.", 3, true},
		"a payment as a row": {"Mooring", "Harbour lights", "Sam has handed us £35.00 towards this.", 4, true},
	} {
		page := slices.Concat(firstInvoice[:len(firstInvoice)-3], []string{c.item + " | | | 34.00", "| | Total | £134.00", c.note})
		rows := []object{
			{"description": "Mooring rope", "amount": 80}, {"description": "Shackle", "amount": 20},
			{"description": c.item, "amount": 34}, {"description": "Sam has handed us", "amount": 35},
		}
		d := withSchema(t, numberSchema(c.title, "amount_due", items), page)
		if !d.Result.HasHold(doc.HoldLooseAmount) {
			t.Errorf("%s: no loose amount without a model: %v", name, d.Result.Warnings)
		}
		// Otherwise Recto's own accepted rows would be delivered in place of the model's.
		d.Result.Fields = slices.DeleteFunc(d.Result.Fields, func(f doc.Field) bool { return f.Name == "items" })
		got := readOverHTTP(t, d, doc.AllPages, func(string) object { return object{"amount_due": 134, "items": rows[:c.rows]} })
		isDisputed := accept.StatusOf(*got.Field("amount_due")) == doc.ValueDisputed
		if got.HasHold(doc.HoldLooseAmount) != c.isHeld || got.HasWarning(doc.WarnLooseAmount) != c.isHeld || isDisputed && !c.isHeld {
			t.Errorf("%s: got %s with the holds %+v", name, describe(*got.Field("amount_due")), got.Holds)
		}
	}
}

func TestRecheck_BalanceOfDeliveredTransactions(t *testing.T) {
	t.Parallel()
	const list = `,"transactions":{"type":"array","items":{"type":"object","properties":{"amount":{"type":"number"}}}}`
	page := []string{
		"Bank statement", "Opening balance | 100.00", "Date | Description | Amount", "2 March 2026 | Rope | -30.00",
		"3 March 2026 | Refund | 12.00", "Closing balance | 77.00", "We have also charged a fee of 5.00.",
	}
	rows := []object{{"amount": -30}, {"amount": 12}, {"amount": -5}}
	for name, c := range map[string]struct {
		list string
		rows int
		sum  string // in the warning
	}{"balanced": {list, 3, ""}, "as Recto reads it": {list, 2, "82.00"}, "other rows": {list, 1, "70.00"}, "not asked for": {"", 0, ""}} {
		d := withSchema(t, numberSchema("Bank statement", "opening_balance closing_balance", c.list), page)
		if !d.Result.HasWarning(doc.WarnStatementUnbalanced) {
			t.Errorf("%s: balanced without a model: %v", name, d.Result.Warnings)
		}
		got := readOverHTTP(t, d, doc.AllPages, func(string) object {
			return object{"opening_balance": 100, "closing_balance": 77, "transactions": rows[:c.rows]}
		})
		fails, closing := c.sum != "", *got.Field("closing_balance")
		if got.HasWarning(doc.WarnStatementUnbalanced) != fails || !strings.Contains(strings.Join(got.Warnings, " "), c.sum) ||
			!fails && len(closing.FailedChecks) > 0 {
			t.Errorf("%s: got %s with %q", name, describe(closing), got.Warnings)
		}
	}
}

func TestStatus_EqualValuesNeedALabelToBeDisputed(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{
		"You pay 250.50 towards any claim.": "printed []", "Fire excess: 250.50": "disputed [shared-value]",
		"Selbstbehalt: 250.50": "disputed [shared-value]",
	} {
		d := withSchema(t, numberSchema("Policy", "fire_excess towing", ""), []string{"Policy", "Orvenna Marine Ltd", line})
		got := readOverHTTP(t, d, doc.AllPages, func(string) object { return object{"fire_excess": 250.5, "towing": 250.5} })
		if status := describe(*got.Field("towing")); status != want {
			t.Errorf("%s: got %s, want %s", line, status, want)
		}
	}
}
