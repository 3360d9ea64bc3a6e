package derive_test

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/connect"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export"
	"github.com/recto-edge/recto/node/export/datev"
	"github.com/recto-edge/recto/node/export/templates"
	"github.com/recto-edge/recto/node/export/ubl"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/result/booking"
	"github.com/recto-edge/recto/node/result/derive"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

func (f *fixture) check(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

func (f *fixture) source() export.Source { return export.Source{Store: f, Types: shipped{}} }

func cents(amount string) int64 {
	n, _ := doc.Cents(amount)
	return n
}

// rows returns the rows of a CSV file by heading.
func (f *fixture) rows(file string) (rows []map[string]string) {
	f.t.Helper()
	all, err := csv.NewReader(strings.NewReader(strings.TrimPrefix(file, "\ufeff"))).ReadAll()
	f.check(err)
	for _, cells := range all[1:] {
		row := map[string]string{}
		for i, heading := range all[0] {
			row[heading] = cells[i]
		}
		rows = append(rows, row)
	}
	return rows
}

// templateRows returns the rows of a built-in template. It has none if the template leaves the invoice out.
func (f *fixture) templateRows(name string) []map[string]string {
	f.t.Helper()
	ctx, untranslated := f.t.Context(), func(_, word string) string { return word }
	s := templates.New(templates.Config{State: settingtest.New(), Types: shipped{}, Documents: f.source(), DisplayName: strings.Clone})
	template, err := s.Find(ctx, name, doc.TypeBooked, untranslated)
	f.check(err)
	template.Format = doc.ExportCSV
	renderer, err := s.Prepare(ctx, template, untranslated)
	f.check(err)
	var rows []map[string]string
	for _, bills := range []doc.Bills{doc.BillsOpen, doc.BillsSettled, doc.BillsManual} {
		if templates.CheckBills(template, bills) != nil {
			continue
		}
		download, err := s.NewDownload(renderer, doc.Export{Bills: bills})
		f.check(err)
		var out strings.Builder
		f.check(download.Write(ctx, &out, true))
		rows = append(rows, f.rows(out.String())...)
	}
	return rows
}

func (f *fixture) plainRow() map[string]string {
	f.t.Helper()
	file, err := export.Open(f.t.Context(), f.source(), shipped{}, doc.Export{Format: doc.ExportCSV, Query: doc.Query{Type: doc.TypeBooked}})
	f.check(err)
	var out strings.Builder
	f.check(file.Write(f.t.Context(), &out))
	return f.rows(out.String())[0]
}

// booked returns the total, without its sign, that each accounting format books. It omits those that leave the invoice out.
func (f *fixture) booked() map[string]int64 {
	f.t.Helper()
	out := map[string]int64{}
	for _, row := range f.templateRows("xero") {
		out["Xero"] += cents(row["*UnitAmount"])*cents(row["*Quantity"])/100 + cents(row["TaxAmount"])
	}
	for _, row := range f.templateRows("quickbooks") {
		out["QuickBooks"] += cents(row["*LineAmount"])
	}
	settings := doc.Datev{Consultant: 1001, Client: 1, Year: "2026-01-01", Expense: "4930", Skip: true, Keys: map[string]string{"20": "9", "0": "1"},
		Vendors: []doc.DatevVendor{{Name: "Rookhope Bearings Ltd", Account: "70001"}}}
	if file, err := datev.Batch(f.t.Context(), f.source(), doc.Query{}, settings); err == nil {
		for _, line := range bytes.Split(bytes.TrimSpace(file), []byte("\r\n"))[2:] {
			// The sum has no signs, so that a row for rounding makes it wrong.
			out["DATEV"] += cents(strings.ReplaceAll(strings.Split(string(line), ";")[0], ",", "."))
		}
	}
	for format, n := range out {
		out[format] = max(n, -n)
	}
	return out
}

var payableAmount = regexp.MustCompile(`PayableAmount[^>]*>([^<]+)<`)

// payable returns the amount to pay, without its sign, in each export that states it.
func (f *fixture) payable() map[string]string {
	f.t.Helper()
	out := map[string]string{"spreadsheet": strings.TrimPrefix(f.templateRows("default")[0]["document_amount_due"], "-")}
	r, err := f.source().Get(f.t.Context(), f.latest().ID)
	f.check(err)
	if xml, err := ubl.Write(r); err == nil {
		out["UBL"] = string(payableAmount.FindSubmatch(xml)[1])
	}
	return out
}

// expectExports checks the total and the amount due in all exports of the finished document, and returns the formats
// that contain it.
func (f *fixture) expectExports(when, total, due string) (formats []string) {
	f.t.Helper()
	for format, n := range f.booked() {
		if formats = append(formats, format); n != cents(total) {
			f.t.Errorf("%s: %s books %s, want %s", when, format, booking.FormatCents(n), total)
		}
	}
	amounts := f.payable()
	if field := f.latest().Result.Field("due_total"); field != nil && derive.IsDerived(*field) {
		amounts["CSV"] = f.plainRow()["due_total"]
		amounts["webhook"] = doc.JoinValues(connect.Site{Types: shipped{}.List}.WithData(f.t.Context(), f.latest(), false).Result.Values("due_total"))
	}
	for format, got := range amounts {
		if formats = append(formats, format); got != due {
			f.t.Errorf("%s: %s pays %q, want %s", when, format, got, due)
		}
	}
	slices.Sort(formats)
	return formats
}

func TestCorrectedTotalIsPaid(t *testing.T) {
	t.Parallel()
	const all, accounting = "CSV DATEV QuickBooks UBL Xero spreadsheet webhook", "DATEV QuickBooks UBL Xero spreadsheet"
	for name, c := range map[string]struct {
		lines                   []string
		entered, total, formats string
	}{
		"unchanged":             {taxed("Invoice", "480.00"), "gross_total=480.00", "480.00", all},
		"lowered":               {taxed("Invoice", "840.00"), "gross_total=480.00", "480.00", all},
		"slightly lowered":      {taxed("Invoice", "480.80"), "gross_total=480.00", "480.00", all},
		"raised":                {taxed("Invoice", "480.00"), "net_total=500.00 tax_total=100.00 gross_total=600.00", "600.00", all},
		"credit note":           {taxed("Credit note", "840.00"), "gross_total=480.00 due_date=2026-04-16", "480.00", "CSV DATEV UBL Xero spreadsheet webhook"},
		"printed due":           {withOwnDue("840.00"), "gross_total=480.00", "480.00", accounting},
		"printed due, slightly": {withOwnDue("480.80"), "gross_total=480.00", "480.00", accounting},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t, doc.TypeBooked, c.lines)
			f.correct(doc.Correction{Approve: true}, c.entered)
			if strings.HasPrefix(name, "printed due") {
				f.expectQuestion("corrected", "due_total")
				f.correct(doc.Correction{Approve: true}, "due_total="+c.total)
			}
			if got := strings.Join(f.expectExports("approved", c.total, c.total), " "); got != c.formats {
				t.Errorf("the invoice is in %s, want %s", got, c.formats)
			}
		})
	}
}

// act performs one random action of a reviewer on f, and describes it.
func (f *fixture) act(random *rand.Rand, isTaxed bool) string {
	how := doc.Correction{Approve: random.IntN(2) == 0, Seen: [][]string{nil, {}, {"due_total", "net_total", "due_date"}}[random.IntN(3)]}
	var entered string
	switch net := int64(39980 + 5*random.IntN(8) + 10000*random.IntN(3)); random.IntN(9) {
	case 0:
		f.undo()
		return "undo"
	case 1:
		entered = "gross_total=" + f.value("gross_total") + " prepaid_total=" + f.value("prepaid_total")
		f.reprocess()
		f.expect("reprocessed", entered)
		return "reprocess"
	case 2:
		how.Approve = true
	case 3:
		entered = "prepaid_total=" + []string{"", "100.00"}[random.IntN(2)]
	case 4:
		entered = "gross_total="
	default:
		if entered = "gross_total=" + booking.FormatCents(net); isTaxed {
			entered = fmt.Sprintf("net_total=%s tax_total=%s gross_total=%s", booking.FormatCents(net), booking.FormatCents(net/5), booking.FormatCents(net+net/5))
		}
	}
	repeated := ""
	if random.IntN(4) == 0 && f.value("due_total") != "" { // as from a program that sends back all fields
		repeated = " currency=EUR due_total=" + f.value("due_total")
	}
	f.correct(how, entered+repeated)
	f.expect("corrected", entered)
	return fmt.Sprintf("%s%s (approve %v, seen %q)", entered, repeated, how.Approve, how.Seen)
}

// After any sequence of actions, every export of a finished invoice carries the approved total, less the prepayment.
func TestExportsCarryTheApprovedAmounts(t *testing.T) {
	t.Parallel()
	const seeds, actions = 12, 10
	invoiceType, _ := types.Find(types.Shipped(), doc.TypeBooked)
	for name, lines := range map[string][]string{
		"misread": taxed("Invoice", "840.00"), "correct": taxed("Invoice", "480.00"), "credit note": taxed("Credit note", "840.00"), "untaxed": untaxed,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			extracted, exported := newFixture(t, doc.TypeBooked, lines), 0
			for seed := range uint64(seeds) {
				f, random, history := extracted.restart(t), rand.New(rand.NewPCG(seed, 0)), fmt.Sprint("seed ", seed)
				for range actions {
					history += "; " + f.act(random, name != "untaxed")
					r, total := f.latest(), f.value("gross_total")
					if derive.Repair(invoiceType, r).Result != r.Result {
						t.Errorf("%s: a stale value was stored", history)
					}
					// An amount due that is not derived would be a reviewer's, and no action enters one.
					if due := r.Result.Field("due_total"); due != nil && !derive.IsDerived(*due) {
						t.Errorf("%s: the amount due is no longer derived", history)
					}
					if r.State == doc.StateDone && total != "" {
						exported += len(f.expectExports(history, total, booking.FormatCents(cents(total)-cents(f.value("prepaid_total")))))
					}
					if t.Failed() {
						t.Fatal(history)
					}
				}
			}
			if exported < seeds*actions {
				t.Errorf("only %d exports were checked", exported)
			}
		})
	}
}
