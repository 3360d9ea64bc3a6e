package main

import (
	"encoding/json"
	"path/filepath"
	"strconv"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/learn/eval"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// field is a labelled field of a data set, as a user would define it.
type field struct {
	name, title string
	format      doc.FieldType
}

// dataSets lists, by folder, the data sets of recto learning eval that can be replayed as one series of many issuers.
var dataSets = map[string][]field{
	"real_invoices": {{"invoice_number", "Number", doc.Text}, {"invoice_date", "Date", doc.Date}, {"gross_total", "Total", doc.Money}},
	"vrdu_adbuy":    {{"contract_num", "Contract number", doc.Text}, {"advertiser", "Advertiser", doc.Text}, {"gross_amount", "Gross amount", doc.Money}},
	"sroie":         {{"date", "Date", doc.Date}, {"total", "Total", doc.Money}},
}

// readDataSet returns a schema with the given fields, and the documents that have a label for the first field.
func readDataSet(folder string, fields []field) (schema []byte, documents []document, err error) {
	cases, err := eval.Load(folder)
	if err != nil {
		return nil, nil, err
	}
	for _, c := range cases {
		if c.Path == "" || c.Label(fields[0].name) == "" {
			continue
		}
		d := document{Data: map[string]any{}}
		if d.File, err = filepath.Rel(folder, c.Path); err != nil {
			return nil, nil, err
		}
		for _, f := range fields {
			d.Data[f.name] = f.convert(c.Label(f.name))
		}
		documents = append(documents, d)
	}
	var properties []prompt.Member
	for _, f := range fields {
		properties = append(properties, prompt.Member{Name: f.name, Value: prompt.Marshal(f.schema())})
	}
	schema, err = json.Marshal(map[string]any{"type": "object", "properties": prompt.Object(properties)})
	return schema, documents, err
}

func (f field) schema() map[string]string {
	switch f.format {
	case doc.Money:
		return map[string]string{"title": f.title, "type": "number"}
	case doc.Date:
		return map[string]string{"title": f.title, "type": "string", "format": "date"}
	}
	return map[string]string{"title": f.title, "type": "string"}
}

// convert returns a label as the value of the field's property, or nil if the label is empty or invalid.
func (f field) convert(label string) any {
	text, _ := value.Canonical(f.format, label, value.Hints{Decimal: '.'})
	if text == "" {
		return nil
	}
	if number, err := strconv.ParseFloat(text, 64); err == nil && f.format == doc.Money {
		return number
	}
	return text
}
