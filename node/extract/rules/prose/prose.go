// Package prose extracts values from running text.
//
// Contracts, judgments and letters state in sentences what forms state in cells. A value follows its label, across
// line breaks ("is made as of the 16th day of | July, 2002 by and between"), or precedes the term that it defines
// ("Palm, Inc. (the “Company”)"). Fields with the hint "prose" are extracted this way.
package prose

import (
	"regexp"
	"slices"
	"sort"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
	"github.com/recto-edge/recto/node/extract/rules/weight"
)

// Reader extracts values from the running text of one document. It caches its results and is not safe for
// concurrent use.
type Reader struct {
	page *page.Page

	running *runningText // built on first use
}

// New returns a Reader for p.
func New(p *page.Page) *Reader { return &Reader{page: p} }

// runningText is the text of a document as one string, with its words in reading order.
type runningText struct {
	text  string
	lower string // text in lower case, to rule out labels quickly
	words []proseWord
}

// proseWord maps a word's byte offset in the running text to its row and token.
type proseWord struct {
	start int
	row   *layout.Row
	token int
}

// A line starts a new paragraph if it is paragraphGap line pitches further down than is usual on its page. In the
// running text, columnMark and paragraphMark replace the space at a column or paragraph break; patterns treat
// paragraphMark as white space.
const (
	paragraphGap  = 0.6
	columnMark    = "\v"
	paragraphMark = "\f"
	blanks        = " \v\f"
)

// documentText returns the running text of the document, without page numbers. The result is cached.
func (r *Reader) documentText() *runningText {
	if r.running != nil {
		return r.running
	}
	p := &runningText{}
	var b strings.Builder
	var above *layout.Row
	pitch := 0
	for i, rw := range r.page.Layout.Rows {
		if r.isPageNumberRow(i) {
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

// linePitch returns the typical line spacing of a page in pixels. It uses the 30th percentile, so that many wide
// gaps do not inflate the result.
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

// isPageNumberRow reports whether row i is a page number, which would interrupt a sentence that continues on the
// next page.
func (r *Reader) isPageNumberRow(i int) bool {
	rows, page := r.page.Layout.Rows, r.page.Layout.Rows[i].Page
	edge := i == 0 || rows[i-1].Page != page || i+1 == len(rows) || rows[i+1].Page != page
	return edge && pageNumber.MatchString(rows[i].Text)
}

// candidate turns the running text between the byte offsets start and end into an unscored candidate value. ft is
// the field type, and value is the text in normalised form. If the text wraps, the candidate's row is that of the
// first line. Its bounding box covers only the words on that line's page.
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

// wordsBefore returns the number of words in the running text that begin before the byte offset.
func (p *runningText) wordsBefore(offset int) int {
	return sort.Search(len(p.words), func(i int) bool { return p.words[i].start >= offset })
}

var plainBlanks = strings.NewReplacer(columnMark, " ", paragraphMark, " ")

// labelOccurrence is an occurrence of a field's label in the running text.
type labelOccurrence struct {
	page.Label
	// start and end are the byte offsets of the label in the running text.
	start, end int
	defined    bool // the label is a term defined in brackets after its value, as in: Palm, Inc. (the "Company")
}

// FindLabels searches the document's running text for the labels of one field and returns the matches in text
// order. field is the index of the field, and spec is its definition. Where labels overlap, only the longest
// counts: "laws of the State of" and not "laws of".
func (r *Reader) FindLabels(field int, spec doc.FieldSpec) []labelOccurrence {
	p := r.documentText()
	var out []labelOccurrence
	rank := 0
	for _, l := range spec.Labels {
		a := labelOccurrence{Label: page.Label{Field: -1, Form: value.Squash(l), Rank: rank, Of: len(spec.Labels)}, defined: page.IsDefinedTerm(l)}
		words := strings.Fields(strings.Trim(l, "!()"))
		if len(words) > 0 && l[0] != '!' {
			a.Field, rank = field, rank+1
		}
		if len(words) == 0 || slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(p.lower, strings.ToLower(w)) }) {
			continue
		}
		term := strings.ReplaceAll(regexp.QuoteMeta(strings.Join(words, " ")), " ", `\s+`)
		form := `(?i)(?:^|[^\p{L}\d])(` + term + `)(?:[^\p{L}\d]|$)`
		if a.defined { // the occurrence is the whole bracket
			article := locale.Any("articles") + " "
			form = `(?i)(\([^()]{0,120}[“"'‘„«]\s?(?:` + article + `|l[’'])?` + term + `\s?,?["”'’“»](?:\)|[,\s])|\((?:` + article + `)?` + term + `\))`
		}
		for _, m := range pattern.New(form).FindAllStringSubmatchIndex(p.text, -1) {
			a.start, a.end = m[2], m[3]
			out = append(out, a)
		}
	}
	slices.SortStableFunc(out, func(a, b labelOccurrence) int { return (b.end - b.start) - (a.end - a.start) })
	var kept []labelOccurrence
	for _, a := range out {
		if !slices.ContainsFunc(kept, func(o labelOccurrence) bool { return a.start < o.end && o.start < a.end }) {
			kept = append(kept, a)
		}
	}
	kept = slices.DeleteFunc(kept, func(a labelOccurrence) bool { return a.Field < 0 })
	slices.SortStableFunc(kept, func(a, b labelOccurrence) int { return a.start - b.start })
	return kept
}

// proseReach is the maximum number of bytes between a label and the value after it. termReach is the maximum
// between a value and the bracket of its defined term.
const (
	proseReach = 60
	termReach  = 4
)

// Find extracts the candidate values for one field from the document's sentences, best first. field is the index
// of the field, and spec is its definition. It looks before and after each of the field's labels. Unless the field
// is a name or free text, it also adds values that are laid out as in a form.
func (r *Reader) Find(field int, spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	worded := spec.Type == doc.Name || spec.Type == doc.Text
	preamble := false // a list of several parties was found, so later names are not parties
	for _, a := range r.FindLabels(field, spec) {
		find, list := r.candidatesNearLabel, spec.Type == doc.Name && spec.Repeated && !a.defined
		if list {
			find = r.listedNames
		} else if worded {
			find = r.NameAt
		}
		found := find(spec, a)
		for k := 0; preamble && k < len(found); k++ {
			found[k].Score = page.Clamp(found[k].Score - afterPreamblePenalty)
		}
		out, preamble = append(out, found...), preamble || list && len(found) > 1
	}
	if !worded {
		out = append(append(out, r.formCandidates(field)...), r.letterDate(spec)...)
	} else if spec.Repeated && len(page.SelectValues(spec, r.page.BestPerValue(out))) < 2 { // a signatory is a party or signs for one
		out = append(out, r.signers(spec)...)
	}
	return r.page.BestPerValue(out)
}

// formWords is the maximum number of words in a row of a form. A row of justified text has more words, and its
// wide spaces do not separate cells.
const formWords = 8

// formCandidates returns the candidates for a field that are laid out as in a form, such as "Date: 1 May 2024",
// and not inside a sentence. The label must end its cell, and the row must be short. field is the index of the
// field.
func (r *Reader) formCandidates(field int) []page.Scored {
	return slices.DeleteFunc(r.page.Rank(field), func(c page.Scored) bool {
		return !c.Edge || len(r.page.Layout.Rows[c.Row].Tokens) > formWords
	})
}

// letterDate returns the first date that is alone on its line on the first page, as the date of a letter is.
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

// Score components for values in running text, between 0 and 1, in addition to the usual label weight.
const (
	termStrength         = 0.8   // label strength of a defined term; all terms count equally
	perByteAway          = 0.004 // penalty per byte of distance from the label
	endOfTextPenalty     = 0.1   // penalty at the end of the text; key facts come first
	afterPreamblePenalty = 0.3   // penalty for names after the list of parties, which belong to other documents
	letterScore          = 0.4   // score of a letter's date, used if no sentence states another
	signingScore         = 0.52  // score of a name found only in a signature block
)

// scoreCandidate scores a value found near a label in running text. c is the value, and spec defines the field to
// fill. gap is the distance between the value and the label in bytes; a larger gap lowers the score.
func (r *Reader) scoreCandidate(spec doc.FieldSpec, label labelOccurrence, c page.Candidate, gap int) page.Scored {
	f := r.page.FeaturesOf(c)
	f.Relation, f.Label, f.LabelLen, f.Edge, f.Gap = page.RightOf, 1, len(label.Form), gap == 0, float64(gap)/2
	f.Strength = 1 - float64(label.Rank)/float64(max(label.Of, 1))
	if label.defined {
		f.Strength = termStrength
	}
	s := r.page.Score(spec, c, f)
	if s.Unfit {
		return s
	}
	relativePos := float64(label.start) / float64(max(len(r.documentText().text), 1))
	s.Score = page.AdjustForOCRConfidence(weight.Caption+weight.CaptionOrder*f.Strength-perByteAway*float64(gap)-endOfTextPenalty*relativePos, c.Conf)
	return s
}

// candidatesNearLabel finds values such as dates or amounts next to one label in the document's sentences. spec
// defines the field to fill, and so the type of value to look for. Each value is returned as a scored candidate.
// Names and free text are handled by NameAt instead.
func (r *Reader) candidatesNearLabel(spec doc.FieldSpec, label labelOccurrence) []page.Scored {
	p := r.documentText()
	from, to := label.end, min(len(p.text), label.end+2*proseReach)
	if label.defined {
		from, to = max(0, label.start-proseReach), label.start
	}
	var out []page.Scored
	for n, v := range value.Find(spec.Type, plainBlanks.Replace(p.text[from:to]), r.page.Hints) {
		gap, near := v.Start+proseReach/2*n, v.Start <= proseReach && n < 2
		if label.defined {
			gap = to - from - v.End
			near = gap <= termReach
		}
		if near {
			out = append(out, r.scoreCandidate(spec, label, p.candidate(spec.Type, from+v.Start, from+v.End, v.Value), gap))
		}
	}
	return out
}
