package fields_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/types"
)

// TestProven: what a page proves by itself, and what only looks like it.
func TestProven(t *testing.T) {
	t.Parallel()
	till := func(more ...string) []string {
		return append([]string{"Corner Cafe", "12 High Street", "Coffee|4.00", "Cake|6.00", "Total|10.00", "Date: 14/03/2026"}, more...)
	}
	parties := func(seller ...string) []string {
		out := append([]string{"Invoice No 4711", "", "Seller:"}, seller...)
		return append(out, "4 Mill Lane", "Leeds LS1 4AP", "", "", "Buyer:", "Ann Cole", "1 Elm Hill", "Norwich NR2 1AT", "", "Gross total|110.00")
	}
	for name, c := range map[string]struct {
		typ, field string
		lines      []string
		proven     bool
	}{
		"three amounts agree":          {"invoice", "net_total", []string{"Invoice No 4711", "Date 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00"}, true},
		"two amounts do not":           {"invoice", "gross_total", []string{"Invoice No 4711", "Date 14.03.2026", "Net total|100.00", "Gross total|110.00"}, false},
		"goods add up to the total":    {"receipt", "total", []string{"Corner Cafe", "Date: 14/03/2026", "Coffee|4.10", "Cake|6.25", "Total|10.35"}, true},
		"goods do not":                 {"receipt", "total", []string{"Corner Cafe", "Date: 14/03/2026", "Coffee|4.10", "Cake|6.25", "Total|10.45"}, false},
		"a line says what was rounded": {"invoice", "tax_total", []string{"Rechnung Nr. 4711", "Datum 14.03.2026", "Zwischentotal|319.40", "8.1 % MWST|25.87", "Rundung|-0.02", "Total CHF|345.25"}, true},
		"the tax at the end of its column": {"invoice", "tax_total", []string{"Faktura nr 4711", "Data wystawienia: 14.03.2026", "Nazwa|Wartość netto|VAT|Wartość brutto", "Przewód|390,00|23%|479,70",
			"Gniazdo|174,00|23%|214,02", "Razem:|564,00|129,72|693,72", "Do zapłaty: 693,72 PLN"}, true},
		"the tax is said to be in the total":             {"invoice", "tax_total", []string{"Rechnung Nr. 4711", "Datum 14.03.2026", "Chalkbag|24,90", "Seil|31,70", "Gesamtsumme|56,60", "enthaltene MwSt. 19 %|9,04", "Visa|56,60"}, true},
		"and it is not that part of it":                  {"invoice", "tax_total", []string{"Rechnung Nr. 4711", "Datum 14.03.2026", "Chalkbag|24,90", "Seil|31,70", "Gesamtsumme|56,60", "enthaltene MwSt. 19 %|4,04", "Visa|56,60"}, false},
		"two rates side by side on a line":               {"invoice", "tax_total", []string{"Rechnung Nr. 4711", "Datum 14.03.2026", "Wurst|412,30", "Grill|35,00", "Netto 7 %: 412,30|MwSt 7 %: 28,86|Netto 19 %: 35,00|MwSt 19 %: 6,65", "Endbetrag|482,81"}, true},
		"one of two taxes":                               {"invoice", "tax_total", []string{"Rechnung Nr. 4711", "Datum 14.03.2026", "Netto|434,20", "MwSt 7 %|14,50", "MwSt 19 %|16,23", "Gesamtbetrag|448,70"}, false},
		"a number for the tax":                           {"invoice", "invoice_number", []string{"Facture n°: FR40303265045", "Date 14/03/2026", "Total TTC|110,00"}, false},
		"cash was paid out":                              {"receipt", "total", []string{"Corner Shop", "Date: 14/03/2026", "Goods|27.40", "Cashback|20.00", "Total|47.40", "Card|47.40"}, false},
		"a code behind the number":                       {"invoice", "invoice_number", []string{"Invoice No 4711 KR", "Date 14.03.2026", "Gross total|110.00"}, false},
		"the day of a paper that initials name":          {"invoice", "invoice_date", []string{"Fattura n. 4711", "Data DDT|14/03/2026", "Totale fattura|110,00"}, false},
		"the word for a day in two languages":            {"invoice", "invoice_date", []string{"Factuur 4711", "Datum / Date|14/03/2026", "Totaal|110,00"}, true},
		"a part has no tax, and the rest has":            {"invoice", "tax_total", []string{"Invoice No 4711", "Goods at 20%|100.00", "Zero rated|50.00", "VAT|20.00", "Invoice total|170.00"}, false},
		"a tip stands between":                           {"receipt", "total", []string{"Corner Cafe", "Date: 14/03/2026", "Subtotal|32.13", "Tax|0.96", "Tip|9.93", "Total|43.02"}, true},
		"a tax of nothing proves nothing":                {"receipt", "tax", []string{"Corner Cafe", "Date: 14/03/2026", "Subtotal|53.00", "Tax|0.00", "Total|53.00"}, false},
		"nor does what was rounded":                      {"receipt", "tax", []string{"Corner Cafe", "Date: 14/03/2026", "Subtotal|53.03", "Tax|0.02", "Total|53.05"}, false},
		"two prices are no net sum and its tax":          {"receipt", "tax", []string{"Corner Cafe", "Date: 14/03/2026", "Roses|15.00", "Card|2.50", "Total|17.50"}, false},
		"all that is due is the total":                   {"invoice", "due_total", []string{"Invoice No 4711", "Date 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00"}, true},
		"a part of it was kept back":                     {"invoice", "due_total", []string{"Invoice No 4711", "Date 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00", "Set aside|11.00"}, false},
		"what is left when a part is kept back":          {"invoice", "due_total", []string{"Invoice No 4711", "Date 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00", "Set aside|-11.00", "Balance due|99.00"}, true},
		"nothing is left of it":                          {"invoice", "due_total", []string{"Invoice No 4711", "Date 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00", "Balance|0.00"}, false},
		"a number under a title that has one":            {"invoice", "invoice_number", []string{"Invoice 0305.26", "Cust. No.: 50039007", "Date 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00"}, false},
		"it stands again beside a way to pay":            {"invoice", "due_total", []string{"Factuur 4711", "Datum 14.03.2026", "Exclusief BTW|100,00", "BTW 21%|21,00", "Totaal|121,00", "''iDEAL'' op 14 maart 2026|121,00"}, false},
		"beside it, on the same line":                    {"invoice", "due_total", []string{"Factuur 4711", "Datum 14.03.2026", "Exclusief BTW|100,00", "BTW 21%|21,00", "Totaal|121,00|''iDEAL'' op 14 maart 2026|121,00"}, false},
		"it was paid already":                            {"invoice", "due_total", []string{"Invoice No 4711", "Date 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00", "This invoice has been paid in full."}, false},
		"a stamp says that it was paid, nothing is left": {"invoice", "due_total", []string{"Invoice No 4711", "Date 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00", "PAID"}, true},
		"a line says so in Italian":                      {"invoice", "due_total", []string{"Fattura n. 4711", "Data 14/03/2026", "Imponibile|100,00", "IVA 10%|10,00", "Totale fattura|110,00", "Fattura pagata."}, true},
		"an earlier balance was added":                   {"invoice", "gross_total", []string{"Rechnung Nr. 4711", "Datum 14.03.2026", "Rechnungsbetrag|100,00", "Saldovortrag|17,00", "Offener Gesamtbetrag|117,00"}, false},
		"the day of the order, in Spanish":               {"invoice", "invoice_date", []string{"Factura n.º 4711", "Fecha de pedido: 14/03/2026", "Total factura|110,00"}, false},
		"a day within a sentence":                        {"invoice", "invoice_date", []string{"Invoice No 4711", "the premium for the time from 6 to 6 December falls", "14.03.2026", "due.", "Gross total|110.00"}, false},
		"the day of a delivery note":                     {"invoice", "invoice_date", []string{"Invoice No 4711", "Delivery note 2861 dated 14.03.2026", "Gross total|110.00"}, false},
		"the day of the invoice, in Spanish":             {"invoice", "invoice_date", []string{"Factura n.º 4711", "Fecha: 14/03/2026", "Fecha de pedido: 02/03/2026", "Total factura|110,00"}, true},
		"an account that is debited":                     {"invoice", "iban", []string{"Factura n.º 4711", "Total factura|110,00", "Cargaremos en su cuenta IBAN DE89 3704 0044 0532 0130 00 el 14/04/2026."}, false},
		"to pay is what net sum and tax come to":         {"invoice", "gross_total", []string{"Factuur 4711", "Kaas|60,00", "Brood|40,00", "Subtotaal|100,00", "BTW 21%|21,00", "Te betalen|121,00"}, true},
		"what the taxes are of stands in brackets":       {"invoice", "tax_total", []string{"Invoice No 4711", "Net total|100.00", "VAT 20% (80.00)|16.00", "VAT 10%|2.00", "Gross total|118.00"}, true},
		"the total after a discount":                     {"invoice", "gross_total", []string{"Lasku nro 4711", "Kahvi|60,00", "Pulla|40,00", "Yhteensä|100,00", "Alennus|-5,00", "Yhteensä ilman alv|95,00", "Alv 25,5 %|24,23", "Maksettava yhteensä|119,23"}, true},
		"the goods alone, before a discount":             {"invoice", "gross_total", []string{"Lasku nro 4711", "Kahvi|60,00", "Pulla|40,00", "Yhteensä|100,00", "Alennus|-5,00", "Maksettava yhteensä|119,23"}, false},
		"two slips on one sheet":                         {"receipt", "total", []string{"Corner Cafe", "Date: 14/03/2026", "Coffee|4.10", "Cake|6.25", "Total|10.35", "Corner Shop", "Tea|3.10", "Milk|1.25", "Total|4.35"}, false},
		"the only day, and it is the one to pay on":      {"invoice", "invoice_date", []string{"Invoice No 4711", "Please pay by 14.03.2026", "Gross total|110.00"}, false},
		"the only day, and words that nobody knows":      {"invoice", "invoice_date", []string{"Invoice No 4711", "Arrived at our desk 14.03.2026", "Gross total|110.00"}, false},
		"a number of which a letter may be a digit":      {"invoice", "invoice_number", []string{"Invoice number: INV-0O8B1S5", "Date 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00"}, false},
		"what the number is of a credit note for":        {"invoice", "invoice_number", []string{"Invoice number: 4711-08", "Date: 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00", "Credit against invoice 4399-07 dated 02.02.2026"}, true},
		"and what its day is":                            {"invoice", "invoice_date", []string{"Credit note no: 4711-08", "Date: 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00", "Credit against invoice 4399-07 dated 02.02.2026"}, true},
		"a day under its caption, beside the title":      {"invoice", "invoice_date", []string{"Acme Ltd|Date of issue", "INVOICE|14.03.2026", "", "Bill to|Due date", "Ann Cole|28.03.2026", "Invoice No 4711", "Gross total|110.00"}, true},
		"freight is no tax":                              {"invoice", "tax_total", []string{"Invoice No 4711", "Date 14.03.2026", "Subtotal|100.00", "Carriage|10.00", "Gross total|110.00"}, false},
		"nor is the price of a thing":                    {"invoice", "tax_total", []string{"Invoice No 4711", "Date 14.03.2026", "Net amount", "Display|69.55|208.65", "Cable|7.35|58.80", "Gross total||267.45"}, false},
		"sums in a row under their captions":             {"invoice", "gross_total", []string{"Facture n° 4711", "Date: 14/03/2026", "Nettoyage|1,00|40,00", "Entretien|1,00|60,00", "Base HT|% TVA|TVA|Total TTC", "100,00|20 %|20,00|120,00"}, true},
		"goods add up, with the currency behind the sum": {"invoice", "gross_total", []string{"Faktura nr 4711", "Data: 14.03.2026", "Kabel|60,00", "Gniazdo|40,00", "Razem|100,00 EUR", "Odwrotne obciążenie"}, true},
		"the only day":                                   {"invoice", "invoice_date", []string{"Invoice No 4711", "Invoice date: 14.03.2026", "Gross total|110.00"}, true},
		"one of two days, and nothing says which":        {"invoice", "invoice_date", []string{"Invoice No 4711", "14.03.2026", "19.03.2026", "Gross total|110.00"}, false},
		"a service charge is no tax":                     {"receipt", "tax", []string{"Corner Cafe", "Beer|30.00", "Subtotal|30.00", "Service|3.00", "Total due|33.00"}, false},
		"check digits hold":                              {"invoice", "iban", []string{"Invoice No 4711", "Gross total|110.00", "IBAN DE89 3704 0044 0532 0130 00"}, true},
		"a narrow column breaks the account":             {"invoice", "iban", []string{"Invoice No 4711", "Gross total|110.00", "||IBAN DE89 3704 0044 0532 01", "||30 00"}, true},
		"one digit is wrong":                             {"invoice", "iban", []string{"Invoice No 4711", "Gross total|110.00", "IBAN DE89 3704 0044 0532 0130 01"}, false},
		"two accounts":                                   {"invoice", "iban", []string{"Invoice No 4711", "Gross total|110.00", "IBAN DE89 3704 0044 0532 0130 00", "IBAN AT61 1904 3002 3457 3201"}, false},
		"a number at its caption":                        {"invoice", "invoice_number", []string{"Invoice number: 4711-08 dated 14.03.2026", "Net total|100.00", "VAT 10%|10.00", "Gross total|110.00"}, true},
		"the count of pages does not":                    {"invoice", "invoice_number", []string{"Invoice number: 4711-08 - Page 1/1", "Date 14.03.2026", "Gross total|110.00"}, true},
		"more may belong to it":                          {"invoice", "invoice_number", []string{"Invoice number: 4711-08 A", "Date 14.03.2026", "Gross total|110.00"}, false},
		"two of its captions":                            {"invoice", "invoice_number", []string{"Invoice number: 4711-08", "Date 14.03.2026", "Invoice number: 4399-07", "Gross total|110.00"}, false},
		"below the total, and above it too":              {"invoice", "invoice_number", []string{"Corner Cafe, 4711-08", "Date 14.03.2026", "Gross total|110.00", "Invoice number: 4711-08"}, true},
		"below the total":                                {"invoice", "invoice_number", []string{"Corner Cafe", "Date 14.03.2026", "Gross total|110.00", "Invoice number: 4711-08"}, false},
		"a sign of one money":                            {"receipt", "currency", till("Card|£10.00"), true},
		"telephone and site":                             {"receipt", "currency", till("Tel +41 31 300 20 20", "CHE-116.281.710 MWST"), true},
		"a telephone alone":                              {"receipt", "currency", till("Tel +41 31 300 20 20"), false},
		"no sign, words and a tax number of one country": {"receipt", "currency", till("MwSt 7%|0.65", "Steuernr. 231-244-09136"), true},
		"rupees of which nothing says whose":             {"receipt", "currency", till("Card|Rs 10.00", "Cash|Rs 0.00", "Total paid|Rs 10.00"), false},
		"one word alone":                                 {"receipt", "currency", till("MwSt 7%|0.65"), false},
		"dollars at an address of America":               {"receipt", "currency", till("San Francisco, CA 94107", "Card|$10.00"), true},
		"dollars of which nothing says whose":            {"receipt", "currency", till("Card|$10.00"), false},
		"a sum that is given again in other money":       {"receipt", "currency", till("Wellington 6011", "Total|$10.00", "Equals USD|11.30"), false},
		"dollars that words name":                        {"receipt", "currency", till("Toronto ON M5H 1J9, Canada", "+1 416 555 0133", "All amounts are in US dollars."), true},
		"a caption names the currency":                   {"invoice", "currency", []string{"Invoice No 4711", "Currency: GBP", "VAT in EUR|12.00", "Gross total|110.00"}, true},
		"under a caption, as the buyer is":               {"invoice", "seller_name", parties("Acme Trading Ltd"), true},
		"the name may go on in the next line":            {"invoice", "seller_name", parties("Harbour Mutual", "Society of Leeds"), false},
		"a brand and its web address":                    {"invoice", "seller_name", []string{"Dorne Print", "www.dorne-print.example", "Invoice No 4711", "Gross total|110.00"}, false},
		"nothing says who sells":                         {"invoice", "seller_name", []string{"Acme Trading Ltd", "Invoice No 4711", "Gross total|110.00"}, false},
	} {
		for _, x := range types.Shipped() {
			if x.Name != c.typ {
				continue
			}
			f := get(fields.Pick(page(c.lines...), x), c.field)
			if got := f != nil && slices.Contains(f.Checks, "proven"); got != c.proven {
				t.Errorf("%s: %+v proven %v, want %v", name, f, got, c.proven)
			}
		}
	}
}
