package page

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// variants judges a value and, for names and short texts, the other forms in
// which it may be meant: with the lines that it runs on to, and without a code in
// brackets behind it.
func (r *Page) variants(m LabelMatch, spec doc.FieldSpec, c Candidate, f Features) (out []Scored) {
	add := func(c Candidate, more float64) {
		s := r.Score(spec, c, f)
		s.Score = Clamp(s.Score + more)
		out = append(out, s)
	}
	c.Value = firstOfTwo(m, spec, c.Value)
	add(c, 0)
	if !isWords(spec) {
		return out
	}
	switch long := r.runsOn(m, spec, c); {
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

// revision is what may be one behind a number.
var revision = pattern.New(`/[A-Z]{0,3}\d{0,3}$`)

// firstOfTwo cuts off the second thing where a caption says that two are printed: "Contract / Revision"
// over "4711 / 3", "Advertiser / Product" beside "Ash Motors / Trucks".
func firstOfTwo(m LabelMatch, spec doc.FieldSpec, value string) string {
	second, cut := locale.Kind("products"), strings.LastIndex(value, " / ")
	if spec.Type == doc.Identifier {
		second, cut = "revisions", len(value)-len(revision.FindString(value))
	}
	caption, _, _ := strings.Cut(m.Row.TextOf(layout.Span{From: m.At.From, To: m.Row.CellOf(m.At.To - 1).To}), ":") // the value may be in the same cell
	if cut > 0 && slices.ContainsFunc(strings.Split(caption, "/")[1:], func(half string) bool { return locale.Begins(second, half) }) {
		return value[:cut]
	}
	return value
}

// maxWrap is how many lines a value may run on to.
const maxWrap = 2

var (
	codeBehind = pattern.New(`\s*[\[(][^\])]*\d[^\])]*[\])]?$`)
	unfinished = locale.NewPattern(`(?i)([,&/+\-–]|{joining words})$`)
)

// runsOn joins a value with the lines right under it that begin where it begins and belong to no other label.
func (r *Page) runsOn(m LabelMatch, spec doc.FieldSpec, c Candidate) Candidate {
	last, h := c.Box, max(c.Box.H(), 1)
	for i, l := range r.linesUnder(r.Layout.Rows[c.Row], c.Box[0], h/2, maxWrap+2) {
		b, gap := r.Layout.Rows[l.Row], l.Box[1]-last[3]
		apart := gap > h*9/10 || gap < -h/2 || l.Box.H() > last.H()*3/2
		labelled := r.beforeLabel(b, l.At.From, l.At.To) != l.At.To || strings.Contains(l.Raw, ":") || r.labelAt(m, b, l.At)
		if i == maxWrap || apart || labelled || !value.HasLetters(l.Raw, 2) {
			break
		}
		c, last = c.and(" ", l), l.Box
		if !unfinished.MatchString(l.Raw) {
			break
		}
	}
	c.Value, _ = value.Canonical(spec.Type, c.Raw, r.Hints)
	return c
}

// cellAt gives the cell of a row that begins at x, give or take slack pixels.
func cellAt(rw *layout.Row, x, slack int) (layout.Span, bool) {
	for _, c := range rw.Cells {
		if value.Abs(rw.BoxOf(c)[0]-x) <= slack {
			return c, true
		}
	}
	return layout.Span{}, false
}

// labelAt says whether something stands before a span that may be its own label:
// one of the type, or what begins where the label m does.
func (r *Page) labelAt(m LabelMatch, rw *layout.Row, at layout.Span) bool {
	c, ok := cellAt(rw, m.Row.BoxOf(m.At)[0], m.Row.Box.H())
	return ok && c.To <= at.From || slices.ContainsFunc(r.OnLabels(rw), func(o LabelMatch) bool { return o.At.To <= at.From })
}
