package extract_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/detect/split"
	"github.com/recto-edge/recto/node/extract/fixturetest"
	"github.com/recto-edge/recto/node/extract/learned/lesson"
	"github.com/recto-edge/recto/node/extract/structure/pageroles"
)

// headedPage lays out a born-digital page. A line that begins with "^" is printed at twice the size.
func headedPage(lines ...string) doc.Reading {
	var large []int
	lines = slices.Clone(lines)
	for i, line := range lines {
		if rest, ok := strings.CutPrefix(line, "^"); ok {
			lines[i], large = rest, append(large, i)
		}
	}
	r := fixturetest.Lines(lines...)
	r.Pages[0].Source = doc.FromText
	for i := range r.Pages[0].Words {
		box := &r.Pages[0].Words[i].Box
		line := (box[1] - 40) / 30
		box[1], box[3] = box[1]+20*line, box[3]+20*line
		if slices.Contains(large, line) {
			box[3] += 20
		}
	}
	return r
}

// chandlerBill returns a complete document with the given head, whose total is 1.2 times net.
func chandlerBill(net int, head ...string) doc.Reading {
	return headedPage(slices.Concat(
		[]string{"Tarnwick Chandlery Ltd", "4 Quay Street", "Whitby YO21 1DN", "Tel 01632 960871", "VAT No GB 999 9999 73"}, head,
		[]string{
			"Date: 17 March 2026", "Description | Quantity | Unit price | Amount", fmt.Sprintf("Mooring rope | 1 | %d.00 | %[1]d.00", net),
			fmt.Sprintf("| | Subtotal | %d.00", net), fmt.Sprintf("| | VAT 20%% | %d.00", net/5), fmt.Sprintf("| | Total | £%d.00", net+net/5),
		})...)
}

func answerKind(t *testing.T, r doc.Reading, q extract.Question) doc.Result {
	t.Helper()
	if q.Types == nil {
		q.Types = types.Shipped()
	}
	out, err := extract.New(extract.Config{}).Answer(extract.WordsFromPages(r), q)
	if err != nil {
		t.Fatal(err)
	}
	return out.Result
}

// assertKind checks the type code of r, and that r is held exactly if the code is not to be accepted.
func assertKind(t *testing.T, name string, r doc.Result, code string, accepted bool) {
	t.Helper()
	f := fixturetest.Field(r.Fields, "type_code")
	if f.Value != code || f.Accepted != accepted || r.HasWarning(doc.WarnKindUnclear) == accepted || !accepted && r.Route != doc.RouteReview {
		t.Errorf("%s: code %q from %q, accepted %v, warnings %q; want %s, accepted %v", name, f.Value, f.Raw, f.Accepted, r.Warnings, code, accepted)
	}
}

func TestKind_FollowsTheMainHeading(t *testing.T) {
	t.Parallel()
	const number = "Invoice No: 58211"
	for _, c := range []struct {
		head     []string
		code     string
		accepted bool
	}{
		{[]string{"^Sales Invoice", number}, "380", true},
		{[]string{"^I N V O I C E", number}, "380", true},
		{[]string{"^Tarnwick Invoice", number}, "380", true},
		{[]string{"^Invoice", number, "Replaces the goods on credit note 7710"}, "380", true},
		{[]string{"^Invoice", number, "Credit note no: 7710"}, "380", true},
		{[]string{number}, "380", true},
		{[]string{"^Credit note for invoice 58211", "Document No: 7710"}, "381", true},
		{[]string{"^Hyvityslasku", "Document No: 7710"}, "381", true},
		{[]string{"Document No: 58211"}, "380", false},
		{[]string{"^Goodwill Voucher", number}, "380", false},
		{[]string{"GOODWILL VOUCHER", number}, "380", false},
		{[]string{"", "Overcharge Refund", number}, "380", false},
		{[]string{"", "Draft Invoice", number}, "380", false},
		{[]string{"Order 58211", "BILL"}, "380", false},
		{[]string{"^Invoice", "REVERSAL", number}, "380", false},
		{[]string{"^Receipt re overpayment", number}, "380", false},
		{[]string{"^Reversal Invoice", number}, "380", false},
		{[]string{"^Invoice / Credit Note", number}, "381", false},
		{[]string{"^Invoice", "^Credit Note", number}, "381", false},
		{[]string{"^Invoice", "^Goodwill Voucher", number}, "380", false},
		{[]string{"^Corrected Invoice", number}, "384", false},
	} {
		assertKind(t, strings.Join(c.head, ", "), answerKind(t, chandlerBill(500, c.head...), extract.Question{Type: "invoice"}), c.code, c.accepted)
	}
}

func TestKind_CreditNoteHasItsOwnNumber(t *testing.T) {
	t.Parallel()
	for _, own := range []string{"Adjustment note no: AN-7710", "Document No: AN-7710"} {
		r := answerKind(t, chandlerBill(500, "^Adjustment Note", "Invoice No: 58211", own), extract.Question{Type: "invoice"})
		if got := r.Facts().Number; got != "AN-7710" {
			t.Errorf("%s: the number is %q", own, got)
		}
	}
	r := answerKind(t, chandlerBill(500, "^Credit Note", "Invoice No: 58211"), extract.Question{Type: "invoice"})
	if f := fixturetest.Field(r.Fields, "invoice_number"); f.Accepted {
		t.Errorf("%s is accepted, but may be the number of the credited invoice", f.Value)
	}
}

func TestKind_HeadingConfirmsItsNumber(t *testing.T) {
	t.Parallel()
	r := answerKind(t, chandlerBill(500, "^Daňový doklad 2026058211"), extract.Question{Type: "invoice"})
	if f := fixturetest.Field(r.Fields, "invoice_number"); f.Value != "2026058211" || !f.Accepted {
		t.Errorf("the number is %q, accepted %v", f.Value, f.Accepted)
	}
}

func TestKind_HoldsInAnEditedInvoiceType(t *testing.T) {
	t.Parallel()
	edited := fixturetest.Type(t, "invoice")
	edited.Needed = []string{"gross_total"}
	r := answerKind(t, chandlerBill(500, "^Goodwill Voucher", "Invoice No: 58211"), extract.Question{Type: "invoice", Types: []doc.Type{edited}})
	assertKind(t, "edited type", r, "380", false)
}

func TestKind_IsLearnedForTheSupplier(t *testing.T) {
	t.Parallel()
	invoice := fixturetest.Type(t, "invoice")
	for name, c := range map[string]struct {
		taught, lesson string
		next           []string
		code           string
		accepted       bool
	}{
		"an unknown credit heading":  {"^Goodwill Voucher", "381", []string{"^Goodwill Voucher"}, "381", true},
		"an unknown invoice heading": {"^Harbour Dues", "380", []string{"^Harbour Dues"}, "380", true},
		"no heading":                 {"", "380", []string{""}, "380", true},
		"a credit without a heading": {"", "381", []string{""}, "381", false},
		"another unknown heading":    {"^Harbour Dues", "380", []string{"^Goodwill Voucher"}, "380", false},
		"an invoice after a credit":  {"^Goodwill Voucher", "381", []string{"^Invoice"}, "380", true},
		"a further heading":          {"^Invoice", "380", []string{"^Invoice", "^| | Goodwill Voucher"}, "380", false},
		"a wrong correction":         {"^Invoice", "381", []string{"^Invoice"}, "380", false},
	} {
		memory := lesson.NewMemory(invoice, []lesson.Lesson{{
			ID: "first", Reading: chandlerBill(500, c.taught, "Document No: 58211"),
			Labels: map[string]string{
				"seller_name": "Tarnwick Chandlery Ltd", "invoice_number": "58211", "invoice_date": "2026-03-17", "gross_total": "600.00",
				"type_code": c.lesson,
			},
		}})
		q := extract.Question{Type: "invoice", Knowledge: extract.Known{"invoice": {Memory: memory}}}
		assertKind(t, name, answerKind(t, chandlerBill(700, append(c.next, "Document No: 58340")...), q), c.code, c.accepted)
	}
}

func TestKind_OwnCompanyIsNoHeading(t *testing.T) {
	t.Parallel()
	bill := chandlerBill(500, "Invoice No: 58211", "^Harbour Rowers")
	assertKind(t, "unknown words", answerKind(t, bill, extract.Question{}), "380", false)
	own := masterdata.New([]masterdata.Company{{Identity: masterdata.Identity{Name: "Harbour Rowers"}}}, nil)
	assertKind(t, "own company", answerKind(t, bill, extract.Question{Site: own}), "380", true)
}

func TestKind_StatementListsInvoices(t *testing.T) {
	t.Parallel()
	for title, finishes := range map[string]bool{"^Statement": true, "^Where you stand": false} {
		r := answerKind(t, headedPage("Tarnwick Chandlery Ltd", "4 Quay Street", title, "Date: 31 March 2026", "Date | Details | Amount | Balance",
			"3 March 2026 | Invoice 58211 | 600.00 | 600.00", "17 March 2026 | Invoice 58340 | 840.00 | 1,440.00", "| | Amount due | £1,440.00"), extract.Question{})
		if r.Type != "notice" || fixturetest.Field(r.Fields, "paper").Accepted != finishes {
			t.Errorf("%s: type %s, route %s", title, r.Type, r.Route)
		}
	}
	if r := answerKind(t, chandlerBill(500, "^Statement of Account", "Statement number: 58211"), extract.Question{}); r.Type != "invoice" {
		t.Errorf("a bill headed as a statement has the type %s", r.Type)
	}
}

func TestSplit_LaterPagesOfAnInvoice(t *testing.T) {
	t.Parallel()
	first := chandlerBill(500, "^Invoice", "Invoice No: 58211", "Page 1 of 2")
	for name, c := range map[string]struct {
		page doc.Reading
		asks bool
	}{
		"another invoice":    {page: chandlerBill(700, "^Invoice", "Invoice No: 58212", "Page 2 of 2"), asks: true},
		"its credit note":    {page: chandlerBill(200, "^Credit Note", "Credit note no: 7710", "Invoice No: 58211", "Page 2 of 2"), asks: true},
		"an unknown heading": {page: chandlerBill(200, "^Goodwill Voucher", "Document No: 7710", "Page 2 of 2"), asks: true},
		"a refund that cites": {page: headedPage("^Rebate", "Relates to 58211", "Date: 24 March 2026", "Description | Quantity | Unit price | Amount",
			"Mooring rope | 1 | 50.00 | 50.00", "| | Subtotal | 50.00", "| | VAT 20% | 10.00", "| | Total | £60.00"), asks: true},
		"a bill with terms": {page: chandlerBill(200, "^Berthing Dues", "Document No: 7710", "^Terms and Conditions", "Page 2 of 2"), asks: true},
		"no number":         {page: chandlerBill(700, "^Invoice", "Page 2 of 2"), asks: true},
		"a copy":            {page: chandlerBill(500, "^Invoice", "Invoice No: 58211", "Page 1 of 1")},
		"a continuation":    {page: headedPage("^Invoice", "Invoice No: 58211", "Rope, by the metre | 50.00", "Total | 50.00")},
		"terms":             {page: headedPage("^Terms and Conditions", "Version no: 2026-114", "A reminder costs | 15.00", "Page 1 of 1")},
		"a delivery note":   {page: headedPage("^Delivery Note", "Delivery note no: 9914", "Invoice No: 58211", "Page 1 of 1")},
	} {
		plan := split.Find(pageroles.Of(slices.Concat(first.Pages, c.page.Pages)), split.Site{})
		if !plan.Whole() || len(plan.Proposed) > 0 != c.asks {
			t.Errorf("%s: %+v", name, plan)
		}
	}
}

func TestKind_ChineseHeadingMayBeginWithAPlace(t *testing.T) {
	t.Parallel()
	for heading, want := range map[string]struct {
		code     string
		accepted bool
	}{
		"北京市增值税普通发票": {"380", true}, "广西壮族自治区增值税专用发票": {"380", true}, "湖北省武汉市通用定额发票": {"380", true},
		"深圳电子普通发票": {"380", true}, "苏州红字发票": {"381", true}, "江苏省冲销增值税专用发票": {"380", false},
	} {
		page := headedPage("^"+heading, "发票号码：12345678", "开票日期：2026年03月16日", "购买方：杭州远山科技有限公司", "销售方：东方文具有限公司",
			"合计金额：¥100.00", "合计税额：¥13.00", "价税合计：¥113.00")
		assertKind(t, heading, answerKind(t, page, extract.Question{}), want.code, want.accepted)
	}
}
