package provider

import (
	"reflect"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func TestParseUserMessage(t *testing.T) {
	t.Parallel()
	for _, want := range []doc.LLMRequest{{User: "Größe <5>"}, {User: "see image 1", Pictures: [][]byte{{0xff, 0xd8, 1}, {0xff, 0xd8, 2}}}} {
		q := want
		q.System, q.Schema = "Extract data.", []byte(`{"type":"object"}`)
		body, err := RequestBody(doc.Provider{Model: "gpt-4o"}, q)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := ParseUserMessage(body); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("got %+v, %v, want %+v", got, err, want)
		}
	}
}
