package terms

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestListTextWording(t *testing.T) {
	res := &doc.Result{Type: doc.TypeBooked, Fields: []doc.Field{
		{Name: "seller_name", Type: doc.Name, Value: "Brindlow Cash Ltd"}, {Name: "gross_total", Type: doc.Money, Value: "120.00"},
		{Name: "iban", Type: doc.IBAN, Value: "GB29NWBK60161331926819"},
	}}
	for text, want := range map[string]string{
		"Dear customer,\nplease find our invoice attached.\nKind regards": "",
		"Fwd: Invoice no. 4471 from Brindlow Ltd":                         "",
		"Payable within 30 days net.":                                     "",
		"Zahlbar innerhalb von 14 Tagen ohne Abzug.":                      "",
		"Invoice date: Monday, 3 May 2026":                                "",
		"Jana Hovorkova, tel. 606 759 179, jana@example.com":              "",
		"IBAN GB29 NWBK 6016 1331 9268 19":                                "",

		"IBAN NL91ABNA0417164300":               "nl91abna0417164300",
		"Contra":                                "contra",
		"C O N T R A":                           "contra",
		"Cash":                                  "cash",
		"Réglé":                                 "regle",
		"已付":                                    "已付",
		"No invoice attached.":                  "no invoice,invoice,attached",
		"Please take 10% off this invoice.":     "please,take,off,this,invoice,10%",
		"Covered by Aviva, tel. 0123 456789":    "covered",
		"See https://www.kwikpay.com/a/b?c=def": "see,kwikpay",
	} {
		var words []string
		for _, line := range ListTextWording(res, text, doc.WordingInEmail) {
			words = append(words, line.Words...)
		}
		if got := strings.Join(words, ","); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}
