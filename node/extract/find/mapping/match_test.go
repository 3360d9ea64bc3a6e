package mapping

import (
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/jsonschema"
)

// importNames returns the type of a schema with the given string properties, such as "vendor.name" or "items[].price".
func importNames(t *testing.T, names []string) doc.Type {
	t.Helper()
	type object = map[string]any
	root := object{"properties": object{}}
	for _, name := range names {
		parent, parts := root, strings.Split(name, ".")
		for _, part := range parts[:len(parts)-1] {
			key, isList := strings.CutSuffix(part, "[]")
			properties := parent["properties"].(object)
			if properties[key] == nil {
				if properties[key] = (object{"type": "object", "properties": object{}}); isList {
					properties[key] = object{"type": "array", "items": properties[key]}
				}
			}
			if parent = properties[key].(object); isList {
				parent = parent["items"].(object)
			}
		}
		parent["properties"].(object)[parts[len(parts)-1]] = object{"type": "string"}
	}
	schema, _ := json.Marshal(root)
	typ, err := jsonschema.Convert(schema, "own")
	if err != nil {
		t.Fatal(err)
	}
	return typ
}

// matchNames returns the built-in field of each matched name. A column is named after its table.
func matchNames(t *testing.T, typeName string, names []string) map[string]string {
	t.Helper()
	nameOf := func(m match) string { return strings.ReplaceAll(m.spec.Pointer[1:], "/", ".") }
	out := map[string]string{}
	for _, m := range kindOf(typeName).match(importNames(t, names).Fields) {
		o := m.options[0]
		out[nameOf(m)] = o.Name
		for _, c := range o.columns {
			out[nameOf(m)+"[]."+nameOf(c)] = strings.TrimPrefix(o.Name+"."+c.options[0].Name, "bank_accounts.")
		}
	}
	return out
}

// The properties come from nine public schemas, and are model-labelled. "none" means that the built-in type has no such
// field. A property that may also have no field is not needed for the recall.
func TestPublicSchemas(t *testing.T) {
	t.Parallel()
	type property struct {
		Schema, Name, Label string
		AlsoRight           []string `json:"also_right"`
	}
	data, err := os.ReadFile("testdata/properties.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	schemas := map[string][]property{}
	for line := range bytes.Lines(data) {
		var p property
		if err := json.Unmarshal(line, &p); err != nil {
			t.Fatal(err)
		}
		schemas[p.Schema] = append(schemas[p.Schema], p)
	}
	var right, wrong, found, needed int
	for schema, properties := range schemas {
		var names []string
		for _, p := range properties {
			names = append(names, p.Name)
		}
		typeName, _, _ := strings.Cut(schema, "-")
		matched := matchNames(t, typeName, names)
		for _, p := range properties {
			allowed, got := append(p.AlsoRight, p.Label), matched[p.Name]
			isRight, isNeeded := slices.Contains(allowed, got), !slices.Contains(allowed, "none")
			if isRight {
				right++
			} else if got != "" {
				wrong++
			}
			if isNeeded {
				needed++
			}
			if isNeeded && isRight {
				found++
			}
			if !isRight && (isNeeded || got != "") {
				t.Logf("%s: %s is %q, want %q", schema, p.Name, got, allowed)
			}
		}
	}
	t.Logf("recall %d of %d, precision %d of %d", found, needed, right, right+wrong)
	if 100*found < 88*needed || 100*right < 97*(right+wrong) {
		t.Error("want a recall of 88 % at a precision of 97 %")
	}
}

func TestSimilarNames(t *testing.T) {
	t.Parallel()
	for typeName, cases := range map[string]map[string]string{
		types.Invoice: {
			"retailer": "seller_name", "absender": "seller_name", "proveedor": "seller_name", "company_info.supplier_name": "seller_name",
			"companyAddress": "seller_address", "invoiceeAddress": "buyer_address", "bill_to.address.zip_code": "buyer_postcode",
			"fecha_emision": "invoice_date", "importe_total": "gross_total", "inv_no": "invoice_number", "financials.tax_amt": "tax_total",
			"items[].unit_price.amount": "line_items.unit_price", "taxes[].rate_percent": "taxes.rate", "receiver_name": "buyer_name",
			"shipping.amount": "", "shipping_address": "", "vendor_phone": "", "tax_rate": "", "status": "", "customer.email": "",
			"original_invoice.number": "", "bank_name": "", "contact_name": "", "payment_terms": "", "notes": "", "items[].discount": "",
		},
		"purchase_order": {"po_number": "order_number", "sender": "buyer_name", "recipient": "supplier_name", "vendor.name": "supplier_name", "quote_number": ""},
		"delivery_note":  {"po_number": "order_reference", "deliveryNoteNo": "delivery_note_number", "items[].qty_shipped": "line_items.quantity"},
		"contract": {
			"governing_law": "jurisdiction", "agreement.effectiveDate": "effective_date", "parties[].name": "parties.party", "laufzeit": "term",
			"employee": "", "end_date": "", "payment_terms": "",
		},
		types.Identity:   {"passport_number": "number", "holder.last_name": "surname", "firstName": "given_names", "dob": "birth_date", "issue_date": ""},
		"notice":         {"amount_due": "open_amount", "invoice_no": "about_invoice", "date": "sent_on", "total": ""},
		"bank_statement": {"period.from": "period_start", "balance_at_end": "closing_balance", "bank_name": "", "total_deposits": ""},
	} {
		for name, want := range cases {
			if got := matchNames(t, typeName, []string{name})[name]; got != want {
				t.Errorf("%s: %s is %q, want %q", typeName, name, got, want)
			}
		}
	}
}

func TestDataNamesOnlyKnownFields(t *testing.T) {
	t.Parallel()
	for _, k := range loadSynonyms().Types {
		for _, field := range k.targets() {
			for _, f := range append([]*target{field}, field.columns...) {
				if f.Type == "" {
					t.Errorf("%s has no field or column %s", k.Name, f.Name)
				}
			}
		}
	}
}
