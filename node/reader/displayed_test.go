package reader_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/recto-edge/recto/node/doc"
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

func TestInvoiceIgnoresWhatItsFileDoesNotDisplay(t *testing.T) {
	t.Parallel()
	r := openReader(t)
	for name, want := range map[string]struct {
		field, value string
		warning      doc.WarningCode
	}{
		"spaced-thousands.xlsx": {"gross_total", "1584.00", ""},
		"uncalculated.xlsx":     {"invoice_number", "AJ-2041", doc.WarnPartOmitted},
		"white-account.docx":    {"iban", "", doc.WarnHiddenText},
		"white-digit.pdf":       {"gross_total", "216.00", doc.WarnHiddenText},
		"transparent-minus.pdf": {"gross_total", "216.00", doc.WarnHiddenText},
	} {
		file, err := os.ReadFile("testdata/displayed/" + name)
		if err != nil {
			t.Fatal(err)
		}
		out, err := r.Read(t.Context(), input(file))
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if got := strings.Join(out.Result.Values(want.field), ","); got != want.value {
			t.Errorf("%s: %s is %q, want %q", name, want.field, got, want.value)
		}
		if want.warning != "" && !out.Result.HasWarning(want.warning) {
			t.Errorf("%s: the warnings %q lack %s", name, out.Result.Warnings, want.warning)
		}
	}
}

// In German text, 1.125 would be more than a thousand.
func TestCellKeepsItsNumberInAnyLanguage(t *testing.T) {
	t.Parallel()
	book := excelize.NewFile()
	for i, row := range [][]any{
		{"Nordlicht Baustoffe GmbH"}, {"Rechnung"}, {"Rechnungsnummer:", "R-2041"}, {"Rechnungsdatum:", "14.10.2026"},
		{"Bezeichnung", "Menge", "Einzelpreis", "Betrag"}, {"Kies", 1.125, "80,00 €", "90,00 €"},
		{"Sand", 2.375, "80,00 €", "190,00 €"}, {"Gesamtbetrag", nil, nil, "280,00 €"},
	} {
		if err := book.SetSheetRow("Sheet1", fmt.Sprint("A", i+1), &row); err != nil {
			t.Fatal(err)
		}
	}
	file, err := book.WriteToBuffer()
	if err != nil {
		t.Fatal(err)
	}
	out, err := openReader(t).Read(t.Context(), input(file.Bytes()))
	if err != nil || out.Result.Field("line_items") == nil {
		t.Fatalf("got %+v, %v", out.Result, err)
	}
	cells := doc.Result{Fields: slices.Concat(out.Result.Field("line_items").Rows...)}
	got := slices.Concat(cells.Values("quantity"), out.Result.Values("gross_total"))
	if want := []string{"1.125", "2.375", "280.00"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
