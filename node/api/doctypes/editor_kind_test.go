package doctypes

import (
	"encoding/json"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/llm/typedraft"
	"github.com/recto-edge/recto/ui"
)

func TestEditorSavesTheKindThatItShows(t *testing.T) {
	rows := []typedraft.Row{{Name: "Rent", Kind: "money"}, {Name: "Due", Kind: "date", Hint: "payable"}}
	schema := `{"type": "object", "properties": {"total": {"type": "number"}}}`
	definition := `{"fields": [{"name": "total", "type": "money"}, {"name": "due", "type": "date", "hint": "payable"}]}`
	bill := doc.Type{Name: "bill"}
	if err := json.Unmarshal([]byte(definition), &bill); err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		opened doc.Type
		form   editorForm
		want   doc.TypeKind
	}{
		"new type with a due date": {doc.Type{}, editorForm{Rows: rows}, doc.TypeKindGeneral},
		"draft titled Invoice":     {doc.Type{Title: "Invoice"}, editorForm{Schema: &schema}, doc.TypeKindGeneral},
		"chosen kind and a schema": {doc.Type{}, editorForm{Settings: []byte(`{"kind": "invoice"}`), Schema: &schema}, doc.TypeKindInvoice},
		"pasted old definition":    {doc.Type{}, editorForm{Schema: &definition}, doc.TypeKindInvoice},
		"removed due date":         {bill, editorForm{Rows: rows[:1]}, doc.TypeKindInvoice},
		"changed kind":             {bill, editorForm{Settings: []byte(`{"kind": "general"}`)}, doc.TypeKindGeneral},
	} {
		var view ui.TypeEdit
		if err := showDraft(&view, c.opened, nil); err != nil {
			t.Fatal(err)
		}
		if err := json.Unmarshal([]byte(view.Draft), &c.form.Draft); err != nil || c.form.Draft.Version() != c.opened.Version() {
			t.Fatalf("%s: opening the type changes it: %v", name, err)
		}
		if got, err := c.form.apply(nil); err != nil || got.EffectiveKind() != c.want {
			t.Errorf("%s: got %s, %v; want %s", name, got.EffectiveKind(), err, c.want)
		}
	}
}
