package doctypes

import (
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestDescribe(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"Payslips: employee, month, net pay, and all deductions as a table":                     "Payslips: employee name, month text, net_pay money, deductions table(description text, amount money)",
		"Lieferscheine: Kunde, Lieferdatum, Kundennummer und alle Positionen (Artikel, Menge)":  "Lieferscheine: kunde name, lieferdatum text, kundennummer identifier, positionen table(artikel text, menge number)",
		"Factures d'eau : numéro de client, date, montant et les relevés (jour, m3) en tableau": "Factures d'eau: numero_de_client name, date date, montant money, releves table(jour date, m3 text)",
		"Weighbridge ticket with ref, date weighed on, vehicle and load in kg":                  "Weighbridge ticket: ref identifier, date_weighed_on date, vehicle text, load_in_kg number",
		"Ein Wiegeschein mit Datum und Gewicht":                                                 "Wiegeschein: datum date, gewicht number",
		"Gate pass\nvisitor, date\n- host":                                                      "Gate pass: visitor text, date date, host text",
		"Lease: tenant; a table of rents with year and amount":                                  "Lease: tenant name, rents table(year number, amount money)",
		"date, price with tax":             ": date date, price_with_tax money",
		"Lohnzettel: net pay (Auszahlung)": "Lohnzettel: net_pay money",
		"customer number; due date":        ": customer_number identifier, due_date date",
		"":                                 ": ",
		"Waybill: from, until, <script>":   "Waybill: from date, until date, script text",
	} {
		d := parseDescription(text)
		if got := d.Title + ": " + write(d.Fields); got != want {
			t.Errorf("%q:\n got %s\nwant %s", text, got, want)
		}
		if d.Name = "x"; len(d.Fields) > 0 && d.Validate() != nil {
			t.Errorf("%q: %v", text, d.Validate())
		}
	}
}

func write(fields []doc.FieldSpec) string {
	var out []string
	for _, f := range fields {
		s := fmt.Sprint(f.Name, " ", f.Type)
		if f.Type == doc.Table {
			s += "(" + write(f.Columns) + ")"
		}
		out = append(out, s)
	}
	return strings.Join(out, ", ")
}

func TestDescriptionOfATableWithColumns(t *testing.T) {
	t.Parallel()
	got := parseDescription("Stundenzettel: Personalnummer, Gesamtstunden, alle Einträge als Tabelle mit Datum, Tätigkeit und Stunden").Fields
	if len(got) != 3 || got[0].Type != doc.Identifier || got[1].Type != doc.Number || got[2].Title != "Einträge" || len(got[2].Columns) != 3 {
		t.Errorf("fields %+v", got)
	}
}
