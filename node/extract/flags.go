package extract

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/rules/finding"
	"github.com/recto-edge/recto/node/extract/types"
)

// flagsOf returns the reasons to hold an invoice, receipt or notice for review, such as a cancellation stamp or a
// request for advance payment. fs are its extracted fields, and xml the fields of its e-invoice data.
func flagsOf(t doc.Type, fs, xml []doc.Field, pages []doc.Page) []doc.ReviewReason {
	if types.IsPlainBuiltIn(t) { // an order may ask for an advance, but is never paid itself
		return slices.DeleteFunc(finding.Find(pages, fs), func(f doc.ReviewReason) bool { return f.Code != doc.ReasonCancelled })
	}
	if t.Name != typeInvoice && t.Name != typeReceipt && t.Name != classify.Notice {
		return nil
	}
	return finding.Find(pages, slices.Concat(xml, fs))
}

// holdUnpaidReceipt holds res if it is a receipt for a refund or for a payment that was declined.
func holdUnpaidReceipt(res *doc.Result, flags []doc.ReviewReason, pages []doc.Page) {
	if res.Type != typeReceipt {
		return
	}
	refund, declined := finding.FindOnReceipt(pages, res.Fields)
	if refund != "" {
		res.AddWarnings(doc.NewWarning(doc.WarnReceiptRefund, refund))
	}
	if declined != "" && !slices.ContainsFunc(flags, func(f doc.ReviewReason) bool { return f.Code == doc.ReasonCancelled }) {
		res.AddHolds(flagHolds([]doc.ReviewReason{{Code: doc.ReasonCancelled, Value: declined}})...)
	}
}

// requestsAdvance reports whether the review reasons in flags include a request for an advance payment.
func requestsAdvance(flags []doc.ReviewReason) bool {
	return slices.ContainsFunc(flags, func(f doc.ReviewReason) bool { return f.Code == doc.ReasonAdvancePayment })
}

// withPaymentDetails adds the number, dates, amount and bank account to fs, the fields of a notice. A notice is an
// invoice-like document that is filed but not booked, such as a pro forma invoice.
//
// The details are added only to a pro forma invoice, or if advance is true, which means that the notice requests an
// advance payment. Only such a request keeps its account, because the account on a statement or a proof of payment is
// not to be paid. Fields of other document types are returned unchanged.
func withPaymentDetails(t doc.Type, fs []doc.Field, advance bool, q Question, pages []doc.Page) []doc.Field {
	invoice, ok := findType(q.Types, typeInvoice)
	if !ok || !classify.IsFiledOnly(t) {
		return fs
	}
	fs = slices.DeleteFunc(fs, func(f doc.Field) bool {
		return f.Name == noticeNumberField || f.Name == noticeDueDateField || f.Name == "iban" && !advance
	})
	heading, _ := classify.DetectNonInvoice(pages)
	if !advance && heading.Name != classify.Proforma {
		return fs
	}
	read, _ := fields.ExtractWithMasterData(doc.Reading{Pages: pages}, invoice, q.knowledge().Of(typeInvoice), q.Site)
	details := proFormaFields(read, heading, pages)
	if advance {
		details = append(details, fieldOrZero(read, "iban"))
	}
	for _, f := range details {
		if _, ok := t.Field(f.Name); ok && f.Value != "" {
			fs = append(slices.DeleteFunc(fs, func(o doc.Field) bool { return o.Name == f.Name }), f)
		}
	}
	return fs
}

// flagHolds returns a hold for each finding in flags.
func flagHolds(flags []doc.ReviewReason) []doc.ReviewHold {
	holds := make([]doc.ReviewHold, len(flags))
	for i, flag := range flags {
		holds[i] = doc.ReviewHold{Code: doc.HoldCode(flag.Code), Quote: flag.Value}
	}
	return holds
}
