package pages_test

import (
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// finder makes one of a page in letters of one width: what stands below each other here does so there.
func finder(text string, hints value.Hints) *pages.Finder {
	return pages.New(layout.Arrange(doc.Reading{Pages: []doc.Page{monospacedPage(1, text)}}), hints)
}

func monospacedPage(number int, text string) doc.Page {
	p := doc.Page{Number: number, Width: 2000, Height: 3000, Source: doc.FromText}
	for n, l := range strings.Split(strings.Trim(text, "\n"), "\n") {
		for at := 0; at < len(l); {
			if l[at] == ' ' {
				at++
				continue
			}
			word, _, _ := strings.Cut(l[at:], " ")
			x := 12 * utf8.RuneCountInString(l[:at])
			p.Words = append(p.Words, doc.Word{Text: word, Line: n, Confidence: 1, Box: doc.Box{x, 30 * n, x + 12*utf8.RuneCountInString(word), 30*n + 20}})
			at += len(word)
		}
	}
	return p
}

const payslip = `
Payslip November 2026
Employee        Anna Berger-          Employer   Kontor Nord GmbH
                Lindner
Base salary     3.450,00              Net pay    3.450,00

Deduction                   Base       Rate      Amount
Health insurance            3.450,00   7,3 %     251,85
Pension insurance of the    3.450,00   9,3 %     320,85
employee
Church tax                  3.450,00   9,3 %     320,85
Paid out on 30.11.2026
`

func TestValue_ChoosesThePlaceAtItsCaption(t *testing.T) {
	t.Parallel()
	f := finder(payslip, value.Hints{Decimal: ','})
	for _, c := range []struct {
		name, title, said, raw string
		kind                   doc.FieldType
		line, left             int // where it is to be found
		named                  int // the line that the model named
	}{
		{"net", "Net pay", "3.450,00", "3.450,00", doc.Money, 4, 49, 0},
		{"base", "Base salary", "3450.00", "3.450,00", doc.Money, 4, 16, 0},
		{"health_base", "Something else", "3.450,00", "3.450,00", doc.Money, 7, 28, 6},
		{"employee", "Employee", "Anna Berger-Lindner", "Anna Berger- Lindner", doc.Name, 2, 16, 0},
		{"day", "Day", "2026-11-30", "30.11.2026", doc.Date, 11, 12, 0},
		{"gone", "Net pay", "3.451,00", "", doc.Money, 0, 0, 0},
		{"part", "Net pay", "450,00", "", doc.Money, 0, 0, 0},
		{"cut", "Employer", "Kontor Nord AG", "", doc.Name, 0, 0, 0},
	} {
		p, ok := f.Value(doc.FieldSpec{Name: c.name, Title: c.title, Type: c.kind}, pages.Citation{Line: c.named, Text: c.said})
		if ok != (c.raw != "") || ok && (p.Raw != c.raw || p.Box[0] != 12*c.left || p.Box[1] != 30*(c.line-1)) {
			t.Errorf("%s: found %v %+v, want %q on line %d at %d", c.name, ok, p, c.raw, c.line, c.left)
		}
	}
}

var deductions = doc.FieldSpec{Name: "deductions", Type: doc.Table, Columns: []doc.FieldSpec{
	{Name: "what", Type: doc.Text}, {Name: "rate", Type: doc.Percent}, {Name: "amount", Type: doc.Money},
}}

func TestTable_KeepsRowsAndColumnsApart(t *testing.T) {
	t.Parallel()
	rows := []pages.Row{
		{Cells: []string{"Health insurance", "7,3 %", "251,85"}},
		{Cells: []string{"Pension insurance of the employee", "9,3 %", "320,85"}},
		{Cells: []string{"Church tax", "9,3 %", "320,85"}},
	}
	got := finder(payslip, value.Hints{Decimal: ','}).Table(deductions, rows).Cells
	for i, line := range []int{7, 8, 10} {
		for c, left := range []int{0, 39, 49} {
			if p := got[i][c]; p == nil || p.Box[0] != 12*left || p.Box[1] != 30*(line-1) {
				t.Errorf("row %d, cell %d: %+v, want line %d at %d", i, c, p, line, left)
			}
		}
	}
}

// TestTable_GivesNoPlaceToWhatIsNotThere: rows that a model made up, cells out of another column, and rows in another order.
func TestTable_GivesNoPlaceToWhatIsNotThere(t *testing.T) {
	t.Parallel()
	got := finder(payslip, value.Hints{Decimal: ','}).Table(deductions, []pages.Row{
		{Cells: []string{"Health insurance", "7,3 %", "251,85"}},
		{Cells: []string{"Solidarity", "", "0,00"}},
		{Cells: []string{"Pension insurance of the employee", "9,3 %", "3.450,00"}},
		{Cells: []string{"Church tax", "9,3 %", "320,85"}},
		{Cells: []string{"Health insurance", "7,3 %", "251,85"}},
	}).Cells
	for _, at := range [][2]int{{1, 0}, {1, 1}, {1, 2}, {2, 2}, {4, 0}, {4, 2}} {
		if p := got[at[0]][at[1]]; p != nil {
			t.Errorf("row %d, cell %d was found at %+v", at[0], at[1], p)
		}
	}
	if got[3][2] == nil || got[0][0] == nil {
		t.Errorf("rows that are there were lost: %+v", got)
	}
}

func TestTable_ValueOnceOverSeveralRows(t *testing.T) {
	t.Parallel()
	got := finder(`
Site        Month     Rent
North Hall  January   100.00
            February  110.00
South Hall  January   100.00
`, value.Hints{Decimal: '.'}).Table(doc.FieldSpec{Name: "rents", Type: doc.Table, Columns: []doc.FieldSpec{
		{Name: "site", Type: doc.Text}, {Name: "month", Type: doc.Text}, {Name: "rent", Type: doc.Money},
	}}, []pages.Row{
		{Cells: []string{"North Hall", "January", "100.00"}},
		{Cells: []string{"North Hall", "February", "110.00"}},
		{Cells: []string{"South Hall", "January", "100.00"}},
	}).Cells
	if got[1][0] == nil || got[1][0].Row != 1 || got[2][1] == nil || got[2][1].Row != 3 {
		t.Errorf("found %+v", got)
	}
}

func TestTable_ReportsNoRowOfAnotherTableAsSkipped(t *testing.T) {
	t.Parallel()
	const (
		heading = "Abzug               Satz      Betrag\n"
		health  = "Health insurance    7.3 %     251.85\n"
		rest    = "Pension fund        9.3 %     320.85\nChurch tax          1.2 %      41.40\n"
		union   = "Union dues          1.0 %      34.50\n"
		other   = "Meal vouchers       2.5 %      86.25\nBicycle lease       3.5 %     120.75\n"
		note    = "This deduction is paid by the employer\n"
		details = "Code: A7\nFund: north\nPeriod: May\nClass: two\nPaid by: employee\n"
		table   = heading + health + rest
		second  = "Zulage              Anteil    Summe\n" + other
	)
	earlier := heading + "Health insurance    7.1 %     244.95\n" + other
	for name, c := range map[string]struct {
		page    string
		first   []string // the model's first row, if it is wrong
		skipped string
	}{
		"a table with other headings follows":       {page: table + second},
		"a table follows running text":              {page: table + note + other},
		"the last row is dropped before a table":    {page: table + union + second, skipped: "Union dues"},
		"the last row is dropped, rows have notes":  {page: heading + health + note + rest + note + union, skipped: "Union dues"},
		"the first row is dropped above details":    {page: heading + union + details + health + details + rest, skipped: "Union dues"},
		"a wrong row matches an earlier table":      {page: earlier + table, first: []string{"Health insurance", "8.8 %", "999.99"}},
		"the same, and the last row is dropped too": {page: earlier + table + union, first: []string{"Health insurance", "8.8 %", "999.99"}, skipped: "Union dues"},
		"the same, and the row above is dropped":    {page: earlier + heading + union + health + rest, first: []string{"Health insurance", "8.8 %", "999.99"}, skipped: "Union dues"},
	} {
		rows := []pages.Row{
			{Cells: []string{"Health insurance", "7.3 %", "251.85"}},
			{Cells: []string{"Pension fund", "9.3 %", "320.85"}},
			{Cells: []string{"Church tax", "1.2 %", "41.40"}},
		}
		if c.first != nil {
			rows[0].Cells = c.first
		}
		var got string
		for _, at := range finder(c.page, value.Hints{Decimal: '.'}).Table(deductions, rows).Omissions().Missing {
			got += at.Raw + "\n"
		}
		if (got == "") != (c.skipped == "") || !strings.Contains(got, c.skipped) || strings.Contains(got, "Meal") {
			t.Errorf("%s: the skipped rows are %q, want %q", name, got, c.skipped)
		}
	}
}
