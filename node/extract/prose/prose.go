// Package prose finds values in sentences, as contracts and letters have them: behind the words that
// announce them, or before the term that they define.
package prose

import (
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/pattern"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// Reader reads sentences off one page. What it has worked out it keeps; it is not safe for concurrent use.
type Reader struct {
	page *page.Page

	running *runningText // nil until a field is looked for in it
}

// New makes the reader of a page.
func New(p *page.Page) *Reader { return &Reader{page: p} }

// Contracts, judgments and letters say in sentences what forms say in cells: a value follows the
// words that announce it, over the ends of lines ("is made as of the 16th day of | July, 2002 by
// and between"), or stands before the term that it defines ("Palm, Inc. (the “Company”)"). Fields
// with the hint "prose" are looked for there.

// runningText is the running text of a document, its words in the order of reading.
type runningText struct {
	text  string
	lower string // in small letters, to see soon that a label is not there
	words []proseWord
}

// proseWord is where a word of prose stands: byte offset in the text, and the token.
type proseWord struct {
	start int
	row   *layout.Row
	token int
}

// A line that stands so many line heights further down than is usual on its page begins another paragraph.
// In the text columns and paragraphs have marks for blanks, that of a paragraph also for patterns.
const (
	paragraphGap  = 0.6
	columnMark    = "\v"
	paragraphMark = "\f"
	blanks        = " \v\f"
)

// prose gives the running text; it is made once.
func (r *Reader) prose() *runningText {
	if r.running != nil {
		return r.running
	}
	p := &runningText{}
	var b strings.Builder
	var above *layout.Row
	pitch := 0
	for i, rw := range r.page.Layout.Rows {
		if r.numbersPage(i) {
			continue
		}
		if above == nil || above.Page != rw.Page {
			above, pitch = rw, r.linePitch(rw.Page)
		}
		apart := float64(rw.Box[3]-above.Box[3]) > (1+paragraphGap)*float64(pitch)
		above = rw
		for k, t := range rw.Tokens {
			switch {
			case k > 0 && t.Box[0]-rw.Tokens[k-1].Box[2] > page.ColumnGap*r.page.Layout.Heights[rw.Page]:
				b.WriteString(columnMark)
			case k == 0 && apart:
				b.WriteString(paragraphMark)
			case b.Len() > 0:
				b.WriteByte(' ')
			}
			p.words = append(p.words, proseWord{b.Len(), rw, k})
			b.WriteString(t.Text)
		}
	}
	p.text = b.String()
	p.lower = strings.ToLower(p.text)
	r.running = p
	return p
}

// linePitch is the usual distance of the lines of a page, pixels: where many stand apart, a small one.
func (r *Reader) linePitch(page int) int {
	var ds []int
	first, last := r.page.RowsOfPage(page)
	for i := first + 1; i <= last; i++ {
		if d := r.page.Layout.Rows[i].Box[3] - r.page.Layout.Rows[i-1].Box[3]; d > 0 {
			ds = append(ds, d)
		}
	}
	if len(ds) == 0 {
		return r.page.Layout.Heights[page]
	}
	slices.Sort(ds)
	return ds[len(ds)*3/10]
}

var pageNumber = locale.NewPattern(`(?i)^\W*(?:{pages-}|p\.)?\W*\d{1,3}\W*(?:(?:{-page of-}|/)\W*\d{1,3}\W*)?$`)

// numbersPage says whether row i is the number of its page, which stands in the middle of a sentence
// that goes on.
func (r *Reader) numbersPage(i int) bool {
	rows, page := r.page.Layout.Rows, r.page.Layout.Rows[i].Page
	edge := i == 0 || rows[i-1].Page != page || i+1 == len(rows) || rows[i+1].Page != page
	return edge && pageNumber.MatchString(rows[i].Text)
}

// candidate makes the candidate of a part of the text. It stands where its first line does, and its
// box covers what of it is on that page.
func (p *runningText) candidate(ft doc.FieldType, start, end int, value string) page.Candidate {
	from := max(p.wordsBefore(start+1)-1, 0)
	first := p.words[from]
	c := page.Candidate{Type: ft, Raw: plainBlanks.Replace(p.text[start:end]), Value: value, Conf: 1,
		Page: first.row.Page, Row: first.row.Index, At: layout.Span{From: first.token, To: first.token + 1}}
	for _, w := range p.words[from:max(from, p.wordsBefore(end))] {
		t := w.row.Tokens[w.token]
		if w.row.Page == c.Page {
			c.Box = c.Box.Union(t.Box)
		}
		if w.row == first.row {
			c.At.To = w.token + 1
		}
		c.Conf = min(c.Conf, t.Conf)
	}
	if ft == doc.Date {
		c.Decimals = page.YearDigits(c.Raw, value)
	}
	return c
}

// wordsBefore counts the words that begin before a place in the text.
func (p *runningText) wordsBefore(at int) int {
	return sort.Search(len(p.words), func(i int) bool { return p.words[i].start >= at })
}

var plainBlanks = strings.NewReplacer(columnMark, " ", paragraphMark, " ")

// announced is a place where the label of a field announces a value in prose.
type announced struct {
	page.Label
	start, end int
	defined    bool // the label is a defined term, and the value stands before it
}

// Announcements finds the labels of field i, in the order of the text. Of labels that overlap the
// longest counts: "laws of the State of" and not "laws of".
func (r *Reader) Announcements(i int, spec doc.FieldSpec) []announced {
	p := r.prose()
	var out []announced
	rank := 0
	for _, l := range spec.Labels {
		a := announced{Label: page.Label{Field: -1, Form: value.Squash(l), Rank: rank, Of: len(spec.Labels)}, defined: page.IsTerm(l)}
		words := strings.Fields(strings.Trim(l, "!()"))
		if len(words) > 0 && l[0] != '!' {
			a.Field, rank = i, rank+1
		}
		if len(words) == 0 || slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(p.lower, strings.ToLower(w)) }) {
			continue
		}
		term := strings.ReplaceAll(regexp.QuoteMeta(strings.Join(words, " ")), " ", `\s+`)
		form := `(?i)(?:^|[^\p{L}\d])(` + term + `)(?:[^\p{L}\d]|$)`
		if a.defined { // the whole bracket is the announcement
			article := locale.Any("articles") + " "
			form = `(?i)(\([^()]{0,120}[“"'‘„«]\s?(?:` + article + `|l[’'])?` + term + `\s?,?["”'’“»](?:\)|[,\s])|\((?:` + article + `)?` + term + `\))`
		}
		for _, m := range pattern.New(form).FindAllStringSubmatchIndex(p.text, -1) {
			a.start, a.end = m[2], m[3]
			out = append(out, a)
		}
	}
	slices.SortStableFunc(out, func(a, b announced) int { return (b.end - b.start) - (a.end - a.start) })
	var kept []announced
	for _, a := range out {
		if !slices.ContainsFunc(kept, func(o announced) bool { return a.start < o.end && o.start < a.end }) {
			kept = append(kept, a)
		}
	}
	kept = slices.DeleteFunc(kept, func(a announced) bool { return a.Field < 0 })
	slices.SortStableFunc(kept, func(a, b announced) int { return a.start - b.start })
	return kept
}

// proseReach is how many bytes behind an announcement its value may begin, and termReach how
// many before the bracket of a defined term it may end.
const (
	proseReach = 60
	termReach  = 4
)

// Find gives the candidates of a field that sentences announce, and for all but names and texts
// those that stand beside a label as in forms.
func (r *Reader) Find(i int, spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	worded := spec.Type == doc.Name || spec.Type == doc.Text
	preamble := false // a list has named more than one: who else is named is no party to this
	for _, a := range r.Announcements(i, spec) {
		find, list := r.valueAt, spec.Type == doc.Name && spec.Repeated && !a.defined
		if list {
			find = r.listed
		} else if worded {
			find = r.NameAt
		}
		found := find(spec, a)
		for k := 0; preamble && k < len(found); k++ {
			found[k].Score = page.Clamp(found[k].Score - elsewhere)
		}
		out, preamble = append(out, found...), preamble || list && len(found) > 1
	}
	if !worded {
		out = append(append(out, r.inForm(i)...), r.letterDate(spec)...)
	} else if spec.Repeated && len(page.EachValue(spec, r.page.BestOfEach(out))) < 2 { // who signs is a party, or signs for one
		out = append(out, r.signers(spec)...)
	}
	return r.page.BestOfEach(out)
}

// formWords is of how many words at most a row of a form is: one of a sentence set in full lines has
// more, and its wide blanks part no cells.
const formWords = 8

// inForm gives the candidates of field i beside labels that end their cell, as in a form.
func (r *Reader) inForm(i int) []page.Scored {
	return slices.DeleteFunc(r.page.Rank(i), func(c page.Scored) bool {
		return !c.Edge || len(r.page.Layout.Rows[c.Row].Tokens) > formWords
	})
}

// letterDate gives the date that stands alone on its line on the first page, as that of a letter does.
func (r *Reader) letterDate(spec doc.FieldSpec) []page.Scored {
	for _, c := range r.page.Candidates {
		if rw := r.page.Layout.Rows[c.Row]; spec.Type == doc.Date && c.Type == doc.Date && c.Page == 0 && len(rw.Cells) == 1 && c.At == (layout.Span{From: 0, To: len(rw.Tokens)}) {
			s := r.page.Score(spec, c, r.page.FeaturesOf(c))
			s.Score = letterScore
			return []page.Scored{s}
		}
	}
	return nil
}

// What speaks for a value in a sentence, beside what a caption is worth anywhere, as a score between 0 and 1.
const (
	termStrength = 0.8   // of a defined term among the labels of its field: one says as much as another
	perByteAway  = 0.004 // less for each byte from the announcement
	atEndLess    = 0.1   // at the end of the text: what it is about stands in its first sentences
	elsewhere    = 0.3   // less for names that are listed or given a term after the parties: they are of other documents
	letterScore  = 0.4   // of a letter's date, where no sentence says another one
	signingScore = 0.52  // of who only signs
)

// spoken scores a candidate that stands gap bytes from its announcement.
func (r *Reader) spoken(spec doc.FieldSpec, a announced, c page.Candidate, gap int) page.Scored {
	f := r.page.FeaturesOf(c)
	f.Relation, f.Label, f.LabelLen, f.Edge, f.Gap = page.RightOf, 1, len(a.Form), gap == 0, float64(gap)/2
	f.Strength = 1 - float64(a.Rank)/float64(max(a.Of, 1))
	if a.defined {
		f.Strength = termStrength
	}
	s := r.page.Score(spec, c, f)
	if s.Unfit {
		return s
	}
	far := float64(a.start) / float64(max(len(r.prose().text), 1))
	s.Score = page.AsRead(weight.Caption+weight.CaptionOrder*f.Strength-perByteAway*float64(gap)-atEndLess*far, c.Conf)
	return s
}

// valueAt gives the values of other types than names at an announcement.
func (r *Reader) valueAt(spec doc.FieldSpec, a announced) []page.Scored {
	p := r.prose()
	from, to := a.end, min(len(p.text), a.end+2*proseReach)
	if a.defined {
		from, to = max(0, a.start-proseReach), a.start
	}
	var out []page.Scored
	for n, v := range value.Find(spec.Type, plainBlanks.Replace(p.text[from:to]), r.page.Hints) {
		gap, near := v.Start+proseReach/2*n, v.Start <= proseReach && n < 2
		if a.defined {
			gap = to - from - v.End
			near = gap <= termReach
		}
		if near {
			out = append(out, r.spoken(spec, a, p.candidate(spec.Type, from+v.Start, from+v.End, v.Value), gap))
		}
	}
	return out
}
