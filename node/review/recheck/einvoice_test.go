package recheck

import (
	"context"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/read/einvoice"
	"github.com/recto-edge/recto/node/sys/charset"
)

func TestEInvoicesStoredWithoutPaymentParts(t *testing.T) {
	t.Parallel()
	part := func(code, amount, iban string) string {
		return "<DatiPagamento><DettaglioPagamento><ModalitaPagamento>" + code + "</ModalitaPagamento><ImportoPagamento>" + amount +
			"</ImportoPagamento><IBAN>" + iban + "</IBAN></DettaglioPagamento></DatiPagamento>"
	}
	const first, second = "IT60X0542811101000000123456", "DE89370400440532013000"
	ends := map[string]string{"ksef": "</Fa>", "fatturapa": "</FatturaElettronicaBody>"}
	for _, c := range []struct{ format, xml, storedCode, want string }{
		{"ksef", "", "", ""},
		{"ksef", "<Platnosc><FormaPlatnosci>6</FormaPlatnosci></Platnosc>", "", ""},
		{"ksef", "<Platnosc><FormaPlatnosci>1</FormaPlatnosci></Platnosc>", "", "payment_method"},
		{"ksef", "<Platnosc><Zaplacono>1</Zaplacono></Platnosc>", "", "due_total"},
		{"ksef", "<Platnosc><ZaplataCzesciowa><KwotaZaplatyCzesciowej>1000.00</KwotaZaplatyCzesciowej></ZaplataCzesciowa></Platnosc>", "", "due_total"},
		{"fatturapa", part("MP19", "1464.00", first), "49", ""},
		{"fatturapa", part("MP19", "464.00", first) + part("MP05", "1000.00", first), "49", "payment_method"},
		{"fatturapa", part("MP05", "464.00", first) + part("MP05", "1000.00", second), "", "iban"},
	} {
		xml, err := os.ReadFile("../../extract/read/einvoice/testdata/" + c.format + ".xml")
		if err != nil {
			t.Fatal(err)
		}
		file, err := einvoice.ParseFile("invoice.xml", []byte(strings.Replace(string(xml), ends[c.format], c.xml+ends[c.format], 1)), charset.Hints{})
		if err != nil {
			t.Fatal(err)
		}
		// Release 0.15.0 derived no amount due for KSeF, and stored the code 49 if any part was a direct debit.
		res := &doc.Result{Type: types.Invoice, Fields: slices.DeleteFunc(slices.Clone(file.Fields), func(f doc.Field) bool {
			return f.Name == payment.FieldParts || c.format == "ksef" && strings.HasPrefix(f.Name, "due_")
		})}
		res.Fields = append(res.Fields, doc.Field{Name: payment.FieldMeansCode, Value: c.storedCode, Source: doc.FromXML})
		for i := range res.Fields {
			res.Fields[i].Accepted = true
		}
		totals.Store(res)
		payment.Store(res)
		finder := Finder{
			CachedWords: func(doc.Record) (doc.Reading, bool) { return doc.Reading{}, true },
			EInvoice:    func(context.Context, doc.Record) ([]doc.Field, error) { return file.Fields, nil },
		}
		faults, wasReread := finder.checkAgainstPages(t.Context(), fixturetest.Type(t, types.Invoice), doc.Record{State: doc.StateDone, Result: res})
		var fields []string
		for _, f := range faults {
			fields = append(fields, f.Field)
		}
		if got := strings.Join(fields, " "); got != c.want || !wasReread || res.Field(payment.FieldParts) != nil {
			t.Errorf("%s: got %+v, want a fault of %q from a copy of the result", c.xml, faults, c.want)
		}
	}
}
