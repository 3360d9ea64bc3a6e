package extract

import (
	"math"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/value"
)

// noticeKindField is the field of a notice that holds its kind, such as reminder.
const noticeKindField = "paper"

// headingConfidence is the confidence of a classification by the document's heading.
const headingConfidence = 0.97

// reclassifyAsNotice corrects a classification by looking at the document's heading. An invoice or generic
// document that is headed as a reminder, statement, delivery note or the like gets the type notice. A notice is
// filed but not booked. A custom type that has the heading as a keyword takes precedence. In all other cases
// verdict, the earlier classification, is returned unchanged.
func reclassifyAsNotice(verdict classify.Classification, types []doc.Type, pages []doc.Page) classify.Classification {
	if verdict.Type != typeInvoice && verdict.Type != typeGeneric || !slices.ContainsFunc(types, classify.IsFiledOnly) {
		return verdict
	}
	heading, ok := classify.DetectNonInvoice(pages)
	if !ok {
		return verdict
	}
	if own, ok := findCustomType(types, func(t doc.Type) bool { return namesHeading(t, heading.Raw) }); ok {
		return own
	}
	return classifiedByRule(classify.Notice, headingConfidence)
}

// withNoticeKind prepends a field to fs that states which kind of notice the document is, according to its
// heading. A notice is a document that is filed but not booked, such as a reminder or a statement. advance means
// that the document requests an advance payment; a reminder then counts as a pro forma invoice. If t is not a
// notice type, fs is returned unchanged.
func withNoticeKind(t doc.Type, fs []doc.Field, pages []doc.Page, advance bool) []doc.Field {
	if !classify.IsFiledOnly(t) {
		return fs
	}
	p, ok := classify.DetectNonInvoice(pages)
	if !ok {
		return fs
	}
	if advance && p.Name == classify.Reminder { // "Výzva k úhradě" is the heading of both
		p.Name = classify.Proforma
	}
	f := doc.Field{Name: noticeKindField, Value: p.Name, Raw: p.Raw, Type: doc.Text, Confidence: headingConfidence, Page: p.Page, Box: &p.Box, Source: doc.FromText, Method: "heading"}
	accept.Record(&f, accept.Heading)
	return append([]doc.Field{f}, slices.DeleteFunc(fs, func(x doc.Field) bool { return x.Name == noticeKindField })...)
}

// bookingWarnings returns warnings that a document extracted as an invoice may not be one, or may be a copy.
func bookingWarnings(q Question, t doc.Type, fs []doc.Field, pages []doc.Page) (warnings []doc.Warning) {
	if t.Name != typeInvoice {
		return nil
	}
	if q.Type == typeInvoice { // otherwise it would have been classified as a notice
		if p, ok := classify.DetectNonInvoice(pages); ok {
			warnings = append(warnings, doc.NewWarning(doc.WarnOtherHeading, p.Name))
		}
	}
	if _, ok := classify.FindCopyMark(pages); ok {
		return append(warnings, doc.NewWarning(doc.WarnInvoiceCopy))
	}
	if slices.ContainsFunc(fs, func(f doc.Field) bool { return f.Source == doc.FromXML }) {
		return warnings
	}
	heading, other := classify.FindNonInvoiceSubject(pages, t, subjectAreaTop(fs), subjectAreaBottom(fs))
	if classify.DeniesBeingInvoice(pages) || other && !mentionsParty(fs, heading) {
		return append(warnings, doc.NewWarning(doc.WarnMaybeNotInvoice))
	}
	return warnings
}

// minNameLetters is the minimum number of letters in a word that identifies a name.
const minNameLetters = 4

// mentionsParty reports whether text contains a word from the seller's or buyer's name, as a logo does.
func mentionsParty(fs []doc.Field, text string) bool {
	return slices.ContainsFunc(strings.Fields(text), func(word string) bool {
		return value.HasLetters(word, minNameLetters) && slices.ContainsFunc(fs, func(f doc.Field) bool {
			return f.Type == doc.Name && strings.Contains(value.Squash(f.Value), value.Squash(word))
		})
	})
}

// subjectAreaTop returns the upper edge of the area where the first page's subject line is expected, as a y
// coordinate. The area starts below the sender and recipient names in the extracted fields fs.
func subjectAreaTop(fs []doc.Field) (y int) {
	for _, f := range fs {
		if f.Type == doc.Name && f.Page == 1 && f.Box != nil && f.Box[3] < subjectAreaBottom(fs) {
			y = max(y, f.Box[3])
		}
	}
	return y
}

// subjectAreaBottom returns the lower edge of the area where the first page's subject line is expected, as a y
// coordinate. The area ends at the topmost amount in the extracted fields fs. The result is math.MaxInt if the
// page has no amount.
func subjectAreaBottom(fs []doc.Field) int {
	y := math.MaxInt
	for _, f := range fs {
		if f.Type == doc.Money && f.Page == 1 && f.Box != nil {
			y = min(y, f.Box[1])
		}
		for _, row := range f.Rows {
			y = min(y, subjectAreaBottom(row))
		}
	}
	return y
}
