package totals

import (
	"reflect"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestOf_ConvertsFlatFields(t *testing.T) {
	t.Parallel()
	for fields, want := range map[string]string{
		"gross_total=119": "result 119",
		"gross_total=104 withholding_total=15 due_total=104":  "withholding -15 result 104",
		"gross_total=119 withholding_total=-15 due_total=104": "result 119 withholding -15 result 104",
		"gross_total=114 discount_after_tax=5 credit_total=5": "discount_after_tax -5 result 114 credit -5 result 109",
		"gross_total=119 retention_total=9 prepaid_total=10":  "result 119 retention -9 payment -10 result 100",
		"gross_total=119 prepaid_total=-10 due_total=129":     "result 119 payment 10 result 129",
		"gross_total=119 due_total=100":                       "result 119 unknown -19 result 100",
		"gross_total=119 due_total=0":                         "result 119 payment -119 result 0",
		"gross_total=119.05":                                  "rounding 0.05 result 119.05",
		"gross_total=191":                                     "unknown 72 result 191",
	} {
		r := &doc.Result{Type: doc.TypeBooked}
		for pair := range strings.FieldsSeq("net_total=100 tax_total=19 " + fields) {
			name, amount, _ := strings.Cut(pair, "=")
			r.Fields = append(r.Fields, doc.Field{Name: name, Value: amount, Type: doc.Money, Source: doc.FromXML})
		}
		converted := Of(r)
		var lines []string
		for _, l := range converted.Lines {
			lines = append(lines, string(l.Role), ShortestDecimal(l.Amount))
		}
		got, hasConflict := strings.Join(lines, " "), len(converted.Conflicts) > 0
		if got != "items 100 tax 19 "+want || hasConflict != strings.Contains(want, "unknown") {
			t.Errorf("%s: got %s with the conflicts %q, want %s", fields, got, converted.Conflicts, want)
		}
		Store(r)
		converted.Taxes[0].Rate = "" // only a result of an earlier release gets a rate that it does not state
		if stored := Of(r); !reflect.DeepEqual(stored, converted) {
			t.Errorf("%s: stored as %+v, but converted to %+v", fields, stored, converted)
		}
	}
}
