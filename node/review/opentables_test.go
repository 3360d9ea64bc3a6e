package review

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestCorrect_TableThatTheTypeDoesNotDefine(t *testing.T) {
	t.Parallel()
	generic := doc.Type{Name: "generic", OpenKeys: true}
	rec := recordWithRows(doc.Type{Name: generic.Name, Fields: []doc.FieldSpec{{Name: "table"}}}, nil, cells{"result": "92"}, cells{"result": "21"})
	next := correctAs(t, generic, rec, doc.Correction{Rows: map[string][]cells{"table": {{"result": "92"}, {"result": "210"}}}})
	if f := next.Result.Field("table"); f == nil || len(f.Rows) != 2 || f.Rows[1][0].Value != "210" {
		t.Errorf("the corrected table is %+v", f)
	}
	if next = correctAs(t, generic, rec, doc.Correction{Fields: map[string]*string{"table": nil}}); next.Result.Field("table") != nil {
		t.Error("the table was not removed")
	}
}
