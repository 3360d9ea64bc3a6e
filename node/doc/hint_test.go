package doc_test

import (
	"os"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
)

func withHint(hint string) doc.Type {
	return doc.Type{Name: "note", Fields: []doc.FieldSpec{{Name: "items", Type: doc.Table, Columns: []doc.FieldSpec{{Name: "who", Type: doc.Name, Hint: hint}}}}}
}

func TestAnUnknownHintIsRefused(t *testing.T) {
	for _, hint := range append([]string{"", "bottom", "first-line", "last", "company"}, doc.Hints...) {
		if err := withHint(hint).Validate(); err != nil {
			t.Errorf("%q: %v", hint, err)
		}
	}
	err := withHint("middle").Validate()
	if doc.CodeOf(err) != doc.Invalid {
		t.Fatalf("an unknown hint: %v", err)
	}
	for _, want := range []string{"type note, field items, field who", `"middle"`, "largest", "seller name"} {
		if !strings.Contains(err.Error(), want) {
			t.Errorf("%q does not name %s", err, want)
		}
	}
}

func TestTheManualKnowsEachHint(t *testing.T) {
	manual, err := os.ReadFile("../../docs/reference/types.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, hint := range doc.Hints {
		role, _, party := strings.Cut(hint, " ")
		if party && (role == "seller" || role == "buyer") {
			hint = role + " …"
		}
		if !strings.Contains(string(manual), "| `"+hint) && !strings.Contains(string(manual), ", `"+hint+"` |") {
			t.Errorf("docs/reference/types.md does not say what the hint %q does", hint)
		}
	}
}
