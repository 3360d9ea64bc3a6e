package derive_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
)

// Rows and a prepayment that break the sums, and that nobody checked, are unverified in every output, and no export books
// or pays from them.
func TestUncheckedAmountsAreNotPaid(t *testing.T) {
	t.Parallel()
	row := []doc.Field{{Name: "description", Type: doc.Text, Value: "Bearing"}, {Name: "line_total", Type: doc.Money, Value: "348.00"}}
	for name, c := range map[string]struct {
		field   doc.Field
		formats string
	}{
		"line_items":    {doc.Field{Type: doc.Table, Rows: [][]doc.Field{row, row}}, "DATEV QuickBooks UBL Xero spreadsheet"},
		"prepaid_total": {doc.Field{Type: doc.Money, Value: "-39.00"}, "UBL spreadsheet"},
	} {
		for _, seen := range [][]string{nil, {}} {
			f := newFixture(t, doc.TypeBooked, taxed("Invoice", "480.00", "| | Amount due | 480.00 EUR"))
			c.field.Name, c.field.Source = name, doc.FromText
			f.extracted.Fields = append(f.extracted.Fields, c.field)
			f = f.restart(t)
			f.correct(doc.Correction{Approve: true, Seen: seen}, "")
			for _, when := range []string{name + ", approved", name + ", reprocessed"} {
				if got := strings.Join(f.expectExports(when, "480.00", "480.00"), " "); got != c.formats {
					t.Errorf("%s: the invoice is in %s, want %s", when, got, c.formats)
				}
				delivered := connect.Site{Types: shipped{}.List}.WithData(t.Context(), f.latest(), false) // to webhooks and Postgres
				if delivered.State != doc.StateDone || delivered.Result.Field(name).Accepted || !slices.Contains(delivered.Result.UnverifiedFields(), name) {
					t.Errorf("%s: the %s invoice is delivered with %+v", when, delivered.State, delivered.Result.Field(name))
				}
				if marked := f.plainRow()["in_doubt"]; !strings.Contains(marked, name) {
					t.Errorf("%s: the CSV file marks %q as unverified", when, marked)
				}
				f.reprocess()
			}
		}
	}
}
