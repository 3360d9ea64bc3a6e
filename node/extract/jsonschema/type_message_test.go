package jsonschema

import (
	"encoding/json"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestCheck_NamesTheWantedTypeInPlainWords(t *testing.T) {
	t.Parallel()
	for _, schema := range []string{`{"type":"integer"}`, `{"type":["integer","null"]}`, `{"anyOf":[{"type":"integer"},{"type":"null"}]}`} {
		err := Check(doc.FieldSpec{Name: "count", Type: doc.Number, Schema: json.RawMessage(schema)}, "2.5")
		if err == nil || err.Error() != "count: the value must be a whole number" {
			t.Errorf("%s: %v", schema, err)
		}
	}
}
