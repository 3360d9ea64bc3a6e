package reader_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"
)

// TestInvoiceValuesAreThoseDisplayed reads invoices whose markup once gave an accepted but wrong number or total.
func TestInvoiceValuesAreThoseDisplayed(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	check := func(name string, file []byte, number, total string) {
		out, err := r.Read(t.Context(), input(file))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		for field, want := range map[string]string{"invoice_number": number, "gross_total": total} {
			if got := out.Result.Values(field); !slices.Equal(got, []string{want}) {
				t.Errorf("%s: %s is %q, want %q", name, field, got, want)
			}
		}
	}
	const page = `<html><style>.old{display:none}.row{display:flex;justify-content:space-between}</style><h2>Marrowgate Fixings Ltd</h2>
		<p>3 Kiln Lane, Leeds LS1 4AP<h1>Invoice</h1>%s<p>Invoice date: 14 October 2026
		<table><tr><td>Subtotal<td>%s<tr><td>VAT 20%%<td>%s<tr><td>Total<td>%s</table>`
	for amount, number := range map[string]string{
		"<del>£OLD.00</del> £NEW.00":             "Invoice number: MF-2041<sup>1</sup>",
		"<span class=old>£OLD.00</span> £NEW.00": "<div class=row><span>Invoice number</span><span>MF-2041</span></div>",
		"£NEW<sup>00</sup>":                      "Invoice number: MF-2041",
	} {
		write := func(former, current string) string {
			return strings.NewReplacer("OLD", former, "NEW", current).Replace(amount)
		}
		file := fmt.Sprintf(page, number, write("500", "400"), write("100", "80"), write("600", "480"))
		check(amount, []byte(file), "MF-2041", "480.00")
		check("mail with "+amount, []byte("MIME-Version: 1.0\r\nContent-Type: text/html; charset=utf-8\r\n\r\n"+file), "MF-2041", "480.00")
	}
	check("Markdown", []byte("# Invoice\n\n**Marrowgate Fixings Ltd**\n\n- **Invoice number:** `MF-2041`\n- **Invoice date:** 14 October 2026\n\n**Total: £480.00**\n"), "MF-2041", "480.00")

	book := excelize.NewFile()
	for i, row := range [][]any{
		{"Marrowgate Fixings Ltd"}, {"INVOICE"}, {"Invoice number:", 1042}, {"Invoice date:", "14 October 2026"},
		{"Subtotal", 402.5}, {"VAT 5%", 20.125}, {"Total", 422.625},
	} {
		book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row)
	}
	for format, cells := range map[string][2]string{`"INV-"00000`: {"B3", "B3"}, `"£"#,##0.00`: {"B5", "B7"}} {
		style, _ := book.NewStyle(&excelize.Style{CustomNumFmt: &format})
		book.SetCellStyle("Sheet1", cells[0], cells[1], style)
	}
	file, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	check("workbook", file.Bytes(), "INV-01042", "422.63")
}
