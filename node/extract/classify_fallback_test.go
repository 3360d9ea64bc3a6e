package extract

import (
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/types"
)

// TestPlainly: small papers of few words are known by their numbers, and a person is asked.
func TestPlainly(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		page doc.Page
		want string
	}{
		"a receipt": {pageOf("TANKHOF WEBER", "B17 Nr. 3, 86899 Landsberg", "14.02.2024 07:31", "SUPER E10 | 73,76", "GESAMTBETRAG EUR | 73,76", "VISA | 73,76"), typeReceipt},
		"an invoice": {pageOf("Falegnameria Conti", "Via Roma 3, 37121 Verona", "Fattura n. 12/2024", "Data 09/10/2024", "Imponibile | € 6.000,00", "IVA 22% | € 1.320,00", "Totale fattura | € 7.320,00"),
			typeInvoice},
		"an offer": {pageOf("Malermeister Sommer", "Angebot Nr. 12", "Datum: 14.02.2024", "Fassade | 73,76", "Gesamtbetrag EUR | 73,76"), typeGeneric},
		"a letter": {pageOf("Dear Anna,", "we met on 14.02.2024 and it was fine.", "Yours, Tom"), typeGeneric},
	} {
		v := classifyByFields(classify.Classification{Type: typeGeneric, Confidence: 0.9}, types.Shipped(), []doc.Page{c.page})
		if v.Type != c.want || v.Type != typeGeneric && v.Confidence >= classify.Sure {
			t.Errorf("%s: %+v, want %s", name, v, c.want)
		}
	}
}
