package fill

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/accept"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/rules/check"
	"github.com/recto-edge/recto/node/extract/rules/fields"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/llm/prompt"
)

// Confidence in the values of a second reading. These figures order values for review; no acceptance depends on them.
const (
	agreedConfidence    = 0.97
	modelOnlyConfidence = 0.6
	notOnPageConfidence = 0.3
)

// minLegibleConfidence is the OCR confidence below which a model that saw no image cannot confirm a word.
const minLegibleConfidence = 0.9

// maxEntryWords is the most words in the cell of an amount, a date or a number. A longer cell is a sentence, which may
// have been written to mislead both readers.
const maxEntryWords = 14

// read returns the value of field s that the model means, and where it is printed. extracted may be nil. It returns
// false if the text is not a valid value for the field.
func (m comparison) read(s doc.FieldSpec, v prompt.ReadValue, extracted *doc.Field) (groundedValue, bool) {
	g, ok := m.locator.locate(s, cmp.Or(v.Printed, v.Standard), extracted)
	if extracted != nil && s.Type == doc.Identifier && sameValue(s, leadingLabel.ReplaceAllString(g.raw, ""), extracted.Value) {
		g.value = extracted.Value
	}
	if s.Type == doc.Name {
		g.value = strings.TrimRight(g.value, ",;: ") // punctuation that leads on to the address
	}
	standard, isValid := value.Canonical(s.Type, v.Standard, value.Hints{Decimal: '.'})
	if !isValid || !prompt.HasStandardForm(s.Type) || m.isHidden(v.Printed) {
		return g, ok
	}
	if g.box.Empty() || !ok && s.Type == doc.Money {
		g = groundedValue{raw: cmp.Or(v.Printed, v.Standard), notOnPage: true}
		if at, found := m.finder.Find(s, standard); found {
			g = groundedValue{raw: at.Raw, page: at.Page, box: at.Box}
		} else if row, span, found := m.findSign(s, v.Printed); found {
			g = groundedValue{raw: v.Printed, page: m.shown.pageNumber(row.Page), box: row.BoxOf(span)}
		}
	}
	g.value = standard
	return g, true
}

// findSign returns the first word that contains the printed sign of a currency.
func (m comparison) findSign(s doc.FieldSpec, sign string) (*layout.Row, layout.Span, bool) {
	for _, row := range m.finder.Text().Rows {
		i := slices.IndexFunc(row.Tokens, func(t layout.Token) bool { return strings.Contains(t.Text, sign) })
		if s.Type == doc.Currency && sign != "" && i >= 0 {
			return row, layout.Span{From: i, To: i + 1}, true
		}
	}
	return nil, layout.Span{}, false
}

// compareValue compares the model's value v for field s with the extracted one.
func (m comparison) compareValue(s doc.FieldSpec, v prompt.ReadValue) {
	extracted := m.out.Field(s.Name)
	g, ok := m.read(s, v, extracted)
	switch {
	case !ok && extracted == nil:
		m.agreed[s.Name] = true // such as a domestic account number in place of an IBAN
	case !ok:
		if !m.isHidden(v.Printed) && s.Type != doc.Currency {
			accept.RecordValue(extracted, accept.ModelDisputes, v.Printed, notOnPageConfidence)
		}
	case extracted == nil:
		m.fillIn(s, g)
	case isSameReading(s, g.value, extracted.Value) || isListedName(*extracted, g.value):
		m.confirm(s, extracted, g)
	case m.isHidden(v.Printed) || !m.isVisible(*extracted):
	case s.Type == doc.IBAN && extracted.Accepted && slices.Contains(m.out.OtherAccounts, g.value):
		m.agreed[s.Name] = true // the supplier has several accounts, which are all checked
	default:
		m.contradict(s, extracted, g)
	}
}

// isSameReading reports whether a and b are the same value of field s. Spacing and punctuation in a text do not count.
func isSameReading(s doc.FieldSpec, a, b string) bool {
	isText := s.Type == doc.Name || s.Type == doc.Address
	return sameValue(s, a, b) || isText && value.HasAlnum(a) && value.IsRespelling(a, b)
}

// isListedName reports whether f is a supplier's name from the supplier list or from a review, and printed is that
// supplier's name in the form on the page.
func isListedName(f doc.Field, printed string) bool {
	if !accept.Has(f, accept.KnownSupplier) && !accept.Has(f, accept.KnownName) {
		return false
	}
	startsWithin := func(a, b string) bool {
		first, _, _ := strings.Cut(value.Fold(a), " ")
		return first != "" && strings.Contains(value.Squash(b), value.Squash(first))
	}
	return startsWithin(f.Value, printed) || startsWithin(printed, f.Value) || value.Equal(f.Type, f.Raw, printed)
}

// isVisible reports whether the model received the page on which f is printed.
func (m comparison) isVisible(f doc.Field) bool { return f.Box == nil || m.shown.isWhole(f.Page) }

// confirm records that the model read the value of f too, as g. That accepts the value if the readings are independent.
func (m comparison) confirm(s doc.FieldSpec, f *doc.Field, g groundedValue) {
	isPrinted := !g.box.Empty() || slices.Contains(f.Checks, accept.FoundOnPage)
	confirms := m.isIndependent() && isPrinted && !fromModel(f) && !m.isPoorlyRead(*f) && !m.isInSentence(s, *f)
	m.agreed[s.Name] = confirms || f.Accepted
	m.out.Asked = append(m.out.Asked, doc.LLMValue{Field: s.Name, Model: m.model, Value: f.Value, Score: scoreSame, Confirmed: confirms})
	if confirms {
		accept.RecordFigure(f, accept.ReadersAgree, agreedConfidence)
	} else {
		accept.Record(f, accept.ModelAgrees)
	}
}

// isPoorlyRead reports whether OCR may have misread f and the model saw only the result of OCR.
func (m comparison) isPoorlyRead(f doc.Field) bool {
	i := slices.IndexFunc(m.words.Pages, func(p doc.Page) bool { return p.Number == f.Page })
	if i < 0 || f.Box == nil || !isScan(m.words.Pages[i]) || m.shown.hasImage(f.Page) {
		return false
	}
	mayBeMisread := f.Type == doc.Identifier && accept.Has(f, accept.WeakContext) // such as O for 0
	return mayBeMisread || slices.ContainsFunc(m.words.Pages[i].Words, func(w doc.Word) bool {
		x, y := (w.Box[0]+w.Box[2])/2, (w.Box[1]+w.Box[3])/2
		return w.Confidence < minLegibleConfidence && (doc.Box{x, y, x + 1, y + 1}).Overlaps(*f.Box)
	})
}

// isInSentence reports whether f, a value that documents print as an entry of a form, stands within a sentence.
func (m comparison) isInSentence(s doc.FieldSpec, f doc.Field) bool {
	if s.Role() == doc.RoleProse || f.Box == nil || s.Type != doc.Money && s.Type != doc.Date && s.Type != doc.Identifier {
		return false
	}
	row, found := m.finder.Holds(fields.Place{Page: f.Page, Box: *f.Box})
	if !found {
		return false
	}
	rw := m.finder.Text().Rows[row]
	return slices.ContainsFunc(rw.Cells, func(cell layout.Span) bool {
		return rw.BoxOf(cell).Overlaps(*f.Box) && cell.To-cell.From > maxEntryWords
	})
}

// contradict holds the extracted field f, for which the model read the other value g. The model's value is shown first
// if it is on the page, or was read from an image where nothing confirms the OCR result. It only becomes a suggestion if
// replacing f would hide a finding about its value, or if the document may finish without a review of f.
func (m comparison) contradict(s doc.FieldSpec, f *doc.Field, g groundedValue) {
	isCredible := !g.notOnPage || m.shown.hasImage(f.Page) && !f.Accepted
	findings := slices.DeleteFunc(slices.Clone(f.FailedChecks), accept.ConcernsReading)
	hidesFinding := len(findings) > 0 && s.Type != doc.Money // a finding about an amount concerns the document's totals, and is kept
	if !isCredible || hidesFinding || hasExactSource(*f) || !m.document.Type.RequiresVerified(s.Name) || m.isOwnName(s, g.value) {
		m.dispute(f, g.value)
		return
	}
	if i := slices.Index(m.out.OtherAccounts, g.value); s.Type == doc.IBAN { // the extracted account must still be checked
		m.out.OtherAccounts = append(slices.Delete(slices.Clone(m.out.OtherAccounts), max(i, 0), i+1), f.Value)
	}
	m.propose(s, f, g)
	for _, name := range findings {
		accept.Check(f, name, false)
	}
}

// dispute makes f unverified, and the model's value v its first alternative.
func (m comparison) dispute(f *doc.Field, v string) {
	accept.RecordValue(f, accept.ModelDisputes, v, modelOnlyConfidence)
	suggest(f, doc.Alternative{Value: v, Confidence: modelOnlyConfidence, Source: providerSource(m.provider)})
	m.out.Asked = append(m.out.Asked, doc.LLMValue{Field: f.Name, Model: m.model, Value: v, Score: scoreOther})
}

// fillIn adds the model's value g for the field s, which local extraction did not find. It leaves out an optional value
// that adds nothing to the total, or that the model calculated or invented.
func (m comparison) fillIn(s doc.FieldSpec, g groundedValue) {
	sawImage := slices.ContainsFunc(m.shown.pages, func(p prompt.Page) bool { return p.Image != nil })
	if !m.document.Type.RequiresPresent(s) && (g.notOnPage && !sawImage || m.followsFromTotal(s, g.value)) {
		m.agreed[s.Name] = true
		return
	}
	if !m.isOwnName(s, g.value) {
		m.propose(s, nil, g)
	}
}

// propose makes g, which only the model read, the unverified value of field s. extracted may be nil.
func (m comparison) propose(s doc.FieldSpec, extracted *doc.Field, g groundedValue) {
	f := doc.Field{Confidence: modelOnlyConfidence, Source: providerSource(m.provider), Model: m.model}
	if g.notOnPage = g.box.Empty(); g.notOnPage {
		f.Confidence = notOnPageConfidence
	}
	previous := m.replaceField(s, extracted, g, f)
	if extracted != nil {
		accept.Record(extracted, accept.ReadersDiffer)
	}
	m.out.Asked = append(m.out.Asked, doc.LLMValue{Field: s.Name, Model: m.model, Value: g.value, Score: scoreOther, Read: previous})
	for i := range m.out.Fields {
		if s.Type == doc.Currency && m.out.Fields[i].Type == doc.Money {
			m.out.Fields[i].Currency = g.value
		}
	}
	if s.Type == doc.Money && extracted != nil {
		check.ResetSumChecks(m.out.Fields)
	}
}

// followsFromTotal reports whether the amount v of field s says nothing beyond the model's total: it is a tax of zero,
// an amount due that equals the total, or a net amount that equals the total.
func (m comparison) followsFromTotal(s doc.FieldSpec, v string) bool {
	if s.Type != doc.Money {
		return false
	}
	if slices.Contains(doc.FactFields("tax"), s.Name) {
		return value.Hundredths(v) == 0
	}
	total := m.modelTotal()
	isNetOrDue := slices.Contains(doc.FactFields("net"), s.Name) || slices.Contains(doc.FactFields("gross"), s.Name)
	return isNetOrDue && s.Name != total.Name && total.Value != "" && total.Value == v
}

// modelTotal returns the name and the value of the document's total as the model read it, or a zero Field.
func (m comparison) modelTotal() doc.Field {
	for _, s := range m.document.Type.Fields {
		if values := m.response.Values[s.Name]; s.Role() == doc.RoleTotal && len(values) > 0 {
			v, _ := value.Canonical(s.Type, cmp.Or(values[0].Standard, values[0].Printed), value.Hints{Decimal: '.'})
			return doc.Field{Name: s.Name, Value: v}
		}
	}
	return doc.Field{}
}

// compareRepeated compares the model's values for the repeated field s with the extracted ones, in any order.
func (m comparison) compareRepeated(s doc.FieldSpec, values []prompt.ReadValue) {
	var read []groundedValue
	for _, v := range values {
		if g, ok := m.read(s, v, nil); ok && !m.isHidden(v.Printed) {
			read = append(read, g)
		}
	}
	agreed, extracted := true, m.out.Values(s.Name)
	for i := range m.out.Fields {
		f := &m.out.Fields[i]
		if f.Name != s.Name {
			continue
		}
		m.agreed[s.Name] = false
		if k := slices.IndexFunc(read, func(g groundedValue) bool { return isSameReading(s, g.value, f.Value) }); k >= 0 {
			m.confirm(s, f, read[k])
		} else if m.isIndependent() && m.isVisible(*f) {
			m.disputeAbsent(f)
		}
		agreed = agreed && m.agreed[s.Name]
	}
	for _, g := range read {
		if !slices.ContainsFunc(extracted, func(v string) bool { return isSameReading(s, g.value, v) }) {
			agreed, extracted = false, append(extracted, g.value)
			m.propose(s, nil, g)
		}
	}
	m.agreed[s.Name] = agreed
}
