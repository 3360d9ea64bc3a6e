package terms

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestListTextWording(t *testing.T) {
	res := &doc.Result{Type: doc.TypeBooked, Fields: []doc.Field{
		{Name: "seller_name", Type: doc.Name, Value: "Brindlow Cash Ltd"}, {Name: "gross_total", Type: doc.Money, Value: "120.00"},
		{Name: "net_total", Type: doc.Money, Value: "100.00"}, {Name: "invoice_number", Type: doc.Identifier, Value: "Brin4471"},
		{Name: "currency", Type: doc.Currency, Value: "GBP"},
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
		"Invoice INV20260001, RECH2026-001, Brin4471, a3fbcd9e, 7XKQT2":   "",
		"Please pay £120.00.":                                             "please,pay",
		"120 GBP payable within 30 days.":                                 "",
		"Subtotal: £100.00\nTotal: £120.00":                               "",
		"Due date: 03.09.":                                                "",

		"Paid03.09.2026":                        "paid",
		"PAID030926":                            "paid",
		"03.09.2026verrechnet":                  "verrechnet",
		"NettedOff03/09/26":                     "nettedoff",
		"Please pay £100.00.":                   "please,pay,100.00",
		"Please pay £75":                        "please,pay,75.00",
		"Please pay 1,075.50":                   "please,pay,1075.50",
		"Total: 75 GBP":                         "75.00",
		"Skonto: 117,60 GBP":                    "skonto",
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

func TestListPageWording_Overlays(t *testing.T) {
	mark := func(clear, unclear string) []doc.Mark {
		return []doc.Mark{{Box: doc.Box{100, 300, 400, 400}, Clear: strings.Fields(clear), Unclear: strings.Fields(unclear)}}
	}
	for name, c := range map[string]struct {
		overlays []string
		marks    []doc.Mark
		want     string // a line with a box ends in "@"
	}{
		"stamp":             {[]string{"VERRECHNET"}, nil, "VERRECHNET"},
		"sticky note":       {[]string{"Netted against rebate.\nSend no money"}, nil, "Netted against rebate.|Send no money"},
		"tiled watermark":   {[]string{"SPECIMEN", "SPECIMEN"}, nil, "SPECIMEN"},
		"large heading":     {[]string{"Invoice"}, nil, ""},
		"image stamp":       {[]string{"KUITATTU"}, mark("KUITATTU", ""), "KUITATTU@"},
		"signature":         {[]string{"Wlmr"}, mark("", "Wlmr"), ""},
		"misread print":     {[]string{"lnvoice"}, mark("lnvoice", ""), ""},
		"fragment of stamp": {[]string{"VERRECHNET", "RECHNE"}, mark("RECHNE", ""), "VERRECHNET"},
		"stamp read twice":  {[]string{"VERRECHNET", "VERRECHNET"}, mark("", "VERRECHNET"), "VERRECHNET"},
	} {
		page := doc.Page{
			Number: 1, Width: 1000, Height: 1400, Source: doc.FromText, Overlays: c.overlays, Marks: c.marks,
			Words: []doc.Word{{Text: "Invoice", Confidence: 1, Box: doc.Box{100, 100, 200, 130}}},
		}
		var got []string
		for _, line := range Read([]doc.Page{page}).ListPageWording(&doc.Result{Type: doc.TypeBooked}) {
			if line.Box != nil {
				line.Text += "@"
			}
			if line.Text != "Invoice@" {
				got = append(got, line.Text)
			}
		}
		if strings.Join(got, "|") != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
