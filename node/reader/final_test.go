package reader_test

import (
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/reader"
)

func extractFinalFixture(t *testing.T, name string) doc.Result {
	t.Helper()
	r := openReader(t)
	words, err := r.FileWords(t.Context(), extract.Input{Whole: true, Name: name}, "testdata/final/"+name)
	if err != nil {
		t.Fatal(err)
	}
	out, err := r.ExtractFields(words, extract.Question{Types: types.Shipped()})
	if err != nil {
		t.Fatal(err)
	}
	return out.Result
}

func TestEmbeddedXMLThatDiffersFromItsPageHolds(t *testing.T) {
	t.Parallel()
	for name, want := range map[string][]string{
		"control-xml.pdf":        nil,
		"xml-other-account.pdf":  {"iban"},
		"xml-other-seller.pdf":   {"seller_name"},
		"xml-other-currency.pdf": {"currency"},
	} {
		res := extractFinalFixture(t, name)
		var held []string
		for _, h := range res.Holds {
			held = append(held, h.Field)
		}
		if !slices.Equal(held, want) || (res.Route == doc.RouteReview) != (want != nil) {
			t.Errorf("%s: route %s with holds on %q, want %q", name, res.Route, held, want)
		}
	}
}

func TestPlaceInLineItemDoesNotSetTheCurrency(t *testing.T) {
	t.Parallel()
	res := extractFinalFixture(t, "place-in-item.txt")
	if got := res.Values("currency"); !slices.Equal(got, []string{"USD"}) {
		t.Errorf("the currency is %q, want USD", got)
	}
}

func TestItemIsNoCharge(t *testing.T) {
	t.Parallel()
	known, err := reader.LoadKnowledge("") // the field model proposes the last item as a charge
	if err != nil {
		t.Fatal(err)
	}
	in := extract.Input{Question: extract.Question{Types: types.Shipped(), Knowledge: known}}
	res := openReader(t).File(t.Context(), in, "testdata/final/two-items.pdf", reader.FileOptions{})[0].Result
	if res == nil || res.Field("charge_total") != nil || res.LineItemStatus != doc.LineItemsComplete || len(res.Field("line_items").Rows) != 2 {
		t.Errorf("want two complete rows and no charge, got %+v", res)
	}
}
