package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// scoreVariants scores the text c, found next to the label m, as the value of the field that spec defines. f holds
// the text's scoring features. For a name or text field it also returns up to two scored variants. One includes
// the continuation lines below c, and the other omits a trailing code in brackets.
func (r *Page) scoreVariants(m LabelMatch, spec doc.FieldSpec, c Candidate, f Features) (out []Scored) {
	add := func(c Candidate, bonus float64) {
		s := r.Score(spec, c, f)
		s.Score = Clamp(s.Score + bonus)
		out = append(out, s)
	}
	c.Value = trimSecondValue(m, spec, c.Value)
	add(c, 0)
	if !isNameOrText(spec) {
		return out
	}
	switch long := r.withContinuationLines(m, spec, c); {
	case long.Raw == c.Raw:
	case unfinished.MatchString(c.Raw) || strings.Count(c.Raw, "(") > strings.Count(c.Raw, ")") && !codeBehind.MatchString(c.Raw):
		add(long, weight.Unfinished-weight.Variant)
	default:
		add(long, -weight.Variant)
	}
	if loc := codeBehind.FindStringIndex(c.Value); loc != nil && loc[0] > 3 {
		c.Value = c.Value[:loc[0]]
		add(c, -weight.Variant)
	}
	return out
}

// revisionSuffix matches a revision after a number.
var revisionSuffix = pattern.New(`/[A-Z]{0,3}\d{0,3}$`)

// trimSecondValue returns only the first part of value if the label m names two things at once. For example, under
// the label "Contract / Revision" the value "4711 / 3" becomes "4711". spec is the field's definition.
func trimSecondValue(m LabelMatch, spec doc.FieldSpec, value string) string {
	second, cut := locale.Kind("products"), strings.LastIndex(value, " / ")
	if spec.Type == doc.Identifier {
		second, cut = "revisions", len(value)-len(revisionSuffix.FindString(value))
	}
	label, _, _ := strings.Cut(m.Row.TextOf(layout.Span{From: m.At.From, To: m.Row.CellOf(m.At.To - 1).To}), ":") // the value may be in the same cell
	if cut > 0 && slices.ContainsFunc(strings.Split(label, "/")[1:], func(half string) bool { return locale.HasPrefix(second, half) }) {
		return value[:cut]
	}
	return value
}

// maxWrap is the maximum number of continuation lines of a value.
const maxWrap = 2

var (
	codeBehind = pattern.New(`\s*[\[(][^\])]*\d[^\])]*[\])]?$`)
	unfinished = locale.NewPattern(`(?i)([,&/+\-–]|{joining words})$`)
)

// withContinuationLines returns c joined with the lines directly below it that are left-aligned with it and belong
// to no other label.
func (r *Page) withContinuationLines(m LabelMatch, spec doc.FieldSpec, c Candidate) Candidate {
	last, h := c.Box, max(c.Box.H(), 1)
	for i, l := range r.linesUnder(r.Layout.Rows[c.Row], c.Box[0], h/2, maxWrap+2) {
		b, gap := r.Layout.Rows[l.Row], l.Box[1]-last[3]
		apart := gap > h*9/10 || gap < -h/2 || l.Box.H() > last.H()*3/2
		labelled := r.endBeforeLabel(b, l.At.From, l.At.To) != l.At.To || strings.Contains(l.Raw, ":") || r.hasOwnLabel(m, b, l.At)
		if i == maxWrap || apart || labelled || !value.HasLetters(l.Raw, 2) {
			break
		}
		c, last = c.joinedWith(" ", l), l.Box
		if !unfinished.MatchString(l.Raw) {
			break
		}
	}
	c.Value, _ = value.Canonical(spec.Type, c.Raw, r.Hints)
	return c
}

// cellAt returns the cell of rw that starts within slack pixels of the x position, or false if there is none.
func cellAt(rw *layout.Row, x, slack int) (layout.Span, bool) {
	for _, c := range rw.Cells {
		if value.Abs(rw.BoxOf(c)[0]-x) <= slack {
			return c, true
		}
	}
	return layout.Span{}, false
}

// hasOwnLabel reports whether the text in span has a label of its own, and so does not continue the value of the
// label m above it. It looks at what precedes span in the row rw. Either a known label or a cell that is
// left-aligned with m counts as a label.
func (r *Page) hasOwnLabel(m LabelMatch, rw *layout.Row, span layout.Span) bool {
	c, ok := cellAt(rw, m.Row.BoxOf(m.At)[0], m.Row.Box.H())
	return ok && c.To <= span.From || slices.ContainsFunc(r.LabelsOnRow(rw), func(o LabelMatch) bool { return o.At.To <= span.From })
}
