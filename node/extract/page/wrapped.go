package page

import (
	"regexp"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// variants judges a value and, for names and short texts, the other forms in
// which it may be meant: with the lines that it runs on to, and without a code in
// brackets behind it.
func (r *Page) variants(m LabelMatch, spec doc.FieldSpec, c Candidate, f Features) []Scored {
	c.Value = firstOfTwo(m, spec, c.Value)
	out := []Scored{r.Score(spec, c, f)}
	if spec.Type != doc.Name && spec.Type != doc.Text {
		return out
	}
	if long, sure := r.runsOn(m, spec, c); long.Value != "" {
		s := r.Score(spec, long, f)
		if s.Score -= weight.Variant; sure {
			s.Score += weight.Unfinished
		}
		s.Score = Clamp(s.Score)
		out = append(out, s)
	}
	if loc := codeBehind.FindStringIndex(c.Value); loc != nil && loc[0] > 3 {
		bare := c
		bare.Value = strings.TrimSpace(c.Value[:loc[0]])
		s := r.Score(spec, bare, f)
		s.Score = Clamp(s.Score - weight.Variant)
		out = append(out, s)
	}
	return out
}

var (
	revisionNamed = locale.NewPattern(`(?i)/\s*{revisions}`)
	revisionTail  = regexp.MustCompile(`/[A-Z]{0,3}\d{0,3}$`)
	productNamed  = locale.NewPattern(`(?i)/\s*{products}`)
	productTail   = regexp.MustCompile(`\s/\s[^/]+$`)
)

// firstOfTwo cuts off the second thing where a caption says that two are printed: "Contract / Revision"
// over "4711 / 3", "Advertiser / Product" beside "Ash Motors / Trucks".
func firstOfTwo(m LabelMatch, spec doc.FieldSpec, value string) string {
	second, tail := revisionNamed, revisionTail
	if spec.Type != doc.Identifier {
		second, tail = productNamed, productTail
	}
	cut := tail.FindStringIndex(value)
	if cut == nil || cut[0] == 0 {
		return value
	}
	caption := m.Row.TextOf(layout.Span{From: m.At.From, To: cellOf(m.Row, m.At.To-1).To})
	if i := strings.Index(caption, ":"); i > 0 {
		caption = caption[:i] // the value is in the same cell
	}
	if second.MatchString(caption) {
		return value[:cut[0]]
	}
	return value
}

// maxWrap is how many lines a value may run on to.
const maxWrap = 2

var (
	codeBehind = regexp.MustCompile(`\s*[\[(][^\])]*\d[^\])]*[\])]?$`)
	unfinished = locale.NewPattern(`(?i)([,&/+\-–]|{joining words})$`)
)

// runsOn joins the lines right under a value that begin where it begins and
// belong to no other label; sure says that the value's own line is unfinished.
func (r *Page) runsOn(m LabelMatch, spec doc.FieldSpec, c Candidate) (long Candidate, sure bool) {
	last, left := c.Box, c.Box[0]
	h := max(last.H(), 1)
	raw := c.Raw
	sure = unfinished.MatchString(strings.TrimSpace(raw)) || strings.Count(raw, "(") > strings.Count(raw, ")") && !codeBehind.MatchString(raw)
	lines := 0
	for _, b := range r.Layout.Below(r.Layout.Rows[c.Row], maxWrap+2) {
		at, ok := cellAt(b, left, h/2)
		if b.Box[1]-last[3] > h || lines == maxWrap {
			break
		}
		if !ok {
			continue
		}
		box := b.BoxOf(at)
		if gap := box[1] - last[3]; gap > h*9/10 || gap < -h/2 || box.H() > last.H()*3/2 {
			break
		}
		text := b.TextOf(at)
		if r.beforeLabel(b, at.From, at.To) != at.To || strings.Contains(text, ":") || r.labelAt(m, b, at) {
			break
		}
		if _, l := value.Counts(text); l < 2 {
			break
		}
		raw, last, lines = raw+" "+text, box, lines+1
		c.Box, c.Conf = c.Box.Union(box), min(c.Conf, b.ConfOf(at))
		if !unfinished.MatchString(text) {
			break
		}
	}
	if lines == 0 {
		return Candidate{}, false
	}
	c.Raw = raw
	c.Value, _ = value.Canonical(spec.Type, raw, r.Hints)
	return c, sure
}

// cellAt gives the cell of a row that begins at x, give or take slack pixels.
func cellAt(rw *layout.Row, x, slack int) (layout.Span, bool) {
	for _, c := range rw.Cells {
		if b := rw.BoxOf(c); value.Abs(int64(b[0]-x)) <= int64(slack) {
			return c, true
		}
	}
	return layout.Span{}, false
}

// labelAt says whether something stands before a span that may be its own label:
// one of the type, or what begins where the label m does.
func (r *Page) labelAt(m LabelMatch, rw *layout.Row, at layout.Span) bool {
	for _, o := range r.OnLabels(rw) {
		if o.At.To <= at.From {
			return true
		}
	}
	c, ok := cellAt(rw, m.Row.BoxOf(m.At)[0], m.Row.Box.H())
	return ok && c.To <= at.From
}
