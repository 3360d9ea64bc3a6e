package prompt_test

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/prompt"
)

var fields = []doc.FieldSpec{
	{Name: "net_pay", Title: "Net pay", Type: doc.Money, Description: "what the\nemployee gets"},
	{Name: "day", Type: doc.Date},
	{Name: "deductions", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "what", Type: doc.Text}, {Name: "amount", Type: doc.Money}}},
}

func TestRequest(t *testing.T) {
	t.Parallel()
	q := prompt.Values{Fields: fields, Lines: []string{"[NAME_1]\t5,00"}}.Request()
	for _, want := range []string{
		"net_pay: Net pay (money), what the employee gets\n", "  column amount: amount (money)\n", "\n[NAME_1] | 5,00\n",
		`{"net_pay":"","day":"","deductions":[{"what":"","amount":""}]}`,
	} {
		if !strings.Contains(q.User, want) {
			t.Errorf("%q is not in %q", want, q.User)
		}
	}
	if schema := string(q.Schema); !json.Valid(q.Schema) || !strings.Contains(schema, `"properties":{"net_pay":{"type":"string"},"day":`) {
		t.Errorf("the schema is invalid, or not in the order of the fields: %s", schema)
	}
}

func TestParse(t *testing.T) {
	t.Parallel()
	got := prompt.Parse(`{"net_pay":5.5,"day":null,"deductions":[{"what":" Tax ","amount":[]},{"what":"","amount":""}],"more":"1"}`, fields)
	if text := fmt.Sprintf("%q", got); text != `{map["net_pay":"5.5"] map["deductions":[["Tax" ""]]]}` {
		t.Errorf("got %s", text)
	}
}

func FuzzParse(f *testing.F) {
	f.Add(`{"net_pay":"5,00","deductions":[{"what":"Tax","amount":1},null]}`)
	f.Fuzz(func(t *testing.T, text string) {
		for _, row := range prompt.Parse(text, fields).Tables["deductions"] {
			if len(row) != 2 {
				t.Errorf("a row has %d cells", len(row))
			}
		}
	})
}
