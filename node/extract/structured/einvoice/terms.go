package einvoice

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/markup"
	"github.com/recto-edge/recto/node/extract/pattern"
)

// term is one of the terms under which an invoice is paid.
type term struct {
	due      string // as the file has it
	discount bool   // who pays by then pays less
	days     int    // from the invoice on, for which the discount is given; 0: not said
}

// cashDiscount is how German invoices write one into the text of the terms.
var cashDiscount = pattern.New(`(?i)#SKONTO#(?:TAGE=(\d{1,3})#)?`)

// dueDate adds the day by which all is to be paid: the first one without a discount. The last day of a
// discount is none, and where nothing else is stated a person has to look.
func (b *builder) dueDate(terms []term) {
	var last term
	for _, t := range terms {
		day, _ := isoDate(t.due)
		before, _ := isoDate(last.due)
		if t.due != "" && (last.due == "" || last.discount && (!t.discount || day > before)) {
			last = t
		}
	}
	f, ok := b.field("due_date", doc.Date, last.due)
	if !ok {
		return
	}
	if issued := b.find("invoice_date"); issued != nil && last.discount && last.days > 0 {
		if from, err := time.Parse(time.DateOnly, issued.Value); err == nil && from.AddDate(0, 0, last.days).Format(time.DateOnly) == f.Value {
			f.Confidence = inDoubt
		}
	}
	b.fields = append(b.fields, f)
}

// inDoubt is the confidence in a value that the file states and that may mean something else.
const inDoubt = 0.5

// terms gives those that the invoice states. UBL has the day with the invoice, or, of a credit note, with the payment.
func (b *builder) terms(root *markup.Node) []term {
	if due := root.Str("DueDate"); due != "" {
		return []term{{due: due}}
	}
	var out []term
	for _, n := range root.All(strings.TrimSuffix(terms, "/"), "PaymentTerms") {
		t := term{due: cmp.Or(n.Str("DueDateDateTime"+day), n.Str("PaymentDueDate"))}
		d := n.First("ApplicableTradePaymentDiscountTerms")
		t.discount = d != nil || n.Str("SettlementDiscountPercent|SettlementDiscountAmount") != ""
		if period := d.First("BasisPeriodMeasure"); period.Attr("unitCode") == "DAY" {
			t.days, _ = strconv.Atoi(period.Value())
		}
		out = append(out, t.said(n.Str("Description|Note")))
	}
	for _, n := range root.All("PaymentMeans/PaymentDueDate") {
		out = append(out, term{due: n.Value()})
	}
	return out
}

// said adds what the text of the terms says of a discount.
func (t term) said(text string) term {
	m := cashDiscount.FindStringSubmatch(text)
	if m != nil && t.days == 0 {
		t.days, _ = strconv.Atoi(m[1])
	}
	inWords := (locale.Has("discounts", text) || locale.Has("cash discounts", text)) && !locale.Has("whole sum", text)
	t.discount = t.discount || m != nil || inWords
	return t
}
