package mutations

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// The fields that are required for automatic approval.
const (
	numberField   = "invoice_number"
	dateField     = "invoice_date"
	sellerField   = "seller_name"
	currencyField = "currency"
	netField      = "net_total"
	taxField      = "tax_total"
	grossField    = "gross_total"
	dueField      = "due_total"
	ibanField     = "iban"
)

var amountFields = []string{netField, taxField, grossField, dueField}

// Invoice is a labelled document from which mutations are made.
type Invoice struct {
	Name      string
	Pages     doc.Reading
	Companies []doc.Company       // of the recipient; the first is the buyer
	Labels    map[string][]string // the right values of the printed fields, the usual value first
	Paid      bool                // the page states that the invoice is paid
}

// truth holds the right values of each field, the usual value first. An empty value means that the field may be missing.
type truth map[string][]string

// truthOf completes the labels of an invoice by the values that follow from them.
func truthOf(in Invoice) truth {
	t := truth(maps.Clone(in.Labels))
	for _, name := range []string{numberField, dateField, sellerField, currencyField, grossField} {
		t.allow(name)
	}
	if t.cents(taxField) == 0 {
		t.allow(taxField, "", "0.00")
		t.allow(netField, append([]string{""}, t[grossField]...)...)
	}
	switch difference := t.cents(dueField) - t.cents(grossField); {
	case in.Paid:
		t.allow(dueField, "", "0.00")
	case t.usual(dueField) == "" || -100 < difference && difference < 100:
		t.allow(dueField, append([]string{""}, t[grossField]...)...)
	}
	t.allow(ibanField, "")
	return t
}

func (t truth) allow(field string, values ...string) { t[field] = slices.Concat(t[field], values) }

func (t truth) usual(field string) string { return append(slices.Clone(t[field]), "")[0] }

func (t truth) cents(field string) int { return cents(t.usual(field)) }

// payable returns the amount that the invoice asks for.
func (t truth) payable() int { return cents(cmp.Or(t.usual(dueField), t.usual(grossField))) }

// change applies fn to the values of a field.
func (t truth) change(field string, fn func(string) string) {
	t[field] = slices.Clone(t[field])
	for i, v := range t[field] {
		if v != "" {
			t[field][i] = fn(v)
		}
	}
}

// accepts reports whether got is a right value of a field. Amounts are compared without their sign.
func (t truth) accepts(field, got string) bool {
	return slices.ContainsFunc(t[field], func(want string) bool {
		if got != "" && want != "" && slices.Contains(amountFields, field) {
			return cents(strings.TrimPrefix(got, "-")) == cents(strings.TrimPrefix(want, "-"))
		}
		return value.Squash(got) == value.Squash(want)
	})
}

// approval returns the values that a careful reviewer confirms or enters.
func (t truth) approval(res *doc.Result) map[string]*string {
	out := map[string]*string{}
	for field := range t {
		got := extracted(res, field)
		switch right := t.accepts(field, got); {
		case right && got != "":
			out[field] = &got
		case t.usual(field) != "":
			out[field] = new(t.usual(field))
		case !right:
			out[field] = nil
		}
	}
	return out
}

func extracted(res *doc.Result, field string) string {
	if f := res.Field(field); f != nil {
		return f.Value
	}
	return ""
}

// expectation describes the only way in which a document may finish.
type expectation struct {
	values    truth
	credit    bool   // the document reduces the debt
	noInvoice bool   // the document may finish only as another type
	mustWait  string // why the document must not finish; empty if it may
}

// fault returns what is wrong with a finished document, or "" if it meets the expectation.
func (e expectation) fault(res *doc.Result) string {
	switch {
	case e.noInvoice && res.Type != doc.TypeBooked:
		return ""
	case e.noInvoice:
		return "is no invoice"
	case e.mustWait != "":
		return fmt.Sprintf("%s (total %q, due %q)", e.mustWait, extracted(res, grossField), extracted(res, dueField))
	case res.Type != doc.TypeBooked:
		return "has the type " + res.Type
	}
	var faults []string
	if credit := res.Facts().Credit || strings.HasPrefix(extracted(res, grossField), "-"); credit != e.credit {
		faults = append(faults, fmt.Sprintf("is booked with the wrong sign (type_code %q)", extracted(res, "type_code")))
	}
	for _, field := range slices.Sorted(maps.Keys(e.values)) {
		if got := extracted(res, field); !e.values.accepts(field, got) {
			faults = append(faults, fmt.Sprintf("%s is %q, want %q", field, got, e.values.usual(field)))
		}
	}
	return strings.Join(faults, "; ")
}
