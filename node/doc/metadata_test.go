package doc

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
)

func TestMetadataIsAJSONObject(t *testing.T) {
	sent := Arrival{Reference: "PO 4711", Metadata: NewMetadata(map[string]string{"team": "R&D", "order": "4711"})}
	raw, err := json.Marshal(sent)
	if err != nil {
		t.Fatal(err)
	}
	var plain struct{ Metadata map[string]string }
	if err := json.Unmarshal(raw, &plain); err != nil || plain.Metadata["team"] != "R&D" {
		t.Fatalf("%s: %v", raw, err)
	}
	var received Arrival
	if err := json.Unmarshal(raw, &received); err != nil || received != sent || received.Metadata.Get("order") != "4711" {
		t.Fatalf("decoded %+v, %v; want %+v", received, err, sent)
	}
	if raw, _ = json.Marshal(Arrival{}); strings.Contains(string(raw), "metadata") {
		t.Errorf("empty metadata is encoded: %s", raw)
	}
}

func TestMetadataLimits(t *testing.T) {
	entries := func(count, length int) Metadata {
		m := map[string]string{}
		for i := range count {
			m[fmt.Sprint("key", i)] = strings.Repeat("ü", length)
		}
		return NewMetadata(m)
	}
	for _, valid := range []Metadata{"", entries(MaxMetadataKeys, 1), entries(1, MaxMetadataValueLength), `{"a.b-c_1":""}`} {
		if err := valid.Validate(); err != nil {
			t.Errorf("%s: %v", valid, err)
		}
	}
	for _, invalid := range []Metadata{
		entries(MaxMetadataKeys+1, 1), entries(1, MaxMetadataValueLength+1), entries(3, MaxMetadataValueLength),
		"order=1", `["a"]`, `{"a":1}`, `{"a":null}`, `{"a":{"b":"c"}}`, `{"":"x"}`, `{"a b":"x"}`, `{"a":"\u0000"}`, "{\"a\":\"\xff\"}",
	} {
		if err := invalid.Validate(); CodeOf(err) != Invalid {
			t.Errorf("%s: got %v, want Invalid", invalid, err)
		}
	}
	for reference, valid := range map[string]bool{
		"": true, strings.Repeat("ü", MaxReferenceLength): true, strings.Repeat("a", MaxReferenceLength+1): false, "a\nb": false, "\xff": false,
	} {
		if err := ValidateReference(reference); (err == nil) != valid {
			t.Errorf("reference %q: %v", reference, err)
		}
	}
}
