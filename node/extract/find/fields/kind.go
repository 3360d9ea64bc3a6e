package fields

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// This file decides whether a document is an invoice or a credit note. The kind is accepted on one of four grounds:
// a printed type code, a main heading that is understood, the same heading on a confirmed document of the supplier,
// or, on a page without any heading, a label that calls the document's number an invoice number.

// Confidence in the kind of a document.
const (
	understoodKindConfidence = 0.97
	assumedKindConfidence    = 0.5
)

// selfBilledCode is the type code of a self-billed invoice, which some languages head with the word for a credit.
const selfBilledCode = "389"

// withDocumentKind returns fs with the type code and the evidence for it, if t has such a field. The code is that
// of an invoice, and is unverified, if nothing shows the kind. read is nil if no template was used.
func (r *reader) withDocumentKind(t doc.Type, fs []doc.Field, read *template.Reading) []doc.Field {
	i := r.page.FieldWithRole(doc.RoleDocumentKind)
	if i < 0 || len(r.page.Layout.Rows) == 0 {
		return fs
	}
	spec, headings, known := r.page.Fields[i], r.choices.Headings(), r.knownText(fs)
	code, doubt, understood := r.kindOnPage(i, fs, known)
	lessons := r.match.ConfirmedKinds(spec.Name, headings, known)
	reason, line := accept.Heading, headings.Title
	switch added := r.findChange(template.NewHeading, spec.Name); {
	case added != nil:
		reason, line = accept.NewHeading, &heading.Line{Text: added.Text, Box: added.Box}
	case len(lessons) > 0 && understood:
		if doc.IsCreditCode(lessons[0]) != doc.IsCreditCode(code) && lessons[0] != selfBilledCode {
			reason = accept.KindDiffers
		} else if lessons[0] == selfBilledCode {
			code, reason = selfBilledCode, accept.KnownHeading
		}
	case len(lessons) > 0 && r.mayLearnKind(lessons, doubt, read):
		code, reason = lessons[0], accept.KnownHeading
	case !understood:
		reason = accept.UnknownHeading
		if len(lessons) > 0 {
			code = lessons[0]
		}
	}
	if doubt != nil && reason != accept.NewHeading {
		line = doubt
	}
	r.doubtCreditedNumber(fs, code)
	return setField(t, fs, r.kindField(spec, code, reason, line))
}

// kindOnPage returns the type code that the page suggests for the field at index i, and whether the page alone
// establishes it. doubt is the line that is not understood, if there is one.
func (r *reader) kindOnPage(i int, fs []doc.Field, known heading.Known) (code string, doubt *heading.Line, understood bool) {
	headings := r.choices.Headings()
	title, kind := headings.Title, heading.Unknown
	if title == nil || !title.IsProminent() && title.Kind <= heading.Invoice {
		title = cmp.Or(headings.DisplacedTitle(), title)
	}
	if title != nil {
		kind = title.Kind
	}
	for _, c := range r.choices.Candidates(i) {
		labelled := c.Relation == page.RightOf && c.Label >= exactLabelMatch && c.Between == 0 && !c.Unfit
		if labelled || title != nil && c.Box == title.Box && strings.Contains(title.Text, "("+c.Value+")") {
			return c.Value, nil, true
		}
	}
	if doubts := headings.Doubts(known); len(doubts) > 0 {
		for _, l := range doubts {
			kind = max(kind, l.Kind)
		}
		return kind.Code(), doubts[0], false
	}
	label := r.numberLabelKind(fs)
	if title != nil && title.Kind == heading.Invoice && label == heading.Unknown {
		if _, ok := title.Number(); ok { // "Facture n° 4711" names the kind, even if another number was extracted
			label = heading.Invoice
		}
	}
	switch {
	case kind == heading.Correction: // a positive total may replace the invoice, or refund it
		return kind.Code(), nil, minorUnits(r.totalIn(fs)) < 0
	case kind != heading.CreditNote && label == heading.CreditNote:
		return label.Code(), nil, false
	case title != nil && title.IsProminent() && (kind != heading.Bill || title.IsLarge()): // "Bill" in body type may be a subtitle
		return kind.Code(), nil, true
	case kind == heading.CreditNote:
		return kind.Code(), nil, label == heading.CreditNote
	}
	return kind.Code(), nil, label == heading.Invoice && !r.match.LacksHeading(headings)
}

// mayLearnKind reports whether the codes that reviewers confirmed for the document's heading, newest first, settle
// a kind that the page leaves open. They must agree. A credit needs a heading of its own, because the supplier's
// next invoice could not be told from it otherwise.
func (r *reader) mayLearnKind(codes []string, doubt *heading.Line, read *template.Reading) bool {
	title := r.choices.Headings().Title
	switch isCredit := doc.IsCreditCode(codes[0]); {
	case slices.ContainsFunc(codes, func(code string) bool { return doc.IsCreditCode(code) != isCredit }):
		return false
	case title == nil && doubt == nil:
		return !isCredit && (read == nil || len(read.Doubts) == 0)
	case title == nil:
		return true
	case isCredit:
		return !title.Mixed && (title.Kind > heading.Invoice || doubt == title || doubt != nil && doubt.Kind == heading.Unknown && !title.IsProminent())
	}
	return title.Kind != heading.CreditNote || title.Mixed || codes[0] == selfBilledCode
}

func (r *reader) totalIn(fs []doc.Field) doc.Field {
	if i := slices.IndexFunc(fs, func(f doc.Field) bool { return isTotal(r.specOf(f)) }); i >= 0 {
		return fs[i]
	}
	return doc.Field{}
}

// numberLabelKind returns the kind of document that the label of the extracted number names.
func (r *reader) numberLabelKind(fs []doc.Field) (kind heading.Kind) {
	i := slices.IndexFunc(r.page.Fields, isNumber)
	if i < 0 {
		return kind
	}
	number := fieldNamed(fs, r.page.Fields[i].Name)
	for _, c := range r.choices.Candidates(i) {
		if c.Value == number.Value {
			kind = max(kind, r.choices.LabelKind(c.Candidate))
		}
	}
	return kind
}

// doubtCreditedNumber keeps the number of a credit note from being accepted if its label calls it an invoice
// number, because it may be that of the credited invoice. A template that reads the same number settles the doubt.
func (r *reader) doubtCreditedNumber(fs []doc.Field, code string) {
	i := slices.IndexFunc(fs, func(f doc.Field) bool { return isNumber(r.specOf(f)) })
	if i >= 0 && doc.IsCreditCode(code) && fs[i].Method != ByTemplate && r.numberLabelKind(fs) == heading.Invoice {
		accept.Record(&fs[i], accept.WeakContext)
	}
}

// withoutCreditedNumber removes the number from what a template read, if the document is a credit note and the
// template was learned from an invoice. The place of the invoice's number then holds that of the credited invoice.
func (r *reader) withoutCreditedNumber(read *template.Reading) *template.Reading {
	kind, number := r.page.FieldWithRole(doc.RoleDocumentKind), slices.IndexFunc(r.page.Fields, isNumber)
	if read == nil || kind < 0 || number < 0 {
		return read
	}
	if title := r.choices.Headings().Title; title != nil && title.Kind == heading.CreditNote && !title.Mixed {
		if code := read.Source.Value(r.page.Fields[kind].Name); !doc.IsCreditCode(code) && code != selfBilledCode {
			delete(read.Values, r.page.Fields[number].Name)
		}
	}
	return read
}

// knownText returns the text of the first page that the extracted fields fs and the labels of the type explain.
func (r *reader) knownText(fs []doc.Field) heading.Known {
	addressEnd := 0 // a letter's heading follows the buyer's address
	known := heading.Known{Names: []string{r.match.Supplier}, IsLabel: func(l *heading.Line) bool {
		inAddress := (l.Box[1] < addressEnd || !l.IsLarge()) && r.party.IsInBuyerAddress(l.Row, l.At)
		return inAddress || slices.ContainsFunc(r.page.LabelsOnRow(l.Row), func(m page.LabelMatch) bool {
			spec := r.page.Fields[m.Field]
			return m.At == l.At && !isNumber(spec) && spec.Role() != doc.RoleDocumentKind
		})
	}}
	known.HasInvoiceNumber = r.numberLabelKind(fs) == heading.Invoice
	for _, company := range r.page.Site.Companies() {
		known.Names = append(known.Names, company.Name)
	}
	first := r.page.PageNumber(r.page.Layout.Rows[0].Page)
	for _, f := range fs {
		spec := r.specOf(f)
		if spec.Role().Party() != doc.PartyNone {
			known.Names = append(known.Names, f.Value)
		}
		if spec.Role().Party() == doc.PartyBuyer && f.Box != nil && f.Page == first {
			addressEnd = max(addressEnd, f.Box[3])
		}
		if f.Box != nil && f.Page == first && f.Type != doc.Table && !isNumber(spec) && spec.Role() != doc.RoleDocumentKind &&
			f.Type != doc.Identifier && f.Type != doc.Date {
			known.Boxes = append(known.Boxes, *f.Box)
		}
	}
	return known
}

// kindField returns the field for a type code, placed on the line that it follows from. line may be nil.
func (r *reader) kindField(spec doc.FieldSpec, code string, reason *accept.Reason, line *heading.Line) doc.Field {
	index := r.page.Layout.Rows[0].Page
	f := doc.Field{Name: spec.Name, Value: code, Type: spec.Type, Confidence: assumedKindConfidence, Method: "heading",
		Source: layout.SourceOf(r.page.Layout.Pages[index])}
	if reason.Effect == doc.EffectSupports {
		f.Confidence = understoodKindConfidence
	}
	if line != nil {
		box := line.Box
		f.Raw, f.Page, f.Box = line.Text, r.page.PageNumber(index), &box
	}
	return withEvidence(f, accept.Inferred, reason)
}
