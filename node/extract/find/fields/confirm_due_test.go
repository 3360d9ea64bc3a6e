package fields_test

import (
	"testing"

	"github.com/recto-edge/recto/node/extract/fixturetest"
)

func TestAmountDue_WaitsOnlyIfThePageSuggestsAPayment(t *testing.T) {
	t.Parallel()
	for footer, accepted := range map[string]bool{
		"":                               true,
		"Payment is due within 30 days.": true,
		"We accept Visa, Mastercard and bank transfer.":            true,
		"Please pay by credit card or bank transfer.":              true,
		"You can pay by card at quellmoor.example/pay":             true,
		"Pay online with PayPal":                                   true,
		"Goods remain our property until paid in full.":            true,
		"Late payments incur a fee of £40.00.":                     true,
		"A charge of £25.00 applies to returned cheques.":          true,
		"Interest of 1.50% per month is charged on late payment":   true,
		"Registered in England, share capital £100.00":             true,
		"Make all cheques payable to Quellmoor Tools Ltd":          true,
		"Thank you for your business!":                             true,
		"To be paid by 13 April 2026":                              true,
		"Indemnité forfaitaire pour frais de recouvrement : 40 €":  true,
		"A handling fee of £15.00 applies to all small orders.":    true,
		"If nobody is on site we add £10.00 for a second visit.":   true,
		"Appendix\nSite visit | | £35.00":                          true,
		"Clamps | | £45.00\nFitting | | £75.00\n| Total | £120.00": true,
		"Paid by Visa ending 4411":                                 false,
		"Payment method: Visa":                                     false,
		"Thank you for your payment":                               false,
	} {
		fs := readText(t, "invoice", letterhead+"INVOICE\nInvoice No: 2026-0042"+itemLines+totalLines+"\n"+footer)
		if due := fixturetest.Field(fs, "due_total"); (due.Accepted && due.Value == "120.00") != accepted {
			t.Errorf("%q: amount due %q, accepted %t", footer, due.Value, due.Accepted)
		}
	}
}

func TestAmountDue_IsNegativeAfterAnOverpayment(t *testing.T) {
	t.Parallel()
	const footer = "| Deducted deposit | £150.00\n| Result | -£30.00\nYour next instalment\nAmount due | £45.00"
	fs := readText(t, "invoice", letterhead+"INVOICE\nInvoice No: 2026-0042"+itemLines+totalLines+footer)
	if paid, due := fixturetest.Field(fs, "prepaid_total"), fixturetest.Field(fs, "due_total"); paid.Value != "150.00" || due.Value != "-30.00" {
		t.Errorf("prepaid %q, due %q", paid.Value, due.Value)
	}
}

func TestTotal_IsNotTheNetTotalIfTheGrossIsUnreadable(t *testing.T) {
	t.Parallel()
	const totals = "\nClamps | | 45.00\nFitting | | 55.00\n| Total | 100.00\n| VAT 20% | 20.00\n| Amount due | l2O.OO"
	fs := readText(t, "invoice", letterhead+"INVOICE\nInvoice No: 2026-0042\nDescription | | Amount"+totals)
	if gross := fixturetest.Field(fs, "gross_total"); gross.Accepted && gross.Value != "120.00" {
		t.Errorf("the gross total %q is accepted", gross.Value)
	}
}
