package imported

import (
	"cmp"
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/payment"
	"github.com/recto-edge/recto/node/extract/core/totals"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/detect"
	"github.com/recto-edge/recto/node/extract/find"
	"github.com/recto-edge/recto/node/extract/find/mapping"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/finding"
	"github.com/recto-edge/recto/node/extract/rules/terms"
	"github.com/recto-edge/recto/node/extract/structure/heading"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// This file raises the holds of a result whose type was imported from a JSON Schema. Package jsonschema reports them
// with the result's data.

// creditNoteKind is the parameter of doc.WarnOtherHeading for a credit note.
const creditNoteKind = "credit note"

// copyHolds adds to res the findings about the document that hold builtIn, such as a cancellation stamp, so that accepted
// values do not release it. names maps the field names of builtIn to those of res. Doubts about the kind of
// invoice are findings only if expectsInvoice is true. A credit note is one unless the title of t, the type of res,
// names credit notes, because its amounts look like an invoice's.
func copyHolds(res *doc.Result, t doc.Type, builtIn doc.Result, names map[string]string, byExamples []string, expectsInvoice bool) {
	// The examples alone judge the values that they have read. The checks of an invoice guard its payment, and stay.
	isJudged := func(name string) bool {
		f := lookup.FieldOrZero(res.Fields, name)
		return builtIn.Type != types.Invoice && slices.Contains(byExamples, name) &&
			(accept.Has(f, accept.LayoutConfirmed) || accept.Has(f, accept.LayoutDiffers))
	}
	isAskedFor := func(field string) bool { // the amount due follows from the total
		return names[field] != "" || field == totals.FieldGross && names[totals.FieldDue] != ""
	}
	isFinding := func(h doc.ReviewHold) bool {
		if h.Code == doc.HoldUnclearKind || h.Code == doc.HoldNotPayable {
			return expectsInvoice
		}
		if h.Warning == doc.WarnPaymentUnconfirmed { // reportPaid covers an amount due that is not zero
			return isAskedFor(totals.FieldDue) && payment.IsZeroInferred(&builtIn)
		}
		if h.Code == doc.HoldFinalCheck || h.Code == doc.HoldLooseAmount { // it counts only if the schema asks for the value
			return slices.ContainsFunc(builtIn.Holds, func(o doc.ReviewHold) bool {
				return o.Text == h.Text && isAskedFor(cmp.Or(o.Field, totals.FieldGross)) && !isJudged(names[o.Field])
			})
		}
		reason := h.Code.Reason()
		return reason != doc.ReasonUncertainType && reason != doc.ReasonPossibleSplit && reason != doc.ReasonLayoutChanged
	}
	for _, warning := range builtIn.WarningDetails {
		if h, ok := warning.Hold(); ok && isFinding(h) && !slices.ContainsFunc(res.WarningDetails, warning.Equal) {
			res.AddWarnings(warning)
		}
	}
	for _, h := range builtIn.Holds {
		if h.Field, h.Covers = names[h.Field], nil; h.Warning == "" && isFinding(h) {
			res.AddHolds(h)
		}
	}
	locateAmounts(res, builtIn, names)
	isCredit := doc.IsCreditCode(lookup.FieldOrZero(builtIn.Fields, "type_code").Value)
	if isCredit && !res.HasHold(doc.HoldUnclearKind) && heading.LabelKind(t.Title) != heading.CreditNote {
		res.AddWarnings(doc.NewWarning(doc.WarnOtherHeading, creditNoteKind))
	}
}

// dismissKind withdraws from res the question whether it is an invoice or a credit note, if a reviewer has approved a
// document of match with the same headings despite that question. Anything in builtIn that suggests a credit keeps it open.
func dismissKind(res *doc.Result, t doc.Type, builtIn doc.Result, match *template.Match) {
	kind := lookup.FieldOrZero(builtIn.Fields, "type_code")
	isNegative := func(name string) bool { return value.Hundredths(lookup.FieldOrZero(builtIn.Fields, name).Value) < 0 }
	if !res.HasWarning(doc.WarnKindUnclear) || kind.Accepted || kind.Value != heading.Invoice.Code() ||
		isNegative(totals.FieldGross) || isNegative(totals.FieldDue) || match.MayBeNamesake(t, res.Fields) {
		return
	}
	var values []string
	for _, f := range res.Fields {
		values = append(values, f.Value)
	}
	templates := match.KindDismissedBy(kind.Raw, values)
	res.WithdrawWarnings(func(w doc.Warning, h doc.ReviewHold) bool {
		if w.Code != doc.WarnKindUnclear || templates == nil {
			return false
		}
		h.Page, h.Box, h.Quote = kind.Page, kind.Box, kind.Raw
		res.DismissedHolds = append(res.DismissedHolds, doc.DismissedHold{Hold: h, Templates: templates, Params: w.Params})
		return true
	})
}

// returnsAmounts reports whether names, which maps built-in fields to a schema's, has the amount due and the total.
func returnsAmounts(names map[string]string) (hasDue, hasTotal bool) {
	const receiptTotal = "total"
	return names[totals.FieldDue] != "", names[totals.FieldGross] != "" || names[receiptTotal] != ""
}

// reportPaid holds res if builtIn shows a payment that the values of res do not show, because a caller may pay the total.
// A receipt is held only if t, the type of res, is for invoices. names maps the fields of builtIn to those of res.
func reportPaid(res *doc.Result, t doc.Type, builtIn doc.Result, names map[string]string) {
	hasDue, hasTotal := returnsAmounts(names)
	due := lookup.FieldOrZero(builtIn.Fields, totals.FieldDue)
	rest, isKnown := value.Scaled(due.Value, value.MaxDecimals)
	total, _ := value.Scaled(lookup.FieldOrZero(builtIn.Fields, totals.FieldGross).Value, value.MaxDecimals)
	isHinted := (rest != 0 || !isKnown) && (builtIn.HasWarning(doc.WarnPaymentUnconfirmed) ||
		accept.Has(due, accept.PaymentHinted) && !due.Accepted ||
		lookup.FieldOrZero(builtIn.Fields, payment.FieldMethod).Value == string(doc.PayNothing))
	isPaid := isKnown && rest < total || builtIn.Type == types.Receipt
	if !isHinted && (hasDue || !isPaid) {
		return
	}
	switch {
	case hasDue || mapping.IsForPayment(t):
		res.AddHolds(doc.ReviewHold{Code: doc.HoldNotPayable})
	case hasTotal && (builtIn.Type == types.Invoice || mapping.IntendedType(t) == types.Invoice):
		res.AddWarnings(doc.NewWarning(doc.WarnPaymentMentioned))
	}
}

// reportDebit adds a warning to res if builtIn has a stated or possible direct debit. The warning holds res if its type t
// is for invoices to pay, or returns a total but no amount due. names maps the fields of builtIn to those of res.
func reportDebit(res *doc.Result, t doc.Type, builtIn doc.Result, names map[string]string) {
	code, isForPayment := doc.WarnDebitMentioned, mapping.IsForPayment(t)
	if hasDue, hasTotal := returnsAmounts(names); isForPayment || hasTotal && !hasDue {
		code = doc.WarnDebitUnconfirmed
	}
	isPossible := slices.ContainsFunc(builtIn.Holds, func(h doc.ReviewHold) bool {
		return h.Warning == doc.WarnDebitUnconfirmed && (isForPayment || terms.MentionsCollection(h.Quote))
	})
	if (isPossible || payment.Proposed(&builtIn).Method == doc.PayByDirectDebit) && !res.HasWarning(doc.WarnDebitUnconfirmed) {
		res.AddWarnings(doc.NewWarning(code))
	}
}

// locateAmounts copies the places and the held fields of loose amounts from builtIn to the holds of res, for package recheck.
// Equal amounts on a page share a hold, which gets no place, so that explaining one amount does not release the other.
func locateAmounts(res *doc.Result, builtIn doc.Result, names map[string]string) {
	if !res.HasHold(doc.HoldLooseAmount) {
		return
	}
	res.DescribeHolds(func(h *doc.ReviewHold) {
		same := slices.DeleteFunc(slices.Clone(builtIn.Holds), func(o doc.ReviewHold) bool { return o.Text != h.Text })
		if h.Code == doc.HoldLooseAmount && len(same) == 1 {
			h.Field, h.Page, h.Box, h.Quote = names[same[0].Field], same[0].Page, same[0].Box, same[0].Quote
		}
	})
}

// holdImported adds to res, the result for the imported type t, the findings that need no built-in reader: another
// heading than the schema expects, and a cancellation.
func holdImported(res *doc.Result, t doc.Type, pages []doc.Page) {
	if mapping.IsForInvoices(t) && !res.HasWarning(doc.WarnOtherHeading) {
		if other, ok := notice.DetectNonInvoice(pages); ok && !other.Uncertain && !detect.IsHeadedAs(t, pages) {
			res.AddWarnings(doc.NewWarning(doc.WarnOtherHeading, other.Name))
		}
	}
	if !res.HasHold(doc.HoldCancelled) {
		// A schema that mentions cancellations has a property for them, such as the status of a booking.
		res.AddHolds(find.FlagHolds(slices.DeleteFunc(finding.Find(pages, res.Fields), func(f doc.ReviewReason) bool {
			return f.Code != doc.ReasonCancelled || locale.Has("cancellations", string(t.Schema))
		}))...)
	}
}
