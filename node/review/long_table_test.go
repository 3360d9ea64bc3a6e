package review

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
)

var berthsType = doc.Type{Name: "berths", Fields: []doc.FieldSpec{
	{Name: "rows", Type: doc.Table, Columns: []doc.FieldSpec{
		{Name: "vessel", Type: doc.Text, Labels: []string{"Vessel"}},
		{Name: "cargo", Type: doc.Text, Labels: []string{"Cargo"}},
		{Name: "draught", Type: doc.Number, Labels: []string{"Draught"}},
		{Name: "fee", Type: doc.Number, Labels: []string{"Fee"}},
	}},
}}

// berthLog returns the pages of a table with count rows.
func berthLog(count int) doc.Reading {
	const rowsPerPage, format = 50, "%-12s%-40s%-12v%v\n"
	var pages []string
	for from := 0; from < count; from += rowsPerPage {
		var page strings.Builder
		fmt.Fprintf(&page, format, "Vessel", "Cargo", "Draught", "Fee")
		for i := from; i < from+rowsPerPage; i++ {
			fmt.Fprintf(&page, format, fmt.Sprintf("V-%05d", i), "Refrigerated containers of herring",
				1.5+float64(i%7), 100.25+float64(i*37%900))
		}
		pages = append(pages, page.String())
	}
	return fixturetest.Pages(pages...)
}

// BenchmarkApproveLongTable measures the approval of a table with one deleted row and one edited cell, and learning
// from the approval. Both should take time in proportion to the rows.
func BenchmarkApproveLongTable(b *testing.B) {
	for _, count := range []int{1000, 10_000} {
		words := berthLog(count)
		result := &doc.Result{Type: berthsType.Name, Fields: fields.Pick(words, berthsType)}
		var rows []cells
		for _, row := range result.Field("rows").Rows[1:] {
			rows = append(rows, cellValues(row))
		}
		rows[count/2]["cargo"] = "Herring"
		b.Run(fmt.Sprint("correct/", count), func(b *testing.B) {
			rec := doc.Record{State: doc.StateReview, Result: result}
			c := doc.Correction{Approve: true, Rows: map[string][]cells{"rows": rows}}
			for b.Loop() {
				if _, err := Correct(rec, berthsType, words, c, "anna", time.Now()); err != nil {
					b.Fatal(err)
				}
			}
		})
		b.Run(fmt.Sprint("learn/", count), func(b *testing.B) {
			for b.Loop() {
				new(lesson.Memory).Learn(berthsType, lesson.Lesson{Reading: words, Tables: result.Fields})
			}
		})
	}
}

func TestFillingAColumnSearchesThePagesForFewCells(t *testing.T) {
	t.Parallel()
	words := berthLog(maxCellSearches + 50)
	result := &doc.Result{Type: berthsType.Name, Fields: fields.Pick(words, berthsType)}
	var rows []cells
	for i, row := range result.Field("rows").Rows {
		rows = append(rows, cellValues(row))
		rows[i]["cargo"] = "Timber"
	}
	c := doc.Correction{Rows: map[string][]cells{"rows": rows}}
	next, err := Correct(doc.Record{State: doc.StateReview, Result: result}, berthsType, words, c, "anna", time.Now())
	if err != nil {
		t.Fatal(err)
	}
	searched := 0
	for i, row := range next.Result.Field("rows").Rows {
		cell := findCell(row, "cargo")
		if cell.Value != "Timber" || cell.Box != nil || !cell.Accepted {
			t.Fatalf("row %d has %+v", i, cell)
		}
		if outcome(cell, checkUnfound) != "" {
			searched++
		}
	}
	if searched != maxCellSearches {
		t.Errorf("%d cells were searched for, want %d", searched, maxCellSearches)
	}
}
