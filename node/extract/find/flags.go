package find

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/find/fields"
	"github.com/recto-edge/recto/node/extract/rules/finding"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// flagsOf returns the reasons to hold an invoice, receipt or notice for review, such as a cancellation stamp or a
// request for advance payment. fs are its extracted fields, and xml the fields of its e-invoice data.
func flagsOf(t doc.Type, fs, xml []doc.Field, pages []doc.Page) []doc.ReviewReason {
	if types.IsPlainBuiltIn(t) { // an order may ask for an advance, but is never paid itself
		return slices.DeleteFunc(finding.Find(pages, fs), func(f doc.ReviewReason) bool { return f.Code != doc.ReasonCancelled })
	}
	if t.Name != types.Invoice && t.Name != types.Receipt && t.Name != notice.Notice {
		return nil
	}
	return finding.Find(pages, slices.Concat(xml, fs))
}

// holdUnpaidReceipt holds res if it is a receipt for a refund or for a payment that was declined.
func holdUnpaidReceipt(res *doc.Result, flags []doc.ReviewReason, pages []doc.Page) {
	if res.Type != types.Receipt {
		return
	}
	refund, declined := finding.FindOnReceipt(pages, res.Fields)
	if refund != "" {
		res.AddWarnings(doc.NewWarning(doc.WarnReceiptRefund, refund))
	}
	if declined != "" && !slices.ContainsFunc(flags, func(f doc.ReviewReason) bool { return f.Code == doc.ReasonCancelled }) {
		res.AddHolds(FlagHolds([]doc.ReviewReason{{Code: doc.ReasonCancelled, Value: declined}})...)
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
func withPaymentDetails(d Document, fs []doc.Field, advance bool) []doc.Field {
	t, pages := d.Type, d.Pages
	invoice, ok := lookup.Type(d.Types, types.Invoice)
	if !ok || !notice.IsFiledOnly(t) {
		return fs
	}
	fs = slices.DeleteFunc(fs, func(f doc.Field) bool {
		return f.Name == noticeNumberField || f.Name == noticeDueDateField || f.Name == "iban" && !advance
	})
	heading, _ := notice.DetectNonInvoice(pages)
	read, _ := fields.ExtractWithMasterData(doc.Reading{Pages: pages}, invoice, d.Learned(types.Invoice), d.Site)
	fs = slices.DeleteFunc(fs, func(f doc.Field) bool { return f.Name == noticeDateField && isOtherDate(f, read) })
	if !advance && heading.Name != notice.Proforma {
		return fs
	}
	details := proFormaFields(read, heading, pages)
	if advance {
		details = append(details, lookup.FieldOrZero(read, "iban"))
	}
	for _, f := range details {
		if _, ok := t.Field(f.Name); ok && f.Value != "" {
			fs = append(slices.DeleteFunc(fs, func(o doc.Field) bool { return o.Name == f.Name }), f)
		}
	}
	return fs
}

// isOtherDate reports whether read, the fields of a notice that is read as an invoice, explain the place of date as a due
// date, a delivery date or the like. The notice's label "date" also matches the end of those labels.
func isOtherDate(date doc.Field, read []doc.Field) bool {
	issued := lookup.FieldOrZero(read, "invoice_date")
	if date.Box == nil || issued.Accepted && issued.Value == date.Value {
		return false
	}
	return slices.ContainsFunc(read, func(f doc.Field) bool {
		return f.Type == doc.Date && f.Name != issued.Name && f.Page == date.Page && f.Box != nil && *f.Box == *date.Box
	})
}

// FlagHolds returns a hold for each finding in flags.
func FlagHolds(flags []doc.ReviewReason) []doc.ReviewHold {
	holds := make([]doc.ReviewHold, len(flags))
	for i, flag := range flags {
		holds[i] = doc.ReviewHold{Code: doc.HoldCode(flag.Code), Quote: flag.Value}
	}
	return holds
}
