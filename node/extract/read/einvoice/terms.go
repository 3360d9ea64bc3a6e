package einvoice

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/read/markup"
)

// paymentTerm is one payment term of an invoice: a due date, possibly with an early payment discount.
type paymentTerm struct {
	due      string // as written in the file
	discount bool   // paying by the due date earns a discount
	days     int    // discount period from the invoice date; 0 if not stated
	partial  bool   // the term states its own amount or share, as an instalment does
}

// cashDiscount matches the German convention for encoding a cash discount in the payment terms text.
var cashDiscount = pattern.New(`(?i)#SKONTO#(?:TAGE=(\d{1,3})#)?`)

// addDueDate adds the date by which the full amount is due: the first due date without a discount, or else the
// latest. A date that only ends a discount period gets a low confidence, so that it is reviewed.
func (b *builder) addDueDate(terms []paymentTerm) {
	var instalments []string
	for _, t := range terms {
		if t.partial && !t.discount {
			instalments = append(instalments, t.due)
		}
	}
	if b.addInstalments(instalments) {
		return
	}
	var last paymentTerm
	for _, t := range terms {
		date, _ := isoDate(t.due)
		lastDate, _ := isoDate(last.due)
		if t.due != "" && (last.due == "" || last.discount && (!t.discount || date > lastDate)) {
			last = t
		}
	}
	f, ok := b.field("due_date", doc.Date, last.due)
	if !ok {
		return
	}
	if issued := b.find("invoice_date"); issued != nil && last.discount && last.days > 0 {
		if from, err := time.Parse(time.DateOnly, issued.Value); err == nil && from.AddDate(0, 0, last.days).Format(time.DateOnly) == f.Value {
			accept.RecordFigure(&f, accept.Incomplete, ambiguousConfidence)
		}
	}
	b.fields = append(b.fields, f)
}

// addInstalments adds the due date of an invoice that is payable on several dates, and reports whether dates holds
// several. The due date is the earliest. It gets a low confidence because it applies to only a part of the total.
func (b *builder) addInstalments(dates []string) bool {
	var valid []string
	for _, raw := range dates {
		if date, ok := isoDate(raw); ok {
			valid = append(valid, date)
		}
	}
	slices.Sort(valid)
	if valid = slices.Compact(valid); len(valid) < 2 {
		return false
	}
	f, _ := b.field("due_date", doc.Date, valid[0])
	accept.RecordFigure(&f, accept.Incomplete, ambiguousConfidence)
	b.fields = append(b.fields, f)
	b.warnings = append(b.warnings, doc.NewWarning(doc.WarnEInvoiceInstalments, len(valid), valid[len(valid)-1]))
	return true
}

// addNationalDueDate adds the due date of an invoice in the national format f. An overpaid invoice has none.
func (b *builder) addNationalDueDate(f *format, n *markup.Node) {
	if overpaid := b.amount("overpaid_total"); overpaid != nil && overpaid.Sign() != 0 {
		b.warnings = append(b.warnings, doc.NewWarning(doc.WarnEInvoiceOverpaid, b.find("overpaid_total").Value))
		return
	}
	if f.dueDates == nil {
		return
	}
	if dates := f.dueDates(n); len(dates) > 0 && !b.addInstalments(dates) {
		b.add("due_date", doc.Date, dates[0])
	}
}

// datesAt returns a function for format.dueDates that selects the values at the first of paths that has any.
func datesAt(paths ...string) func(*markup.Node) []string {
	return func(n *markup.Node) []string {
		for _, path := range paths {
			if dates := selectValues(n, path); len(dates) > 0 {
				return dates
			}
		}
		return nil
	}
}

// addDays returns the date that follows from by a number of days, or "" if either is missing or invalid.
func addDays(from, days string) string {
	const maxDays = 999
	from, _ = isoDate(from)
	date, err := time.Parse(time.DateOnly, from)
	count, countErr := strconv.Atoi(days)
	if err != nil || countErr != nil || count < 0 || count > maxDays {
		return ""
	}
	return date.AddDate(0, 0, count).Format(time.DateOnly)
}

// ambiguousConfidence is the confidence of a value that the file states but that may mean something else.
const ambiguousConfidence = 0.5

// paymentTerms returns the invoice's payment terms. UBL has the due date on the invoice or, for a credit note, in
// the payment means.
func (b *builder) paymentTerms(root *markup.Node) []paymentTerm {
	if due := root.Str("DueDate"); due != "" {
		return []paymentTerm{{due: due}}
	}
	var out []paymentTerm
	for _, n := range root.All(strings.TrimSuffix(terms, "/"), "PaymentTerms") {
		out = append(out, readPaymentTerm(n))
	}
	for _, n := range root.All("PaymentMeans/PaymentDueDate") {
		out = append(out, paymentTerm{due: n.Value()})
	}
	return out
}

// readPaymentTerm returns the payment term in the element n.
func readPaymentTerm(n *markup.Node) paymentTerm {
	t := paymentTerm{due: cmp.Or(n.Str("DueDateDateTime"+day), n.Str("PaymentDueDate|InstallmentDueDate"))}
	t.partial = n.Str("PartialPaymentAmount|PartialPaymentPercent|Amount|PaymentPercent|InstallmentDueDate") != ""
	d := n.First("ApplicableTradePaymentDiscountTerms")
	t.discount = d != nil || n.Str("SettlementDiscountPercent|SettlementDiscountAmount") != ""
	if period := d.First("BasisPeriodMeasure"); period.Attr("unitCode") == "DAY" {
		t.days, _ = strconv.Atoi(period.Value())
	}
	return t.withDiscountFromText(n.Str("Description|Note"))
}

// withDiscountFromText returns t updated with any discount that the terms text mentions.
func (t paymentTerm) withDiscountFromText(text string) paymentTerm {
	m := cashDiscount.FindStringSubmatch(text)
	if m != nil && t.days == 0 {
		t.days, _ = strconv.Atoi(m[1])
	}
	inWords := (locale.Has("discounts", text) || locale.Has("cash discounts", text)) && !locale.Has("whole sum", text)
	t.discount = t.discount || m != nil || inWords
	return t
}
