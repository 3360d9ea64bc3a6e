//go:build bench

package fill_test

import (
	"bytes"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// realTable is a record of the labels of real_tables, whose properties are named freely and not after the headings.
type realTable struct {
	ID, Path, Decimal, List string
	Pages                   []int // the first and the last, or nil for all
	Columns                 []string
	Rows                    [][]string
}

// plantInRealTables plants single errors in the labelled rows of each table of real_tables that belongs to a half.
func (r *plantedRun) plantInRealTables(t *testing.T, half string) {
	t.Helper()
	dir := testenv.Data(t, "real_tables")
	for line := range bytes.Lines(readFile(t, dir, "labels.jsonl")) {
		table := decodeAs[realTable](t, line)
		if !isInHalf(table.ID, half) || !isSelected(table.ID) {
			continue
		}
		path := filepath.Join(dir, "files", table.ID+filepath.Ext(table.Path))
		words := allWords(t, r.files, path)
		words.Pages = slices.DeleteFunc(slices.Clone(words.Pages), func(p doc.Page) bool {
			return table.Pages != nil && (p.Number < table.Pages[0] || p.Number > table.Pages[1])
		})
		d := readForModel(t, r.files, path, words, readFile(t, dir, "schemas", table.ID+".json"))
		right := modelResponse{asFields(d.Type.Fields, object{table.List: table.typedRows(d.Type.Fields[0])}), []object{}}
		r.trials.run(t, r.models, table.ID, d, marshal(t, right), false, trialKinds(), -1)
	}
}

// typedRows returns the rows as the values of the list s.
func (table realTable) typedRows(s doc.FieldSpec) (rows []any) {
	for _, cells := range table.Rows {
		row := object{}
		for c, name := range table.Columns {
			k := slices.IndexFunc(s.Columns, func(column doc.FieldSpec) bool { return column.Pointer == "/"+name })
			if k < 0 || strings.Trim(cells[c], " -") == "" {
				continue
			}
			number, isNumber := value.Canonical(doc.Number, strings.Trim(cells[c], " $€%"), value.Hints{Decimal: table.Decimal[0]})
			if strings.Contains(string(s.Columns[k].Schema), `"string"`) {
				row[name] = cells[c]
			} else if isNumber {
				row[name], _ = strconv.ParseFloat(number, 64)
			}
		}
		rows = append(rows, row)
	}
	return rows
}
