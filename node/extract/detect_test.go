package extract_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// tillReceipt returns a receipt over 38.40 with further lines above its items and below its total.
func tillReceipt(above, below string) doc.Reading {
	return headedPage("BRAMLEY HARDWARE LTD", "22 High Street, Frome BA11 1ER", above, "18/04/2026 14:32", "Wood glue 1L | 14.40",
		"Sanding discs | 24.00", "TOTAL | £38.40", below, "Thank you")
}

func TestDetect_TypeAndRule(t *testing.T) {
	t.Parallel()
	narrow := func(head ...string) doc.Reading {
		return headedPage(slices.Concat([]string{"Selwick Supplies Ltd"}, head, []string{"Date: 2026-08-27", "Desk lamp 7 2,065.00", "Total: £2,065.00"})...)
	}
	for name, c := range map[string]struct {
		page       doc.Reading
		want, rule string
		isSure     bool
	}{
		"a narrow invoice":       {narrow("INVOICE", "Invoice No: 1220", "Bill To: Wexcombe Ltd"), "invoice", "invoice-title", true},
		"a narrow quote":         {narrow("QUOTATION"), "notice", "notice-title", true},
		"a till's tax invoice":   {tillReceipt("TAX INVOICE | Invoice No: 30417", "Cash 40.00 | Change 1.60"), "receipt", "", true},
		"a till's order number":  {tillReceipt("^Bestellung 45", "Cash 40.00 | Change 1.60"), "receipt", "", true},
		"an order":               {chandlerBill(500, "^Order", "Order no: 48213", "Supplier: Calder Fixings Ltd"), "purchase_order", "order-or-delivery", true},
		"a shop's order summary": {chandlerBill(500, "^Order 48213", "Sold by: Tarnwick Chandlery Ltd", "Bill to: Wexcombe Ltd"), "invoice", "", true},
		"a Hungarian order":      {chandlerBill(500, "^Megrendelés"), "purchase_order", "title", true},
		"an invoice of an order": {chandlerBill(500, "^Purchase Order 7741", "Invoice no: 3391", "Invoice date: 17 March 2026"), "invoice", "invoice-labels", false},
		"a delivery note":        {narrow("DELIVERY NOTE", "Invoice No: 1220"), "delivery_note", "title", true},
		"a dispatch number":      {headedPage("Selwick Supplies Ltd", "^WH/OUT/00012", "Product | Quantity", "Desk lamp | 7.00 Units"), "delivery_note", "title", true},
		"a draft order":          {chandlerBill(500, "^Purchase Order", "^DRAFT", "PO no: 48213", "Order date: 17 March 2026"), "purchase_order", "", false},
		"a receipt of few words": {headedPage("TANKHOF WEBER", "14.02.2024 07:31", "SUPER E10 | 73,76", "GESAMTBETRAG EUR | 73,76", "VISA | 73,76"), "receipt", "", true},
		"a letter":               {headedPage("Dear Anna,", "we met on 14.02.2024 and it was fine.", "Yours, Tom"), "generic", "model", false},
	} {
		r := answerKind(t, c.page, extract.Question{})
		if r.Type != c.want || c.rule != "" && r.TypeDecidedBy != c.rule || r.IsTypeUncertain() == c.isSure {
			t.Errorf("%s: %s by %s at %v, from %+v", name, r.Type, r.TypeDecidedBy, r.TypeConfidence, r.TypeEvidence)
		}
		if again := detect.Decide(r.TypeEvidence); again.Type != r.Type || again.Confidence != r.TypeConfidence {
			t.Errorf("%s: the recorded evidence leads to %+v", name, again)
		}
		x := detect.Explain(r)
		if x.Rule.Text == "" || slices.ContainsFunc(x.Evidence, func(f detect.Finding) bool { return f.Text == "" }) {
			t.Errorf("%s: a text is missing in %+v", name, x)
		}
	}
}

func TestDetect_AcknowledgementIsNoOrder(t *testing.T) {
	t.Parallel()
	for _, title := range [][]string{{"^Purchase Order Acknowledgement"}, {"^Purchase Order", "^Acknowledgement"}} {
		r := answerKind(t, chandlerBill(500, append(title, "PO no: 48213", "Order date: 17 March 2026")...), extract.Question{})
		if r.Type == "purchase_order" && !r.IsTypeUncertain() {
			t.Errorf("%q: %s at %v, route %s", title, r.Type, r.TypeConfidence, r.Route)
		}
	}
}

func TestDetect_RefundsAndDeclinedSalesWait(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		above, below string
		want         doc.HoldCode
	}{
		{"*** REFUND ***", "VISA | £38.40", doc.HoldNotPayable},
		{"Retourenbon", "VISA | £38.40", doc.HoldNotPayable},
		{"", "Refunded to VISA | £38.40", doc.HoldNotPayable},
		{"", "DECLINED - SALE VOID", doc.HoldCancelled},
		{"", "Zahlung abgelehnt", doc.HoldCancelled},
		{"No refund without this receipt", "Refund within 28 days", ""},
		{"", "REFUND", ""},
	} {
		r := answerKind(t, tillReceipt(c.above, c.below), extract.Question{Type: "receipt"})
		if len(r.Holds) != len(strings.Fields(string(c.want))) || c.want != "" && r.Holds[0].Code != c.want {
			t.Errorf("%q, %q: the holds are %+v, want %q", c.above, c.below, r.Holds, c.want)
		}
	}
}

func TestKind_LargeTextBesideTheTitle(t *testing.T) {
	t.Parallel()
	const name, street, number = "Tarnwick Chandlery Ltd", "4 Quay Street, Whitby YO21 1DN", "Invoice No: 58211"
	const columns = "Description | Quantity | Unit price | Amount"
	for _, c := range []struct {
		head     []string
		accepted bool
	}{
		{[]string{"^ropeWorks", name, street, "", number, columns}, true},
		{[]string{name, "^Ropes and Sails", street, "", number, columns}, true},
		{[]string{name, street, "", number, "^" + columns}, true},
		{[]string{name, street, "", number, "^Date | Description | Debit | Credit"}, true},
		{[]string{name, street, "", number, "^Payment details", columns}, true},
		{[]string{name, street, "^Berthing Invoice", number, columns}, true},
		{[]string{name, street, "^Invoice 58211 Harbour works", columns}, true},
		{[]string{"^Goodwill Voucher", name, street, "", number, columns}, false},
		{[]string{name, street, "^Berthing Invoice", "Document No: 58211", columns}, false},
		{[]string{"^Goodwill Voucher: | 58211", name, street, "^Invoice", number, columns}, false},
		{[]string{name, street, "^Chargeback Invoice", number, columns}, false},
		{[]string{name, street, "^Invoice 58211 withdrawn", columns}, false},
	} {
		page := headedPage(append(c.head, "Mooring rope | 1 | 500.00 | 500.00", "| | VAT 20% | 100.00", "| | Total | £600.00")...)
		assertKind(t, strings.Join(c.head, ", "), answerKind(t, page, extract.Question{Type: "invoice"}), "380", c.accepted)
	}
}

func TestSplit_BillWithSpecimenAndAnnex(t *testing.T) {
	t.Parallel()
	const header = "Skerry Telecom Ltd | Invoice number: 6602184417"
	first := chandlerBill(180, "^Invoice", "Invoice number: 6602184417", "Page 1 of 5")
	specimen := chandlerBill(900, "^Invoice", "Invoice number: 1234567890")
	annex := headedPage(header, "^Invoice 1", "Description | Quantity | Unit price | Amount", "Line rental | 6 | 25.00 | 150.00", "| | Total | £150.00", "Page 3 of 5")
	calls := func(position string) doc.Reading {
		return headedPage(header, "Calls abroad | 30 | 0.50 | 15.00", "| | Total | £15.00", position)
	}
	other := chandlerBill(700, "^Invoice", "Invoice number: 6602184502")
	for name, c := range map[string]struct {
		pages   []doc.Reading
		isOne   bool
		inserts []int
	}{
		"the whole bill":             {[]doc.Reading{first, specimen, annex, calls("Page 4 of 5"), calls("Page 5 of 5")}, true, []int{2}},
		"an annex without a number":  {[]doc.Reading{first, headedPage("^Annex", "Date: 2 March 2026", "Line rental | 150.00", "Total | £150.00", "Page 2 of 5")}, true, nil},
		"another invoice behind it":  {[]doc.Reading{first, specimen, annex, other}, false, []int{2}},
		"another invoice within it":  {[]doc.Reading{first, other, calls("Page 2 of 5")}, false, nil},
		"another invoice and a copy": {[]doc.Reading{first, other, first}, false, nil},
	} {
		var pages []doc.Page
		for _, r := range c.pages {
			pages = append(pages, r.Pages...)
		}
		plan := split.Find(pageroles.Of(pages), split.Site{})
		if isOne := plan.Whole() && len(plan.Proposed) == 0; isOne != c.isOne || !slices.Equal(plan.Inserts, c.inserts) {
			t.Errorf("%s: %+v", name, plan)
		}
	}
}

func TestDetect_JapaneseSupermarketReceipt(t *testing.T) {
	t.Parallel()
	for _, end := range [][]string{{"現計 | ¥891"}, {"お買上計 | ¥891", "釣り | ¥109"}, {"税込計 | ¥891", "預り金 | ¥1,000", "つり銭 | ¥109"}} {
		r := answerKind(t, headedPage(append([]string{
			"まるやまストア 桜台店", "TEL 03-5555-0142", "毎度ありがとうございます", "2026年 3月16日(月) 18:42", "外8 牛乳 | ¥218", "外8 食パン | ¥356", "外10 台所用洗剤 | ¥248",
			"小計 | ¥822", "外税額 8% | ¥45", "外税額 10% | ¥24", "買上点数 | 3点",
		}, end...)...), extract.Question{})
		if total := r.Values("total"); r.Type != "receipt" || !slices.Equal(total, []string{"891.00"}) {
			t.Errorf("%q: type %s, total %q", end, r.Type, total)
		}
	}
}
