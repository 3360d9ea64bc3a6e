package detect

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
)

// The reasons of doc.TypeEvidence. They are stored with results and must not change.
const (
	Requested         = "requested"
	EInvoice          = "e-invoice"
	MachineZone       = "machine-zone"
	DoubtfulZone      = "doubtful-zone"
	Model             = "model"
	Keywords          = "keywords"
	Closest           = "closest"
	OwnTitle          = "own-title"
	Title             = "title"
	PartialTitle      = "partial-title"
	Outline           = "outline"
	OrderTitle        = "order-title"
	NoticeTitle       = "notice-title"
	InvoiceTitle      = "invoice-title"
	BillTitle         = "bill-title"
	ReceiptTitle      = "receipt-title"
	NumberLabel       = "number-label"
	DateLabel         = "date-label"
	BuyerLabel        = "buyer-label"
	DatedTotal        = "dated-total"
	PageNumber        = "page-number"
	Till              = "till"
	Payment           = "payment"
	Transactions      = "transactions"
	Charges           = "charges"
	Fields            = "fields"
	ConfirmedFields   = "confirmed-fields"
	Layout            = "layout"
	ModelLayout       = "model-layout"
	ConfirmedHeading  = "confirmed-heading"
	ConfirmedSupplier = "confirmed-supplier"
)

var reasonTexts = map[string]string{
	Requested:         "The sender, a reviewer or a language model named the type.",
	EInvoice:          "The file has e-invoice data.",
	MachineZone:       "The page has a machine-readable zone.",
	DoubtfulZone:      "The page has lines like a machine-readable zone, but without a country code.",
	Model:             "The words and the shape of the page suggest this type.",
	Keywords:          "The page has the keywords and labels of this type.",
	Closest:           "No type fits, but this type is the closest.",
	OwnTitle:          "The title is the title or a keyword of one of your types.",
	Title:             "The title names an order or a delivery note.",
	PartialTitle:      "The title names an order or a delivery note among other words, or is printed like a label.",
	Outline:           "The page has no title, but an order number at its top, or a delivery address and no amounts.",
	OrderTitle:        "The title is a word for an order, and a label introduces the supplier.",
	NoticeTitle:       "The title or the entries show a reminder, a quote, a statement or the like.",
	InvoiceTitle:      "The title names an invoice or a credit note.",
	BillTitle:         "The title is a general word for a bill.",
	ReceiptTitle:      "The title names a receipt.",
	NumberLabel:       "A label introduces an invoice number.",
	DateLabel:         "A label introduces an invoice date.",
	BuyerLabel:        "A label introduces the buyer.",
	DatedTotal:        "Labels introduce a date and a total.",
	PageNumber:        "The page has a page number, which tills do not print.",
	Till:              "The page shows change or a cashier.",
	Payment:           "The page shows a time of day, or a payment by cash or card.",
	Transactions:      "The page has the transactions of a bank or card account.",
	Charges:           "The page is headed as a statement, but has charges of its own.",
	Fields:            "The page has the typical values of this type.",
	ConfirmedFields:   "The page confirms the total and the number or date.",
	Layout:            "The layout resembles confirmed documents of this type.",
	ModelLayout:       "The layout also resembles confirmed documents of the model's type.",
	ConfirmedHeading:  "A confirmed invoice of this supplier has the same layout and title.",
	ConfirmedSupplier: "A confirmed invoice of this supplier has the same layout, and neither has a title.",
}

// Explanation shows how the evidence about a document led to its type.
type Explanation struct {
	Type       string    `json:"type"`
	Confidence float64   `json:"confidence"`
	Evidence   []Finding `json:"evidence"`
	Rule       Rule      `json:"rule"` // empty for a result without evidence
}

// Finding is an entry of evidence with its meaning.
type Finding struct {
	doc.TypeEvidence
	Text string `json:"text"`
}

// Rule identifies and describes the rule that decided a type.
type Rule struct {
	Code string `json:"code"`
	Text string `json:"text"`
}

// Explain returns the recorded evidence about the type of r, and the rule that decided.
func Explain(r doc.Result) Explanation {
	x := Explanation{Type: r.Type, Confidence: r.TypeConfidence, Evidence: []Finding{}, Rule: Rule{Code: r.TypeDecidedBy}}
	for _, e := range r.TypeEvidence {
		x.Evidence = append(x.Evidence, Finding{e, reasonTexts[e.Reason]})
	}
	for _, rule := range append(slices.Clone(policy), confirmedRule) {
		if rule.code == r.TypeDecidedBy {
			x.Rule.Text = rule.text
		}
	}
	return x
}
