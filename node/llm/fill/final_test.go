package fill_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestFinalCheckAppliesToAgreeingReaders(t *testing.T) {
	t.Parallel()
	for rate, isHeld := range map[string]bool{"20%": false, "5%": true} {
		lines := replaced(firstInvoice, "| | VAT 20% | 20.00", "| | VAT "+rate+" | 20.00")
		got := readWith(t, answering(nil), doc.CloudPage, extracted(t, doc.FromText, nil, lines))
		if got.HasWarning(doc.WarnTaxRateMismatch) != isHeld || (got.Route == doc.RouteReview) != isHeld {
			t.Errorf("%s: route %s, warnings %q, total %+v", rate, got.Route, got.Warnings, got.Field("gross_total"))
		}
		if isHeld && got.Agreement != nil {
			t.Errorf("%s: a held invoice would teach its layout", rate)
		}
	}
}
