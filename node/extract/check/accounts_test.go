package check

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find"
)

// pageWithRows returns a page with the given rows. A tab starts a second column.
func pageWithRows(rows ...string) doc.Page {
	p := doc.Page{Number: 1, Width: 1000, Height: 1000}
	for y, row := range rows {
		for column, cell := range strings.Split(row, "\t") {
			x := 50 + 450*column
			for word := range strings.FieldsSeq(cell) {
				width := 6 * len(word)
				p.Words = append(p.Words, doc.Word{Text: word, Confidence: 1, Line: y, Box: doc.Box{x, 100 + 16*y, x + width, 112 + 16*y}})
				x += width + 4
			}
		}
	}
	return p
}

func TestOtherAccounts(t *testing.T) {
	t.Parallel()
	const paid, second, own = "DE89370400440532013000", "DE76999900000000081500", "DE07999900000000000001"
	at := masterdata.New([]masterdata.Company{{Identity: masterdata.Identity{Name: "Brise Kontor GmbH"}, Accounts: []string{own}}}, nil)
	for name, c := range map[string]struct {
		page doc.Page
		want []string
	}{
		"both forms of the IBAN": {pageWithRows("IBAN DE89 3704 0044 0532 0130 00", "Konto 532013000 BLZ 37040044"), []string{}},
		"second bank":            {pageWithRows("IBAN DE76 9999 0000 0000 0815 00 BIC TESTDEFF"), []string{second}},
		"IBAN with letters":      {pageWithRows("Bank account: NL91 ABNA 0417 1643 00"), []string{"NL91ABNA0417164300"}},
		"labels above":           {pageWithRows("Sort code\tAccount number", "12-34-56\t11112222"), []string{"12-34-56 11112222"}},
		"debited account":        {pageWithRows("Wir buchen von Ihrem Konto " + second + " ab."), []string{}},
		"own account":            {pageWithRows("IBAN " + own), []string{}},
		"payment code":           {doc.Page{Symbols: []doc.Symbol{{Text: "SPD*1.0*ACC:CZ6508000000192000145399+GIBACZPX*AM:10"}}}, []string{"CZ6508000000192000145399"}},
	} {
		res := doc.Result{Fields: []doc.Field{{Name: "iban", Value: paid}}}
		recordPaymentDetails(doc.Type{Name: types.Invoice}, &res, doc.Reading{Pages: []doc.Page{c.page}}, at)
		if got := res.OtherAccounts; got == nil || !slices.Equal(got, c.want) {
			t.Errorf("%s: got %#v, want %q", name, got, c.want)
		}
	}
}

// TestListHoldsInvoicesWithoutANode covers what recto extract does with a supplier list.
func TestListHoldsInvoicesWithoutANode(t *testing.T) {
	t.Parallel()
	const listed, other, vat = "DE04999900000000004711", "DE76999900000000081500", "DE999900016"
	invoice := doc.Type{Name: types.Invoice, Fields: []doc.FieldSpec{{Name: "seller_vat_id", Hint: "seller vat"}}}
	blocked := true
	iban := func(name, v string) doc.Field { return doc.Field{Name: name, Type: doc.IBAN, Value: v} }
	for name, c := range map[string]struct {
		blocked *bool
		until   string
		result  doc.Result
		held    bool
	}{
		"usual":            {nil, "", doc.Result{Fields: []doc.Field{iban("iban", listed)}}, false},
		"blocked":          {&blocked, "", doc.Result{Fields: []doc.Field{iban("iban", listed)}}, true},
		"expired":          {nil, "2024-12-31", doc.Result{Fields: []doc.Field{iban("iban", listed)}}, true},
		"direct debit":     {nil, "", doc.Result{Fields: []doc.Field{iban("iban", other), iban("debited_iban", other)}}, false},
		"domestic account": {nil, "", doc.Result{OtherAccounts: []string{"99990000 81500"}}, true},
		"domestic form":    {nil, "", doc.Result{OtherAccounts: []string{"99990000 4711"}}, false},
	} {
		at := masterdata.New(nil, []masterdata.Supplier{{
			Identity: masterdata.Identity{Name: "Nordlicht", VAT: []string{vat}}, Blocked: c.blocked, Accounts: []masterdata.Account{{Number: listed, Trusted: true, ValidUntil: c.until}},
		}})
		c.result.Fields = append(c.result.Fields, doc.Field{Name: "seller_vat_id", Value: vat})
		ApplyMasterData(invoice, &c.result, at, find.SenderFromFields(at, invoice, c.result.Fields))
		if held := len(c.result.Warnings) > 0; held != c.held {
			t.Errorf("%s: %+v", name, c.result)
		}
	}
}
