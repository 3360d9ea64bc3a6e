package datev

import "testing"

func TestCreditCodes(t *testing.T) {
	t.Parallel()
	for _, code := range []string{"81", "83", "261", "262", "296", "308", "381", "396", "420", "458", "502", "503", "532"} {
		expect(t, code, outcomes(t, monthSettings(), eInvoice("A", code, at19(6270))), "7461,30 S 9;")
	}
}
