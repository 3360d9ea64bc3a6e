package lesson

import (
	"maps"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/learned/tablelayout"
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/rules/items"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Checks that a layout template records on a field.
const (
	// FromTemplate is passed by a value that stands where it was confirmed on a document in the same layout.
	FromTemplate = "template"
	// AsForm is passed by a value whose field was extracted correctly on the latest documents in the same layout.
	AsForm = "same-form"
	// CorrectedBefore is failed by a value that a reviewer has already corrected for the supplier.
	CorrectedBefore = "corrected-before"
	// TemplateDisagrees is failed by a value for which the template and the rules have different answers.
	TemplateDisagrees = "template-disagrees"
	// NewPaymentPhrase is failed by the total of a document that mentions a payment, deposit, pro forma or credit,
	// unlike the confirmed documents in its layout.
	NewPaymentPhrase = "new-payment-phrase"
	// UnusualAmountDue is failed by an amount due that is not the total, or not zero, as it was on the confirmed
	// documents in its layout.
	UnusualAmountDue = "unusual-amount-due"
)

// minCorrectStreak is the number of consecutive correct documents that AsForm requires.
const minCorrectStreak = 2

// Match returns the supplier and the layout samples that fit a document. m may be nil.
func (m *Memory) Match(text *layout.Text) *template.Match { return m.MatchWithMasterData(text, nil) }

// MatchWithMasterData is like Match, but the organisation's own identifiers and shared numbers do not count as evidence for a
// supplier. Samples may contain both, because they do not depend on the master data.
func (m *Memory) MatchWithMasterData(text *layout.Text, masterData *masterdata.MasterData) *template.Match {
	if m == nil || m.Templates.Len() == 0 {
		return &template.Match{}
	}
	p := template.NewPage(text)
	p.IdentifiesIssuer = sellerMarkFilter(masterData)
	return m.Templates.Match(p)
}

// learnLayout returns the sample of the reviewed document l. taught reads l with the labels learned so far, and may
// be nil.
func learnLayout(taught *Reader, t doc.Type, l Lesson) *template.Sample {
	values := map[string]string{}
	maps.Copy(values, l.Approved)
	maps.Copy(values, l.Labels)
	l.Labels = values
	straight, transform := layout.Deskew(l.Reading)
	plain := New(straight, t)
	sample := plain.newSample(t, l, transform)
	sample.RulesRight, sample.Reliable = plain.correctFields(t, l), taught.correctFields(t, l)
	for _, table := range l.Tables {
		// An edited table that the rules read correctly takes back earlier corrections.
		if !ReadsByExamples(t) && (!sample.RulesRight[table.Name] || table.Source == doc.FromPerson) {
			plain.learnTable(sample, table, l)
		}
	}
	return sample
}

// learnTable adds to sample the corrections that lead from the rows that r extracts to those of a table that is confirmed in l.
func (r *Reader) learnTable(sample *template.Sample, table doc.Field, l Lesson) {
	i := slices.IndexFunc(r.Page.Fields, func(spec doc.FieldSpec) bool { return spec.Name == table.Name })
	if i < 0 || r.Page.Fields[i].Role() == doc.RoleTaxBreakdown {
		return
	}
	spec := r.Page.Fields[i]
	corrections := tablelayout.NewReader(r.Page, spec).Learn(r.extractTable(spec, l).Rows, table.Rows)
	if corrections == nil {
		return
	}
	if sample.Tables == nil {
		sample.Tables, sample.Headings = map[string]*tablelayout.Lesson{}, map[string]map[string]string{}
	}
	sample.Tables[table.Name], sample.Headings[table.Name] = corrections, corrections.Headings()
}

// newSample returns the layout sample of the reviewed document l, which r reads after transform.
func (r *Reader) newSample(t doc.Type, l Lesson, transform layout.Transform) *template.Sample {
	c := template.Confirmation{ID: l.ID, At: l.At, Values: l.Labels, Read: l.Read, Supplier: value.Tidy(confirmedSellerName(t, l.Labels))}
	c.Places, c.Shown = straighten(l.Places, transform), straighten(l.shownPlaces(), transform)
	c.LooseAmounts = l.LooseAmounts
	c.Fields, c.ClearedHolds = straightenFields(l.Fields, transform), l.ClearedHolds
	for _, identifier := range r.vendorIdentifiers() {
		_, text, _ := strings.Cut(identifier, " ")
		c.Marks = append(c.Marks, template.MarkOf(text))
	}
	for _, candidate := range r.Page.Candidates {
		if candidate.Type == doc.VATID {
			c.VATIDs = append(c.VATIDs, template.MarkOf(candidate.Value))
		}
	}
	sample := template.Learn(template.NewPage(r.Page.Layout), t, c)
	sample.LabelledAsBuyer = c.Supplier != "" && r.Choices.Party.IsLabelledBuyer(c.Supplier)
	return sample
}

// correctFields reports, for each field that is confirmed in l, whether r extracts the confirmed value.
func (r *Reader) correctFields(t doc.Type, l Lesson) map[string]bool {
	if r == nil {
		return nil
	}
	out := map[string]bool{}
	for i, spec := range t.Fields {
		if correct, known := r.extractsCorrectly(i, spec, l); known {
			out[spec.Name] = correct
		}
	}
	return out
}

// confirmedTotals returns the amounts that a reviewer confirmed in l.
func (r *Reader) confirmedTotals(l Lesson) (totals items.Totals) {
	for _, spec := range r.Page.Fields {
		if v, ok := value.Canonical(doc.Money, l.Labels[spec.Name], r.Page.Hints); ok && spec.Type == doc.Money {
			totals.Fields = append(totals.Fields, doc.Field{Name: spec.Name, Value: v})
		}
	}
	return totals
}

// extractsCorrectly reports whether the field at index i is extracted with the value that a reviewer confirmed in
// l. known is false if l has no confirmed value for the field.
func (r *Reader) extractsCorrectly(i int, spec doc.FieldSpec, l Lesson) (correct, known bool) {
	if spec.Type == doc.Table {
		k := slices.IndexFunc(l.Tables, func(f doc.Field) bool { return f.Name == spec.Name })
		if k < 0 {
			return false, false
		}
		read := r.extractTable(r.Page.Fields[i], l)
		return len(read.Rows) > 0 && sameRows(read, l.Tables[k]), true
	}
	confirmed, known := l.Labels[spec.Name]
	if !known {
		return false, false
	}
	cs := r.Choices.Candidates(i)
	if len(cs) == 0 || cs[0].Score < page.MinScore {
		return confirmed == "", true
	}
	return confirmed != "" && value.MatchesLabel(spec, cs[0].Value, confirmed), true
}

// extractTable returns a table as the rules read it. It has no rows if the rules find none.
func (r *Reader) extractTable(spec doc.FieldSpec, l Lesson) (table doc.Field) {
	if spec.Role() == doc.RoleNone {
		table, _ = r.ReadTable(spec)
	} else {
		table, _ = r.Choices.Items.ChooseTable(spec, r.confirmedTotals(l))
	}
	return table
}

// MarkReliable adds the check AsForm to the fields in fs that were extracted correctly on the latest reviewed
// documents in the matched layout, or that a template of at least as many documents has read. Fields with a failed
// check are not marked.
func MarkReliable(match *template.Match, fs []doc.Field) {
	for i := range fs {
		f, streak := &fs[i], 0
		for _, s := range match.Similar {
			correct, known := s.Reliable[f.Name]
			if known && !correct && !slices.Contains(f.Checks, FromTemplate) {
				break
			}
			if known {
				streak++
			}
		}
		if streak >= minCorrectStreak && len(f.FailedChecks) == 0 {
			accept.Check(f, AsForm, true)
		}
	}
}
