package detect

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/detect/classify"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// The built-in types that rules refer to.
const (
	invoice = types.Invoice
	receipt = types.Receipt
)

// Confidence in a type, by what it rests on. Below classify.Sure, the document waits for review.
const (
	titleConfidence  = 0.97
	layoutConfidence = 0.95
	likelyConfidence = 0.6
	guessConfidence  = 0.5
)

// minSuggestedConfidence is the probability from which the warning that no type fits names the closest type.
const minSuggestedConfidence = 0.25

// Decision is a document's type with the evidence and the rule that led to it.
type Decision struct {
	Type       string
	Confidence float64
	Rule       string
	Evidence   []doc.TypeEvidence
	// DisabledType is the switched-off type to which the evidence points, or "". Type is then generic.
	DisabledType string
}

// rule is one step of the policy. apply returns the evidence that gives the type and the confidence, or a zero value
// if the rule does not apply.
type rule struct {
	code, text string
	apply      func(record) doc.TypeEvidence
}

// policy lists the rules in order. The first rule that applies decides.
var policy = []rule{
	{"requested", "The type was given with the document, or chosen later.", func(r record) doc.TypeEvidence { return r.get(Requested) }},
	{"exact-source", "E-invoice data or a machine-readable zone identifies the type.", func(r record) doc.TypeEvidence { return r.get(EInvoice, MachineZone) }},
	{"confirmed-heading", "A reviewer confirmed an invoice of this supplier with the same layout and title.", byConfirmedHeading},
	{"own-keywords", "The keywords and labels of one of your types fit, and no title names another of your types.", byKeywords},
	{"invoice-labels", "The title names an order, but the page has an invoice number and an invoice date.", byInvoiceLabels},
	{"title", "The title names the type.", func(r record) doc.TypeEvidence { return ifSure(r.typeTitle()) }},
	{"transactions", "The document lists the transactions of a bank or card account.", func(r record) doc.TypeEvidence { return r.sureIfUnopposed(Transactions) }},
	{"notice-title", "The title names a document that is not an invoice.", byNoticeTitle},
	{"confirmed-layout", "The layout is that of confirmed documents of one type.", byLayout},
	{"confirmed-supplier", "A reviewer confirmed an invoice of this supplier with the same layout.", bySupplier},
	{"ambiguous-title", "The title or the contents fit several types equally well.", record.named},
	{"doubtful-zone", "Lines resemble a machine-readable zone, and no title names another type.", byDoubtfulZone},
	{"order-or-delivery", "The page resembles an order or a delivery note, and does not call itself an invoice.", byResemblance},
	{"invoice-title", "The document calls itself an invoice or a credit note, and is not from a till.", byInvoiceTitle},
	{"receipt-title", "The document calls itself a receipt, and has none of the labels of an invoice.", byReceiptTitle},
	{"fields", "The model recognised no type, but the page has the typical values of one.", func(r record) doc.TypeEvidence { return r.get(Charges, Fields) }},
	{"model", "The statistical model chose the type from the words and the shape of the page.", record.model},
}

// confirmedRule applies after extraction, to a type that the policy left uncertain.
var confirmedRule = rule{code: "confirmed-fields", text: "The type was uncertain, but the page confirms its required values."}

// Decide returns the type that follows from evidence. The type is empty if there is no evidence.
func Decide(evidence []doc.TypeEvidence) Decision {
	r := record(evidence)
	for _, rule := range policy {
		e := rule.apply(r)
		if e.Type == "" {
			continue
		}
		if e.Confidence < classify.Sure && r.get(ConfirmedFields).Type == e.Type && !r.has(PartialTitle) { // "Purchase order cancellation"
			return Decision{Type: e.Type, Confidence: classify.Sure, Rule: confirmedRule.code, Evidence: evidence}
		}
		return Decision{Type: e.Type, Confidence: e.Confidence, Rule: rule.code, Evidence: evidence}
	}
	return Decision{Evidence: evidence}
}

// IsSure reports whether the decision names a specific type and needs no review.
func (d Decision) IsSure() bool { return d.Type != classify.Generic && d.Confidence >= classify.Sure }

// Warnings returns the reason to review the type, if there is one.
func (d Decision) Warnings() []doc.Warning {
	switch closest := record(d.Evidence).get(Closest); {
	case d.DisabledType != "":
		return []doc.Warning{doc.NewWarning(doc.WarnTypeDisabled, d.DisabledType)}
	case d.Type == classify.Generic && closest.Type != "":
		w := doc.NewWarning(doc.WarnNoTypeFits, closest.Type, 100*closest.Confidence)
		if closest.Confidence < minSuggestedConfidence {
			w.Text = "no document type fits this document: choose a type, or create one" // programs still get the parameters
		}
		return []doc.Warning{w}
	case d.Confidence < classify.Sure:
		return []doc.Warning{doc.NewWarning(doc.WarnTypeUncertain, d.Type, 100*d.Confidence)}
	}
	return nil
}

// record is the evidence about one document.
type record []doc.TypeEvidence

// get returns the first entry for the first of the reasons that has one, or a zero value.
func (r record) get(reasons ...string) doc.TypeEvidence {
	for _, reason := range reasons {
		if i := slices.IndexFunc(r, func(e doc.TypeEvidence) bool { return e.Reason == reason }); i >= 0 {
			return r[i]
		}
	}
	return doc.TypeEvidence{}
}

func (r record) has(reasons ...string) bool { return r.get(reasons...).Reason != "" }

func (r record) model() doc.TypeEvidence { return r.get(Keywords, Model) }

// isModelSure reports whether the statistical model is confident of a specific type.
func (r record) isModelSure() bool {
	return ifSure(r.model()).Type != "" && r.model().Type != classify.Generic
}

// isTillReceipt reports whether the model recognised a receipt, and the page shows a payment at a till.
func (r record) isTillReceipt() bool { return r.model().Type == receipt && r.has(Till, Payment) }

// isSpecialised reports whether the model favours a type whose documents may be headed as invoices or notices.
func (r record) isSpecialised() bool {
	switch m := r.model(); m.Type {
	case invoice, receipt, classify.Generic:
		return false
	default:
		return m.Reason == Keywords || r.isModelSure()
	}
}

// typeTitle returns the title that names a user-defined type, an order or a delivery note.
func (r record) typeTitle() doc.TypeEvidence {
	if r.isTillReceipt() && r.isModelSure() { // tills print "Bestellung 45" in large type
		return r.get(OwnTitle)
	}
	return r.get(OwnTitle, Title)
}

// named returns the strongest evidence that names a type other than invoice and receipt.
func (r record) named() doc.TypeEvidence {
	if title := r.typeTitle(); title.Type != "" {
		return title
	}
	if r.isSpecialised() || r.isTillReceipt() {
		return r.get(Transactions)
	}
	return r.get(Transactions, NoticeTitle)
}

// sureIfUnopposed returns the evidence for reason if it names one type, and nothing stronger names any.
func (r record) sureIfUnopposed(reason string) doc.TypeEvidence {
	return when(r.named().Reason == reason, ifSure(r.named()))
}

func when(applies bool, e doc.TypeEvidence) doc.TypeEvidence {
	if !applies {
		return doc.TypeEvidence{}
	}
	return e
}

func ifSure(e doc.TypeEvidence) doc.TypeEvidence { return when(e.Confidence >= classify.Sure, e) }

func verdict(name string, confidence float64) doc.TypeEvidence {
	return doc.TypeEvidence{Type: name, Confidence: confidence}
}

func byConfirmedHeading(r record) doc.TypeEvidence {
	return when(r.has(ConfirmedHeading) && r.named().Type != notice.Notice, verdict(invoice, layoutConfidence))
}

// byNoticeTitle leaves the type uncertain if the layout is that of another type, because a notice is filed unseen.
func byNoticeTitle(r record) doc.TypeEvidence {
	title := r.sureIfUnopposed(NoticeTitle)
	if r.has(Layout) {
		title.Confidence = likelyConfidence
	}
	return title
}

func bySupplier(r record) doc.TypeEvidence {
	return when(r.has(ConfirmedSupplier) && !r.isModelSure(), verdict(invoice, layoutConfidence))
}

func byKeywords(r record) doc.TypeEvidence {
	return when(ifSure(r.get(OwnTitle)).Type == "", ifSure(r.get(Keywords)))
}

// byInvoiceLabels leaves the type uncertain, because the page contradicts itself. A delivery note is exempt: it may
// cite the number and the date of its invoice.
func byInvoiceLabels(r record) doc.TypeEvidence {
	return when(r.get(Title).Type == types.PurchaseOrder && r.has(NumberLabel) && r.has(DateLabel), verdict(invoice, likelyConfidence))
}

// byLayout chooses the type with the most similar confirmed layout, unless two types are equally similar.
func byLayout(r record) doc.TypeEvidence {
	var best, next doc.TypeEvidence
	for _, e := range r {
		switch {
		case e.Reason != Layout:
		case e.Confidence > best.Confidence:
			best, next = e, best
		case e.Confidence > next.Confidence:
			next = e
		}
	}
	return when(best.Confidence > next.Confidence && !r.has(ModelLayout), verdict(best.Type, layoutConfidence))
}

func byDoubtfulZone(r record) doc.TypeEvidence {
	return when(!r.has(InvoiceTitle), r.get(DoubtfulZone))
}

func byResemblance(r record) doc.TypeEvidence {
	if r.isSpecialised() || r.isTillReceipt() || r.has(InvoiceTitle, BillTitle, ReceiptTitle, NumberLabel) {
		return doc.TypeEvidence{}
	}
	return cmp.Or(r.get(OrderTitle, PartialTitle), when(!r.isModelSure(), r.get(Outline)))
}

// byInvoiceTitle weighs a title and the labels of an invoice against the signs of a till, because tills print
// "Tax invoice" and "Invoice No." too.
func byInvoiceTitle(r record) doc.TypeEvidence {
	m, titled, numbered := r.model(), r.has(InvoiceTitle), r.has(NumberLabel)
	isForm := r.has(BuyerLabel, DateLabel, PageNumber)
	switch {
	case r.isSpecialised(), r.has(Till):
		return doc.TypeEvidence{}
	case m.Type == invoice:
		return when(titled || r.has(BillTitle) || numbered && (isForm || !r.has(Payment)), verdict(invoice, max(m.Confidence, titleConfidence)))
	case r.hasInvoiceLabels():
		return verdict(invoice, titleConfidence)
	case !titled && !(numbered && isForm):
		return doc.TypeEvidence{}
	case r.has(Payment):
		return when(titled && numbered && r.has(BuyerLabel), verdict(invoice, titleConfidence))
	case titled && (numbered || isForm), m.Type == receipt && numbered:
		return verdict(invoice, titleConfidence)
	}
	return when(!r.isModelSure(), verdict(invoice, likelyConfidence)) // a photo may have lost the signs of a till
}

// hasInvoiceLabels reports whether the page has the number, the date and the total of an invoice. Receipts have these too,
// so a page that shows a payment or resembles a receipt must also have an invoice date and a buyer.
func (r record) hasInvoiceLabels() bool {
	mayBeReceipt := r.has(Payment, ReceiptTitle) || r.model().Type == receipt && r.isModelSure()
	return r.has(DatedTotal) && (!mayBeReceipt || r.has(DateLabel) && r.has(BuyerLabel))
}

func byReceiptTitle(r record) doc.TypeEvidence {
	switch m := r.model(); {
	case !r.has(ReceiptTitle) || r.isSpecialised() || r.has(InvoiceTitle, NumberLabel, DateLabel):
		return doc.TypeEvidence{}
	case m.Type == receipt:
		return verdict(receipt, max(m.Confidence, titleConfidence))
	}
	// A receipt that is addressed to its buyer is booked like an invoice.
	return when(r.has(Till, Payment) && !r.has(BuyerLabel), verdict(receipt, titleConfidence))
}
