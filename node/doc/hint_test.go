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

func TestRoleOfHint(t *testing.T) {
	for role := doc.RoleNone; role < doc.RoleOther; role++ {
		if got := (doc.FieldSpec{Hint: role.Hint()}).Role(); got != role {
			t.Errorf("the hint %q of role %d has role %d", role.Hint(), role, got)
		}
		if role.Party() != doc.PartyNone && doc.RoleOfPart(role.Party(), role.Part()) != role {
			t.Errorf("the party and part of %q belong to another role", role.Hint())
		}
	}
	for _, hint := range []string{"bottom", "seller", "seller phone", strings.Repeat("x", 100)} {
		if role := doc.RoleOfHint(hint); role != doc.RoleOther || role.Party() != doc.PartyNone {
			t.Errorf("%q has role %d, want RoleOther", hint, role)
		}
	}
	if role := doc.RoleOfHint("buyer city"); role.Party() != doc.PartyBuyer || role.Part() != doc.PartCity {
		t.Errorf("buyer city has party %d and part %d", role.Party(), role.Part())
	}
	if role := doc.RoleOfPart(doc.PartyNone, doc.PartNone); role != doc.RoleOther {
		t.Errorf("no party and no part have role %d, want RoleOther", role)
	}
}
