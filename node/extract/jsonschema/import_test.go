package jsonschema

import (
	"fmt"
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
