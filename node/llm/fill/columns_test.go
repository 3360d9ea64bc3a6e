package fill_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

func TestVerdict_OnTheOtherYearOfATable(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name, description, title, header string
		right, wrong                     any
	}{
		{"revenue_2026", "", "Accounts", "Item | 2026 | 2025", 5300, 4100},
		{"revenue_2025", "", "Accounts", "Item | 2026 | 2025", 4100, 5300},
		{"revenue_2026", "", "Accounts", " | 31.12.2026 | 31.12.2025", 5300, 4100},
		{"revenue", "for the year 2026", "Accounts", "Item | 2026 | 2025", 5300, 4100},
		{"revenue", "of the current year", "Accounts", "Item | 2025 | 2026", 4100, 5300},
		{"revenue", "of the most recent financial year", "Accounts", "Item | 2026 | 2025", 5300, 4100},
		{"revenue", "in the prior year", "Accounts", "Item | 2026 | 2025", 4100, 5300},
		{"revenue", "of the current year, not the prior year", "Accounts", "Item | 2026 | 2025", 5300, 4100},
		{"umsatz_vorjahr", "", "Bilanz", "Posten | 2026 | 2025", 4100, 5300},
		{"revenue_prior_year", "", "Bilanz", "Posten | Geschäftsjahr | Vorjahr", 4100, 5300},
		{"revenue", "", "Bilanz", "Posten | Geschäftsjahr | Vorjahr", 5300, 4100},
		{"revenue", "", "Annual report 2026", "Item | 2026 | 2025", 5300, 4100},
		{"revenue", "", "Annual report 2025", "Item | 2026 | 2025", 4100, nil},
		{"revenue", "", "Accounts", "Item | 2026 | 2025", 4100, nil},
		{"opening_stock", "", "Annual report 2026", "Item | 2026 | 2025", 4100, nil},
		{"revenue_prev", "", "Annual report 2026", "Item | 2026 | 2025", 4100, nil},
		{"revenue_prev_year", "", "Annual report 2026", "Item | 2026 | 2025", 4100, 5300},
		{"revenue_fy25", "", "Annual report 2026", "Item | 2026 | 2025", 4100, nil},
		{"ventes_n_1", "", "Bilan 2026", "Poste | 2026 | 2025", 4100, nil},
		{"ventes_n1", "", "Bilan 2026", "Poste | 2026 | 2025", 4100, nil},
		{"ventes", "Ventes N-1", "Bilan 2026", "Poste | 2026 | 2025", 4100, nil},
		{"ventes_section_1", "", "Bilan 2026", "Poste | 2026 | 2025", 5300, 4100},
		{"vorjahresumsatz", "", "Bilanz 2026", "Posten | 2026 | 2025", 4100, nil},
		{"comparison", "", "Annual report 2026", "Item | 2026 | 2025", 4100, nil},
	} {
		page := []string{c.title, "", c.header, "Revenue | 5300 | 4100", "Costs | 3100 | 2900", "Taxes | 310 | 290"}
		schema := schemaWith(fmt.Sprintf(`%q:{"type":"number","description":%q}`, c.name, c.description))
		for _, n := range []any{c.right, c.wrong} {
			if _, got := completeScripted(t, schema, page, object{c.name: n}); n != nil && (len(got.Doubts) == 0) != (n == c.right) {
				t.Errorf("%+v: %v has the doubts %+v", c, n, got.Doubts)
			}
		}
	}
}

func TestVerdict_OnSwappedColumnsUnderForeignHeadings(t *testing.T) {
	t.Parallel()
	for _, c := range [][3]string{
		{"quantity", "unit_price", "Menge | Einzelpreis"},
		{"quantity", "weight", "Anzahl | Gewicht"},
		{"debit", "credit", "Soll | Haben"},
		{"net_weight", "gross_weight", "Nettogewicht | Bruttogewicht"},
		{"ordered", "delivered", "Bestellt | Geliefert"},
		{"hours", "rate", "Stunden | Satz"},
		{"current_year", "prior_year", "Geschäftsjahr | Vorjahr"},
		{"stueckzahl", "preis", "Stückzahl | Einzelpreis"},
		{"quantity", "price", "Quantité | Prix"},
	} {
		page := []string{"Liste", "", "Artikel | " + c[2], "Bolzen | 40 | 12", "Scharnier | 15 | 30", "Winkel | 22 | 18", "Scheibe | 90 | 7"}
		schema := schemaWith(fmt.Sprintf(`"rows":{"type":"array","items":{"type":"object","properties":{"article":{"type":"string"},
			%q:{"type":"number"},%q:{"type":"number"}}}}`, c[0], c[1]))
		for first := range 2 {
			var rows []object
			for _, line := range page[3:] {
				cells := strings.Split(line, " | ")
				rows = append(rows, object{"article": cells[0], c[first]: json.Number(cells[1]), c[1-first]: json.Number(cells[2])})
			}
			if _, got := completeScripted(t, schema, page, object{"rows": rows}); (len(got.Doubts) == 0) != (first == 0) {
				t.Errorf("%q with %s first has the doubts %q", c, c[first], doubtedPointers(got))
			}
		}
	}
}

func TestVerdict_OnNumbersInCells(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		column, heading string
		cells           [3]string
		right, wrong    numbers
	}{
		{"weight_kg", "Weight", [3]string{"800 kg", "1.2 t", "450 kg"}, numbers{800, 1200, 450}, numbers{800, 1.2, 450}},
		{"weight_kg", "Weight (t)", [3]string{"0.8", "1.2", "4.5"}, numbers{800, 1200, 4500}, numbers{0.8, 1.2, 4.5}},
		{"cost_eur", "Cost (TEUR)", [3]string{"81", "12", "45"}, numbers{81000, 12000, 45000}, numbers{81, 12, 45}},
		{"amount", "Montant", [3]string{"810,20", "2 031,62", "45,10"}, numbers{810.2, 2031.62, 45.1}, numbers{810.2, 31.62, 45.1}},
		{"amount", "Montant", [3]string{"810,20", "12 531,62", "45,10"}, numbers{810.2, 12531.62, 45.1}, numbers{810.2, 531.62, 45.1}},
	} {
		page, names := []string{"List", "", "Article | " + c.heading}, []string{"Gravel", "Sand", "Cement"}
		for i, name := range names {
			page = append(page, name+" | "+c.cells[i])
		}
		schema := schemaWith(fmt.Sprintf(`"rows":{"type":"array","items":{"type":"object","properties":{"article":{"type":"string"},
			%q:{"type":"number"}}}}`, c.column))
		for k, answer := range []numbers{c.right, c.wrong} {
			var rows []object
			for i, name := range names {
				rows = append(rows, object{"article": name, c.column: answer[i]})
			}
			if _, got := completeScripted(t, schema, page, object{"rows": rows}); (len(got.Doubts) == 0) != (k == 0) {
				t.Errorf("%v from %q has the doubts %+v", answer, c.cells, got.Doubts)
			}
		}
	}
}
