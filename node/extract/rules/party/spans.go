package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/trees"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Names and addresses in the page header are runs of whole lines. Every plausible run is a candidate; the text
// before, inside and after a run distinguishes the right run from the others.

// Limits of the search for runs of lines.
const (
	nameLines    = 3
	AddressLines = 7
	runGap       = 4  // maximum gap between two lines of a run, in character heights
	farApart     = 20 // cap on gaps given to the models, in character heights
)

// SpanColumns names the model features that only runs of lines have.
var SpanColumns = slices.Concat([]string{"lines", "first line", "gap before", "gap after", "gap inside", "height first", "height last",
	"address score", "address inside", "address after", "address before", "postcode last", "postcode inside", "postcode after", "state last", "state after",
	"comma end", "comma before", "number first", "number after", "legal last", "legal inside", "trade last", "upper", "digits share", "least conf", "bracket",
	"company above", "names above", "only tail"},
	kindColumns("before "), kindColumns("first "), kindColumns("last "), kindColumns("after "), kindColumns("inside "))

// kindColumns returns one model feature name for each lineKind, starting with prefix.
func kindColumns(prefix string) []string {
	out := []string{}
	for _, k := range []string{"plain", "company", "address", "contact", "heading", "noise", "stop"} {
		out = append(out, prefix+k)
	}
	return out
}

// LetterheadCandidates returns candidates for a company name or address from the letterhead. spec defines the field to fill,
// which is a name or an address. Each plausible group of consecutive letterhead lines becomes one candidate. The
// candidates have no score yet: a trained model ranks them.
func (r *Reader) LetterheadCandidates(spec doc.FieldSpec) []page.Scored {
	ls := r.LetterheadLines()
	maxLines := nameLines
	if spec.Type == doc.Address {
		maxLines = AddressLines
	}
	var out []page.Scored
	for i := range ls {
		evidence := 0
		for j := i; j < min(len(ls), i+maxLines); j++ {
			evidence += ls[j].score
			if j > i && r.gapLines(ls[j-1], ls[j]) > runGap ||
				spec.Type == doc.Address && ls[j].kind == stopLine && ls[j].score < addressSign ||
				spec.Type == doc.Name && !ls[j].legal && isStreetOrPlaceLine(ls, j) {
				break
			}
			if spec.Type == doc.Address && evidence < addressSign {
				continue
			}
			if c, ok := r.JoinLetterheadLines(spec, ls[i:j+1]); ok {
				out = append(out, c)
			}
		}
	}
	return out
}

// isStreetOrPlaceLine reports whether line i is the postcode line of an address or the street above such a line.
func isStreetOrPlaceLine(ls []Line, i int) bool {
	return isAddress(ls[i]) && (beginsWithPlace(ls[i].Text) || isStreetAbovePlace(ls[i].Text, lineAt(ls, i+1).Text))
}

// gapLines returns the vertical gap between two lines, in typical character heights.
func (r *Reader) gapLines(a, b Line) float64 {
	return float64(b.Row.Box[1]-a.Row.Box[3]) / float64(max(1, r.page.Layout.Heights[0]))
}

// JoinLetterheadLines joins consecutive letterhead lines into one candidate value, without a score. spec defines the field to
// fill, which is a name or an address. It returns false if lines is empty or a line has no usable text.
func (r *Reader) JoinLetterheadLines(spec doc.FieldSpec, lines []Line) (page.Scored, bool) {
	var parts, values []string
	var out page.Scored
	for k, l := range lines {
		text := l.Text
		if spec.Type == doc.Address {
			text = trimAddress(text)
		} else if k == len(lines)-1 {
			text = l.name().Text
		}
		if text == "" || spec.Type != doc.Address && !value.HasLetters(text, 2) {
			return page.Scored{}, false
		}
		v := r.candidate(spec.Type, l.withText(text), 0)
		if k == 0 {
			out = v
		}
		parts, values = append(parts, text), append(values, v.Value)
		out.Box = out.Box.Union(v.Box)
		out.Conf = min(out.Conf, v.Conf)
	}
	out.Raw = strings.Join(parts, "\n")
	if spec.Type == doc.Address {
		out.Value, out.Lines = JoinLines(values), values
	} else {
		out.Value = strings.Join(values, " ")
	}
	out.Score, out.WordConf = 0, out.Conf
	return out, len(lines) > 0
}

// LinesOf finds the header lines on which the candidate value c is printed. from and to are the indexes in lines
// of its first and last line. ok is false if c does not start on any of the lines.
func LinesOf(lines []Line, c *page.Scored) (from, to int, ok bool) {
	from = slices.IndexFunc(lines, func(l Line) bool { return l.Row.Index == c.Row })
	for i, l := range lines {
		if from >= 0 && (i == from || i > from && (l.Row.Box[1]+l.Row.Box[3])/2 < c.Box[3]) {
			to = i
		}
	}
	return from, to, from >= 0
}

// SpanFeatures returns the input features with which the ranking model scores c, a name or address candidate from the
// letterhead. They describe the lines of c and the lines next to it. SpanColumns names the features, in the same
// order. All values are NaN if c is not in the first page's header.
func (r *Reader) SpanFeatures(c *page.Scored) []float32 {
	ls := r.LetterheadLines()
	from, to, ok := LinesOf(ls, c)
	if !ok || c.Page > 0 {
		return slices.Repeat([]float32{trees.Missing}, len(SpanColumns))
	}
	before, first, last, after := lineAt(ls, from-1), ls[from], ls[to], lineAt(ls, to+1)
	gap := func(a, b Line) float32 {
		if a.Row == nil || b.Row == nil {
			return trees.Missing
		}
		return float32(min(r.gapLines(a, b), farApart))
	}
	var widest float32
	var inside [lineKinds]float32
	score := first.score
	for i := from + 1; i <= to; i++ {
		score, widest = score+ls[i].score, max(widest, gap(ls[i-1], ls[i]))
		if i < to {
			inside[ls[i].kind]++
		}
	}
	names := slices.DeleteFunc(slices.Clone(ls[:from]), func(l Line) bool { return !l.mayBeName() })
	some := func(ls []Line, is func(Line) bool) float32 { return trees.Flag(slices.ContainsFunc(ls, is)) }
	n, h := float32(to-from+1), float64(max(1, r.page.Layout.Heights[0]))
	digits, letters := value.Counts(c.Value)
	x := []float32{n, float32(from), gap(before, first), gap(last, after), widest, float32(float64(first.Row.Box.H()) / h), float32(float64(last.Row.Box.H()) / h),
		float32(score), float32(score) / n, float32(after.score), float32(before.score),
		trees.Flag(last.Postcode), some(ls[from:to], func(l Line) bool { return l.Postcode }), trees.Flag(after.Postcode), trees.Flag(last.state), trees.Flag(after.state),
		trees.Flag(last.comma), trees.Flag(before.comma), trees.Flag(first.Number), trees.Flag(after.Number),
		trees.Flag(last.legal), some(ls[from:to], func(l Line) bool { return l.legal }), trees.Flag(last.trade),
		upperShare(c.Value), float32(digits) / float32(max(1, digits+letters)), float32(c.Conf), trees.Flag(strings.Count(c.Value, "(") != strings.Count(c.Value, ")")),
		some(names, func(l Line) bool { return l.kind == companyLine }), float32(len(names)), trees.Flag(last.state && !value.HasDigit(last.Text))}
	for _, l := range []Line{before, first, last, after} {
		for k := range lineKinds {
			x = append(x, trees.Flag(l.kind == k))
		}
	}
	return append(x, inside[:]...)
}

// upperShare returns the fraction of the ASCII letters in s that are upper case.
func upperShare(s string) float32 {
	upper, lower := 0, 0
	for _, r := range s {
		switch {
		case r >= 'A' && r <= 'Z':
			upper++
		case r >= 'a' && r <= 'z':
			lower++
		}
	}
	return float32(upper) / float32(max(1, upper+lower))
}
