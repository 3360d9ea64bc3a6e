package check

import (
	"slices"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/lookup"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/structure/heading"
	"github.com/recto-edge/recto/node/extract/structure/notice"
)

// NoticeKindField is the field of a notice that holds its kind, such as reminder.
const NoticeKindField = "paper"

// Confidence in the kind of a notice, by whether the rest of the document bears out its heading.
const (
	headingConfidence          = 0.97
	uncertainHeadingConfidence = 0.5
)

// withNoticeKind prepends a field to fs that states which kind of notice the document is, according to its
// heading. A notice is a document that is filed but not booked, such as a reminder or a statement. advance means
// that the document requests an advance payment; a reminder then counts as a pro forma invoice. If t is not a
// notice type, fs is returned unchanged.
func withNoticeKind(t doc.Type, fs []doc.Field, pages []doc.Page, advance bool) []doc.Field {
	if !notice.IsFiledOnly(t) {
		return fs
	}
	p, ok := notice.DetectNonInvoice(pages)
	if !ok {
		return fs
	}
	if advance && p.Name == notice.Reminder { // "Výzva k úhradě" is the heading of both
		p.Name = notice.Proforma
	}
	f := doc.Field{Name: NoticeKindField, Value: p.Name, Raw: p.Raw, Type: doc.Text, Confidence: headingConfidence, Page: p.Page, Box: &p.Box, Source: doc.FromText, Method: "heading"}
	if p.Uncertain {
		f.Confidence = uncertainHeadingConfidence
	} else {
		accept.Record(&f, accept.Heading)
	}
	return append([]doc.Field{f}, slices.DeleteFunc(fs, func(x doc.Field) bool { return x.Name == NoticeKindField })...)
}

// bookingWarnings returns warnings that a document extracted as an invoice may not be one, or may be a copy. requested
// is the type that the sender asked for.
func bookingWarnings(requested string, t doc.Type, fs []doc.Field, pages []doc.Page) (warnings []doc.Warning) {
	if t.Name != types.Invoice {
		return nil
	}
	if requested == types.Invoice { // otherwise it would have been classified as a notice
		if p, ok := notice.DetectNonInvoice(pages); ok {
			warnings = append(warnings, doc.NewWarning(doc.WarnOtherHeading, p.Name))
		}
	}
	if _, isCopy := notice.FindCopyMark(pages); isCopy {
		warnings = append(warnings, doc.NewWarning(doc.WarnInvoiceCopy))
	}
	kind := kindField(t, fs)
	if slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Source == doc.FromXML }) {
		return append(warnings, creditHeadingWarnings(kind, fs, pages)...)
	}
	if notice.DeniesBeingInvoice(pages) || isDraftOrLedger(pages) {
		warnings = append(warnings, doc.NewWarning(doc.WarnMaybeNotInvoice))
	}
	switch {
	case kind.Value == "" || kind.Accepted || len(kind.FailedChecks) == 0:
		return warnings
	case kind.Raw == "":
		return append(warnings, doc.NewWarning(doc.WarnKindUnclear))
	}
	return append(warnings, doc.NewWarning(doc.WarnKindUnclear, kind.Raw))
}

// isDraftOrLedger reports whether a document is marked as a draft or lists several invoices. No earlier approval dismisses that.
func isDraftOrLedger(pages []doc.Page) bool {
	_, isDraft := notice.FindDraftMark(pages)
	return isDraft || notice.ListsInvoices(pages)
}

// dismissWarnings returns warnings without those that reviewers have dismissed on the documents of match, which may be
// nil. It records the holds of the dismissed warnings in res.
func dismissWarnings(res *doc.Result, warnings []doc.Warning, pages []doc.Page, match *template.Match) (open []doc.Warning) {
	for _, w := range warnings {
		hold, _ := w.Hold()
		hold.Quote = quoteOf(w.Code, w.Params, pages)
		templates := match.DismissedBy(hold)
		if templates == nil || w.Code == doc.WarnMaybeNotInvoice && isDraftOrLedger(pages) {
			open = append(open, w)
			continue
		}
		if place, ok := findQuote(pages, hold.Quote, 0); ok {
			hold.Page, hold.Box = place.Page, &place.Box
		}
		res.DismissedHolds = append(res.DismissedHolds, doc.DismissedHold{Hold: hold, Templates: templates})
	}
	return open
}

// dismissHabits records the holds of res whose habits reviewers have approved on the documents of match, which may be
// nil. It reports whether there are any.
func dismissHabits(res *doc.Result, match *template.Match) (found bool) {
	warnings := res.WarningDetails
	for _, hold := range res.Holds {
		i := slices.IndexFunc(warnings, func(w doc.Warning) bool { return w.Code == hold.Warning })
		if templates := match.DismissedBy(hold); hold.Habit != "" && templates != nil && i >= 0 {
			dismissed := doc.DismissedHold{Hold: hold, Templates: templates, Params: warnings[i].Params}
			res.DismissedHolds, found = append(res.DismissedHolds, dismissed), true
		}
	}
	return found
}

// kindField returns the field of fs that holds the type code, or a zero Field.
func kindField(t doc.Type, fs []doc.Field) doc.Field {
	if i := slices.IndexFunc(t.Fields, func(s doc.FieldSpec) bool { return s.Role() == doc.RoleDocumentKind }); i >= 0 {
		return lookup.FieldOrZero(fs, t.Fields[i].Name)
	}
	return doc.Field{}
}

// creditHeadingWarnings returns a warning if the data of an e-invoice states an ordinary invoice with a positive
// total, but its page is headed as a credit note. kind is the field with the type code.
func creditHeadingWarnings(kind doc.Field, fs []doc.Field, pages []doc.Page) []doc.Warning {
	if kind.Value != heading.Invoice.Code() || value.Hundredths(lookup.FieldOrZero(fs, "gross_total").Value) <= 0 {
		return nil
	}
	title := heading.Read(layout.Arrange(doc.Reading{Pages: pages[:min(1, len(pages))]})).Title
	if title == nil || title.Kind != heading.CreditNote || title.Mixed || !title.IsLarge() {
		return nil
	}
	return []doc.Warning{doc.NewWarning(doc.WarnKindUnclear, title.Text)}
}
