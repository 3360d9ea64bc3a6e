package documents

import (
	"encoding/json"
	"maps"
	"os"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestCodesArePrintedWithTheirNames(t *testing.T) {
	var out strings.Builder
	printFields(&out, []doc.Field{
		{Name: "type_code", Value: "380"},
		{Name: "invoice_number", Value: "381"},
		{Name: "taxes", Rows: [][]doc.Field{{{Name: "category", Value: "S"}}, {{Name: "category", Value: "X"}}}},
		{Name: "sizes", Rows: [][]doc.Field{{{Name: "category", Value: "S"}}}},
	})
	for _, want := range []string{"380 (invoice)", "381  ", "category=S (taxable)", "category=X\n", "category=S\n"} {
		if !strings.Contains(out.String(), want) {
			t.Errorf("the output lacks %q:\n%s", want, &out)
		}
	}
}

func TestCodeNamesMatchTheWebInterface(t *testing.T) {
	var messages struct{ Code map[string]string }
	for _, name := range []string{"en.desk.json", "en.document.json"} {
		text, err := os.ReadFile("../../../ui/messages/" + name)
		if err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal(text, &messages); err != nil {
			t.Fatal(err)
		}
	}
	maps.DeleteFunc(messages.Code, func(key, _ string) bool { return strings.HasPrefix(key, "unit_") })
	got := map[string]string{}
	for field, names := range codeNames {
		for code, name := range names {
			got[strings.Replace(field, "taxes.", "tax_", 1)+"_"+code] = name
		}
	}
	if !maps.Equal(got, messages.Code) {
		t.Errorf("the commands have %v, and the web interface %v", got, messages.Code)
	}
}
