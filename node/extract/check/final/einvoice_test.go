package final

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/read/einvoice"
)

func TestXMLMustMatchThePage(t *testing.T) {
	t.Parallel()
	pages := textPages(`
Quillon Joinery Ltd                         Invoice
9 Wharf Road                                Invoice no.       QJ-77120
Hull HU1 2AB                                Invoice date      14.03.2026

Bill to:
Harbour Works Ltd

Subtotal                                    100.00 EUR
VAT 19%                                      19.00 EUR
Total                                       119.00 EUR

Please pay to IBAN IE29 AIBK 9311 5212 3456 78`)
	for _, c := range []struct {
		field, value string
		differs      bool
	}{
		{"invoice_number", "QJ-77999", true},
		{"invoice_number", "QJ-77120", false},
		{"invoice_date", "2026-03-01", true},
		{"gross_total", "1119.00", true},
		{"gross_total", "119.00", false},
		{"net_total", "90.00", true},
		{"tax_total", "29.00", true},
		{"currency", "USD", true},
		{"currency", "EUR", false},
		{"iban", "DE89370400440532013000", true},
		{"iban", "IE29AIBK93115212345678", false},
		{"seller_name", "Marlow Trading Ltd", true},
		{"seller_name", "Quillon Joinery Limited", false},
		{"delivery_date", "2026-03-01", false}, // approval does not need it
	} {
		res := applyToXML(t, pages, c.field, c.value)
		if res.HasWarning(doc.WarnEInvoiceDiffers) != c.differs || res.Fields[0].Accepted == c.differs {
			t.Errorf("%+v: warnings %q, accepted %v", c, res.Warnings, res.Fields[0].Accepted)
		}
	}
}

func TestXMLIsComparedByTheAmountDueIfThePageHasNoTotal(t *testing.T) {
	t.Parallel()
	pages := textPages("R-2026-0815\nPaper              120,00\nAmount due          99,00")
	for due, differs := range map[string]bool{"1304.46": true, "99.00": false} {
		res := applyToXML(t, pages, grossField, "1304.46", dueField, due)
		if strings.Contains(strings.Join(res.Warnings, " "), "99,00") != differs ||
			res.Field(dueField).Accepted == differs {
			t.Errorf("%s is due: %q", due, res.Warnings)
		}
	}
}

// applyToXML checks an e-invoice whose data has the given pairs of a field's name and value.
func applyToXML(t *testing.T, pages []doc.Page, pairs ...string) doc.Result {
	t.Helper()
	invoiceType := fixturetest.Type(t, types.Invoice)
	var data []doc.Field
	for pair := range slices.Chunk(pairs, 2) {
		spec, _ := invoiceType.Field(pair[0])
		data = append(data, doc.Field{Name: spec.Name, Type: spec.Type,
			Value: pair[1], Confidence: 1, Source: doc.FromXML})
	}
	res := doc.Result{Type: types.Invoice, Fields: accept.Decide(invoiceType, einvoice.Reconcile(data, pages))}
	Apply(invoiceType, &res, pages)
	return res
}
