package ubl

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
)

func TestReverseChargeUsesTheVATIDOfTheCompany(t *testing.T) {
	t.Parallel()
	r := invoice(map[string]string{"tax_total": "", "gross_total": "100.00", "tax_treatment": "reverse_charge"})
	var company masterdata.Company
	company.Name, company.VAT, r.Result.Company = "Apex", []string{"DE999900016"}, "Apex"
	file, err := Write(WithBuyerVATID(r, []masterdata.Company{company}))
	if err != nil || !strings.Contains(string(file), "VATEX-EU-AE") || !strings.Contains(string(file), "DE999900016") {
		t.Errorf("got %s, %v", file, err)
	}
	if _, err := Write(r); err == nil || !strings.Contains(err.Error(), "buyer_vat_id") {
		t.Errorf("without the company: %v", err)
	}
}

func TestUnverifiedPaymentIsReported(t *testing.T) {
	t.Parallel()
	r := invoice(nil)
	r.Result.OtherAccounts = []string{"DE89370400440532013000"}
	file, err := Write(r)
	if got := string(file); err != nil || strings.Contains(got, "PayeeFinancialAccount") ||
		!strings.Contains(got, "account is unverified") || !strings.Contains(got, "amount is unverified") {
		t.Errorf("got %s, %v", got, err)
	}
}

func TestPaymentTermsNameTheBasisOfTheMethod(t *testing.T) {
	t.Parallel()
	for want, p := range map[string]doc.PaymentInstruction{
		"transfer (assumed)":                    {Method: doc.PayByTransfer, MethodBasis: doc.MethodAssumed},
		"direct debit (stated on the invoice)":  {Method: doc.PayByDirectDebit, MethodBasis: doc.MethodStated},
		"nothing to pay (chosen by a reviewer)": {Method: doc.PayNothing, MethodBasis: doc.MethodReviewed},
	} {
		r := invoice(nil)
		r.Result.Payment = &p
		file, err := Write(r)
		if _, terms, _ := strings.Cut(string(file), "<cac:PaymentTerms>"); err != nil || !strings.Contains(terms, "Payment method: "+want+".</cbc:Note>") {
			t.Errorf("got %s, %v; want the note %q", file, err, want)
		}
	}
}
