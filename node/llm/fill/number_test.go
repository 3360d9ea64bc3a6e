package fill_test

import (
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

func TestNumber_ModelsNumberIsAcceptedIfThePageIntroducesIt(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	for printed, want := range map[string]string{ // the lines below the heading; "" if no number may be accepted
		"Invoice No: 47": "47", "Invoice No: | 47": "47", "Invoice #2026-03-07": "2026-03-07", "TC-47": "TC-47",
		"17 March 2026\n#47": "47", "Nº 47": "47", "#8841\nInvoice No: 47": "47", "Invoice No: TC 47": "TC 47",
		"Booking 47": "", "Customer No. 47": "", "Order number\n#47": "", "Berth: | #47": "", "#47\n#8841": "",
		"Replaces invoice 47": "", "2026-03-07": "",
	} {
		d := extracted(t, doc.FromText, nil, replaced(firstInvoice, "Invoice No: 47", printed))
		d = misread(d, map[string]string{"invoice_number": "9"})
		for _, answer := range []string{"47", "TC-47", "TC 47", "2026-03-07", "48", "5512", "8841", "4", "2026", "960871"} {
			got := readWith(t, answering(map[string]string{"invoice_number": answer}), doc.CloudPage, d)
			f := got.Field("invoice_number")
			if f != nil && f.Accepted && value.Squash(f.Value) != value.Squash(want) || answer == want && got.Route != doc.RouteLLMCloud {
				t.Errorf("%q, read as %q: route %s, unverified %q, number %+v", printed, answer, got.Route, got.UnverifiedFields(), f)
			}
		}
	}
}
