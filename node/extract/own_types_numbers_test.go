package extract

import (
	"fmt"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func certificateText(n int, withheld string) string {
	return fmt.Sprintf(`Harbour Tax Office
Withholding certificate

Certificate code          WH-10%d
Tax withheld              %s

Issued under the revenue act
Keep this certificate for ten years`, n, withheld)
}

// A number such as 840.000 has two readings. The confirmed numbers decide, whatever their size.
func TestConfirmedNumbersDecideOnTheThousandsSeparator(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ confirmed, confirmedValue, next, want string }{
		{"1.204.000", "1204000", "840.000", "840000"},
		{"1,204,000", "1204000", "840,000", "840000"},
		{"12,04,000", "1204000", "84,000", "84000"},
		{"204.000", "204000", "1.840.000", "1840000"},
		{"204.000", "204000", "840.000", "840000"},
		{"1,204,000.000", "1204000", "840.000", "840"},
		{"1 204.000", "1204", "840.000", "840"},
		{"204,000", "204", "840,000", "840"},
	} {
		for fieldType, decimals := range map[doc.FieldType]string{doc.Money: ".00", doc.Number: ""} {
			o := newOffice(t, doc.Type{Name: "certificate", Title: "Withholding certificate", Fields: []doc.FieldSpec{
				{Name: "code", Title: "Certificate code", Type: doc.Identifier}, {Name: "tax", Title: "Tax withheld", Type: fieldType},
			}})
			for n := range 2 {
				o.approve(printedFrom(doc.FromText, certificateText(n, c.confirmed)), "tax", c.confirmedValue+decimals)
			}
			what := fmt.Sprintf("%s %s after %s", fieldType, c.next, c.confirmed)
			got := o.wantRoute(what, printedFrom(doc.FromText, certificateText(2, c.next)), doc.RouteLocal)
			if f := got.Field("tax"); f == nil || f.Value != c.want+decimals {
				t.Errorf("%s: got %+v, want %s", what, f, c.want+decimals)
			}
		}
	}
}
