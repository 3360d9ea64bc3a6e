package fill

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/learning/classify"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/rules/heading"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// This file merges a second reading into the result: the kind of document, further documents, tables and the route.
// reading_values.go and reading_absent.go compare the values.

// readingSuffix ends the name under which second readings are recorded.
var readingSuffix = fmt.Sprintf("/prompt@%d", prompt.ReadingRevision)

// comparison compares a second reading with the result of local extraction.
type comparison struct {
	*fillSession
	provider doc.Provider
	model    string // see readingSuffix
	shown    shownPages
	response prompt.ReadingResponse
	locator  locator
	// agreed holds the fields for which both readers have the same value, or none.
	agreed map[string]bool
}

func (c *fillSession) newComparison(p doc.Provider, shown shownPages, response prompt.ReadingResponse) comparison {
	return comparison{
		fillSession: c, provider: p, model: p.Model + readingSuffix, shown: shown, response: response,
		locator: c.newLocator(shown.excerpt, route{wholePages: true}), agreed: map[string]bool{},
	}
}

// isIndependent reports whether the model saw the pages unchanged. Redaction follows the candidates of local extraction.
func (m comparison) isIndependent() bool { return m.shown.mask == nil }

// merge records the outcome for the requested fields, and updates whether the document needs review.
func (m comparison) merge(requested []doc.FieldSpec) {
	t := m.document.Type
	m.out.Models, m.out.Agreement = append(slices.Clone(m.out.Models), m.model), nil
	if m.shown.omitted > 0 {
		pages := len(m.words.Pages)
		m.out.AddWarnings(doc.NewWarning(doc.WarnLLMPagesOmitted, m.provider.Model, pages-m.shown.omitted, pages))
	}
	m.settle(doc.HoldReadingPending)
	m.compareKind()
	m.compareStarts()
	var absent []doc.FieldSpec
	for _, s := range requested {
		values, answered := m.response.Values[s.Name]
		switch {
		case isTable(s):
			m.compareTable(s)
		case s.Repeated && answered:
			m.compareRepeated(s, values)
		case len(values) > 0:
			m.compareValue(s, values[0])
		case answered:
			absent = append(absent, s)
		}
	}
	m.out.Fields = check.Fields(t, m.out.Fields)
	m.compareAllAbsent(absent) // last, because the agreed amounts may imply an amount that is not printed
	m.decide()
	m.doubtTables()
	answeredBy, before := m.out.Route, m.document.Result
	if t.Open(before.Fields, reviewLabels(m.document.Record, t)) || len(before.AllHolds()) > 0 {
		answeredBy = providerRoute(m.provider)
	}
	if m.deriveRoute(answeredBy); m.out.Route != doc.RouteReview {
		m.recordAgreement(requested)
	}
}

// settle clears the holds with the given code.
func (m comparison) settle(code doc.HoldCode) {
	m.out.ClearBySecondReader(func(h doc.ReviewHold) bool { return h.Code == code })
}

// recordAgreement records that both readers agree on all required values of a document that needs no review, if they do.
func (m comparison) recordAgreement(requested []doc.FieldSpec) {
	t := m.document.Type
	differs := func(s doc.FieldSpec) bool { return t.RequiresVerified(s.Name) && !m.agreed[s.Name] }
	if !m.isIndependent() || len(requested) == 0 || m.document.Record.Review != nil || slices.ContainsFunc(requested, differs) {
		return
	}
	m.out.Agreement = &doc.Agreement{Model: m.model, At: time.Now().UTC()}
	if stored := m.document.Record.Result; stored != nil && stored.Agreement != nil && stored.Facts() == m.out.Facts() {
		m.out.Agreement.At = stored.Agreement.At // reprocessing teaches nothing new
	}
}

// compareKind compares the kind of document that the model names with the document's type and type code. A
// difference holds the document.
func (m comparison) compareKind() {
	t, kind := m.document.Type, m.response.Kind
	i := slices.IndexFunc(t.Fields, func(s doc.FieldSpec) bool { return s.Role() == doc.RoleDocumentKind })
	isCredit := kind == prompt.KindCreditNote
	if kind != t.Name && (i < 0 || !isCredit) {
		m.compareOtherKind()
		return
	}
	if m.isIndependent() && m.out.HasWarning(doc.WarnTypeUncertain) {
		m.settle(doc.HoldUncertainType)
		m.out.TypeConfidence = max(m.out.TypeConfidence, classify.Sure)
	}
	if i < 0 {
		return
	}
	f := m.out.Field(t.Fields[i].Name)
	if _, reviewed := reviewLabels(m.document.Record, t)[t.Fields[i].Name]; f == nil || reviewed {
		return
	}
	if doc.IsCreditCode(f.Value) != isCredit {
		code := heading.Invoice.Code()
		if isCredit {
			code = heading.CreditNote.Code()
		}
		m.dispute(f, code)
		hold, _ := doc.NewWarning(doc.WarnKindUnclear).Hold()
		hold.Field, hold.Page, hold.Box, hold.Quote = f.Name, f.Page, f.Box, f.Raw
		m.out.AddHolds(hold)
		return
	}
	if m.isIndependent() && slices.Equal(f.FailedChecks, []string{accept.UnknownHeading.Code}) {
		accept.RecordFigure(f, accept.KindAgreed, agreedConfidence)
		m.settle(doc.HoldUnclearKind)
	}
}

// compareOtherKind handles a response that names another kind than the document's type. The type stands without a
// hold only if a person chose it and the model names no reason to reject the document.
func (m comparison) compareOtherKind() {
	kind := cmp.Or(map[string]string{prompt.KindCreditNote: doc.TypeBooked}[m.response.Kind], m.response.Kind)
	i := slices.IndexFunc(m.kindsOffered, func(t doc.Type) bool { return t.Name == kind })
	isChosen := m.document.Record.Type == m.document.Type.Name
	switch {
	case isChosen && (m.document.Type.Name != doc.TypeBooked || i >= 0 && kind != classify.Notice):
	case isChosen || i < 0:
		m.out.AddWarnings(doc.NewWarning(doc.WarnLLMOtherKind, m.provider.Model))
	default:
		m.out.Guess = &doc.TypeSuggestion{Type: kind, Model: m.provider.Model}
		m.out.AddWarnings(doc.NewWarning(doc.WarnTypeSuggested, m.provider.Model, cmp.Or(m.kindsOffered[i].Title, kind)))
	}
}

// splitConfidence is the confidence in the start of a document that only a model found.
const splitConfidence = 0.5

// compareStarts proposes a split at each page on which the model found another document. A reviewer's decision that
// the file is one document stands.
func (m comparison) compareStarts() {
	if m.document.Record.Cut != nil {
		return
	}
	split := doc.Split{Documents: []doc.SplitDocument{}, Sheets: []int{}}
	if m.out.Split != nil {
		split = *m.out.Split
	}
	for _, page := range m.response.FurtherDocuments {
		if page <= 1 || page > len(m.words.Pages) {
			continue
		}
		if !slices.ContainsFunc(split.Proposed, func(b doc.Boundary) bool { return b.Page == page }) {
			split.Proposed = append(slices.Clone(split.Proposed), doc.Boundary{Page: page, Confidence: splitConfidence})
			slices.SortFunc(split.Proposed, func(a, b doc.Boundary) int { return a.Page - b.Page })
			m.out.Split = &split
			m.out.AddWarnings(doc.NewWarning(doc.WarnLLMSplit, m.provider.Model, page))
		}
	}
}

// compareTable compares the model's rows for table s with the extracted table, which is missing or unverified. The same
// cells in the same places confirm the table. Otherwise the model's table is shown, and nothing in it is accepted.
func (m comparison) compareTable(s doc.FieldSpec) {
	table, extracted := m.locator.groundTable(s, m.response.Tables[s.Name]), m.out.Field(s.Name)
	switch {
	case len(table.Rows) == 0:
		m.agreed[s.Name] = extracted == nil
	case extracted != nil && table.countCells(isNotOnPage) == 0 && extends(table.Field, *extracted) && extends(*extracted, table.Field):
		isLegible := !slices.ContainsFunc(slices.Concat(extracted.Rows...), m.isPoorlyRead)
		if m.isIndependent() && m.shown.omitted == 0 && isLegible && !table.continues && !slices.Contains(table.notItem, true) {
			m.agreed[s.Name] = true
			accept.RecordFigure(extracted, accept.ReadersAgree, agreedConfidence)
			accept.ForCells(extracted, func(cell *doc.Field) { accept.RecordFigure(cell, accept.ReadersAgree, agreedConfidence) })
		}
	default:
		table.untrusted = true
		sawImage := slices.ContainsFunc(m.shown.pages, func(p prompt.Page) bool { return p.Image != nil })
		replaces := m.shown.omitted == 0 && (sawImage || table.countCells(isOnPage) > table.countCells(isNotOnPage))
		m.mergeTable(table, doc.Field{Source: providerSource(m.provider), Model: m.model}, replaces)
	}
}

// isHidden reports whether a model's text contains a placeholder for redacted text, so that the model only guessed.
func (m comparison) isHidden(text string) bool {
	restored, ok := m.locator.restore(text)
	return !ok || restored != text && strings.Contains(text, "[")
}
