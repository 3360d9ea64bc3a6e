package reader_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

func TestStruckOutValueIsLeftOutOrADoubt(t *testing.T) {
	t.Parallel()
	const form = "BT /R 11 Tf 60 780 Td (Lease summary) Tj 0 -40 Td (Tenant:) Tj 140 0 Td (Maria Keller) Tj " +
		"-140 -22 Td (Monthly rent:) Tj 140 0 Td (1,450.00) Tj -140 -22 Td (Unit code:) Tj 140 0 Td (AB-2052) Tj ET\n"
	typ, err := jsonschema.Convert([]byte(`{"properties":{"tenant":{"type":"string"},"monthly_rent":{"type":"number"},
		"unit_code":{"type":"string"}}}`), jsonschema.AdHocName)
	if err != nil {
		t.Fatal(err)
	}
	r := openReader(t)
	for name, c := range map[string]struct{ line, doubted, missing string }{
		"no line":                 {},
		"an underline":            {line: "198 716 m 400 716 l S"},
		"an invisible line":       {line: "q 1 G /M gs 198 721.5 m 300 721.5 l S Q"},
		"a leader":                {line: "130 721.5 m 198 721.5 l S"},
		"exactly the value":       {line: "200 721.5 m 243 721.5 l S", missing: "/monthly_rent"},
		"beyond the value":        {line: "198 721.5 m 260 721.5 l S", doubted: "/monthly_rent"},
		"the label and the value": {line: "58 721.5 m 245 721.5 l S", doubted: "/monthly_rent"},
		"high in the value":       {line: "198 723.2 m 245 723.2 l S", doubted: "/monthly_rent"},
		"all but the last digit":  {line: "200 721.5 m 235 721.5 l S", doubted: "/monthly_rent"},
		"a name":                  {line: "58 743.5 m 500 743.5 l S", doubted: "/tenant"},
	} {
		res := r.ReadWithSchema(t.Context(), input(onePagePDF{content: form + c.line}.bytes(t)), typ, nil)
		if res.Error != nil {
			t.Fatal(res.Error)
		}
		got, err := jsonschema.Judge(typ, doc.Record{Result: res.Result}, false)
		if err != nil {
			t.Fatal(err)
		}
		doubted := ""
		for _, d := range got.Doubts {
			doubted += d.Pointer
		}
		if doubted != c.doubted || strings.Join(got.NotFound, " ") != c.missing {
			t.Errorf("%s: got %s, %v", name, got.Data, got.Doubts)
		}
	}
}
