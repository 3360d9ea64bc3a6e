package induction

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestExampleTeachesNoTableWithANewColumn(t *testing.T) {
	withColumns := func(columns ...doc.FieldSpec) doc.Type {
		return doc.Type{Fields: []doc.FieldSpec{{Name: "items", Type: doc.Table, Columns: columns}}}
	}
	article, bin := doc.FieldSpec{Name: "article", Type: doc.Text}, doc.FieldSpec{Name: "bin", Type: doc.Text}
	page := doc.Page{Number: 1, Width: 500, Height: 500, Words: []doc.Word{{Text: "Article", Box: doc.Box{10, 10, 90, 30}}}}
	e := Learn(withColumns(article), doc.Reading{Pages: []doc.Page{page}}, Answer{})
	if newNeighbour(e, withColumns(article)).samples["items"] == nil {
		t.Error("the example does not teach its own table")
	}
	if newNeighbour(e, withColumns(article, bin)).samples["items"] != nil {
		t.Error("the example teaches that the new column is empty")
	}
}
