package prompt

import (
	"encoding/json"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// PaymentStatus is a model's statement on whether an invoice has been paid. It is empty if the response has none.
type PaymentStatus string

// The payment statuses.
const (
	Unpaid     PaymentStatus = "unpaid"
	PartlyPaid PaymentStatus = "partly_paid"
	Paid       PaymentStatus = "paid"
	// OtherSettlement means that the wording changes the payment in another way; see Request.MethodToCheck.
	OtherSettlement PaymentStatus = "other"
)

// paymentStatuses is ordered by precedence. OtherSettlement is last, and is offered only with a note of wordingNotes.
var paymentStatuses = []PaymentStatus{Unpaid, PartlyPaid, Paid, OtherSettlement}

// Payment is the member "payment" of a response.
type Payment struct {
	Status PaymentStatus `json:"status"`
	// Passage is the text that the model cites for a payment.
	Passage string `json:"text"`
}

// DueField is the name of an invoice's field for the amount due.
const DueField = "due_total"

const paymentNote = `"payment": "status" is paid or partly_paid only if the document states that this invoice ` +
	`has already been paid, otherwise unpaid. "text" quotes that statement.`

// wordingNotes ask whether the wording of an invoice contradicts a payment method. They depend on what the rules have
// read, and so follow the document.
var wordingNotes = map[doc.PaymentMethod]string{
	doc.PayByTransfer: `"status" is other if any note or stamp means not to transfer the amount due to the seller: ` +
		`it is collected, offset, waived, on hold, changed or owed to another.`,
	doc.PayByDirectDebit: `Read every note and stamp. "status" is other unless the seller will collect the whole amount due of this ` +
		`invoice by direct debit, without any condition or exception.`,
}

// AsksForPayment reports whether a whole reading of fields asks whether the document has been paid.
func AsksForPayment(fields []doc.FieldSpec) bool {
	return slices.ContainsFunc(fields, func(s doc.FieldSpec) bool { return s.Name == DueField && !isImported(s) })
}

func (r Request) paymentSchema() string {
	offered := paymentStatuses
	if r.MethodToCheck == "" {
		offered = offered[:len(offered)-1]
	}
	status := `{"type":"string","enum":` + string(Marshal(offered)) + "}"
	return objectSchema(property("status", status), property("text", stringSchema))
}

// parsePayment parses the member "payment". A server without schema enforcement may return only the status, or word it
// differently, as in "Paid in full".
func parsePayment(raw json.RawMessage) (p Payment) {
	if members, ok := Members(raw); ok {
		raw, p.Passage = Lookup(members, "status"), strings.TrimSpace(Text(Lookup(members, "text")))
	}
	switch status := strings.ToLower(strings.TrimSpace(Text(raw))); {
	case status == string(OtherSettlement):
		p.Status = OtherSettlement
	case strings.Contains(status, "part"):
		p.Status = PartlyPaid
	case status == string(Unpaid) || strings.HasPrefix(status, "not") && strings.HasSuffix(status, "paid"):
		p.Status = Unpaid
	case strings.Contains(status, "paid") || status == "true":
		p.Status = Paid
	}
	return p
}

// Join returns the statement about a document of which p and other describe parts. A payment in any part counts.
func (p Payment) Join(other Payment) Payment {
	if slices.Index(paymentStatuses, other.Status) > slices.Index(paymentStatuses, p.Status) {
		return other
	}
	return p
}
