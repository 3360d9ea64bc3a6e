package fields_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/fields"
)

// sheet makes pages of text in columns as typed: 10 pixels a character, lines of
// 20 pixels every 26, two blanks or more between pieces that stand apart.
func sheet(pages ...string) doc.Reading {
	var r doc.Reading
	for i, text := range pages {
		p := doc.Page{Number: i + 1, Width: 1600, Height: 2200, Source: doc.FromOCR}
		n := 0
		for y, l := range strings.Split(strings.Trim(text, "\n"), "\n") {
			rs := []rune(strings.TrimRight(l, " "))
			for from := 0; from < len(rs); {
				if rs[from] == ' ' {
					from++
					continue
				}
				to := from
				for to < len(rs) && !(rs[to] == ' ' && to+1 < len(rs) && rs[to+1] == ' ') {
					to++
				}
				p.Words = append(p.Words, words(string(rs[from:to]), doc.Box{40 + 10*from, 40 + 26*y, 40 + 10*to, 60 + 26*y}, n)...)
				n++
				from = to
			}
		}
		r.Pages = append(r.Pages, p)
	}
	return r
}

// rowsAs writes the rows of a table as one line each, cells in the order of names.
func rowsAs(f *doc.Field, names ...string) []string {
	var out []string
	for _, row := range f.Rows {
		var cells []string
		for _, n := range names {
			cells = append(cells, get(row, n).Value)
		}
		out = append(out, strings.Join(cells, "|"))
	}
	return out
}

func TestItemsNameTheirChecks(t *testing.T) {
	r := sheet(`
Invoice 3
Description        Qty      Unit price      Amount
Chairs               2          10.00        20.00
Tables               3          10.00        31.00
Total                                        51.00
`)
	rows := get(fields.Pick(r, shipped(t, "invoice")), "line_items").Rows
	if len(rows) != 2 {
		t.Fatalf("%d rows, want 2", len(rows))
	}
	if c := get(rows[0], "line_total"); !slices.Contains(c.Checks, "product") {
		t.Errorf("a product that holds is not noted: %+v", c)
	}
	if c := get(rows[1], "line_total"); !slices.Contains(c.FailedChecks, "product") {
		t.Errorf("a product that fails is not noted: %+v", c)
	}
	if c := get(rows[0], "unit"); c.Method != "derived" || c.Confidence >= get(rows[0], "quantity").Confidence {
		t.Errorf("a unit that is not printed must say that it is derived, with less confidence: %+v", c)
	}
}

func TestTaxesAreProvenBySums(t *testing.T) {
	for _, c := range []struct {
		name string
		text string
		want []string
	}{
		{"rates, an exemption, and discounts that look like taxes", `
Rechnung 4
Rabatt                   5,00% auf 100,00                  -5,00     20,00%
Zuschlag                10,00% auf 100,00                  10,00     20,00%
Steuerart                Satz          Basis         Steuerbetrag
Umsatzsteuer (S)         20,00%        11,00                 2,20
Auslagen (E)              0,00%        60,00                 0,00
Umsatzsteuer (S)         10,00%        27,00                 2,70
Gesamtbetrag                                               102,90
`, []string{"20|11.00|2.20|S", "0|60.00|0.00|E", "10|27.00|2.70|S"}},
		{"a credit note, the amounts and a surcharge side by side", `
Rechnungskorrektur 4
Art                   Warenwert     Zu-/Abschlag     Basisbetrag     Steuersatz     Steuerbetrag
Umsatzsteuer (S)          -5,00             0,15           -4,85             19            -0,92
Umsatzsteuer (S)          -2,90             0,08           -2,82              7            -0,20
Bruttosumme                                                                                -8,79
`, []string{"19|-4.85|-0.92|S", "7|-2.82|-0.20|S"}},
		{"tips are no taxes", `
Server: Ann
Subtotal                     58.93
22% Tip                      12.96
20% Tip                      11.79
18% Tip                      10.61
`, nil},
		{"the items' own taxes, and that of all among the totals", `
Invoice 5
Description            Net      VAT      VAT amount     Gross
Chairs               20.00      20%            4.00     24.00
Tables               30.00      20%            6.00     36.00
Net total                                               50.00
VAT total                                               10.00
Invoice total                                           60.00
`, []string{"20|50.00|10.00|S"}},
		{"payments with their taxes under the total", `
Rechnung 5
Summe netto                                            3.000,00
Umsatzsteuer 20 %                                        600,00
Gesamtbetrag                                           3.600,00
Zahlungen                      netto     USt 20 %        brutto
1. Abschlag                 1.000,00       200,00     -1.200,00
2. Abschlag                   500,00       100,00       -600,00
Summe Zahlungen             1.500,00       300,00     -1.800,00
Restbetrag                                             1.800,00
`, []string{"20|3000.00|600.00|S"}},
		{"two rates among the totals, without what they are taken of", `
Facture 6
Total HT                                    130,00
T.V.A. 20 %                                  20,00
T.V.A. 5,5 %                                  1,65
Total TTC                                   151,65
`, []string{"20||20.00|S", "5.5||1.65|S"}},
		{"a rate in a head to the left of its amounts", `
Invoice 7
Description          Net          VAT 25 %                        Amount
Fish            1,840.00                       460.00           2,300.00
Invoice total                                                   2,300.00
`, []string{"25|1840.00|460.00|S"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := get(fields.Pick(sheet(c.text), shipped(t, "invoice")), "taxes")
			if d := cmp.Diff(c.want, rowsAs(f, "rate", "basis", "amount", "category")); d != "" {
				t.Errorf("taxes (-want +got):\n%s", d)
			}
		})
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
			r := sheet(pages...)
			typ := shipped(b, "invoice")
			for b.Loop() {
				fields.Pick(r, typ)
			}
		})
	}
}
