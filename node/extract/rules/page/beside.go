package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// Reach is the maximum distance from a label down to its value, in word heights.
const Reach = 4

// CandidatesBeside returns the possible values of a field that are printed next to its label m, each with a score. It looks
// to the right of the label and below it. spec is the field's definition.
func (r *Page) CandidatesBeside(m LabelMatch, spec doc.FieldSpec) []Scored {
	switch {
	case r.isLabelInSentence(m, spec):
		m.Sim *= 1 - weight.InText
	case r.countUnlabelledBefore(m) > 0:
		m.Sim *= 1 - weight.PartCaption
	}
	switch spec.Type {
	case doc.Text, doc.Name, doc.Address, doc.Identifier, doc.Number, doc.Country, doc.Currency:
		return r.textBeside(m, spec)
	case doc.Table:
		return nil
	}
	return r.typedBeside(m, spec)
}

// typedBeside returns the scored candidates to the right of or below the label m, for a field with a recognisable
// format such as a date or an amount.
func (r *Page) typedBeside(m LabelMatch, spec doc.FieldSpec) []Scored {
	if c, ok := r.dateBeforeLabel(m, spec); ok {
		return []Scored{r.Score(spec, c, r.LabelFeatures(m, c, RightOf, 0))}
	}
	var out []Scored
	n := 0
	right := slices.DeleteFunc(r.CandidatesOnRow(m.Row.Index, spec.Type), func(c Candidate) bool {
		return c.At.To <= m.At.To || c.At.From <= m.At.From || r.otherLabelBetween(m, c) // a currency symbol may end the label and start the amount
	})
	for _, c := range r.withRangeEnd(spec, right) {
		f := r.LabelFeatures(m, c, RightOf, n)
		if n == 0 && len(right) > 1 && spec.Role() == doc.RolePeriodEnd { // treat it as being as close to the label as the range's start
			f.Gap, f.Edge = 1, true
		}
		out = append(out, r.Score(spec, c, f))
		if c.Type != doc.Money || c.Decimals == 2 || c.Currency != "" { // "Total 5 850.00": a count does not come between
			n++
		}
	}
	if c, ok := r.malformedCandidate(m, spec); ok && n == 0 {
		return append(out, r.Score(spec, c, r.LabelFeatures(m, c, RightOf, 2)))
	}
	if n > 0 && (spec.Type != doc.Money || slices.ContainsFunc(out, func(c Scored) bool { return c.Decimals == 2 })) || locale.Is("from a day", m.Form) {
		return out
	}
	below := r.withRangeEnd(spec, r.columnBelow(m, spec.Type))
	if len(below) > 0 {
		below = slices.Concat(r.findColumnTotal(m, spec, below[0]), r.extremeDateInColumn(spec, below[0]), below)
	}
	for k, c := range below {
		f := r.LabelFeatures(m, c, Below, k)
		if k == 0 {
			f.Gap = min(f.Gap, Reach)
		}
		if n > 0 {
			f.Between++
		}
		out = append(out, r.Score(spec, c, f))
	}
	return out
}

// isLabelInSentence reports whether the label m is only part of a sentence, and so probably refers to another
// document. An example is "invoice" in "refers to invoice 4711 of". spec defines the label's field. The test
// applies only to identifiers, currencies and the document's date.
func (r *Page) isLabelInSentence(m LabelMatch, spec doc.FieldSpec) bool {
	if m.Edge || spec.Type != doc.Identifier && spec.Type != doc.Currency && (spec.Type != doc.Date || spec.Role() != doc.RoleIssueDate) {
		return false
	}
	return r.countUnlabelledBefore(m) >= 2 || m.At.From > m.cell().From && locale.Is("references", m.Row.Tokens[m.At.From-1].Squash)
}

// countUnlabelledBefore counts the words before the label m in its cell that are not part of any label.
func (r *Page) countUnlabelledBefore(m LabelMatch) int {
	before := 0
	for i := m.cell().From; i < m.At.From; i++ {
		labelled := slices.ContainsFunc(r.LabelsOnRow(m.Row), func(o LabelMatch) bool { return o.At.From <= i && i < o.At.To })
		if !labelled && m.Row.Tokens[i].Squash != "" {
			before++
		}
	}
	return before
}

// dateBeforeLabel returns the date that precedes the label m in a sentence: "am 9. Mai 2025 geliefert", "op 9 mei
// 2025 hebben geleverd".
func (r *Page) dateBeforeLabel(m LabelMatch, spec doc.FieldSpec) (Candidate, bool) {
	if spec.Type != doc.Date || spec.Role() == doc.RoleIssueDate {
		return Candidate{}, false
	}
	ds := r.CandidatesOnRow(m.Row.Index, doc.Date)
	if slices.ContainsFunc(ds, func(c Candidate) bool { return c.At.From >= m.At.To && c.At.From <= m.At.To+1 }) {
		return Candidate{}, false // the label's own date follows: "fällig am 9. Mai"
	}
	for _, c := range ds {
		if c.At.From > 0 && locale.Is("on a day", m.Row.Tokens[c.At.From-1].Squash) && c.At.To <= m.At.From && m.At.From-c.At.To <= 2 &&
			!strings.ContainsAny(m.Row.Text[m.Row.Starts[c.At.To]-2:m.Row.Starts[m.At.From]], ".,;:") {
			return c, true
		}
	}
	return Candidate{}, false
}

// vatShape matches text that may be a VAT number of any country.
var vatShape = pattern.New(`^[A-Z]{2,3}[A-Z0-9]*\d[A-Z0-9]{5,14}$`)

// malformedCandidate returns the text after an IBAN or VAT number label as a candidate, even though its format is
// invalid. Validation then fails, and the reviewer sees what was read.
func (r *Page) malformedCandidate(m LabelMatch, spec doc.FieldSpec) (Candidate, bool) {
	if !(spec.Type == doc.IBAN && strings.HasSuffix(m.Form, "iban") || spec.Type == doc.VATID && m.Edge && m.Sim == 1) {
		return Candidate{}, false
	}
	text := spec
	text.Type = doc.Text
	c, ok := r.textRight(m, text)
	if !ok && spec.Type == doc.IBAN {
		c, ok = r.textBelow(m, text)
	}
	c.Type, c.Value = spec.Type, value.IBANCandidate(c.Raw)
	if spec.Type == doc.VATID {
		c.Value = vatShape.FindString(value.Compact(c.Raw))
	}
	return c, ok && c.Value != ""
}

// otherLabelBetween reports whether another field's label lies between the label m and the candidate value c. Only
// labels of fields with the same data type count. If there is such a label, c belongs to that other field.
func (r *Page) otherLabelBetween(m LabelMatch, c Candidate) bool {
	return slices.ContainsFunc(r.LabelsOnRow(m.Row), func(o LabelMatch) bool {
		return o.Field != m.Field && o.At.From >= m.At.To && o.At.To <= c.At.From &&
			r.Fields[o.Field].Type == r.Fields[m.Field].Type
	})
}

// withRangeEnd completes a date range, such as "10/13/20 - 10/19/20", in dates, the dates found next to a label.
// If the last element starts a range, it appends the range's end date, which may be outside the label's column or
// on the next line. If spec defines an end date field (RolePeriodEnd), it moves the end date to the front. It
// returns the updated list.
func (r *Page) withRangeEnd(spec doc.FieldSpec, dates []Candidate) []Candidate {
	if n := len(dates); n > 0 && dates[n-1].Range == 1 {
		last := dates[n-1]
		near := slices.Concat(r.ByRow[last.Row:min(last.Row+2, len(r.ByRow))]...)
		if i := slices.IndexFunc(near, func(c Candidate) bool { return c.Range == 2 && (c.Row > last.Row || c.At.From >= last.At.To) }); i >= 0 {
			dates = append(dates, near[i])
		}
	}
	if spec.Role() == doc.RolePeriodEnd && len(dates) > 1 && (dates[0].Row == dates[1].Row || dates[1].Range == 2) {
		dates[0], dates[1] = dates[1], dates[0]
	}
	return dates
}

// BareNumber matches an unlabelled phone number.
var BareNumber = pattern.New(`^(\+|00?[1-9]|\()[\d ()/.\-]{8,18}$`)

// ColumnGap is the minimum gap between two columns of text, in word heights.
const ColumnGap = 5

// Unitish matches text that may be a unit: "kg", "m²", "€/h".
var Unitish = pattern.New(`^[\p{L}²³./%\p{Sc}]{1,12}$`)
