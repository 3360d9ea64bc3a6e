package party

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/trees"
	"github.com/recto-edge/recto/node/extract/value"
)

// Names and addresses at the head of a page are runs of whole lines. Every run
// that could be one is a candidate; what stands before, in and after the run
// tells the right one from the others.

// Bounds of the search for runs of lines.
const (
	headRows     = 24 // rows of the first page that are its head
	nameLines    = 3
	AddressLines = 7
)

// SpanColumns are the columns of a view that only runs of lines have.
var SpanColumns = slices.Concat([]string{"lines", "first line", "gap before", "gap after", "gap inside", "height first", "height last",
	"address score", "address inside", "address after", "address before", "postcode last", "postcode inside", "postcode after", "state last", "state after",
	"comma end", "comma before", "number first", "number after", "legal last", "legal inside", "trade last", "upper", "digits share", "least conf", "bracket",
	"company above", "names above", "only tail"},
	kindColumns("before "), kindColumns("first "), kindColumns("last "), kindColumns("after "), kindColumns("inside "))

func kindColumns(at string) []string {
	out := []string{}
	for _, k := range []string{"plain", "company", "address", "contact", "heading", "noise", "stop"} {
		out = append(out, at+k)
	}
	return out
}

// HeadLines gives the rows of the head with their kinds, down to headRows.
func (r *Reader) HeadLines() []Line {
	if r.lines != nil {
		return r.lines
	}
	r.lines = []Line{}
	for _, rw := range r.page.Layout.Rows {
		if rw.Page > 0 || len(r.lines) >= headRows {
			break
		}
		ln := r.rowLine(rw)
		ln.lineFacts = factsOf(ln.Text)
		r.lines = append(r.lines, ln)
	}
	settleKinds(r.lines)
	return r.lines
}

// lineFacts is what the patterns say of a line, asked once.
type lineFacts struct {
	score                                        int // what speaks for an address
	Postcode, state, Number, legal, trade, comma bool
}

func factsOf(text string) lineFacts {
	return lineFacts{addressScore(text), hasPostcode(text), locale.Begins("areas", text), startsNo.MatchString(text),
		value.LegalForm.MatchString(text), Trade.MatchString(text), strings.HasSuffix(strings.TrimSpace(text), ",")}
}

// HeadRuns gives the runs of lines of the head that may be a value of spec; the
// rules have nothing to say about them.
func (r *Reader) HeadRuns(spec doc.FieldSpec) []page.Scored {
	ls := r.HeadLines()
	most := nameLines
	if spec.Type == doc.Address {
		most = AddressLines
	}
	var out []page.Scored
	for i := range ls {
		strength := 0
		for j := i; j < len(ls) && j < i+most; j++ {
			if j > i && r.gapLines(ls[j-1], ls[j]) > 4 {
				break
			}
			if ls[j].kind == stopLine && spec.Type == doc.Address && ls[j].score < 2 {
				break
			}
			if spec.Type == doc.Name && !ls[j].legal && inPlace(ls, j) {
				break
			}
			strength += ls[j].score
			if spec.Type == doc.Address && strength < 2 {
				continue
			}
			if c, ok := r.HeadRun(spec, ls[i:j+1]); ok {
				out = append(out, c)
			}
		}
	}
	return out
}

// inPlace says whether a line is a street over its postal code, or the place with that.
func inPlace(ls []Line, i int) bool {
	return ls[i].kind == addressLine && (beginsInCode.MatchString(ls[i].Text) || i+1 < len(ls) && overPostcode(ls[i].Text, ls[i+1].Text))
}

func (r *Reader) gapLines(a, b Line) float64 {
	return float64(b.Row.Box[1]-a.Row.Box[3]) / float64(max(1, r.page.Layout.Heights[0]))
}

// HeadRun makes a candidate of whole lines.
func (r *Reader) HeadRun(spec doc.FieldSpec, ls []Line) (page.Scored, bool) {
	var parts, values []string
	var out page.Scored
	for k, l := range ls {
		text := ""
		if spec.Type == doc.Address {
			text = trimAddress(l.Text)
		} else if text, _ = TrimName(l); len(ls) > 1 && k < len(ls)-1 {
			text = strings.TrimSpace(l.Text)
		}
		if text == "" || spec.Type != doc.Address && !value.HasLetters(text, 2) {
			return page.Scored{}, false
		}
		v := r.page.LineValue(spec.Type, l.Row, l.At, text, 0)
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
	return out, len(ls) > 0
}

// LinesOf finds the lines of the head that a candidate covers.
func LinesOf(ls []Line, c *page.Scored) (from, to int, ok bool) {
	from = -1
	for i, l := range ls {
		mid := (l.Row.Box[1] + l.Row.Box[3]) / 2
		if l.Row.Index == c.Row || from >= 0 && mid < c.Box[3] {
			if from < 0 {
				from = i
			}
			to = i
		}
	}
	return from, to, from >= 0
}

// SpanView gives the columns of SpanColumns.
func (r *Reader) SpanView(c *page.Scored) []float32 {
	ls := r.HeadLines()
	from, to, ok := LinesOf(ls, c)
	if !ok || c.Page > 0 {
		return slices.Repeat([]float32{trees.Missing}, len(SpanColumns))
	}
	x := make([]float32, 0, len(SpanColumns))
	put := func(vs ...float32) { x = append(x, vs...) }
	at := func(i int) (Line, bool) {
		if i < 0 || i >= len(ls) {
			return Line{kind: -1}, false
		}
		return ls[i], true
	}
	before, hasBefore := at(from - 1)
	after, hasAfter := at(to + 1)
	first, last := ls[from], ls[to]
	gap := func(a, b Line, ok bool) float32 {
		if !ok {
			return trees.Missing
		}
		return float32(min(r.gapLines(a, b), 20))
	}
	inside, score, names := 0.0, 0, 0
	codeInside, legalInside := false, false
	kinds := [7]float32{}
	for i := from; i <= to; i++ {
		score += ls[i].score
		if i > from {
			inside = max(inside, r.gapLines(ls[i-1], ls[i]))
		}
		if i < to {
			codeInside = codeInside || ls[i].Postcode
			legalInside = legalInside || ls[i].legal
		}
		if i > from && i < to {
			kinds[ls[i].kind]++
		}
	}
	companyAbove := false
	for i := 0; i < from; i++ {
		companyAbove = companyAbove || ls[i].kind == companyLine
		if ls[i].kind == plainLine || ls[i].kind == companyLine {
			names++
		}
	}
	h := float64(max(1, r.page.Layout.Heights[0]))
	put(float32(to-from+1), float32(from), gap(before, first, hasBefore), gap(last, after, hasAfter), float32(min(inside, 20)))
	put(float32(float64(first.Row.Box.H())/h), float32(float64(last.Row.Box.H())/h))
	put(float32(score), float32(score)/float32(to-from+1), float32(after.score), float32(before.score))
	put(trees.Flag(last.Postcode), trees.Flag(codeInside), trees.Flag(after.Postcode))
	put(trees.Flag(last.state), trees.Flag(after.state))
	put(trees.Flag(last.comma), trees.Flag(before.comma))
	put(trees.Flag(first.Number), trees.Flag(after.Number))
	put(trees.Flag(last.legal), trees.Flag(legalInside), trees.Flag(last.trade))
	d, l := value.Counts(c.Value)
	put(upperShare(c.Value), float32(d)/float32(max(1, d+l)), float32(c.Conf), trees.Flag(strings.Count(c.Value, "(") != strings.Count(c.Value, ")")))
	put(trees.Flag(companyAbove), float32(names), trees.Flag(last.state && !value.HasDigit(last.Text)))
	for _, s := range []Line{before, first, last, after} {
		for k := range 7 {
			put(trees.Flag(int(s.kind) == k))
		}
	}
	put(kinds[:]...)
	return x
}

func upperShare(s string) float32 {
	upper, letters := 0, 0
	for _, r := range s {
		switch {
		case r >= 'A' && r <= 'Z':
			upper++
			letters++
		case r >= 'a' && r <= 'z':
			letters++
		}
	}
	return float32(upper) / float32(max(1, letters))
}
