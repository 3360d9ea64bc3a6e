package decode_test

import (
	"encoding/base64"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/read/decode"
)

// statedPages returns the pages of a file that states its structure, and its warnings. It checks that each word lies in
// exactly one cell.
func statedPages(t *testing.T, content string) (pages []doc.Page, warnings []string) {
	t.Helper()
	f, err := openText(t, decode.Input{}, content)
	if err != nil {
		t.Fatalf("%.60q: %v", content, err)
	}
	for n := 1; n <= f.NumPages; n++ {
		p, err := f.Page(t.Context(), n)
		if err != nil {
			t.Fatal(err)
		}
		var cells []doc.BlockCell
		for _, b := range p.Blocks {
			cells = append(cells, slices.Concat(b.Rows...)...)
		}
		for _, w := range p.Words {
			x, y, count := (w.Box[0]+w.Box[2])/2, (w.Box[1]+w.Box[3])/2, 0
			for _, c := range cells {
				if c.Box[0] <= x && x < c.Box[2] && c.Box[1] <= y && y < c.Box[3] {
					count++
				}
			}
			if count != 1 || w.Size == 0 {
				t.Errorf("page %d: %q of size %v is in %d cells", n, w.Text, w.Size, count)
			}
		}
		pages = append(pages, doc.Page{Number: n, Width: p.Width, Height: p.Height, Source: doc.FromText, Words: p.Words, Blocks: p.Blocks})
	}
	return pages, f.Warnings
}

// outlineOf returns a line for each block or table row of pages. A merged cell ends with its columns and rows.
func outlineOf(pages []doc.Page) string {
	var lines []string
	for _, p := range pages {
		for _, b := range p.Blocks {
			for i, row := range b.Rows {
				var cells []string
				for _, c := range row {
					if c.Columns+c.Rows > 0 {
						c.Text += fmt.Sprintf("{%d,%d}", c.Columns, c.Rows)
					}
					cells = append(cells, strings.ReplaceAll(c.Text, "\n", "⏎"))
				}
				prefix := map[doc.BlockKind]string{
					doc.BlockHeading: strings.Repeat("#", b.Level), doc.BlockListItem: strings.Repeat("-", b.Level),
					doc.BlockFootnote: "note", doc.BlockCode: "code", doc.BlockTable: "|",
				}[b.Kind]
				if i < b.HeaderRows {
					prefix = "||"
				}
				lines = append(lines, strings.TrimSpace(strings.TrimSpace(prefix+" "+b.Marker)+" "+strings.Join(cells, "|")))
			}
		}
	}
	return strings.Join(lines, "\n")
}

// rowsOf returns the rows in which the extraction rules look for values, with a tab between cells.
func rowsOf(pages []doc.Page) string {
	var rows []string
	for _, r := range layout.Arrange(doc.Reading{Pages: pages}).Rows {
		rows = append(rows, r.Text)
	}
	return strings.Join(rows, "\n")
}

func readOfficeFixture(t *testing.T, name string) string {
	t.Helper()
	b, err := os.ReadFile("testdata/office/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

func TestTextDocumentsOfLibreOffice(t *testing.T) {
	t.Parallel()
	const want = `# Part I Scope
Contract HT-20418¹ covers 40 m² from the 1st of May.
- 4. Notice is 3 months.
-- (a) in writing
-- (b) by post
## I.1 Fees
- 5. Clause 4 does not apply to trials.[i]
- • Parts are extra.
|| Task|Hours|Fee
| Inspection{0,2}||£32.50
| |4|£400.00
| Total{2,0}||£432.50
note 1 Quote this number.
note i A trial lasts a week.`
	for _, name := range []string{"contract.docx", "contract.odt"} {
		pages, warnings := statedPages(t, readOfficeFixture(t, name))
		if got := outlineOf(pages); got != want || !slices.Equal(warnings, []string{"3 words of hidden text were ignored"}) {
			t.Errorf("%s: warnings %q, got\n%s", name, warnings, got)
		}
		if rows := rowsOf(pages); !strings.Contains(rows, "HT-20418 covers") || strings.Contains(rows, "600") || strings.Contains(rows, "[i]") {
			t.Errorf("%s: a footnote mark or a struck-out price is among the values:\n%s", name, rows)
		}
		if first := pages[0].Words[2]; first.Text != "Scope" || first.Style != doc.StyleBold {
			t.Errorf("%s: the heading's word is %+v", name, first)
		}
	}
}

func TestWorkbooksOfLibreOffice(t *testing.T) {
	t.Parallel()
	const want = `# North depot
| Item|Stock|Bin|Price
| Bracket{0,2}|7|150|£422.63
| ||A4¹|
| Invoice{3,0}|||INV-01042
# South depot
| Month|Orders
| March|310`
	for _, name := range []string{"depots.xlsx", "depots.xls", "depots.ods"} {
		pages, warnings := statedPages(t, readOfficeFixture(t, name))
		footers := strings.NewReplacer("\nPage 1", "", "\nPage 2", "") // of the .ods file
		if got := footers.Replace(outlineOf(pages)); got != want {
			t.Errorf("%s: got\n%s", name, got)
		}
		if !slices.Equal(warnings, []string{"3 words of hidden text were ignored", "Margins was left out: the sheet is hidden"}) {
			t.Errorf("%s: the warnings are %q", name, warnings)
		}
		if rows := rowsOf(pages); !strings.Contains(rows, "Bracket\t7\t150\t£422.63\nA4\n") {
			t.Errorf("%s: the rows are\n%s", name, rows)
		}
	}
}

func TestXLSIsReadFromMail(t *testing.T) {
	t.Parallel()
	f, err := openText(t, decode.Input{}, "From: a@example.com\r\nContent-Type: application/vnd.ms-excel; name=a.xls\r\nContent-Transfer-Encoding: base64\r\n\r\n"+
		base64.StdEncoding.EncodeToString([]byte(readOfficeFixture(t, "depots.xls"))))
	if err != nil || len(f.Parts) != 1 || f.Parts[0].Kind != decode.KindOffice {
		t.Errorf("got %+v, %v", f, err)
	}
}

func TestRaisedAndStruckText(t *testing.T) {
	t.Parallel()
	for source, want := range map[string]string{
		"Total £432<sup>00</sup>": "Total £432.00", "Total 1.432<sup>50</sup> €": "Total 1.432,50 €", "Total $1,432.<sup>50</sup>": "Total $1,432.50",
		"Total <sup>$</sup>432<sup>99</sup>": "Total $432.99", "Total 432<sup>€50</sup>": "Total 432.50€", "432<sup>50</sup>": "432.50",
		`Total £432<span style="vertical-align:top;font-size:.6em">50</span>`: "Total £432.50",
		"Total £432\n<sup>50</sup>": "Total £432.50", "Total <sup>432.00</sup>": "Total 432.00",
		`Quantity <span style="display:inline-block;vertical-align:top;font-size:11px">2</span>`: "Quantity 2",
		"No. HT-20418<sup>1</sup>": "No. HT-20418", "No. HT-20418<sup>12</sup>": "No. HT-20418", "No. 20418<sup>12</sup>": "No. 20418",
		"Total £432.00<sup>12</sup>": "Total £432.00", "Quantity 2<sup>a</sup>": "Quantity 2", "No. 7<sup><a>[note 1]</a></sup>": "No. 7",
		"N<sup>o</sup> 7 of 16<sup>th</sup> May": "No 7 of 16th May", "<sup>VAT number GB123456782</sup>": "VAT number GB123456782",
		"<del>£600.00</del>£480.00": "£480.00", "<s>£600<sup>00</sup></s> £480<sup>00</sup>": "£480.00", "<b>476</b>.00": "476.00",
	} {
		if pages, _ := statedPages(t, "<html><p>"+source); rowsOf(pages) != want {
			t.Errorf("%s: got %q, want %q", source, rowsOf(pages), want)
		}
	}
}

func TestStyleSheets(t *testing.T) {
	t.Parallel()
	const body = `<div id=d class="box md:x"><p class="a b">1</p><p class=c>2 <span style="font-size:12px">3</span></p></div>`
	for sheet, want := range map[string]string{
		"body{opacity:0} .a{flex:1;width:0;overflow:hidden}": "1 2 3",
		".a{display:none}":                                                                                    "2 3",
		"#d .a{display:block} .a.b{display:none}":                                                             "1 2 3",
		"#d .a{display:block} p.a{DISPLAY : None ! important}":                                                "2 3",
		".a{display:none} .b{display:block}":                                                                  "1 2 3",
		"div{visibility:hidden} .c>span{visibility:visible}":                                                  "3",
		".box{font-size:0} span{font-size:0}":                                                                 "3",
		"span{font-size:0!important}":                                                                         "1 2",
		".a+p{text-decoration:line-through red} span{color:red}":                                              "1",
		"@media print{.a{display:none}} @media screen{.c{opacity:0}}":                                         "1",
		"@media (max-width:600px){.a{display:none}} @media only screen and (width>=40em){span{display:none}}": "1 2",
		"<!-- @font-face{x:y} p:hover,p:nope{display:none} .x{:;} .md\\:x p:first-child{display:none} -->":    "2 3",
		".a{max-height:0;overflow:hidden} span{position:absolute;left:-9999px}":                               "2",
		`.a:before{content:"\A3"} .a::after{content:".00"} .c:before{display:none}`:                           "£1.00 2 3",
	} {
		pages, _ := statedPages(t, "<!doctype html><style>"+sheet+"</style>"+body)
		if got := strings.Join(strings.Fields(rowsOf(pages)), " "); got != want {
			t.Errorf("%s: got %q, want %q", sheet, got, want)
		}
	}
}

func TestStructureOfTextFiles(t *testing.T) {
	t.Parallel()
	const row = `<div class=r><div>%s</div><div>%s</div><div>%s</div></div>`
	for source, want := range map[string]string{
		`<h1>Terms</h1><ol start=4><li><p>Notice<ul><li>post</ul><li value=9>Trials</ol><ol type=a reversed><li>x<li>y</ol><p>End<br>here<pre>a  b` + "\n c</pre>": "# Terms\n- 4. Notice\n-- • post\n- 9. Trials\n- b. x\n- a. y\nEnd⏎here\ncode a  b⏎ c",
		`<p>Children: <select><option>1<option selected>2<option>3</select> Pets: <select><option>no<option>yes</select> <textarea>Call</textarea>`:                "Children: 2 Pets: no Call",
		`<table><tr><td><h2>Acme</h2><table><tr><th>a<th>b<th>c<tr><td rowspan=2>1<td><td>3<tr><td colspan=2>4</table><tr><td>Thanks</table>`:                      "## Acme\n|| a|b|c\n| 1{0,2}||3\n| |4{2,0}|\nThanks",
		`<style>.r{display:flex}</style>` + fmt.Sprintf(row+row, "Vice", "2", "170.00", "Disc", "", "60.00"):                                                       "| Vice|2|170.00\n| Disc||60.00",
		`<div style="display:flex;justify-content:space-between"><span>Invoice number</span><span>MF-2041</span></div>`:                                            "| Invoice number|MF-2041",
		`<div style="display:flex"><span>£</span><span>432</span><sup>50</sup></div><p><span style="margin-right:4px">No.</span><span>7</span>`:                    "£432.50\nNo. 7",
		`<div style="display:grid;grid-template-columns:2fr repeat(2,minmax(0,1fr))"><i>a</i><i>b</i><i>c</i><i style="grid-column:1/-2">Total</i><i>9</i></div>`:  "| a|b|c\n| Total{2,0}||9",
		"# Invoice\n\n- **Number:** `HT-20418`\n  - [site](https://example.com) a\\_b\n\n16. March\n20. April\n\n~~600~~ 480, 10*20*30, 5~10 or 20~30\nnext\n":     "# Invoice\n- • Number: HT-20418\n-- • site a_b\n- 16. March\n- 20. April\n480, 10*20*30, 5~10 or 20~30⏎next",
		"# Notes\n\n1. a[^1]\n1. b\n\n| x | y |\n|--|--|\n| 1<br>2 | |\n\n```\nif  x\n```\n\n[^1]: Later\n":                                                        "# Notes\n- 1. a[^1]\n- 2. b\n|| x|y\n| 1⏎2|\ncode if  x\n[^1]: Later",
		"# Card\n\n**** 1234 INV\\-77 &amp; 10*20 &euro; ~5 M&uuml;ller\n":                                                                                         "# Card\n**** 1234 INV-77 & 10*20 € ~5 Müller",
		"sku,name,tags,price\nA1,Vice,tools;metal,85.00\nA2,Chisel,tools;wood,32.50\n":                                                                             "|| sku|name|tags|price\n| A1|Vice|tools;metal|85.00\n| A2|Chisel|tools;wood|32.50",
		"sep=,\nText,Debit,Credit\nRent,about 400.00,\nPayment,,950.00\n":                                                                                          "|| Text|Debit|Credit\n| Rent|about 400.00|\n| Payment||950.00",
		"<html><p>" + strings.Repeat("本契約は、2026年に締結する。", 9):                                                                                                        strings.Repeat("本契約は、2026年に締結する。", 9),
	} {
		if pages, _ := statedPages(t, source); outlineOf(pages) != want {
			t.Errorf("%s:\n got %q\nwant %q", source, outlineOf(pages), want)
		}
	}
}

func TestBlocksContinueOverPages(t *testing.T) {
	t.Parallel()
	pages, _ := statedPages(t, "Account,2025,2026\n"+strings.Repeat("Entry,,1.00\n", 60))
	if last := pages[1].Blocks[0]; len(pages) != 2 || pages[0].Blocks[0].Continued || !last.Continued || len(last.Rows) != 10 || last.Rows[0][2].Text != "1.00" {
		t.Errorf("a table with an empty column: %+v", last)
	}
	pages, _ = statedPages(t, "Account,Amount\n"+strings.Repeat("Entry,1.00\n", 60))
	if last := pages[1].Blocks[0]; last.HeaderRows != 1 || len(last.Rows) != 11 {
		t.Errorf("a table with a repeated header: %+v", last)
	}
	text := strings.TrimSpace(strings.Repeat("One more sentence. ", 400))
	pages, _ = statedPages(t, "<table><tr><td><p>"+text+"</table>")
	if got := strings.ReplaceAll(outlineOf(pages), "\n", " "); len(pages) != 2 || got != text || !pages[1].Blocks[0].Continued {
		t.Errorf("a paragraph on %d pages: %.100q", len(pages), got)
	}
	wide := strings.Repeat("many words in one cell of a wide table and more of them,", 39) + "last"
	if pages, _ = statedPages(t, wide+"\n"+wide); len(pages[0].Blocks) != 1 || len(pages[0].Blocks[0].Rows[1]) != 40 {
		t.Errorf("a wide table: %.200s", outlineOf(pages))
	}
}

func TestMailBodyIsReadAsDisplayed(t *testing.T) {
	t.Parallel()
	pages, _ := statedPages(t, "MIME-Version: 1.0\r\nContent-Type: multipart/alternative; boundary=b\r\n\r\n--b\r\n\r\nTotal 500.00 600.00 432.00\r\n"+
		"--b\r\nContent-Type: text/html\r\n\r\n<style>.old{display:none}</style>Total <i class=old>500.00</i><del>600.00</del> 432<sup>00</sup>\r\n--b--\r\n")
	if got := strings.Fields(rowsOf(pages)); !slices.Equal(got, []string{"Total", "432.00"}) {
		t.Errorf("got %q", got)
	}
}

func TestMemoKeepsItsRecipient(t *testing.T) {
	t.Parallel()
	for memo, want := range map[string]string{
		"From: Ann\nTo: Bob\nRe: Lease\n\nPlease sign.\n":                   "From: Ann\nTo: Bob\nRe: Lease\nPlease sign.",
		"From: ann@example.com\nTo: bob@example.com\n\nPlease pay 12.00.\n": "Please pay 12.00.\nFrom: ann@example.com\nTo: bob@example.com",
	} {
		if got := textLines(t, memo); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestRefusalsNameTheirLimit(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	deep := strings.Repeat("<div>", 60) + "x"
	for want, content := range map[string]string{
		"200000 words":           strings.Repeat("a b c d e f g h i j,k\n", 20_000),
		"4 MB of text":           strings.Repeat(" ", 4<<20) + "x",
		"200 levels":             strings.Repeat("<x>", 201),
		"400 levels":             strings.Repeat("<div>", 600),
		"1000000 cells":          "a" + strings.Repeat(",a", 99) + "\n" + strings.Repeat("b,c\n", 10_001),
		"50 million comparisons": "<style>p" + strings.Repeat(" div", 20) + "{display:none}</style>" + deep,
	} {
		if _, err := openText(t, decode.Input{}, content); doc.CodeOf(err) != doc.TooLarge || !strings.Contains(err.Error(), "more than "+want) {
			t.Errorf("%s: %v", want, err)
		}
	}
	if got := textLines(t, "<html><!--"+strings.Repeat(" ", 5<<20)+"--><p>Word"); got != "Word" {
		t.Errorf("5 MB of HTML: got %q", got)
	}
}
