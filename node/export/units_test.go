package export

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestUnitsFollowTheOtherColumns(t *testing.T) {
	t.Parallel()
	ticket := doc.Type{Name: "bill", Fields: []doc.FieldSpec{
		{Name: "net", Type: doc.Number}, {Name: "tare", Type: doc.Number}, {Name: "tare_unit", Type: doc.Text},
		{Name: "loads", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "weight", Type: doc.Number}}},
	}}
	r := bill(0)
	r.Result.Fields = []doc.Field{
		{Name: "net", Value: "7.125", Unit: "t"}, {Name: "tare", Value: "900", Unit: "kg", Accepted: true},
		{Name: "loads", Accepted: true, Rows: [][]doc.Field{{{Name: "weight", Value: "3", Unit: "m³", Accepted: true}}}},
	}
	for _, c := range []struct {
		request doc.Export
		want    []string
	}{
		{doc.Export{Format: doc.ExportCSV}, []string{",tags,in_doubt,net_unit,tare_unit_unit", ",7.125,900,,,,net,t,kg"}},
		{doc.Export{Format: doc.ExportCSV, Table: "loads"}, []string{"document,row,weight,in_doubt,weight_unit", ",1,3,,m³"}},
		{doc.Export{Format: doc.ExportLines}, []string{`"net_unit":"t"`, `"loads":[{"row":1,"weight":3,"weight_unit":"m³"}]`}},
		{doc.Export{Format: doc.ExportParquet}, []string{"net_unit"}},
	} {
		got := string(write(t, shelf{r}, c.request, ticket))
		for _, want := range c.want {
			if !strings.Contains(got, want) {
				t.Errorf("%s lacks %s: %q", c.request.Format, want, got)
			}
		}
	}
}

func TestEachAmountHasItsCurrency(t *testing.T) {
	t.Parallel()
	report := doc.Type{Name: "bill", Fields: []doc.FieldSpec{
		{Name: "fee", Type: doc.Money}, {Name: "fare", Type: doc.Money},
		{Name: "parts", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "price", Type: doc.Money}}},
	}}
	r := bill(0)
	r.Result.Fields = []doc.Field{
		{Name: "fee", Value: "7.00", Currency: "USD"}, {Name: "fare", Value: "9.00", Currency: "EUR"},
		{Name: "parts", Rows: [][]doc.Field{{{Name: "price", Value: "3.00", Currency: "GBP"}}}},
	}
	for want, request := range map[string]doc.Export{
		",data_unchecked,fee_currency,fare_currency": {Format: doc.ExportCSV},
		",USD,EUR":               {Format: doc.ExportCSV},
		",GBP":                   {Format: doc.ExportCSV, Table: "parts"},
		`"price_currency":"GBP"`: {Format: doc.ExportLines},
	} {
		if got := string(write(t, shelf{r}, request, report)); !strings.Contains(got, want) {
			t.Errorf("%s lacks %s: %q", request.Format, want, got)
		}
	}
}
