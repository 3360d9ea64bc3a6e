package reviewui

import (
	"encoding/json"
	"html/template"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/api"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/ui"
)

// A table of more than maxWholeRows rows is shown in ranges of rowsPerRange rows.
const (
	maxWholeRows = types.MaxShownRows
	rowsPerRange = 200
)

// paginateTables reduces each long table in view, and its boxes, to the range of rows that the query selects.
func paginateTables(r *api.Request, view *ui.Review, editable bool) {
	query, _ := url.ParseQuery(strings.TrimPrefix(filterQueryString(filterFromQuery(r), ""), "?")) // just encoded
	for _, name := range []string{"edit", "find"} {
		if value := r.Query(name); value != "" {
			query.Set(name, value)
		}
	}
	isHidden := map[string]bool{}
	for i := range view.Tables {
		table := &view.Tables[i]
		if len(table.Rows) <= maxWholeRows {
			continue
		}
		parameter := "row." + table.Name
		pager := &ui.RowPager{Total: len(table.Rows), Ranges: listRanges(*table, maps.Clone(query), parameter)}
		pager.Current = chooseRange(pager.Ranges, r.QueryInt(parameter))
		if editable {
			pager.Values = encodeRanges(table.Rows)
		}
		from, to := pager.Shown().First-1, pager.Shown().Last
		for _, row := range slices.Concat(table.Rows[:from], table.Rows[to:]) {
			for _, cell := range row {
				isHidden[cell.Key] = true
			}
		}
		table.Differences = slices.DeleteFunc(table.Differences, func(d ui.TableDifference) bool {
			row := min(d.Row, pager.Total-1)
			isHidden[d.Key] = row < from || row >= to
			return isHidden[d.Key]
		})
		table.Pager, table.Rows = pager, table.Rows[from:to]
		table.Factors, table.Doubted = table.Factors[from:to], table.Doubted[from:to]
	}
	for i := range view.Pages {
		view.Pages[i].Boxes = slices.DeleteFunc(view.Pages[i].Boxes, func(b ui.Box) bool { return isHidden[b.Key] })
	}
}

// listRanges divides table into ranges. Each link is query with parameter set to the range's first row.
func listRanges(table ui.EditableTable, query url.Values, parameter string) (ranges []ui.RowRange) {
	for n, isDoubted := range table.Doubted {
		if n%rowsPerRange == 0 {
			query.Set(parameter, strconv.Itoa(n+1))
			ranges = append(ranges, ui.RowRange{First: n + 1, Link: template.URL("?" + query.Encode())})
		}
		last := &ranges[len(ranges)-1]
		last.Last = n + 1
		if isDoubted {
			last.Doubts++
		}
	}
	return ranges
}

// chooseRange returns the index of the range with the given row, counted from 1, or else of the first with a doubt.
func chooseRange(ranges []ui.RowRange, row int) int {
	if row > 0 {
		return min((row-1)/rowsPerRange, len(ranges)-1)
	}
	return max(0, slices.IndexFunc(ranges, func(r ui.RowRange) bool { return r.Doubts > 0 }))
}

// isDoubtful reports whether the status of a cell is a doubt.
func isDoubtful(cell doc.Field) bool { return accept.StatusOf(cell).IsDoubtful() }

var threeDecimals = regexp.MustCompile(`\.\d{3}$`)

// encodeRanges returns the value of [ui.RowPager.Values].
func encodeRanges(rows [][]ui.Field) string {
	values := make([][]*string, len(rows))
	for n, row := range rows {
		values[n] = make([]*string, len(row))
		for i, cell := range row {
			if cell.Kind == string(doc.Number) && threeDecimals.MatchString(cell.Value) {
				cell.Value += "0" // as the editor does, so that the point is never read as a thousands separator
			}
			if cell.Key != "" {
				values[n][i] = new(cell.Value)
			}
		}
	}
	encoded, _ := json.Marshal(slices.Collect(slices.Chunk(values, rowsPerRange))) // strings always encode
	return string(encoded)
}
