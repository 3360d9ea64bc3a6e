package fields_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// BenchmarkPick is the cost of one dense page as an invoice.
func BenchmarkPick(b *testing.B) {
	var lines []string
	for i := range 50 {
		lines = append(lines, fmt.Sprintf("%d | Article %d net total | %d.00 | 19 %% %d,25", i, i, i, i*3))
	}
	lines = append(lines, "12345 Berlin", "Invoice date 01.02.2026 | IBAN DE88 2008 0000 0970 3757 00")
	r := fixturetest.Lines(lines...)
	t := fixturetest.Type(b, "invoice")
	b.ReportAllocs()
	for b.Loop() {
		fields.Pick(r, t)
	}
}

// BenchmarkPickGrowth is the cost of a page where a document says one kind of thing again and again. It should be the same
// however many pages there are.
func BenchmarkPickGrowth(b *testing.B) {
	typ := fixturetest.Type(b, "invoice")
	for name, lines := range map[string]func(i int) string{
		"invoices": func(i int) string {
			return fmt.Sprintf("Invoice No %d     %02d/03/2026     %8d.25\n", 5000+i, 1+i%28, i)
		},
		"tables": func(i int) string {
			return fmt.Sprintf("Pos    Description     Qty   Unit price     Amount\n1      Bolt              2  %8d.25  %6d.50\nTotal  %40d.50\n", i, 2*i, 2*i)
		},
		"totals": func(i int) string {
			return fmt.Sprintf("Net total  %8d.00\nVAT 20%%    %8d.00\nRounding          0.01\nTotal      %8d.01\n", 5*i, i, 6*i)
		},
		"addresses": func(i int) string {
			return fmt.Sprintf("Bill to:\nAsh Ltd\n%d Mill Lane\nYork YO1 7HH\nVAT No GB%09d\n", i, 339072747+i)
		},
	} {
		for _, n := range []int{100, 1600} {
			pages := make([]string, n)
			pages[0] = "Invoice No  4711\nDate  14/03/2026\nTotal    119.00\n"
			for i := range 10 * n {
				pages[i/10] += lines(i + 1)
			}
			r := fixturetest.Pages(pages...)
			b.Run(fmt.Sprint(name, "/", n), func(b *testing.B) {
				for b.Loop() {
					fields.Pick(r, typ)
				}
				b.ReportMetric(float64(b.Elapsed().Microseconds())/float64(b.N*n), "µs/page")
			})
		}
	}
}

// BenchmarkPickPages is the cost of a document of many pages with one long table.
func BenchmarkPickPages(b *testing.B) {
	for _, n := range []int{10, 100} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			var pages []string
			for p := range n {
				lines := []string{"Pos  Artikel-Nr  Bezeichnung               Menge      Einzelpreis   USt    Gesamtpreis"}
				for i := range 40 {
					lines = append(lines, fmt.Sprintf("%-4d AB-%04d     Regalbrett Buche          10 Stk          12,50    19%%         125,00", p*40+i, i))
				}
				pages = append(pages, strings.Join(lines, "\n"))
			}
			r := fixturetest.Pages(pages...)
			typ := fixturetest.Type(b, "invoice")
			for b.Loop() {
				fields.Pick(r, typ)
			}
		})
	}
}
