package structure_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/structure"
)

// drawPages returns the pages of a drawing, in which "|" and "~" are rulings and a form feed begins a page. Lines of
// text are 24 pixels apart, and any other line adds 8. A line that ends with "^" is half a line higher, as are all below it.
func drawPages(drawing string) (r doc.Reading) {
	tokens := regexp.MustCompile(`\||~+|[^ |~^]+`)
	for n, text := range strings.Split(drawing, "\f") {
		page, y := doc.Page{Number: n + 1, Width: 1200, Height: 1600, Source: doc.FromText}, 300
		walls := map[int]int{} // the index of the last vertical ruling at each x
		for i, line := range strings.Split(text, "\n") {
			if strings.HasSuffix(line, "^") {
				y -= 12
			}
			for _, at := range tokens.FindAllStringIndex(line, -1) {
				left, right := 100+10*at[0], 100+10*at[1]
				switch token := line[at[0]:at[1]]; token[0] {
				case '~':
					page.Rulings = append(page.Rulings, doc.Box{left + 5, y + 4, right - 5, y + 5})
				case '|':
					if k, ok := walls[left]; ok && page.Rulings[k][3] >= y-4 {
						page.Rulings[k][3] = y + 29
					} else {
						walls[left], page.Rulings = len(page.Rulings), append(page.Rulings, doc.Box{left + 5, y - 4, left + 6, y + 29})
					}
				default:
					box := doc.Box{left, y + 3, right, y + 17}
					if strings.ContainsAny(token, "gjpqy()") {
						box[3] += 4
					}
					page.Words = append(page.Words, doc.Word{Text: token, Box: box, Line: i, Confidence: 1, Size: 20, Font: 1, Order: len(page.Words) + 1})
				}
			}
			if y += 8; strings.Trim(line, " ~") != "" {
				y += 16
			}
		}
		r.Pages = append(r.Pages, page)
	}
	return r
}

func TestCellsOfDrawnTables(t *testing.T) {
	t.Parallel()
	const (
		full  = "\n~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~\n"
		right = "\n          ~~~~~~~~~~~~~~~~~~~~~\n"
		left  = "\n~~~~~~~~~~~~~~~~~~~~~\n"
		head  = full + "| Region  | Article | Stock   |" + full
		north = "| North   | Bolts   | 12      |"
		nuts  = "|         | Nuts    | 7       |"
		south = "| South   | Pins    | 30      |"
		clips = "|         | Clips   | 4       |"
		named = "[Region|Article|Stock];"
		all   = named + "North|Bolts|12;North|Nuts|7;South|Pins|30;South|Clips|4"
		tasks = "[Task|Firm|Cost];Roof repair and cleaning|Marlow|12.00;Lift test|Vertico Lift Services|4.50;Drains|Tern|9.00"
	)
	for name, c := range map[string]struct{ drawing, want string }{
		"merged labels": {head + north + right + nuts + full + south + right + clips + full, all},
		"ruled groups":  {head + north + "\n" + nuts + full + south + "\n" + clips + full, all},
		"blank cells across pages": {
			head + north + full + nuts + full + south + full + "\f" + head + clips + full + nuts + full,
			named + "North|Bolts|12;|Nuts|7;South|Pins|30;|Clips|4;|Nuts|7",
		},
		"merged across pages": {
			head + north + right + nuts + full + south + full + "\f" + head + clips + right + nuts + full + north + full,
			all + ";South|Nuts|7;North|Bolts|12",
		},
		"merged across pages without a header": {
			head + north + right + nuts + full + south + right + clips + full + "\f" + full + nuts + right + clips + full,
			all + ";South|Nuts|7;South|Clips|4",
		},
		"a lost part of a ruling": {
			head + north + right + south + left + "| East    | Nuts    |         |" + full,
			named + "North|Bolts|12;South|Pins|30;East|Nuts|",
		},
		"nested merged cells across pages": {
			head + south + right + clips + full + "\f" + full + nuts + "\n                    ~~~~~~~~~~~\n|         |         | 9       |" +
				right + clips + full,
			named + "South|Pins|30;South|Clips|4;South|Nuts|7;South|Nuts|9;South|Clips|4",
		},
		"figures beside the last line": {`
Task             Firm            Cost
Roof repair
and cleaning     Marlow         12.00
                 Vertico Lift
Lift test        Services        4.50
Drains           Tern            9.00`, tasks},
		"centred figures below a ruled header": {`
~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
Task             Firm            Cost
~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~
Roof repair
                 Marlow         12.00^
and cleaning^

                 Vertico Lift
Lift test                        4.50^
                 Services^

Drains           Tern            9.00`, tasks},
		"centred figures without padding": {`
Task             Firm            Cost
Roof repair
                 Marlow         12.00^
and cleaning^
                 Vertico Lift
Lift test                        4.50^
                 Services^
Drains           Tern            9.00`, tasks},
		"wrapped cells without figures": {`
Name        Role       Town

Ann Lee     Chair      York

Cy Smith-   Head of    Hull
Jones       Finance

Ed Orr      Member     Bath`, "[Name|Role|Town];Ann Lee|Chair|York;Cy Smith-Jones|Head of Finance|Hull;Ed Orr|Member|Bath"},
		"centred labels": {`
Region    Article    Stock
          Bolts         12
North^
          Nuts           7^
          Pins          30
South^
          Clips          4^`, all},
		"remarks beside single rows": {`
Region    Article    Stock
          Bolts         12
North     Nuts           7
          Pins          30
South     Clips          4`, named + "|Bolts|12;North|Nuts|7;|Pins|30;South|Clips|4"},
		"left-aligned headings": {`
Cover     Excess               Limit
Keys                     150                2000
Glass                                        900
Storm                     75                 400`, "[Cover|Excess|Limit];Keys|150|2000;Glass||900;Storm|75|400"},
		"typed rules": {`
Region    Article    Stock
-------   -------    -----
North     Bolts         12
==========================
South     -----         30`, named + "North|Bolts|12;South|-----|30"},
	} {
		if got := describeTables(drawPages(c.drawing)); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}

func TestBlocksOfDrawnPages(t *testing.T) {
	t.Parallel()
	const (
		full  = "\n~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~\n"
		right = "\n          ~~~~~~~~~~~~~~~~~~~~~\n"
		stock = full + "| North   | Bolts   | 12      |" + full + "| South   | Pins    | 30      |" + full
	)
	for name, c := range map[string]struct{ drawing, want string }{
		"a wrapped heading beside stacked ones": {
			full + "| Sales   | Main    | Stock   |" + right + "| Region  | Article | Pieces  |" + stock, "table Sales Region|Main|Stock",
		},
		"fields in a ruled section": {
			full + "Bank:       Tern Savings\nBranch:     Leeds" + full + "Terms:      Net" + full + "Agent:      Ann" + full,
			"table Bank:|Tern Savings\ntable Branch:|Leeds",
		},
		"rulings that begin within the text": {
			right + "Price for gas       12     3.50" + right + "Price for oil       17     4.50" + right, "table Price for gas|12|3.50",
		},
		"labels above a table": {
			"Test     Sensitivity of the probe\nPlace    Second tank of the works\n\n" +
				strings.ReplaceAll(stock+"| East    | Nuts    | 7       |"+full, "\n", "\n            "),
			"Test Sensitivity of the probe",
		},
	} {
		if got := describe(structure.Arrange(drawPages(c.drawing).Pages[0], nil)); !strings.Contains(strings.ReplaceAll(got, " / ", " "), c.want) {
			t.Errorf("%s: %q is missing from\n%s", name, c.want, got)
		}
	}
}

func TestSmallPrintMakesNoHeadings(t *testing.T) {
	t.Parallel()
	const rule = "~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~\n"
	page := drawPages("Tern and Marlow Trading\nOld Mill on Canal Road\nLeeds in West Yorkshire\n\n\n" + rule +
		strings.Repeat("| North   | Bolts   | 12      |\n"+rule, 12) + "\n\n" + strings.Repeat("terms ", 15) + "\n" + strings.Repeat("terms ", 15)).Pages[0]
	for i, w := range page.Words {
		if w.Text == "terms" {
			page.Words[i].Size = 15
		}
	}
	if got := describe(structure.Arrange(page, nil)); !strings.HasPrefix(got, "paragraph Tern") {
		t.Errorf("the address is not a paragraph:\n%s", got)
	}
}

func TestOnlyAMergedFigureIsShared(t *testing.T) {
	t.Parallel()
	const full, left = "\n~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~~\n", "\n~~~~~~~~~~~~~~~~~~~~~\n"
	for ruling, want := range map[string]bool{left: true, full: false} {
		pages := drawPages(full + "| Region  | Article | Stock   |" + full + "| North   | Bolts   |         |" + ruling +
			"| South   | Pins    | 30      |" + ruling + "| East    | Nuts    |         |" + full + "| West    | Clips   | 4       |" + full)
		if got := structure.FindTables(layout.Arrange(pages)).Tables[0].DataRows()[0].SharesFigure(); got != want {
			t.Errorf("got %t for %s", got, describeTables(pages))
		}
	}
}
