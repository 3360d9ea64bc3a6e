package forms

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// WithPairs returns the ranked candidates of a field, amended by the pairs that have one of its labels. The value of
// a pair that spans several rows replaces the candidates from those rows, which were found one row at a time.
func (r Reader) WithPairs(field int, ranked []page.Scored, pairs []Pair) []page.Scored {
	spec := r.Page.Fields[field]
	if spec.Role() != doc.RoleNone || spec.Type == doc.Table || IsCheckboxField(spec) {
		return ranked
	}
	index := page.IndexFields(r.Page.Fields)
	for _, p := range pairs {
		labels := index.Exact[value.Squash(p.Label())]
		own := slices.IndexFunc(labels, func(l page.Label) bool { return l.Field == field })
		isShared := slices.ContainsFunc(labels, func(l page.Label) bool { return l.Field != field })
		if own < 0 || isShared || p.IsOneLine() {
			continue
		}
		s, ok := r.readPair(p, labels[own], spec)
		if !ok || s.Unfit && s.Score == 0 || len(p.label) == 1 && len(ranked) > 0 && ranked[0].Row == s.Row && strings.HasPrefix(ranked[0].Raw, s.Raw) {
			continue
		}
		top, bottom := min(p.label[0].row.Index, s.Row), max(p.label[len(p.label)-1].row.Index, p.value[len(p.value)-1].row.Index)
		ranked = slices.DeleteFunc(slices.Clone(ranked), func(c page.Scored) bool { return top <= c.Row && c.Row <= bottom })
		ranked = r.Page.BestPerValue(append(ranked, s))
	}
	return ranked
}

// readPair returns the value of p as a candidate for the field that spec defines, if it has the field's format.
func (r Reader) readPair(p Pair, label page.Label, spec doc.FieldSpec) (page.Scored, bool) {
	anchor, relation := p.label[0], page.RightOf
	if p.isBelow {
		anchor, relation = p.label[len(p.label)-1], page.Below
	}
	m, first := page.LabelMatch{Label: label, Row: anchor.row, At: anchor.at, Sim: 1, Edge: true}, p.value[0]
	if len(p.label) == 1 && p.isBelow && !r.isOwnText(m, first) {
		return page.Scored{}, false
	}
	var found []labelledValue
	switch spec.Type {
	case doc.Text, doc.Address:
		found = r.valueFromLines(spec, p.value, relation)
	case doc.Name:
		lines := p.value
		if slices.ContainsFunc(lines[1:], func(l line) bool { return value.HasDigit(l.text()) }) { // an address follows the name
			lines = lines[:1]
		}
		found = r.valueFromLines(spec, lines, relation)
	case doc.Number:
		if number, ok := r.numberInLine(m, spec, first, relation); ok {
			found = append(found, number)
		}
	case doc.Identifier:
		if first.at.To-first.at.From == 1 && value.HasDigit(first.text()) || len(p.label) > 1 {
			found = r.valueFromLines(spec, p.value[:1], relation)
		}
	default:
		for _, c := range r.Page.CandidatesOnRow(first.row.Index, spec.Type) {
			if c.At.Overlaps(first.at) {
				found = append(found, labelledValue{Candidate: c})
			}
		}
		if len(found) == 0 && spec.Type == doc.Date { // the date itself wraps
			found = r.valueFromLines(spec, p.value, relation)
		}
	}
	if len(found) == 0 {
		return page.Scored{}, false
	}
	return r.Page.Score(spec, found[0].Candidate, r.Page.LabelFeatures(m, found[0].Candidate, relation, 0)), true
}
