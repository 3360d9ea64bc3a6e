package fields_test

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/fixturetest"
)

// TestKeyBesideTypedValue: a typewriter does not keep to the lines of a form.
func TestKeyBesideTypedValue(t *testing.T) {
	t.Parallel()
	r := fixturetest.Lines("Product:")
	w := words("Pall Mall Filter", doc.Box{200, 28, 360, 46}, 7)
	r.Pages[0].Words = append(w, r.Pages[0].Words...)
	fs := fields.Pick(r, doc.Type{OpenKeys: true})
	if f := fixturetest.Field(fs, "product"); f.Value != "Pall Mall Filter" {
		t.Errorf("%+v", fs)
	}
}

func TestKeysInOtherScripts(t *testing.T) {
	t.Parallel()
	for key, name := range map[string]string{"สีสินค้า": "สีสินค้า", "Наименование получателя платежа": "наименование_получателя_платежа"} {
		if fs := fields.Pick(fixturetest.Lines(key+": A17"), doc.Type{OpenKeys: true}); fixturetest.Field(fs, name).Value != "A17" {
			t.Errorf("no field %s in %+v", name, fs)
		}
	}
}
