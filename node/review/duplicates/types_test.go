package duplicates

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/decision"
	"github.com/recto-edge/recto/node/review/ledger/ledgertest"
)

// document returns an extracted document with fields such as "total=27.84". A value that ends in "?" is doubtful, one
// that ends in "~" is likely but unverified, and of two values for a field the last one counts. The field text is
// the page text, with "|" between lines; its first line is that of the date. The field rows has line items
// such as "4711x3 4712x5".
func document(docType string, fields ...string) doc.Record {
	r := doc.Record{Revision: 3, State: doc.StateReading, Result: &doc.Result{Type: docType, Route: doc.RouteLocal}}
	values := map[string]string{}
	for _, pair := range fields {
		name, value, _ := strings.Cut(pair, "=")
		values[name] = value
	}
	for name, value := range values {
		value, unverified := strings.CutSuffix(value, "?")
		f := doc.Field{Name: name, Value: value, Accepted: !unverified, Source: doc.FromOCR, Page: 1, Box: &doc.Box{0, 0, 50, 10}}
		if likely, ok := strings.CutSuffix(value, "~"); ok {
			f.Value, f.Accepted, f.Confidence = likely, false, 0.9
		}
		if name == "rows" {
			f = doc.Field{Name: "line_items", Type: doc.Table}
			for _, row := range strings.Fields(value) {
				article, quantity, _ := strings.Cut(row, "x")
				f.Rows = append(f.Rows, []doc.Field{{Name: "article_no", Value: article, Box: &doc.Box{}}, {Name: "quantity", Value: quantity, Box: &doc.Box{}}})
			}
		}
		if value != "" {
			r.Result.Fields = append(r.Result.Fields, f)
		}
	}
	return r
}

// pageText returns the page text that document has stored in r.
func pageText(_ context.Context, r doc.Record) (doc.Reading, error) {
	var page doc.Page
	for i, line := range strings.Split(strings.Join(r.Result.Values("text"), ""), "|") {
		for _, word := range strings.Fields(line) {
			page.Words = append(page.Words, doc.Word{Text: word, Line: i, Box: doc.Box{0, 20 * i, 50, 20*i + 10}})
		}
	}
	return doc.Reading{Pages: []doc.Page{page}}, nil
}

func numberedAs(n int, r doc.Record) doc.Record {
	r.ID = doc.ID(fmt.Sprintf("%026d", n))
	return r
}

func documentsOf(docType string, usual ...string) func(...string) doc.Record {
	return func(fields ...string) doc.Record {
		return document(docType, append(usual[:len(usual):len(usual)], fields...)...)
	}
}

var (
	receipt  = documentsOf("receipt", "company=Wrenfold Stores", "date=2026-11-21", "total=27.84", "text=21/11/2026 12:24|Open 7:45-20:15")
	delivery = documentsOf("delivery_note", "seller_name=Pellwick Ltd", "delivery_date=2026-11-21", "delivery_note_number=DN-41225",
		"order_reference=PO-7001", "rows=4711x3 4712x5 4713x1")
	order = documentsOf("purchase_order", "buyer_name=Harrowmede Ltd", "supplier_name=Pellwick Ltd", "order_date=2026-11-21",
		"order_number=1001", "total=480.00")
	airtime = documentsOf("order", "advertiser=Future PAC", "contract_num=387130", "flight_from=2026-10-13", "gross_amount=9865.00")
)

func TestAsksAboutOtherTypes(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		a, b doc.Record
		ask  bool
	}{
		"receipt twice":                     {receipt("number=41704"), receipt("number=41704"), true},
		"receipt reprinted later":           {receipt("number=41704"), receipt("number=41704", "text=21/11/2026 12:47"), true},
		"receipt without a number twice":    {receipt(), receipt("company=WRENF0LD", "text=21/11/202612:24"), true},
		"receipt with a misread number":     {receipt("number=41704"), receipt("number=41104"), true},
		"receipt whose end is cut off":      {receipt("number=17", "total="), receipt("number=17"), true},
		"time on its own line":              {receipt("text=21/11/2026|Time 12:24"), receipt("text=21/11/2026|12.24 Uhr"), true},
		"same purchase later":               {receipt("number=41390"), receipt("number=41427", "text=21/11/2026 12:47"), false},
		"same purchase later, no number":    {receipt(), receipt("text=21/11/2026 12:47|Open 7:45-20:15"), false},
		"same purchase seconds later":       {receipt("text=12:24:05"), receipt("text=12:24:41"), false},
		"same purchase in the evening":      {receipt("text=8:15 AM"), receipt("text=8:15 PM"), false},
		"same purchase later, till number":  {receipt("number=3"), receipt("number=3", "text=21/11/2026 12:47"), false},
		"same purchase later, phone number": {receipt("number=3507405?"), receipt("number=3507405?", "text=21/11/2026 12:47"), false},
		"next ticket in the same minute":    {receipt("number=41704"), receipt("number=41705"), false},
		"next ticket, unverified numbers":   {receipt("number=41704~"), receipt("number=41705~"), false},
		"unverified number, misread time":   {receipt("number=41704~"), receipt("number=41704~", "text=21/11/2026 12:21"), true},
		"unverified, badly misread number":  {receipt("number=41704~"), receipt("number=45704~"), true},
		"neither number nor time":           {receipt("text=21/11/2026"), receipt("text=21/11/2026"), true},
		"only opening hours":                {receipt("text=21/11|7:45 - 20:15|until 22:00"), receipt("text=21/11|7:45 - 20:15|until 22:00"), true},
		"midnight with every date":          {receipt("text=21/11/2026 00:00:00"), receipt("text=21/11/2026 00:00:00"), true},
		"no time, another shop":             {receipt("text=21/11/2026"), receipt("text=21/11/2026", "company=Osterly Kiosk"), false},
		"no time, other numbers":            {receipt("text=21/11/2026", "number=41390"), receipt("text=21/11/2026", "number=41427"), false},
		"same number on the next day":       {receipt("number=41704"), receipt("number=41704", "date=2026-11-22"), false},
		"receipt for an invoice":            {invoice(1, "Wrenfold Stores", "41704", "2026-11-21", "27.84"), receipt("number=41704"), false},

		"delivery note twice":             {delivery(), delivery("rows="), true},
		"delivery note, misread supplier": {delivery(), delivery("seller_name=Harrowmede"), true},
		"rescan with the missing page":    {delivery("delivery_note_number=17", "rows=4711x3"), delivery("delivery_note_number=17"), true},
		"partial delivery":                {delivery(), delivery("delivery_note_number=DN-41226"), false},
		"partial delivery with a suffix":  {delivery("delivery_note_number=7001-1"), delivery("delivery_note_number=7001-2"), false},
		"order's number, another day":     {delivery("delivery_note_number=PO-7001"), delivery("delivery_note_number=PO-7001", "delivery_date=2026-11-24"), false},
		"order's number, other goods":     {delivery("delivery_note_number=PO-7001"), delivery("delivery_note_number=PO-7001", "rows=4711x7 4720x5"), false},
		"delivery note without a number":  {delivery("delivery_note_number="), delivery("delivery_note_number="), false},

		"order twice":                     {order(), order(), true},
		"order without its last page":     {order("total="), order(), true},
		"another customer's order":        {order(), order("buyer_name=Tormsley Hardware", "total=95.00"), false},
		"call-off under the same number":  {order(), order("order_date=2026-12-21"), false},
		"equal order with another number": {order(), order("order_number=1002"), false},
		"advertising order twice":         {airtime(), airtime(), true},
		"next flight of the contract":     {airtime(), airtime("flight_from=2026-10-20"), false},
		"type without a rule":             {document("notes", "number=41704", "date=2026-11-21", "total=1.00"), document("notes", "number=41704", "date=2026-11-21", "total=1.00"), false},
	} {
		for _, concurrent := range []bool{false, true} {
			t.Run(fmt.Sprint(name, ", concurrent ", concurrent), func(t *testing.T) {
				t.Parallel()
				cluster := ledgertest.NewCluster()
				b, m := newService(cluster)
				if b.cfg.PageText = pageText; concurrent {
					cluster.Delay(claimOnAnotherNode(t, cluster, numberedAs(1, c.a)))
				} else {
					settle(t, b, m, numberedAs(1, c.a))
				}
				got := settle(t, b, m, numberedAs(2, c.b))
				if ask := got.State == doc.StateReview; ask != c.ask || ask != got.HasUnresolvedDuplicate() {
					t.Errorf("%s, asked about %+v", got.State, got.Twins)
				}
			})
		}
	}
}

func TestUnavailablePageTextDecidesNothing(t *testing.T) {
	t.Parallel()
	b, m := newService(ledgertest.NewCluster())
	b.cfg.PageText = func(context.Context, doc.Record) (doc.Reading, error) {
		return doc.Reading{}, doc.Errorf(doc.Unavailable, "the store is unreachable")
	}
	settle(t, b, m, numberedAs(1, receipt())) // without a candidate, no text is needed
	second := numberedAs(2, receipt())
	if _, err := b.Refresh(t.Context(), &second); doc.CodeOf(err) != doc.Unavailable {
		t.Errorf("got %v, want Unavailable", err)
	}
}

func TestCompleteRescan(t *testing.T) {
	t.Parallel()
	for _, state := range []doc.State{doc.StateReview, doc.StateFailed, doc.StateDone} {
		t.Run("first scan is "+string(state), func(t *testing.T) {
			t.Parallel()
			cluster, first := ledgertest.NewCluster(), numberedAs(1, delivery("rows=4711x3"))
			first.State = state
			cluster.Log = append(cluster.Log, first)
			b, m := newService(cluster)
			m.At = 1
			rescan := settle(t, b, m, numberedAs(2, delivery()))
			if state == doc.StateDone {
				var err error
				if rescan, err = b.Answer(t.Context(), rescan.ID, doc.DuplicateResolution{Answer: doc.TwinCorrection}, "anna"); err != nil {
					t.Fatal(err)
				}
			}
			if rescan.State != doc.StateDone {
				t.Fatalf("the rescan is %s with %v", rescan.State, rescan.ReviewReasons)
			}
			// The first scan cannot finish beside the rescan.
			first, _ = m.Get(t.Context(), first.ID)
			if err := b.cfg.Decider.Decide(t.Context(), first, &first, decision.Request{Approve: true}); err != nil || first.State == doc.StateDone {
				t.Errorf("the first scan is %s, error %v", first.State, err)
			}
		})
	}
}
