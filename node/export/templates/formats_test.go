package templates

import (
	"encoding/csv"
	"encoding/xml"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/node/export/ubl"
	"github.com/recto-edge/recto/node/result/booking"
)

// posted is what a file books for one invoice, in cents. A zero amount has no entry.
type posted struct {
	gross   map[string]int64 // by tax rate; rounding counts as 0 %
	tax     int64            // absent from a DATEV file
	due     int64            // only in a UBL file
	refusal string
}

func (p *posted) add(rate string, gross, tax int64) {
	if p.gross == nil {
		p.gross = map[string]int64{}
	}
	if p.gross[rate], p.tax = p.gross[rate]+gross, p.tax+tax; p.gross[rate] == 0 {
		delete(p.gross, rate)
	}
}

func cents(t *testing.T, amount string) int64 {
	t.Helper()
	n, ok := doc.Cents(strings.Replace(amount, ",", ".", 1))
	if !ok && amount != "" {
		t.Fatalf("%q is no amount", amount)
	}
	return n
}

// parseCSV returns the rows of a file that begins with its headings.
func parseCSV(t *testing.T, file string, separator rune) (rows []map[string]string) {
	t.Helper()
	r := csv.NewReader(strings.NewReader(file))
	r.Comma = separator
	all, err := r.ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, cells := range all[1:] {
		row := map[string]string{}
		for i, heading := range all[0] {
			row[heading] = cells[i]
		}
		rows = append(rows, row)
	}
	return rows
}

// postWithTemplate parses the Xero or QuickBooks file of the fixture's only invoice.
func (f *fixture) postWithTemplate(id string) (p posted) {
	template := f.builtIn(id)
	template.TaxCodes = map[string]string{"19": "19", "7": "7", "5.5": "5.5", "0": "0", "AE": "AE", "other": "other"}
	file, omitted := f.file(template)
	_, p.refusal, _ = strings.Cut(omitted, ":")
	for _, row := range parseCSV(f.t, file, ',') {
		if id == "quickbooks" {
			p.add(row["*LineTaxCode"], cents(f.t, row["*LineAmount"]), cents(f.t, row["LineTaxAmount"]))
			continue
		}
		tax := cents(f.t, row["TaxAmount"])
		p.add(row["*TaxType"], cents(f.t, row["*Quantity"])*cents(f.t, row["*UnitAmount"])/100+tax, tax)
	}
	return p
}

func (f *fixture) postWithDATEV() (p posted) {
	settings := doc.Datev{
		Consultant: 1001, Client: 1, Year: "2026-01-01", Expense: "4930", Skip: true, Vendors: []doc.DatevVendor{{Name: "Kranich", Account: "70001"}},
		Keys: map[string]string{"19": "9", "7": "8", "5.5": "55", "AE": "94"},
	}
	file, err := datev.Batch(f.t.Context(), &f.records, doc.Query{}, settings)
	_, skipped, previewErr := datev.Preview(f.t.Context(), &f.records, doc.Query{}, settings)
	if err != nil || previewErr != nil {
		f.t.Fatal(err, previewErr)
	}
	if len(skipped) > 0 {
		p.refusal = string(skipped[0].Why)
	}
	_, table, _ := strings.Cut(string(file), "\r\n")
	for _, row := range parseCSV(f.t, table, ';') {
		rate := map[string]string{"9": "19", "8": "7", "55": "5.5", "94": "AE", "": "0"}[row["BU-Schl\xfcssel"]]
		p.add(rate, map[string]int64{"H": 1, "S": -1}[row["Soll/Haben-Kennzeichen"]]*cents(f.t, row["Umsatz (ohne Soll/Haben-Kz)"]), 0)
	}
	return p
}

func (f *fixture) postWithUBL() (p posted) {
	file, err := ubl.Write(f.records[0])
	if err != nil {
		return posted{refusal: err.Error()}
	}
	var in struct {
		XMLName xml.Name
		Groups  []struct {
			TaxableAmount, TaxAmount string
			TaxCategory              struct{ ID, Percent string }
		} `xml:"TaxTotal>TaxSubtotal"`
		LegalMonetaryTotal struct{ TaxInclusiveAmount, PrepaidAmount, PayableRoundingAmount, PayableAmount string }
	}
	if err := xml.Unmarshal(file, &in); err != nil {
		f.t.Fatal(err)
	}
	signed := func(amount string) int64 {
		return map[string]int64{"Invoice": 1, "CreditNote": -1}[in.XMLName.Local] * cents(f.t, amount)
	}
	totals, sum := in.LegalMonetaryTotal, int64(0)
	for _, g := range in.Groups {
		rate, gross := g.TaxCategory.Percent, signed(g.TaxableAmount)+signed(g.TaxAmount)
		if sum += gross; g.TaxCategory.ID == "AE" {
			rate = "AE"
		}
		p.add(rate, gross, signed(g.TaxAmount))
	}
	p.add("0", signed(totals.PayableRoundingAmount), 0)
	p.due = signed(totals.PayableAmount)
	if sum != signed(totals.TaxInclusiveAmount) || sum+signed(totals.PayableRoundingAmount)-signed(totals.PrepaidAmount) != p.due {
		f.t.Errorf("the totals do not add up in\n%s", file)
	}
	return p
}

// generated is an invoice with what it must book. flaw is the reason why some formats must refuse it.
type generated struct {
	posted
	values []string
	sign   int64 // of the printed amounts
	flaw   booking.Reason
}

func (g *generated) amount(n int64) string { return booking.FormatCents(g.sign * n) }

// addLines adds up to three tax classes, in a tax table or else only in the line items.
func (g *generated) addLines(random *rand.Rand) (net int64) {
	rates := []string{"19", "7", "5.5", "0", "AE"}
	random.Shuffle(len(rates), func(i, j int) { rates[i], rates[j] = rates[j], rates[i] })
	rates = rates[:1+random.IntN(3)]
	hasTable := random.IntN(4) > 0 || strings.Contains(fmt.Sprint(rates), "AE")
	hasItems := random.IntN(2) == 0 || !hasTable && len(rates) > 1
	for _, class := range rates {
		basis, percent := 5000+random.Int64N(500000), map[string]float64{"19": 19, "7": 7, "5.5": 5.5}[class]
		tax := int64(math.Round(float64(basis) * percent / 100))
		g.add(class, basis+tax, tax)
		if net += basis; hasTable {
			category := map[string]string{"AE": "AE", "0": "E"}[class]
			g.values = append(g.values, fmt.Sprintf("taxes:rate=%.2f,basis=%s,amount=%s,category=%s", percent, g.amount(basis), g.amount(tax), category))
		}
		for _, share := range []int64{basis / 3, basis - basis/3} {
			if hasItems {
				g.values = append(g.values, fmt.Sprintf("line_items:description=Item,quantity=2,tax_rate=%v,line_total=%s", percent, g.amount(share)))
			}
		}
	}
	return net
}

// generate returns an invoice, a credit note or a negative invoice with one peculiarity, which it also names.
func generate(random *rand.Rand) (g generated, peculiarity string) {
	form := random.IntN(6)
	credit := form >= 1 && form <= 3
	g.sign = map[bool]int64{true: -1, false: 1}[form == 2 || form == 3]
	set := func(name string, n int64) { g.values = append(g.values, name+"="+g.amount(n)) }
	net := g.addLines(random)
	total, extra, difference := net+g.tax, 101+random.Int64N(2000), []int64{-1, 1, 2, -49, 50}[random.IntN(5)]
	stated := total
	g.due = total
	all := []string{"none", "rounded total", "rounded due", "charge", "withheld", "total after withholding", "paid", "deposit", "wrong total", "no rate"}
	switch peculiarity = all[random.IntN(len(all))]; peculiarity {
	case "rounded total":
		g.add("0", difference, 0)
		stated, g.due = total+difference, total+difference
	case "rounded due":
		g.add("0", difference, 0)
		g.due += difference
		set("due_total", g.due)
	case "charge":
		g.add("0", extra, 0)
		stated, g.due = total+extra, total+extra
		set("charge_total", extra)
	case "total after withholding":
		stated -= extra
		set("gross_adjustment", -extra)
		set("gross_withholding", extra)
		fallthrough
	case "withheld":
		g.due -= extra
		set("withholding_total", extra)
	case "paid":
		g.due = 0
		set("due_total", 0)
	case "deposit":
		g.due -= extra
		set("prepaid_total", extra)
	case "wrong total":
		stated, g.flaw = total+extra, booking.TotalsDiffer
	case "no rate":
		g.values, g.posted, g.flaw, net = nil, posted{}, datev.UnknownRate, 100000
		g.add("other", 112345, 12345)
		stated = 112345
	}
	set("net_total", net)
	set("tax_total", g.tax)
	set("gross_total", stated)
	g.values = append(g.values, "type_code="+map[bool]string{true: "381", false: "380"}[form == 1 || form == 2])
	if credit {
		for rate := range g.gross {
			g.gross[rate] *= -1
		}
		g.tax, g.due = -g.tax, -g.due
	}
	return g, peculiarity
}

// refusalBy returns the text with which a format must refuse g, or "" if the format must book g.
func (g *generated) refusalBy(format string) string {
	switch {
	case format == "ubl":
		return map[booking.Reason]string{booking.TotalsDiffer: "do not add up", datev.UnknownRate: "cannot determine which tax rates"}[g.flaw]
	case format == "quickbooks" && (g.sign < 0 || g.values[len(g.values)-1] == "type_code=381"):
		return string(CreditNote)
	case format != "datev" && g.flaw == datev.UnknownRate: // the import asks for the tax code
		return ""
	}
	return string(g.flaw)
}

// The files of all accounting formats book what the invoice was generated from, or refuse it for the flaw that it was given.
func TestFormatsAgree(t *testing.T) {
	t.Parallel()
	random, f, seen := testenv.Rand(t, 3, 4), newFixture(t), map[string]int{}
	for range 500 {
		g, peculiarity := generate(random)
		seen[peculiarity]++
		f.records = recordList{invoice("a", append(g.values, "currency=EUR", "seller_vat_id=DE999812346", "buyer_name=Nord", "buyer_vat_id=DE999900016")...)}
		if f.bills = FileOf(f.builtIn("xero"), f.records[0]); (f.bills == doc.BillsSettled) != (peculiarity == "paid") {
			t.Fatalf("%s: the bill is in the file %s", peculiarity, f.bills)
		}
		files := map[string]posted{
			"datev": f.postWithDATEV(), "ubl": f.postWithUBL(), "xero": f.postWithTemplate("xero"), "quickbooks": f.postWithTemplate("quickbooks"),
		}
		for format, got := range files {
			refusal := g.refusalBy(format)
			agrees := got.refusal == "" && fmt.Sprint(got.gross) == fmt.Sprint(g.gross) &&
				(format == "datev" || got.tax == g.tax) && (format != "ubl" || got.due == g.due)
			if refusal != "" {
				agrees = len(got.gross) == 0 && strings.Contains(got.refusal, refusal)
			}
			if !agrees {
				t.Fatalf("%s, %s: got %+v, want %+v or the refusal %q for %q", format, peculiarity, got, g.posted, refusal, g.values)
			}
		}
	}
	if len(seen) != 10 {
		t.Errorf("only these peculiarities occurred: %v", seen)
	}
}

// Whatever was misread, the formats that book an invoice book the same amounts.
func TestFormatsAgreeOnDamagedInvoices(t *testing.T) {
	t.Parallel()
	random, f, compared := testenv.Rand(t, 5, 6), newFixture(t), 0
	for range 500 {
		g, _ := generate(random)
		i := random.IntN(len(g.values) - 1)
		name, _, _ := strings.Cut(g.values[i], "=")
		damages := []string{strings.Replace(g.values[i], "1", "7", 1), g.values[i][:len(g.values[i])-1], name + "="}
		g.values[i] = damages[random.IntN(len(damages))]
		f.records = recordList{invoice("a", append(g.values, "currency=EUR", "seller_vat_id=DE999812346", "buyer_name=Nord", "buyer_vat_id=DE999900016")...)}
		f.bills = FileOf(f.builtIn("xero"), f.records[0])
		xero := f.postWithTemplate("xero")
		for format, got := range map[string]posted{"datev": f.postWithDATEV(), "ubl": f.postWithUBL()} {
			if xero.refusal == "" && got.refusal == "" {
				if compared++; fmt.Sprint(got.gross) != fmt.Sprint(xero.gross) {
					t.Fatalf("%s books %v, but Xero %v for %q", format, got.gross, xero.gross, g.values)
				}
			} else if xero.refusal == string(booking.TotalsDiffer) && got.refusal == "" {
				t.Fatalf("%s books totals that differ: %q", format, g.values)
			}
		}
	}
	if compared < 400 {
		t.Errorf("only %d files were compared", compared)
	}
}

func TestOneCentOfRounding(t *testing.T) {
	t.Parallel()
	for tax, want := range map[string]string{"71.10": "map[0:-1 19:35760 7:21400]", "71.09": "map[19:35759 7:21400]"} {
		f := newFixture(t, invoice("a", "taxes:rate=19,basis=300.50,amount=57.10", "taxes:rate=7,basis=200.00,amount=14.00",
			"net_total=500.50", "tax_total="+tax, "gross_total=571.59", "currency=EUR", "seller_vat_id=DE999812346", "buyer_name=Nord"))
		for _, got := range []posted{f.postWithDATEV(), f.postWithUBL(), f.postWithTemplate("xero"), f.postWithTemplate("quickbooks")} {
			if fmt.Sprint(got.gross) != want {
				t.Errorf("with the tax %s: got %+v, want %s", tax, got, want)
			}
		}
	}
}
