package fill_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

func TestWeakModel_DisagreementIsADoubt(t *testing.T) {
	t.Parallel()
	const schema = `{"type":"object","properties":{"serial_number":{"type":"string"},"technician":{"type":"string"},
		"head":{"type":"number"},"maker":{"type":"string"},"tested":{"type":"string"}}}`
	d := withSchema(t, schema, []string{
		"Harlow Pump Works", "Test certificate        QK-0093", "", "Serial number: HP-55017", "Technician: R. Okafor",
		"Tested: 12 March 2026", "", "Flow      Head      Power     Speed", "41.5      18.2      3.9       1450",
	})
	small := doc.Provider{Name: "small", Model: "small", On: true, LAN: true}
	for _, c := range []struct {
		field         string
		answer        any
		shown, doubts string
	}{
		{"serial_number", "HP-55017", "HP-55017", ""},
		{"serial_number", "QK-0093", "HP-55017", "/serial_number"},
		{"serial_number", nil, "HP-55017", "/serial_number"},
		{"technician", "Okafor", "R. Okafor", "/technician"},
		{"head", 3.9, "18.2", "/head"},
		{"tested", "2026-03-12", "2026-03-12", ""},
		{"maker", "Harlow Pump Works", "Harlow Pump Works", ""},
	} {
		fields := object{"serial_number": "HP-55017", "technician": "R. Okafor", "head": 18.2, "tested": "12 March 2026"}
		fields[c.field] = c.answer
		model := &scripted{response: string(marshal(t, object{"fields": fields}))}
		r := fillerWith(&site{}, small, model).Complete(t.Context(), d)
		got, err := jsonschema.Judge(d.Type, doc.Record{Result: &r}, false)
		if err != nil || !slices.Equal(r.Values(c.field), []string{c.shown}) || doubtedPointers(got) != c.doubts {
			t.Errorf("%s answered with %v is %q, with the doubts %+v and the error %v", c.field, c.answer, r.Values(c.field), got.Doubts, err)
		}
	}
}

func TestWeakModel_InventedValueIsLeftOut(t *testing.T) {
	t.Parallel()
	const terms = "Kindly settle no more than a fortnight hence"
	d := extracted(t, doc.FromText, nil, append(slices.Clone(firstInvoice), terms))
	for _, c := range []struct{ field, answer, want string }{
		{"bic", "Not specified", ""},
		{"buyer_reference", "N/A", ""},
		{"buyer_reference", "Harbour Tours Ltd|keine Angabe", ""},
		{"payment_reference", "RF-99812", ""},
		{"payment_reference", "5512", "5512"},
		{"due_date", "2026-04-16", ""},
		{"due_date", "Net 30|2026-04-16", ""},
		{"due_date", "17 March 2026|2026-04-16", ""},
		{"due_date", terms + "|2026-03-31", "2026-03-31"},
	} {
		got := readWith(t, answering(map[string]string{c.field: c.answer}), doc.CloudPage, d)
		if strings.Join(got.Values(c.field), "") != c.want || got.Route == doc.RouteReview {
			t.Errorf("%s answered with %q is %q, and the route is %s", c.field, c.answer, got.Values(c.field), got.Route)
		}
	}
	d = extracted(t, doc.FromText, nil, replaced(replaced(firstInvoice, "Invoice No: 47", ""), "Your order: 5512", ""))
	got := readWith(t, answering(map[string]string{"invoice_number": "Not specified"}), doc.CloudPage, d)
	if got.Field("invoice_number") != nil || got.Route != doc.RouteReview {
		t.Errorf("the missing number is %q, and the route is %s", got.Values("invoice_number"), got.Route)
	}
}

func TestWeakModel_InventedCellIsLeftOut(t *testing.T) {
	t.Parallel()
	d, model := extracted(t, doc.FromText, nil, firstInvoice), answering(nil)
	d.Result.Fields = slices.DeleteFunc(d.Result.Fields, func(f doc.Field) bool { return f.Type == doc.Table })
	model.response = strings.Replace(model.response, `"fields":{`, `"fields":{"taxes":[{"category":"Not specified"}],"line_items":[
		{"description":"Mooring rope","unit":"Not specified","line_total":80},{"description":"Shackle","line_total":20},
		{"description":"Not specified","line_total":17.35}],`, 1)
	got := readWith(t, model, doc.CloudPage, d)
	items := got.Field("line_items")
	if items == nil || len(items.Rows) != 2 || items.Accepted || strings.Contains(string(marshal(t, got.Fields)), "Not specified") {
		t.Errorf("the items are %+v, and the taxes %+v", items, got.Field("taxes"))
	}
}

func TestWeakModel_KeepsCellsBelowTheirHeadings(t *testing.T) {
	t.Parallel()
	d := withSchema(t, ledgerSchema, []string{
		"Cost ledger", "", "Item | Debit | Credit | Previous debit", "Fuel | 78.20 | 38.51 | 61.10", "Wages | 84.30 | 73.85 | 92.40",
		"Refund | | 45.10 | 13.70",
	})
	cellsOf := func(r doc.Result) (cells []string) {
		for _, f := range r.Fields {
			for _, cell := range slices.Concat(f.Rows...) {
				cells = append(cells, cell.Name+"="+strings.TrimRight(cell.Value, "0"))
			}
		}
		return cells
	}
	const right = `{"item":"Fuel","debit":78.2,"credit":38.51},{"item":"Wages","debit":84.3,"credit":73.85},{"item":"Refund","credit":45.1}`
	for name, rows := range map[string]string{
		"right":          right,
		"another column": strings.NewReplacer("78.2", "61.1", "84.3", "92.4").Replace(right),
		"a moved cell":   strings.Replace(right, `"credit":45.1`, `"debit":45.1`, 1),
		"no rows":        "",
	} {
		model := &scripted{response: `{"fields":{"rows":[` + rows + `]}}`}
		r := fillerWith(&site{}, doc.Provider{Name: "small", Model: "small", On: true, LAN: true}, model).Complete(t.Context(), d)
		got, err := jsonschema.Judge(d.Type, doc.Record{Result: &r}, false)
		if err != nil || !slices.Equal(cellsOf(r), cellsOf(d.Result)) || (len(got.Doubts) == 0) != (rows == right) {
			t.Errorf("%s: got %q, want %q; doubts %+v, error %v", name, cellsOf(r), cellsOf(d.Result), got.Doubts, err)
		}
	}
}
