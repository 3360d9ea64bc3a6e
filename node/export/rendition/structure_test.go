package rendition_test

import (
	"bytes"
	"image"
	"image/draw"
	"image/jpeg"
	"image/png"
	"io"
	"math"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/yuin/goldmark/v2/extension"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	xdraw "golang.org/x/image/draw"
	"golang.org/x/image/math/f64"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/export/rendition"
)

func markdownOf(t *testing.T, file []byte) string {
	t.Helper()
	words := must(must(openEngines()).Words(t.Context(), input(file)))
	return writeText(t, rendition.Markdown, rendition.Document{Reading: words.Reading})
}

const wrappedCells = `| Task | What is done | Hours |
| --- | --- | --- |
| Inspection | Check the brakes, ropes and door sensors, and record the readings in the log book | 4 |
| Cleaning of the shaft and the machine room | Remove oil and dust | 6 |
| Load test | Run the car with test weights to every floor while an inspector is present | 9 |`

func TestStructureOfPDFs(t *testing.T) {
	t.Parallel()
	duties := func(party string) string {
		return strings.ReplaceAll("The X keeps a written record of every visit and sends a copy within five working days. The X reports defects without unnecessary "+
			"delay, and proposes appropriate countermeasures. The X names one representative who can be reached throughout normal business hours.", "X", party)
	}
	paragraphs := []string{duties("supplier"), duties("customer"), duties("operator"), duties("auditor")}
	list := "1. The supplier inspects each lift twice a year.\n2. Spare parts are charged at cost.\n3. Clause 2 does not apply during the warranty."
	figures := `| Account | Jan | Feb | Mar | Apr |
| --- | --- | --- | --- | --- |
| Branch 1 | 17919 | 19462 | 21005 | 22548 |
| Branch 2 | 25838 | 27381 | 28924 | 30467 |
| Branch 3 | 33757 | 35300 | 36843 | 38386 |
| Branch 4 | 41676 | 43219 | 44762 | 46305 |
| Branch 5 | 49595 | 51138 | 52681 | 54224 |
| Branch 6 | 57514 | 59057 | 60600 | 62143 |
| Branch 7 | 65433 | 66976 | 68519 | 70062 |
| Branch 8 | 73352 | 74895 | 76438 | 77981 |`
	for name, want := range map[string][]string{
		"bold-headings": {"### Scope of the service", paragraphs[0], paragraphs[1], "### Fees and payment", paragraphs[2]},
		"spaced-lines":  paragraphs,
		"two-columns":   paragraphs,
		"list":          {paragraphs[0], list, paragraphs[1]},
		"table-grid":    {paragraphs[0], wrappedCells, paragraphs[1]},
		"table-lines":   {paragraphs[0], wrappedCells, paragraphs[1]},
		"table-plain":   {paragraphs[0], figures},
	} {
		got := markdownOf(t, must(os.ReadFile("testdata/structure/"+name+".pdf")))
		if !slices.Equal(strings.Split(strings.ReplaceAll(strings.TrimSpace(got), "  \n", " "), "\n\n"), want) {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}

func TestTableOfASkewedScan(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	file := must(os.ReadFile("testdata/structure/table-grid.pdf"))
	page := must(jpeg.Decode(bytes.NewReader(must(must(openEngines()).PageImage(t.Context(), input(file), 1, 0, 0)))))
	for _, degrees := range []float64{1.2, -4, 91} {
		side, centre := page.Bounds().Dx(), float64(page.Bounds().Dx())/2
		scan := image.NewGray(image.Rect(0, 0, side, side))
		draw.Draw(scan, scan.Rect, image.White, image.Point{}, draw.Src)
		sin, cos := math.Sincos(degrees * math.Pi / 180)
		xdraw.BiLinear.Transform(scan, f64.Aff3{cos, -sin, centre * (1 - cos + sin), sin, cos, centre * (1 - sin - cos)}, page, page.Bounds(), draw.Src, nil)
		var encoded bytes.Buffer
		if err := png.Encode(&encoded, scan); err != nil {
			t.Fatal(err)
		}
		if got := markdownOf(t, encoded.Bytes()); !strings.Contains(got, wrappedCells) {
			t.Errorf("%v°:\n%s", degrees, got)
		}
	}
}

func stated(kind doc.BlockKind, level int, marker, text string) doc.Block {
	return doc.Block{Kind: kind, Level: level, Marker: marker, Rows: [][]doc.BlockCell{{{Text: text}}}}
}

func statedTable(headerRows int, continued bool, rows ...string) doc.Block {
	b := doc.Block{Kind: doc.BlockTable, HeaderRows: headerRows, Continued: continued}
	for _, row := range rows {
		var cells []doc.BlockCell
		for text := range strings.SplitSeq(row, ";") {
			cells = append(cells, doc.BlockCell{Text: text})
		}
		b.Rows = append(b.Rows, cells)
	}
	return b
}

func toHTML(t *testing.T, markdown string) string {
	t.Helper()
	var page strings.Builder
	if err := convertMarkdown([]byte(markdown), &page); err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(page.String(), "\n", "")
}

// convertMarkdown writes GitHub Flavored Markdown as HTML.
func convertMarkdown(source []byte, page io.Writer) error {
	root := parser.New(parser.WithExtensions(extension.NewGFMParser())).Parse(source)
	return html.New(html.WithExtensions(extension.NewGFMHTMLRenderer())).Render(page, source, root)
}

func TestStatedBlocks(t *testing.T) {
	t.Parallel()
	price := stated(doc.BlockParagraph, 0, "", "Now 8.00")
	price.Rows[0][0].Box = doc.Box{0, 0, 600, 20}
	words := line(0, 0, "Now 9.00 8.00")
	words[1].Style = doc.StyleStruck
	d := documentOf(doc.Page{Words: words, Blocks: []doc.Block{
		stated(doc.BlockHeading, 2, "1.1", "Fees *"),
		stated(doc.BlockListItem, 1, "3.", "three"), stated(doc.BlockListItem, 2, "•", "# inner"), stated(doc.BlockListItem, 2, "a)", "letter"),
		stated(doc.BlockListItem, 1, "4.", "four"), stated(doc.BlockListItem, 1, "9.", "nine"),
		price, stated(doc.BlockCode, 0, "", "if a {\n\t```\n}"), stated(doc.BlockFootnote, 0, "1", "Net."),
	}})
	want := `<h2>1.1 Fees *</h2><ol start="3"><li>three<ul><li># inner</li><li>a) letter</li></ul></li><li>four</li></ol><ul><li>9. nine</li></ul>` +
		"<p>Now <del>9.00</del> 8.00</p><pre><code>if a {\t```}</code></pre><p>¹ Net.</p>"
	if got := toHTML(t, writeText(t, rendition.Markdown, d)); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	want = "1.1 Fees *\n\n3. three\n  • # inner\n  a) letter\n4. four\n9. nine\n\nNow ~~9.00~~ 8.00\n\nif a {\n\t```\n}\n\n¹ Net.\n"
	if got := writeText(t, rendition.Text, d); got != want {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func TestStatedBlocksContinueOverPages(t *testing.T) {
	t.Parallel()
	rest := stated(doc.BlockParagraph, 0, "", "ends here.")
	rest.Continued = true
	d := documentOf(
		doc.Page{Blocks: []doc.Block{statedTable(1, false, "Item;Note", "Bolt;M4\nzinc")}},
		doc.Page{Blocks: []doc.Block{statedTable(1, true, "Item;Note", "Nut;")}},
		doc.Page{Blocks: []doc.Block{statedTable(0, true, "Pin;a|b"), stated(doc.BlockParagraph, 0, "", "It begins and")}},
		doc.Page{Blocks: []doc.Block{rest}},
		doc.Page{Blocks: []doc.Block{statedTable(1, false, "Item;Note", "Cap;red")}},
	)
	want := "| Item | Note |\n| --- | --- |\n| Bolt | M4<br>zinc |\n| Nut |  |\n| Pin | a\\|b |\n\nIt begins and ends here.\n\n---\n\n" +
		"| Item | Note |\n| --- | --- |\n| Cap | red |\n"
	if got := writeText(t, rendition.Markdown, d); got != want {
		t.Errorf("got\n%s", got)
	}
}

func TestPrintedTableContinuesOverPages(t *testing.T) {
	t.Parallel()
	page := func(header, first, second, footer string) doc.Page {
		return scannedPage(slices.Concat(line(0, 200, header), line(0, 230, first), line(0, 260, second), line(0, 1550, footer)))
	}
	d := documentOf(
		page("Item | Debit | Credit", "Rent | 10.00", "Refund | | 5.00", "Page 1"),
		page("Item | Debit | Credit", "Wages | | 7.00", "Fee | 1.00", "Page 2"),
		page("Name | Hours | Rate", "Ann | 8 | 20", "Bob | 6 | 25", "Page 3"),
	)
	want := "| Item | Debit | Credit |\n| --- | --- | --- |\n| Rent | 10.00 |  |\n| Refund |  | 5.00 |\n| Wages |  | 7.00 |\n| Fee | 1.00 |  |\n\n" +
		"Page 1\n\n---\n\nPage 2\n\n---\n\n| Name | Hours | Rate |\n| --- | --- | --- |\n| Ann | 8 | 20 |\n| Bob | 6 | 25 |\n\nPage 3\n"
	if got := writeText(t, rendition.Markdown, d); got != want {
		t.Errorf("got\n%s", got)
	}
	if pages := strings.Split(writeText(t, rendition.Text, d), "\f"); len(pages) != 3 || !strings.Contains(pages[1], "Wages") {
		t.Errorf("plain text does not keep the pages: %q", pages)
	}
}
