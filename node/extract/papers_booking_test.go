package extract_test

import (
	"reflect"
	"slices"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/result/booking"
)

// testBooking checks that the booking of the invoice p has the amounts of its fields and its stored calculation.
func (p paper) testBooking(t *testing.T) {
	p.reading.Pages = slices.Clone(p.reading.Pages)
	for i := range p.reading.Pages {
		p.reading.Pages[i].Source = doc.FromText // the reader has no OCR engine
	}
	question := extract.Question{Types: types.Shipped(), Type: doc.TypeBooked}
	out, err := extract.New(extract.Config{}).Answer(extract.WordsFromPages(p.reading), question)
	if err != nil {
		t.Fatal(err)
	}
	r, v := &out.Result, booking.NewInvoice(&out.Result)
	c, b := totals.Of(r), booking.Of(v)
	if len(c.Lines) > 0 && !reflect.DeepEqual(c.Lines, r.Totals) {
		t.Errorf("stored %+v, but the fields yield %+v", r.Totals, c.Lines)
	}
	if b.Problem != "" {
		return
	}
	_, tax := b.NetAndTax()
	for field, booked := range map[string]int64{
		totals.FieldTax: tax, totals.FieldDue: c.Due() + c.Arrears, totals.FieldDiscount: b.Discount,
		totals.FieldWithholding: b.Withheld, totals.FieldRetention: b.Retained, totals.FieldCredit: b.Credit,
	} {
		if stated := v.Value(field); stated != "" && value.Abs(v.Amount(field)) != value.Abs(booked) {
			t.Errorf("%s is %s, but %s is booked", field, stated, b.Format(booked))
		}
	}
	if b.Prepaid != 0 && v.Value(totals.FieldPaid) == "" && b.Due() != 0 {
		t.Errorf("the prepayment of %s is invented", b.Format(b.Prepaid))
	}
	if value.Abs(b.Rounding) > totals.MaxRounding {
		t.Errorf("%s is booked as rounding", b.Format(b.Rounding))
	}
	stated := slices.Concat(c.Rates, []string{"", booking.ZeroRate})
	for _, row := range v.Items() {
		stated = append(stated, totals.ShortestDecimal(booking.Cell(row, "tax_rate")))
	}
	taxLines := slices.DeleteFunc(slices.Clone(c.Lines), func(l doc.TotalLine) bool { return l.Role != doc.TotalTax })
	for _, l := range b.Lines {
		if isCombined := len(taxLines) > len(b.Lines); !slices.Contains(stated, l.Rate) && !isCombined {
			t.Errorf("the rate %s is booked, but the invoice states %q", l.Rate, c.Rates)
		}
	}
}
