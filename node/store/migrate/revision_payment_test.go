package migrate

import (
	"fmt"
	"testing"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/sample"
)

// correctedInvoice returns an invoice of 0.9.0 whose total was read as former, like its amount due, and corrected to 476.00.
func correctedInvoice(t *testing.T, former, moreFields string) doc.Record {
	t.Helper()
	return decode(t, fmt.Sprintf(`{"state":"done","review":{"type":"invoice"},"result":{"type":"invoice","fields":[
		{"name":"net_total","type":"money","value":"400.00","accepted":true},{"name":"tax_total","type":"money","value":"76.00","accepted":true},
		{"name":"gross_total","type":"money","value":"476.00","accepted":true,"source":"person","alternatives":[{"value":%[1]q}]},
		{"name":"due_total","type":"money","value":%[1]q,"accepted":true,"source":"text","box":[10,10,50,20]}%[2]s]}}`, former, moreFields))
}

func TestWithPayment(t *testing.T) {
	t.Parallel()
	stored := correctedInvoice(t, "746.00", "")
	if p := WithPayment(stored).Result.Payment; p == nil || p.Amount != "476.00" || stored.Result.Payment != nil {
		t.Errorf("got %+v, and the stored record has %+v", p, stored.Result.Payment)
	}
	stored.Result.Payment = &doc.PaymentInstruction{Amount: "1.00"}
	if p := WithPayment(stored).Result.Payment; p.Amount != "1.00" {
		t.Errorf("a stored instruction became %+v", p)
	}
	if !IsSummaryIncomplete(doc.Summary{Type: doc.TypeBooked}) || IsSummaryIncomplete(doc.Summary{Type: "receipt"}) ||
		IsSummaryIncomplete(doc.Summary{Type: doc.TypeBooked, Payment: stored.Result.Payment}) {
		t.Error("only the summary of an invoice without an instruction is incomplete")
	}
}

func TestHasUnraisedDue(t *testing.T) {
	t.Parallel()
	withLines := correctedInvoice(t, "467.00", "")
	withLines.Result.Totals = []doc.TotalLine{}
	for name, c := range map[string]struct {
		r    doc.Record
		want bool
	}{
		"raised":             {correctedInvoice(t, "467.00", ""), true},
		"lowered":            {correctedInvoice(t, "746.00", ""), false},
		"prepaid":            {correctedInvoice(t, "467.00", `,{"name":"prepaid_total","type":"money","value":"9.00"}`), false},
		"reviewer was asked": {withLines, false},
	} {
		if got := HasUnraisedDue(c.r.Result); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestDecodeRevision_FinishedUnread(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		state, channel, wording string
		want                    bool
	}{
		{"done", "api", "unread", true}, {"done", "api", "read", false}, {"review", "api", "unread", false}, {"done", sample.Channel, "unread", false},
	} {
		body := fmt.Sprintf(`{"format":2,"state":%q,"channel":%q,"result":{"type":"invoice","wording":{"status":%q}}}`, c.state, c.channel, c.wording)
		r, err := DecodeRevision([]byte(body))
		if err != nil || r.PaymentUnchecked != c.want {
			t.Errorf("%+v: PaymentUnchecked is %t: %v", c, r.PaymentUnchecked, err)
		}
		if again, err := EncodeRevision(r); c.want && (err != nil || string(again) != body) {
			t.Errorf("a copy has the bytes %s: %v", again, err)
		}
	}
}
