package fields_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/extract/fields"
	"github.com/recto-edge/recto/node/extract/papertest"
)

// BenchmarkPick is the cost of one dense page as an invoice.
func BenchmarkPick(b *testing.B) {
	var lines []string
	for i := range 50 {
		lines = append(lines, fmt.Sprintf("%d | Article %d net total | %d.00 | 19 %% %d,25", i, i, i, i*3))
	}
	lines = append(lines, "12345 Berlin", "Invoice date 01.02.2026 | IBAN DE88 2008 0000 0970 3757 00")
	r := papertest.Lines(lines...)
	t := papertest.Type(b, "invoice")
	b.ReportAllocs()
	for b.Loop() {
		fields.Pick(r, t)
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
			r := papertest.Pages(pages...)
			typ := papertest.Type(b, "invoice")
			for b.Loop() {
				fields.Pick(r, typ)
			}
		})
	}
}
