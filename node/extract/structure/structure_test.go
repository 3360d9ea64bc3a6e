package structure_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/structure"
)

// describe returns one line for each block, and for each row of a table.
func describe(blocks []structure.Block) string {
	var lines []string
	for _, b := range blocks {
		for _, row := range b.Rows {
			var cells []string
			for _, c := range row {
				cells = append(cells, strings.NewReplacer("\n", " / ", "\t", " ").Replace(c.Text))
			}
			lines = append(lines, strings.TrimSpace(fmt.Sprintf("%s%s %s", b.Kind, strings.Repeat(">", b.Level), strings.TrimSpace(b.Marker+" "+strings.Join(cells, "|")))))
		}
	}
	return strings.Join(lines, "\n")
}

// The pages have neither fonts nor rulings, like those that earlier releases stored.
func TestArrangeByPositionsAlone(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ page, want string }{
		"a column with one entry": {
			"Date    Text      Debit    Credit\n" + strings.Repeat("1 May   Rent       9.00\n", 14) + "2 May   Wages               5.00",
			"table Date|Text|Debit|Credit\n" + strings.Repeat("table 1 May|Rent|9.00|\n", 14) + "table 2 May|Wages||5.00",
		},
		"currency signs apart from their amounts": {
			"Item     Qty   Amount\nBolts    2     $    4.00\nNuts     9     $   18.00",
			"table Item|Qty|Amount\ntable Bolts|2|$ 4.00\ntable Nuts|9|$ 18.00",
		},
		"nested lists": {
			"1.  First point\n    •  an inner point\n       that wraps\n2.  Second point",
			"list_item> 1. First point\nlist_item>> • an inner point / that wraps\nlist_item> 2. Second point",
		},
		"a minus sign is no bullet": {"- 5.00 discount", "paragraph - 5.00 discount"},
		"a table of contents": {
			"Introduction        1\nMethods             4\nResults            19",
			"paragraph Introduction 1 / Methods 4 / Results 19",
		},
		"a form": {
			"Name:   Ann Lee    Room:   12\nTeam:   Sales      Floor:  3\nPhone:  4711       Desk:   7",
			"paragraph Name: Ann Lee Room: 12 / Team: Sales Floor: 3 / Phone: 4711 Desk: 7",
		},
		"right-to-left columns": {
			"מחיר    כמות    פריט\n4.00    2       בורג\n9.00    3       אום",
			"table פריט|כמות|מחיר\ntable בורג|2|4.00\ntable אום|3|9.00",
		},
		"right-to-left words": {"עולם שלום", "paragraph שלום עולם"},
	} {
		if got := describe(structure.Arrange(fixturetest.Pages(c.page).Pages[0], nil)); got != c.want {
			t.Errorf("%s:\n%s", name, got)
		}
	}
}

// ruledPage returns a table whose cells are only a space apart, and of which one wraps.
func ruledPage() doc.Page {
	page := fixturetest.Pages("Name Place Note\nAnna Kyoto 東京都の\n           倉庫です\nBert Paris None").Pages[0]
	for _, y := range []int{35, 65, 125, 155} {
		page.Rulings = append(page.Rulings, doc.Box{30, y, 230, y + 1})
	}
	for _, x := range []int{30, 85, 145, 230} {
		page.Rulings = append(page.Rulings, doc.Box{x, 35, x + 1, 155})
	}
	return page
}

func TestRulingsDivideCells(t *testing.T) {
	t.Parallel()
	if got := describe(structure.Arrange(ruledPage(), nil)); got != "table Name|Place|Note\ntable Anna|Kyoto|東京都の倉庫です\ntable Bert|Paris|None" {
		t.Errorf("got\n%s", got)
	}
	text := layout.Arrange(doc.Reading{Pages: []doc.Page{ruledPage()}})
	var lines []string
	for aligned, i := structure.Align(text), 0; i < len(text.Rows); i++ {
		var cells []string
		for _, span := range aligned.Cells[text.Rows[i]] {
			cells = append(cells, text.Rows[i].TextOf(span))
		}
		lines = append(lines, strings.Join(cells, "|"))
	}
	if want := []string{"Name|Place|Note", "Anna|Kyoto|東京都の", "||倉庫です", "Bert|Paris|None"}; !slices.Equal(lines, want) {
		t.Errorf("the aligned rows are %q", lines)
	}
}

func TestStatedCellsAreNotInferred(t *testing.T) {
	t.Parallel()
	page := fixturetest.Pages("Stock Bin\n7 150").Pages[0]
	cell := func(i int) doc.BlockCell { return doc.BlockCell{Text: page.Words[i].Text, Box: page.Words[i].Box} }
	page.Blocks = []doc.Block{{Kind: doc.BlockTable, Rows: [][]doc.BlockCell{{cell(0), {}, cell(1)}, {cell(2), {}, cell(3)}}}}
	blocks := structure.Arrange(page, nil)
	if got := describe(blocks); got != "table Stock||Bin\ntable 7||150" || blocks[0].HeaderRows != 1 || !slices.Equal(blocks[0].Rows[1][2].Words(), page.Words[3:]) {
		t.Errorf("got %+v", blocks)
	}
	text := layout.Arrange(doc.Reading{Pages: []doc.Page{page}})
	if got := structure.Align(text).Cells[text.Rows[1]]; !slices.Equal(got, []layout.Span{{From: 0, To: 1}, {}, {From: 1, To: 2}}) {
		t.Errorf("the second row has the cells %v", got)
	}
}

func TestEachWordIsInOneBlock(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	random := testenv.Rand(t, 7, 1)
	texts := []string{"Total", "the", "1.", "•", "12.50", "$", "Name:", "שלום", "請求書", "=", "running"}
	for range 300 {
		page := doc.Page{Number: 1, Width: 1200, Height: 1600, Source: []doc.Source{doc.FromText, doc.FromOCR}[random.IntN(2)]}
		var cells []doc.Field
		for i := range random.IntN(150) {
			x, line := 100*random.IntN(12), random.IntN(20)
			w := doc.Word{Text: texts[random.IntN(len(texts))], Line: line, Confidence: 1, Box: doc.Box{x, 30 * line, x + random.IntN(110), 30*line + random.IntN(40)}}
			if page.Source == doc.FromText && random.IntN(9) > 0 {
				w.Size, w.Font, w.Style, w.Order = float32(10+random.IntN(3)*10), uint16(1+random.IntN(2)), doc.TextStyle(random.IntN(16)), i+1
			}
			if page.Words = append(page.Words, w); random.IntN(60) == 0 {
				cells = append(cells, doc.Field{Page: 1, Box: &w.Box})
			}
		}
		for range random.IntN(12) {
			at := random.IntN(600)
			page.Rulings = append(page.Rulings, doc.Box{0, at, 1200, at + 1}, doc.Box{2 * at, random.IntN(300), 2*at + 1, 600})
		}
		var got []doc.Word
		for _, b := range structure.Arrange(page, &doc.Result{Fields: []doc.Field{{Rows: [][]doc.Field{cells}}}}) {
			for _, c := range slices.Concat(b.Rows...) {
				got = append(got, c.Words()...)
			}
		}
		structure.Align(layout.Arrange(doc.Reading{Pages: []doc.Page{page}}))
		twice := layout.Arrange(doc.Reading{Pages: []doc.Page{page, page}})
		structure.FindTables(twice)
		for columns := 1; columns <= 2; columns++ {
			structure.FindHintedTables(twice, structure.HeadingHint{
				Match: func(text string) structure.Expected {
					return structure.Expected{Name: text, IsExact: len(text)%2 == 0, HoldsText: len(text)%3 == 0}
				},
				MinColumns: columns,
				IsField:    func(string) bool { return false },
			})
		}
		counts := map[doc.Word]int{}
		for _, w := range page.Words {
			counts[w]++
		}
		for _, w := range got {
			counts[w]--
		}
		for w, n := range counts {
			if n != 0 {
				t.Fatalf("%+v is missing %d times", w, n)
			}
		}
	}
}

// BenchmarkArrange reports the time for each word, which should not grow with the page.
func BenchmarkArrange(b *testing.B) {
	for name, line := range map[string]string{
		"table": "Rent   12.00   2026   paid\n", "columns": "the left column of text    the right column of text\n", "form": "Name:   Ann   Room:   12\n", "prose": "one line of running text in a paragraph\n",
	} {
		for _, lines := range []int{100, 5000} {
			page := fixturetest.Pages(strings.Repeat(line, lines)).Pages[0]
			b.Run(fmt.Sprint(name, lines), func(b *testing.B) {
				for b.Loop() {
					structure.Arrange(page, nil)
				}
				b.ReportMetric(float64(b.Elapsed())/float64(b.N*len(page.Words)), "ns/word")
			})
		}
	}
}
