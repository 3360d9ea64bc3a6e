package ui_test

import (
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/e2e/nodetest/browser"
	"github.com/recto-edge/recto/node/extract/core/types"
)

func TestTypeEditor_NewTypeReplacesNoNamesake(t *testing.T) {
	t.Parallel()
	browser.Find(t)
	s := openSite(t, true)
	renamed := doc.Type{Name: "permit", Title: "Parking permit", Fields: []doc.FieldSpec{{Name: "holder", Type: doc.Text}}}
	if err := s.types.Put(t.Context(), renamed, "test"); err != nil {
		t.Fatal(err)
	}
	e := typeEditor{openTab(t, s)}
	e.signIn()
	e.size(1440, 900)
	e.open("/new-type")
	e.waitUntilIdle()
	e.addFields("Number")
	for title, want := range map[string]string{"Purchase order": "built-in document type", "parking permit": "already a document type"} {
		e.setValue("#title", title)
		e.activate("#save")
		if got := eval[string](e.tab, `document.querySelector('[data-part=error]').textContent`); !strings.Contains(got, want) {
			t.Errorf("%s: the editor says %q", title, got)
		}
	}
	e.setValue("#title", "Permit")
	e.save(s, "permit_2")
	e.expect("409")
	builtIn, _ := types.Find(types.Shipped(), types.PurchaseOrder)
	for _, want := range []doc.Type{builtIn, renamed} {
		if got, err := s.types.Get(t.Context(), want.Name); err != nil || got.Version() != want.Version() {
			t.Errorf("%s has changed: %v", want.Name, err)
		}
	}
}
