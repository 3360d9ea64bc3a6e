package decode_test

import (
	"encoding/csv"
	"encoding/json"
	"errors"
	"fmt"
	"html"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/xuri/excelize/v2"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
)

// The tests in this file compare generated files with what LibreOffice and Chromium display.

// requireDisplayProgram returns the path of a program for make soak NAME=displayed, and otherwise skips the test.
func requireDisplayProgram(t *testing.T, name string) string {
	t.Helper()
	if os.Getenv("RECTO_DISPLAYED") == "" {
		t.Skip("runs in make soak NAME=displayed")
	}
	return testenv.Program(t, name)
}

func pickOne(r *rand.Rand, choices ...string) string { return choices[r.IntN(len(choices))] }

var displayedFormats = []string{
	"0", "0.00", "#,##0", "#,##0.00", "0.000", "0.0#", "#.00", "0%", "0.0%", "0.00%", "000000", `"INV-"00000`, `0000\-000`, `"£"#,##0.00`,
	`#,##0.00\ [$€-809]`, `[$$-409]#,##0.00;[Red]\-[$$-409]#,##0.00`, `[$CHF]\ #,##0.00`, `#,##0.00" EUR"`, `#,##0.00_);\(#,##0.00\)`,
	`_("$"* #,##0.00_);_("$"* \(#,##0.00\);_("$"* "-"??_);_(@_)`, `_-* #,##0.00\ "€"_-;\-* #,##0.00\ "€"_-;_-* "-"??\ "€"_-;_-@_-`,
	`0.00" DR";0.00" CR"`, `0.00\-;0.00\-`, `#,##0.0,"k"`, `0.0" h"`, `0" pcs"`, "0.00E+00", `\+0.00;\-0.00`, `[>=1000]#,##0;0.00`,
	`# ?/?`, `# ??/??`, `# ???/???`, `# ?/2`, `# ?/4`, `#\ ?/8`, `# ??/16`, `# ??/100`, `?/?`, `# ?/?" in"`, `##0.0E+0`,
	`0.000E+00`, `0.00E-00`, `0.0E+00" mol"`, `0.0" µg"`, `0.00" m²"`, `0.0\ \°\C`, `"±"0.0`, `"<"0.00`, `0.0" ‰"`,
	`0.0\%`, `0.00\"`, `General" kg"`, `# ##0.00`, `"£"# ##0.00`, `#\ ###\ ##0.00\ "€"`, `#,##0.00\ _€`,
	`[$EUR ]#,##0.00_-`, `#,##0.00;#,##0.00\-`, `[$CHF-807]\ #,##0.00;[$CHF-807]\-#,##0.00`, `#,##0.00\ [$Kč-405]`,
}

// binaryNoise matches a number such as 2137.27499999999, which LibreOffice writes to CSV for the format General.
var binaryNoise = regexp.MustCompile(`\d+\.\d{11,}`)

var bracketed = regexp.MustCompile(`^(.*)\((.*)\)$`)

// normaliseNumber returns a displayed number without thousands separators and spaces, and with a minus sign for brackets.
func normaliseNumber(text string) string {
	text = binaryNoise.ReplaceAllStringFunc(text, func(number string) string {
		x, _ := strconv.ParseFloat(number, 64) // the pattern matches only numbers
		return strconv.FormatFloat(x, 'g', 12, 64)
	})
	return bracketed.ReplaceAllString(strings.ReplaceAll(strings.Join(strings.Fields(text), ""), ",", ""), "-$1$2")
}

// writeRandomWorkbook saves a sheet of random amounts in each of displayedFormats.
func writeRandomWorkbook(t *testing.T, path string) {
	t.Helper()
	r, book := testenv.Rand(t, 1, 2), excelize.NewFile()
	for row := range 50 * len(displayedFormats) {
		format := displayedFormats[row%len(displayedFormats)]
		style, err := book.NewStyle(&excelize.Style{CustomNumFmt: &format})
		if err != nil {
			t.Fatal(err)
		}
		amount := float64(100+r.IntN(500_000)) / 100 * []float64{1, 1.05, 1.19, 0.5, -1, -1.5}[r.IntN(6)]
		if format == "0%" || strings.Contains(format, "?/") { // LibreOffice rounds an exact tie up or down
			amount += 0.00001
		}
		cell := fmt.Sprint("B", row+1)
		if err := errors.Join(book.SetSheetRow("Sheet1", fmt.Sprint("A", row+1), &[]any{format, amount}), book.SetCellStyle("Sheet1", cell, cell, style)); err != nil {
			t.Fatal(err)
		}
	}
	if err := errors.Join(book.SetColWidth("Sheet1", "A", "B", 60), book.SaveAs(path)); err != nil {
		t.Fatal(err)
	}
}

func TestDisplayed_ByLibreOffice(t *testing.T) {
	soffice, folder := requireDisplayProgram(t, "soffice"), t.TempDir()
	source := filepath.Join(folder, "generated.xlsx")
	writeRandomWorkbook(t, source)
	convert := func(format string) string {
		saved := filepath.Join(folder, "saved")
		command := exec.CommandContext(t.Context(), soffice, "-env:UserInstallation=file://"+folder+"/profile", "--headless", "--convert-to", format, "--outdir", saved, source)
		command.Env = append(os.Environ(), "LC_ALL=C.UTF-8")
		if out, err := command.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		extension, _, _ := strings.Cut(format, ":")
		return filepath.Join(saved, "generated."+extension)
	}
	read := func(path string) string {
		b, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		return string(b)
	}
	want, err := csv.NewReader(strings.NewReader(read(convert("csv:Text - txt - csv (StarCalc):44,34,76,1,,0,false,true,true")))).ReadAll()
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{source, convert("xlsx"), convert("xls"), convert("ods")} {
		pages, _ := statedPages(t, read(path))
		var got []string
		for _, p := range pages {
			for _, b := range p.Blocks {
				for _, row := range b.Rows {
					if b.Kind == doc.BlockTable {
						got = append(got, row[1].Text)
					}
				}
			}
		}
		if len(got) != len(want) {
			t.Fatalf("%s: %d rows, want %d", path, len(got), len(want))
		}
		for i, row := range want {
			if normaliseNumber(got[i]) != normaliseNumber(row[1]) {
				t.Errorf("%s, format %s: got %q, LibreOffice displays %q", filepath.Base(path), row[0], got[i], row[1])
			}
		}
		t.Logf("%s: compared %d cells", filepath.Base(path), len(want))
	}
}

// generateStyledInvoice returns an invoice with random rules that hide, show or strike out its amounts.
func generateStyledInvoice(r *rand.Rand) string {
	declare := func() string {
		return pickOne(r, "display:none", "display:inline", "display:block", "visibility:hidden", "visibility:visible", "opacity:0", "opacity:1", "font-size:0",
			"font-size:14px", "font:12px/1 serif", "text-decoration:line-through", "text-decoration:none", "text-decoration-line:underline line-through",
		) + pickOne(r, "", "", "", " !important")
	}
	class := func() string { return pickOne(r, "a", "b", "c", "a b", "b c") }
	page := "<!doctype html><style>"
	for range 1 + r.IntN(6) {
		rule := pickOne(r, "", "", "", "div ", ".a ", ".b>", "#r1 ", ".c+", ".a~", "tr:last-child ") +
			pickOne(r, ".a", ".b", ".c", "span", "del", "span.a", ".a.b", "#v2", "[hidden]", "span:not(.b)", "span:nth-child(2)", "b,.c") + "{" + declare() + "}"
		if media := pickOne(r, "", "", "", "print", "screen", "not print", "(max-width:600px)", "screen and (min-width:40em)", "print,(width>900px)"); media != "" {
			rule = "@media " + media + "{" + rule + "}"
		}
		page += rule
	}
	page += "</style><h1>Invoice</h1>"
	tags := [][]string{{"<table>", "tr", "td"}, {"<div>", "div", "div"}, {"<div>", "div style=display:flex", "div"}}[r.IntN(3)]
	page += tags[0]
	for row := range 4 {
		page += fmt.Sprintf(`<%s id=r%d class="%s"><%s>Item</%[4]s><%[4]s>`, tags[1], row, class(), tags[2])
		for i := range 3 {
			attribute := pickOne(r, "", "", "", "", "hidden", `style="`+declare()+`"`)
			page += fmt.Sprintf(`<%s id=v%d class="%s" %s>£%[2]d.%02[5]d</%[1]s> `, pickOne(r, "span", "span", "b", "del"), 3*row+i, class(), attribute, r.IntN(100))
		}
		page += "</" + tags[2] + "></" + strings.Fields(tags[1])[0] + ">"
	}
	return page
}

// listAmounts is a script that writes the amounts of each frame that are visible and not struck out.
const listAmounts = `<script>onload = () => {
	const style = e => e.ownerDocument.defaultView.getComputedStyle(e);
	const struck = e => e && (style(e).textDecorationLine.includes("line-through") || struck(e.parentElement));
	const visible = e => e.checkVisibility({opacityProperty: true, visibilityProperty: true}) && parseFloat(style(e).fontSize) > 0;
	document.body.textContent = JSON.stringify([...document.querySelectorAll("iframe")].map(frame =>
		[...frame.contentDocument.querySelectorAll("[id^=v]")].filter(e => visible(e) && !struck(e)).map(e => e.textContent)));
}</script>`

func TestDisplayed_ByChromium(t *testing.T) {
	chromium, folder, r := requireDisplayProgram(t, "chromium"), t.TempDir(), testenv.Rand(t, 3, 4)
	invoices, frames := make([]string, 300), "<!doctype html><meta charset=utf-8>"+listAmounts
	for i := range invoices {
		invoices[i] = generateStyledInvoice(r)
		frames += `<iframe width=1280 height=800 srcdoc="` + html.EscapeString(invoices[i]) + `"></iframe>`
	}
	path := filepath.Join(folder, "frames.html")
	if err := os.WriteFile(path, []byte(frames), 0o600); err != nil {
		t.Fatal(err)
	}
	flags := strings.Fields("--headless --disable-gpu --disable-quic --no-first-run --disable-background-networking --disable-component-update --disable-sync --dump-dom")
	if os.Geteuid() == 0 {
		flags = append(flags, "--no-sandbox")
	}
	out, err := exec.CommandContext(t.Context(), chromium, append(flags, "--user-data-dir="+folder+"/profile", "file://"+path)...).Output()
	_, body, _ := strings.Cut(string(out), "<body>")
	var want [][]string
	if err = errors.Join(err, json.NewDecoder(strings.NewReader(body)).Decode(&want)); err != nil || len(want) != len(invoices) {
		t.Fatalf("Chromium returned %d invoices: %v", len(want), err)
	}
	amount, shown := regexp.MustCompile(`£\d+\.\d+`), 0
	for i, invoice := range invoices {
		pages, _ := statedPages(t, invoice)
		if got := amount.FindAllString(rowsOf(pages), -1); !slices.Equal(got, want[i]) {
			t.Errorf("%s\n got %q\nwant %q", invoice, got, want[i])
		}
		shown += len(want[i])
	}
	t.Logf("compared %d invoices, which show %d of their %d amounts", len(invoices), shown, 12*len(invoices))
}
