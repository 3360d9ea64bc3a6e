package pages_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/fill/pages"
)

// BenchmarkTable checks a list that lacks every tenth row. The time for each row should not grow with the list.
func BenchmarkTable(b *testing.B) {
	const pageRows = 50
	for _, n := range []int{1000, 10000} {
		var reading doc.Reading
		var rows []pages.Row
		for first := 0; first < n; first += pageRows {
			lines := []string{"Goods          Pieces    Price     Amount"}
			for i := first; i < first+pageRows; i++ {
				cells := []string{fmt.Sprint("Board A", 10000+i), strconv.Itoa(1 + i%7), "2.50", fmt.Sprint(100+i%811, ".37")}
				lines = append(lines, fmt.Sprintf("%-15s%-10s%-10s%s", cells[0], cells[1], cells[2], cells[3]))
				if i%10 != 5 {
					rows = append(rows, pages.Row{Cells: cells})
				}
			}
			reading.Pages = append(reading.Pages, monospacedPage(len(reading.Pages)+1, strings.Join(lines, "\n")))
		}
		b.Run(strconv.Itoa(n), func(b *testing.B) {
			for b.Loop() {
				f := pages.New(layout.Arrange(reading), value.Hints{Decimal: '.'})
				table := f.Table(goods, rows)
				f.ValidateTable(goods, table.Cells)
				if got := len(table.Omissions().Missing); got != n/10 {
					b.Fatalf("%d rows are missing, want %d", got, n/10)
				}
			}
		})
	}
}
