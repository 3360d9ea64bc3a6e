package forms_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/rules/forms"
)

// sheet makes a page of lines whose cells are parted by "|".
func sheet(lines ...string) doc.Reading {
	p := doc.Page{Number: 1, Width: 1200, Height: 60 * (len(lines) + 2), Source: doc.FromText}
	for n, l := range lines {
		for c, cell := range strings.Split(l, "|") {
			x := 40 + 300*c
			for _, w := range strings.Fields(cell) {
				p.Words = append(p.Words, doc.Word{Text: w, Line: n, Confidence: 1, Box: doc.Box{x, 60 * (n + 1), x + 10*len([]rune(w)), 60*(n+1) + 20}})
				x += 10*len([]rune(w)) + 7
			}
		}
	}
	return doc.Reading{Pages: []doc.Page{p}}
}

// What people call a field is found by captions that say the same in other words; what says something else is left alone.
func TestLike(t *testing.T) {
	t.Parallel()
	field := func(title string, columns ...doc.FieldSpec) doc.FieldSpec {
		f := doc.FieldSpec{Name: strings.ToLower(strings.ReplaceAll(title, " ", "_")), Title: title, Type: doc.Text, Labels: []string{title}, Columns: columns}
		if len(columns) > 0 {
			f.Type = doc.Table
		}
		return f
	}
	said := func(f doc.FieldSpec, description string) doc.FieldSpec {
		f.Description = description
		return f
	}
	slip := sheet("Payslip", "Employee name|Anna Berger", "Pay period: November 2026", "Deductions|Amount in EUR", "Health insurance|251.85", "Net amount payable|2450.00")
	note := sheet("Lieferschein", "Kundennummer|4711", "Liefertermin|3.12.2026", "Artikelbezeichnung|Menge in Stück", "Schrauben|40")
	permit := sheet("Permit", "Holder|Valid from|Valid until", "Jonas Lind|01/02/2027|31/12/2027", "Registration: HB 21 KLM")
	form := sheet("1 Wages and tips|2 Tax withheld", "44629.35|7631.62", "e/f Employee's name and address", "Ada Quinn", "Insured name and address", "Ben Holt")
	blood := sheet("Laboratory report", "Specimen number: 26-118834|Reported: 15/12/2026 11:42", "Test|Result|Reference range", "Sodium|139|133 - 146")
	day := field("Date reported")
	day.Type = doc.Date
	bill := sheet("Facture d'eau", "N° client|88-12", "Date d'émission|3 décembre 2026", "Montant à payer|86,20")
	for name, c := range map[string]struct {
		page doc.Reading
		spec doc.FieldSpec
		want string // the first label
	}{
		"a word more":            {slip, field("Employee"), "Employee name"},
		"two words, one changed": {slip, field("Net pay"), "Net amount payable"},
		"before a colon":         {slip, field("Period"), "Pay period"},
		"nothing like it":        {slip, field("Bonus"), "Bonus"},
		"a number":               {note, field("Kunden-Nr."), "Kundennummer"},
		"a German compound":      {note, field("Termin"), "Liefertermin"},
		"another German one":     {note, field("Kunde"), "Kundennummer"},
		"French":                 {bill, field("Montant"), "Montant à payer"},
		"another word for it":    {permit, field("Plate"), "Registration"},
		"the end of a span":      {permit, field("End"), "Valid until"},
		"in another language":    {note, field("Day"), "Liefertermin"},
		"by the number of a box": {form, said(field("Federal"), "box 2, what was withheld"), "Tax withheld"},
		"of two letters a box":   {form, said(field("Who"), "box e employee"), "Employee's name and address"},
		"what a date is of":      {blood, day, "Reported"},
		"a date behind nothing":  {slip, day, "Date reported"},
		"a word of a trade":      {blood, field("Sample number"), "Specimen number"},
		"of a range":             {blood, field("Normal range"), "Reference range"},
		"who is insured":         {form, field("Insured name"), "Insured name and address"},
	} {
		got := forms.AdaptLabels(c.page, doc.Type{Name: "x", Fields: []doc.FieldSpec{c.spec}}).Fields[0]
		if got.Labels[0] != c.want || !slices.Contains(got.Labels, c.spec.Title) {
			t.Errorf("%s: %q", name, got.Labels)
		}
	}
	costs := sheet("Kostenrechnung", "Nummer|Gegenstand|Betrag", "14110|Eintragung|535,00", "14121|Vormerkung|435,00", "|Summe|970,00")
	items := forms.AdaptLabels(costs, doc.Type{Name: "x", Fields: []doc.FieldSpec{field("Gesamtbetrag"), field("Posten", field("Nummer"), field("Betrag"))}})
	if got := items.Fields[0].Labels; got[0] != "Summe" {
		t.Errorf("a total is called as a column: %q", got)
	}
	rents := sheet("Annual rent per||", "square foot (net)|Monthly rent|Materials", "19.25|18642.02|Bricks", "19.78|19155.29|Sand")
	for i := range rents.Pages[0].Words {
		if w := &rents.Pages[0].Words[i]; w.Line == 0 { // right above the next line
			w.Box[1], w.Box[3] = w.Box[1]+30, w.Box[3]+30
		}
	}
	table := field("Materials", field("Description"), said(field("Rate"), "annual rent per square foot"))
	if got := forms.AdaptLabels(rents, doc.Type{Name: "x", Fields: []doc.FieldSpec{table}}).Fields[0].Columns; got[0].Labels[0] != "Materials" || got[1].Labels[0] != "Annual rent per square foot (net)" {
		t.Errorf("a caption of two lines, and a column called as its table: %+v", got)
	}
	got := forms.AdaptLabels(note, doc.Type{Name: "x", Fields: []doc.FieldSpec{field("Positionen", field("Artikel"), field("Menge"))}}).Fields[0]
	if got.Columns[0].Labels[0] != "Artikelbezeichnung" || got.Columns[1].Labels[0] != "Menge in Stück" {
		t.Errorf("columns %+v", got.Columns)
	}
}
