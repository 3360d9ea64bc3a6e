package jsonschema

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

func TestProtectOtherTypes(t *testing.T) {
	t.Parallel()
	all := append(types.Shipped(), doc.Type{Name: "lease", Title: "Lease"})
	for _, c := range []struct{ title, name, property, rival string }{
		{"Invoice", "my_invoice", "total", "invoice"},
		{"InvoiceData", "", "total", "invoice"},
		{"Rechnung", "", "total", "invoice"},
		{"Extraction", "", "invoiceNumber", "invoice"},
		{"PurchaseOrder", "my_po", "total", "purchase_order"},
		{"PackingList", "", "total", "delivery_note"},
		{"Lease", "new_tenancy", "rent", "lease"},
		{"Invoice", "lease", "total", "invoice"},
		{"PurchaseOrder", "purchase_order", "total", ""}, // replaced on purpose
		{"Lease", "", "rent", ""},
		{"RepairTicket", "", "total", ""},
		{"WorkOrder", "", "total", ""},
	} {
		imported, err := Convert(fmt.Appendf(nil, `{"title": %q, "properties": {%q: {"type": "string"}}}`, c.title, c.property), c.name)
		if err != nil {
			t.Fatal(err)
		}
		if got, rival := ProtectOtherTypes(imported, all); rival != c.rival || got.OnRequest != (c.rival != "") {
			t.Errorf("%+v: rival %q, on request: %t", c, rival, got.OnRequest)
		}
	}
}

func TestImportKeepsTheKindOfAUsersType(t *testing.T) {
	t.Parallel()
	all := append(types.Shipped(), doc.Type{Name: "bill", Kind: doc.TypeKindInvoice}, doc.Type{Name: "lease", Kind: doc.TypeKindGeneral})
	for name, want := range map[string]doc.TypeKind{"bill": doc.TypeKindInvoice, "lease": doc.TypeKindGeneral, "invoice": "", "permit": ""} {
		imported, err := Convert([]byte(`{"type": "object", "properties": {"total": {"type": "number"}}}`), name)
		if got := KeepSettings(imported, all).Kind; err != nil || got != want {
			t.Errorf("%s: got the kind %q, %v; want %q", name, got, err, want)
		}
	}
}

func TestImportKeepsWhatASchemaCannotState(t *testing.T) {
	t.Parallel()
	convert := func(properties string) doc.Type {
		t.Helper()
		const amounts = `"net": {"type": "number"}, "total": {"type": "number"}`
		imported, err := Convert(fmt.Appendf(nil, `{"title": "Claim", "properties": {%s, %s}}`, amounts, properties), "claim")
		if err != nil {
			t.Fatal(err)
		}
		return imported
	}
	const properties = `"code": {"type": "string"}, "rows": {"type": "array", "items": {"properties": {"bin": {"type": "string"}}}}`
	stored := convert(properties)
	stored.Title, stored.Keywords, stored.Needed, stored.Checks = "Expenses", []string{"Spesen"}, []string{"total", "code"}, []string{"net=total"}
	stored.TwoFrom, stored.TwoFromByCurrency, stored.OpenKeys = "5000", map[string]string{"CZK": "120000"}, true
	stored.AlwaysAsk, stored.Kind, stored.Instructions, stored.DueWithin = true, doc.TypeKindGeneral, "Read the stamp.", "2d"
	stored.Places, stored.Rules = []doc.FieldPlace{{}}, []doc.Rule{{Check: "total > 0", Message: "No total."}}
	stored.IdentifiedBy = []string{"total"}
	code := &stored.Fields[2]
	code.Labels, code.Pattern, code.Hint, code.Optional = []string{"Kennung"}, `^\d+$`, "top", true
	stored.Fields[3].Columns[0].Labels = []string{"Fach"}
	for member, value := range reflect.ValueOf(stored).Fields() {
		if value.IsZero() && member.Name != "OnRequest" && member.Name != "Disabled" { // those of ProtectOtherTypes and of the catalogue
			t.Errorf("the test does not cover the member %s", member.Name)
		}
	}
	if got := KeepSettings(convert(properties), []doc.Type{stored}); !reflect.DeepEqual(got, stored) {
		t.Errorf("the same schema changes the type to\n%+v, want\n%+v", got, stored)
	}

	got := KeepSettings(convert(`"note": {"type": "string"}`), []doc.Type{stored})
	if !slices.Equal(got.Needed, []string{"total", "note"}) || !got.Fields[2].Optional || got.TwoFrom != "5000" {
		t.Errorf("another schema gives %+v", got)
	}
	builtIn, _ := types.Find(types.Shipped(), "invoice")
	builtIn.TwoFrom, got = "100", convert(properties)
	got.Name = builtIn.Name
	if got = KeepSettings(got, []doc.Type{builtIn}); got.TwoFrom != "100" || got.Validate() != nil {
		t.Errorf("in place of the built-in invoice, the limit is %q (%v)", got.TwoFrom, got.Validate())
	}
}
