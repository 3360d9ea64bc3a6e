package doctypes

import (
	"cmp"
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/jsonschema"
	"github.com/recto-edge/recto/node/store/setting/settingtest"
)

// A type that was stored once always loads, whatever is asked of new ones.
func TestStoredTypesLoadWithAnyHint(t *testing.T) {
	state := settingtest.New()
	types := New(state)
	raw := `{"name":"note","fields":[{"name":"who","type":"name","hint":"somewhere"}]}`
	if err := state.Put(t.Context(), typeKind, "note", []byte(raw), 0); err != nil {
		t.Fatal(err)
	}
	stored, err := types.Get(t.Context(), "note")
	if err != nil || stored.Fields[0].Hint != "somewhere" {
		t.Fatalf("the stored type: %+v, %v", stored, err)
	}
	if err := types.Put(t.Context(), stored, "anna"); doc.CodeOf(err) != doc.Invalid {
		t.Errorf("the same type put anew: %v", err)
	}
}

// TestTypes_AreParsedOnceAChange asks as often as documents do: only what an admin
// changed meanwhile is parsed again, and it is what is answered.
func TestTypes_AreParsedOnceAChange(t *testing.T) {
	state := settingtest.New()
	types := New(state)
	put := func(title string, version uint64) {
		raw := fmt.Appendf(nil, `{"name":"permit","title":%q,"fields":[{"name":"number","type":"text"}]}`, title)
		if err := state.Put(t.Context(), typeKind, "permit", raw, version); err != nil {
			t.Fatal(err)
		}
	}
	list := func() {
		if _, err := types.List(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	put("Permit", 0)
	list()
	if n := testing.AllocsPerRun(20, list); n > 100 { // to parse them takes thousands
		t.Errorf("%.0f allocations to list types that did not change", n)
	}
	put("Parking permit", 1)
	if got, err := types.Get(t.Context(), "permit"); err != nil || got.Title != "Parking permit" {
		t.Errorf("after a change: %q, %v", got.Title, err)
	}
}

// An imported type holds each description three times, and must still fit into a setting.
func TestLargeImportedTypeIsStoredWhole(t *testing.T) {
	properties := make([]string, 300)
	for i := range properties {
		properties[i] = fmt.Sprintf(`"p%d":{"type":"string","description":%q}`, i, strings.Repeat(fmt.Sprint("word ", i), 60))
	}
	large, err := jsonschema.Convert([]byte(`{"properties":{`+strings.Join(properties, ",")+`}}`), "large")
	state := settingtest.New()
	if err != nil || New(state).Put(t.Context(), large, "anna") != nil {
		t.Fatalf("the type was not stored: %v", err)
	}
	if raw, _, _ := state.Get(typeKind, "large"); len(raw) > maxStoredType {
		t.Errorf("%d bytes are stored", len(raw))
	}
	got, err := New(state).Get(t.Context(), "large")
	changes, _ := New(state).Changes(t.Context(), "large")
	if err != nil || got.Revision() != large.Revision() || changes[0].Type.Revision() != large.Revision() {
		t.Errorf("the type or its history has changed: %v", err)
	}
}

func TestReplaceAcceptsOneOfSimultaneousSaves(t *testing.T) {
	types := New(settingtest.New())
	for round := range 20 {
		before, _ := types.Get(t.Context(), "note") // the first round creates the type
		errs := make(chan error)
		for n := range 2 {
			edited := doc.Type{Name: "note", Title: fmt.Sprint(round, n), OpenKeys: true}
			go func() { errs <- types.Replace(t.Context(), before, edited, "anna") }()
		}
		if a, b := <-errs, <-errs; a != nil && b != nil || doc.CodeOf(cmp.Or(a, b)) != doc.Conflict {
			t.Fatalf("round %d: the errors are %v and %v, want one conflict", round, a, b)
		}
	}
}
