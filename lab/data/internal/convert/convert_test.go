package convert

import (
	"bytes"
	"compress/zlib"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"testing"
)

const invoiceXML = `<Invoice><ExchangedDocument><IssueDateTime><DateTimeString>20260131</DateTimeString></IssueDateTime></ExchangedDocument>
<Transaction><TradeAgreement><SellerTradeParty><SpecifiedTaxRegistration><ID schemeID="VA">DE1</ID></SpecifiedTaxRegistration></SellerTradeParty></TradeAgreement>
<TradeSettlement><ApplicableTradeTax><BasisAmount>100</BasisAmount><RateApplicablePercent>10.00</RateApplicablePercent></ApplicableTradeTax></TradeSettlement>
</Transaction></Invoice>`

func TestConverters(t *testing.T) {
	var deflated bytes.Buffer
	w := zlib.NewWriter(&deflated)
	w.Write([]byte(invoiceXML))
	w.Close()
	pdf := func(stream string) Document {
		content := "<<>>stream\nother\nendstream\n<<>>stream\r\n" + stream + "\r\nendstream"
		return Document{Content: []byte(content), Attachment: fmt.Sprintf("%x", sha256.Sum256([]byte(invoiceXML)))}
	}
	const invoice = `{"invoice_date":"2026-01-31","seller_vat_id":"DE1","taxes":[{"basis":"100.00","rate":"10"}]}`
	const form = `{"form":[{"id":0,"label":"question","text":"To:","linking":[[0,1]]},{"id":1,"label":"answer","text":"Acme"}]}`
	for _, c := range []struct {
		converter string
		document  Document
		fields    string // empty for an error
	}{
		{"cii", pdf(invoiceXML), invoice},
		{"cii", pdf(deflated.String()), invoice},
		{"cii", pdf("<Other/>"), ""},
		{"funsd", Document{Labels: []byte(form)}, `{"headers":[],"kv":[{"key":"To:","key_box":[0,0,0,0],"value":"Acme","value_boxes":[[0,0,0,0]]}]}`},
		{"invoice2data", Document{Labels: []byte(`[{"amount": 1.50}]`)}, `{"amount":1.50}`},
		{"invoice2data", Document{Labels: []byte(`[]`)}, ""},
		{"kleister", Document{Labels: []byte("\nparty=A_Ltd party=B term=1_year\n"), Line: 2}, `{"party":["A Ltd","B"],"term":"1 year"}`},
		{"kleister", Document{Labels: []byte("party=A\n"), Line: 2}, ""},
		{"zxing", Document{Labels: []byte("für")}, `{"text":"für"}`},
	} {
		files, err := Converters[c.converter].Convert([]Document{c.document})
		var record struct{ Fields json.RawMessage }
		if err == nil {
			err = json.Unmarshal(files["labels.jsonl"], &record)
		}
		if string(record.Fields) != c.fields || (err != nil) != (c.fields == "") {
			t.Errorf("%s: got %s (%v), want %s", c.converter, record.Fields, err, c.fields)
		}
	}
}
