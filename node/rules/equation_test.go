package rules

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestJudgeEquation(t *testing.T) {
	typ := doc.Type{Fields: []doc.FieldSpec{
		{Name: "a", Type: doc.Number}, {Name: "b", Type: doc.Money}, {Name: "c", Type: doc.Number},
		{Name: "rows", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "n", Type: doc.Number}}},
	}}
	for _, c := range []struct {
		check, values string // values has "name=value" for each field, and a table's cells are separated by commas
		want          BalanceOutcome
	}{
		{"a+b=c", "a=0.1 b=0.20 c=0.3", Balanced},
		{"a-b=c", "a=0.1 b=0.20 c=0.3", Unbalanced},
		{"a+b=c", "a=0.3 c=0.3", Incomplete},
		{"a+b?=c", "a=0.3 c=0.3", Balanced},
		{"a+b?=c", "a=0.3 b= c=0.3", Incomplete},
		{"a+rows.n=c", "a=1 rows=2,,3 c=6", Balanced},
		{"a+rows.n=c", "a=1 c=1", Balanced},
		{"a+rows.n=c", "a=1 rows=2,three c=3", Unbalanced},
		{"a+rows.n=c", "a=1 rows=1e999999999 c=1", Unbalanced},
		{"c=rows.n", "rows=2,3 c=5", Balanced},
		{"rows.n~=b", "rows=2,3.02 b=5.00", CashRounded},
		{"rows.n~=b", "rows=2,3.02 b=5.01", Unbalanced},
		{"rows.n=b", "rows=2,3.02 b=5.00", Unbalanced},
	} {
		var fields []doc.Field
		for entry := range strings.FieldsSeq(c.values) {
			name, text, _ := strings.Cut(entry, "=")
			f := doc.Field{Name: name, Value: text}
			if name == "rows" {
				f.Value = ""
				for cell := range strings.SplitSeq(text, ",") {
					f.Rows = append(f.Rows, []doc.Field{{Name: "n", Value: cell}})
				}
			}
			fields = append(fields, f)
		}
		q, err := typ.ParseCheck(c.check)
		if got := JudgeEquation(q, fields, Notation{Decimals: 2}).Outcome; err != nil || got != c.want {
			t.Errorf("%s with %s: got %d, %v, want %d", c.check, c.values, got, err, c.want)
		}
	}
}
