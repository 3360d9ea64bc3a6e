package types

import (
	"regexp"
	"testing"
)

func TestSellerTaxNumberPattern(t *testing.T) {
	invoice, err := Parse(embedded(".", ".json")["invoice"])
	if err != nil {
		t.Fatal(err)
	}
	spec, _ := invoice.Field("seller_tax_no")
	pattern := regexp.MustCompile(spec.Pattern)
	for number, valid := range map[string]bool{
		"201/113/40209": true, "RSSMRA80A01H501U": true, "AAA010101AAA": true, "XXXX010101AAA": true, "A&B010101AA1": true,
		"MUÑO800101AB1": true, "ABCD1234000160": true, "STEUERNUMMER": false, "ABCD12": false,
	} {
		if pattern.MatchString(number) != valid {
			t.Errorf("%s: matches = %t", number, !valid)
		}
	}
}
