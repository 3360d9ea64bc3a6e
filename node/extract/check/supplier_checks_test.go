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

// TestAccountsAreComparedWhateverSaysThem: an account from a payment code or an e-invoice is as new as one that was read.
func TestAccountsAreComparedWhateverSaysThem(t *testing.T) {
	t.Parallel()
	const old, other, own = "DE04999900000000004711", "DE76999900000000081500", "DE07999900000000000001"
	at := masterdata.New([]masterdata.Company{{Identity: masterdata.Identity{Name: "Brise Kontor GmbH"}, Accounts: []string{own}}}, nil)
	listed := &masterdata.Supplier{Identity: masterdata.Identity{Name: "Nordlicht"}, Accounts: []masterdata.Account{{Number: old, Trusted: true}}}
	for _, source := range []doc.Source{doc.FromXML, doc.FromBarcode, doc.FromOCR, doc.FromLLMCloud} {
		for _, c := range []struct {
			account string
			from    *masterdata.Supplier
			fails   bool
		}{{old, listed, false}, {other, listed, true}, {other, nil, false}, {own, nil, true}, {own, &masterdata.Supplier{}, true}} {
			out := doc.Result{Fields: []doc.Field{{Name: "iban", Type: doc.IBAN, Value: c.account, Source: source, Accepted: true, Confidence: 1}}}
			for range 2 { // again after somebody changed something else
				if got := Accounts(&out, at, c.from); got != c.fails {
					t.Errorf("%s from %s: fails is %v", c.account, source, got)
				}
			}
			if f := out.Fields[0]; slices.Contains(f.FailedChecks, masterdata.AccountChanged) != c.fails || f.Accepted == c.fails {
				t.Errorf("%s from %s: %+v", c.account, source, f)
			}
		}
	}
}

// TestEInvoicesNameTheSupplier: the numbers in its data do, as those on a page would.
func TestEInvoicesNameTheSupplier(t *testing.T) {
	t.Parallel()
	i := slices.IndexFunc(types.Shipped(), func(x doc.Type) bool { return x.Name == types.Invoice })
	invoice := types.Shipped()[i]
	brise := masterdata.Company{Identity: masterdata.Identity{Name: "Brise Kontor GmbH", VAT: []string{"DE999907770"}}}
	at := masterdata.New([]masterdata.Company{brise}, []masterdata.Supplier{{Number: "70001", Accounts: []masterdata.Account{{Number: "DE04999900000000004711", Trusted: true}},
		Identity: masterdata.Identity{Name: "Nordlicht Bürobedarf GmbH", VAT: []string{"DE999900016"}, Phones: []string{"+494066969120"}}}})
	data := func(seller, buyer string) doc.Result {
		return doc.Result{Fields: []doc.Field{
			{Name: "seller_name", Type: doc.Name, Value: "Nordlicht"}, {Name: "seller_vat_id", Type: doc.VATID, Value: seller},
			{Name: "buyer_vat_id", Type: doc.VATID, Value: buyer}, {Name: "iban", Type: doc.IBAN, Value: "DE76999900000000081500", Accepted: true},
		}}
	}
	out := data("DE999900016", "DE999907770")
	ApplyMasterData(invoice, &out, at, find.SenderFromFields(at, invoice, out.Fields))
	if out.Supplier == nil || *out.Supplier != (doc.Supplier{Number: "70001", Name: "Nordlicht"}) || out.Company != brise.Name || out.Fields[3].Accepted || len(out.Warnings) != 1 || !strings.Contains(out.Warnings[0], "+494066969120") {
		t.Errorf("%+v", out)
	}
	out = data("DE999907770", "DE136695976")
	if ApplyMasterData(invoice, &out, at, find.SenderFromFields(at, invoice, out.Fields)); out.Supplier != nil || out.Route != doc.RouteReview {
		t.Errorf("an invoice that the site wrote itself: %+v", out)
	}
}
