package page

import (
	"regexp"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
)

// textRight makes a candidate of what follows the label: the rest of its cell,
// else the next cell.
func (r *Page) textRight(m LabelMatch, spec doc.FieldSpec) (Candidate, bool) {
	row := m.Row
	from := m.At.To
	for from < len(row.Tokens) && !value.HasAlnum(row.Tokens[from].Text) {
		from++
	}
	if from >= len(row.Tokens) {
		return Candidate{}, false
	}
	if strings.ContainsAny(row.TextOf(layout.Span{From: m.At.To, To: from}), "©®") {
		return Candidate{}, false
	}
	gap := row.Tokens[from].Box[0] - row.Tokens[from-1].Box[2]
	if gap > r.farRight(m) && row.Tokens[from].Cell != row.Tokens[m.At.To-1].Cell && len(row.Cells) > 2 { // nothing else on the line: it is meant, however far
		return Candidate{}, false
	}
	to := row.Cells[row.Tokens[from].Cell].To
	inCell := row.Tokens[from].Cell == row.Tokens[m.At.To-1].Cell
	text := row.TextOf(layout.Span{From: from, To: to})
	if inCell && ((spec.Type == doc.Name || spec.Type == doc.Text) && otherEnds.MatchString(text) || explains.MatchString(text)) || formCaption.MatchString(text) {
		return Candidate{}, false
	}
	if strings.HasSuffix(row.Tokens[to-1].Text, ":") && to-from <= 3 || spec.Type == doc.Identifier && value.NumberMark.MatchString(row.Tokens[to-1].Text) ||
		inCell && named.MatchString(text) {
		// a second label, such as "Name:", stands between, or the rest of this one: the value is behind it
		if to >= len(row.Tokens) {
			return Candidate{}, false
		}
		from, to = to, row.Cells[row.Tokens[to].Cell].To
	}
	to = r.beforeLabel(row, from, to)
	if spec.Type == doc.Name {
		to = r.beforeCaption(row, from, to)
	}
	return r.textCandidate(row, layout.Span{From: from, To: to}, spec)
}

var (
	explains  = regexp.MustCompile(`^\((\S+\s){3,}\S+\)$`) // a caption: "Advertiser (legal name, as on file)"
	named     = locale.NewPattern(`(?i)^{names}\W*$`)
	otherEnds = locale.NewPattern(`(?i)^{code captions}\W*$`)
	dataWord  = locale.NewPattern(`(?i){data captions}(\W|$)|#`)
)

// farRight is how far to the right of a label its value may begin, in pixels: a
// label with a colon, or alone in its cell, points across a form.
func (r *Page) farRight(m LabelMatch) int {
	h := r.Layout.Heights[m.Row.Page]
	if m.Edge {
		w, _ := r.Extent(r.Layout.Pages[m.Row.Page])
		return max(25*h, w*9/20)
	}
	return 25 * h
}

// beforeLabel cuts a span where the next label begins.
func (r *Page) beforeLabel(row *layout.Row, from, to int) int {
	for _, o := range r.OnLabels(row) {
		if o.At.From >= from && o.At.From < to && (o.Edge || o.At.From == from) {
			to = o.At.From
		}
	}
	return to
}

// textBelow makes a candidate of the cell under the label.
func (r *Page) textBelow(m LabelMatch, spec doc.FieldSpec) (Candidate, bool) {
	lb := m.Row.BoxOf(m.At)
	h := r.Layout.Heights[m.Row.Page]
	for _, b := range r.Layout.Below(m.Row, 3) {
		if b.Box[1]-lb[3] > Reach*h {
			return Candidate{}, false
		}
		for _, cell := range b.Cells {
			box := b.BoxOf(cell)
			flush := value.Abs(int64(box[2]-lb[2])) < int64(h) // on the right
			if box[0] < lb[2] && box[2] > lb[0] && (box[0] > lb[0]-4*h || flush) && box[1] >= lb[1]+h/2 {
				if formCaption.MatchString(b.TextOf(cell)) {
					continue
				}
				to := r.beforeLabel(b, cell.From, cell.To)
				if to == cell.From {
					return Candidate{}, false
				}
				return r.textCandidate(b, layout.Span{From: cell.From, To: to}, spec)
			}
		}
	}
	return Candidate{}, false
}

// formCaption is a caption of a form whose fields are counted: "4. Date written".
var formCaption = regexp.MustCompile(`^\d{1,2}\.\s\p{Lu}[^\d]*$`)

// pageCount is what stands beside the title of a paper often: "Pag. 1".
var pageCount = locale.NewPattern(`(?i)^{pages}\D{0,3}\d`)

// textCandidate makes a candidate of the tokens in s, cut to the form of spec.
func (r *Page) textCandidate(row *layout.Row, s layout.Span, spec doc.FieldSpec) (Candidate, bool) {
	for s.From < s.To && !value.HasAlnum(row.Tokens[s.From].Text) && !strings.HasPrefix(row.Tokens[s.From].Text, "(") {
		s.From++
	}
	if s.From >= s.To {
		return Candidate{}, false
	}
	if spec.Type == doc.Name && s.To-s.From > 1 && named.MatchString(row.Tokens[s.From].Text) && strings.HasSuffix(row.Tokens[s.From].Text, ":") {
		s.From++ // "Name: Karl Ebert" under "Landlord"
	}
	begin := s.From
	switch spec.Type {
	case doc.Identifier:
		if pageCount.MatchString(row.TextOf(s)) {
			return Candidate{}, false
		}
		if value.KindCode.MatchString(row.Tokens[s.From].Text) && s.To > s.From+1 && !r.fits(spec, strings.Trim(row.Tokens[s.From].Text, "()")) || spec.Pattern == "" && value.KindCode.MatchString(row.Tokens[s.From].Text) {
			s.From = min(s.From+1, s.To-1) // "Rechnung (380) Nr. 4711"
		}
		s = identifierSpan(row, s)
	case doc.Number, doc.Currency, doc.Country:
		s.To = min(s.To, s.From+2)
	}
	raw := row.TextOf(s)
	text := strings.TrimLeft(raw, ":;.,#*= ")
	if spec.Type == doc.Identifier && spec.Pattern == "" {
		text = value.BareIdentifier(text)
	}
	if spec.Type == doc.Identifier && s.From > begin && s.To-s.From == 1 && len(raw) == 4 && value.IsMonth(row.Tokens[s.From-1].Text) {
		return Candidate{}, false // "September 2026"
	}
	v, ok := value.Canonical(spec.Type, text, r.Hints)
	_, isLabel := r.labels.Exact[value.Squash(raw)]
	if !ok || isLabel || strings.HasSuffix(raw, ":") || strings.HasSuffix(raw, " /") || isSentence(row, s, spec) {
		return Candidate{}, false
	}
	if spec.Type == doc.Identifier && s.From > begin && value.DayOrMonth.MatchString(raw) && value.HasLetters(row.Tokens[s.From-1].Text, 2) && !value.NumberMark.MatchString(row.Tokens[s.From-1].Text) {
		return Candidate{}, false
	}
	if spec.Type == doc.Identifier && (strings.HasSuffix(raw, "%") || spec.Pattern == "" && !value.LooksLikeIdentifier(v) && !codeWord(row, s) && !r.countsByMonth(raw)) {
		return Candidate{}, false
	}
	return Candidate{Type: spec.Type, Raw: raw, Value: v, Page: row.Page, Row: row.Index,
		Box: row.BoxOf(s), Conf: row.ConfOf(s), At: s}, true
}

// countsByMonth says whether what looks like a day is a number with its month and year, as many give their invoices in Poland and
// Italy: the days of the page are written with another mark.
func (r *Page) countsByMonth(raw string) bool {
	if !monthCount.MatchString(raw) {
		return false
	}
	days := 0
	for _, c := range r.Candidates {
		if c.Type != doc.Date || strings.Contains(raw, c.Raw) {
			continue
		}
		if strings.Contains(c.Raw, "/") {
			return false
		}
		days++
	}
	return days > 0
}

var monthCount = regexp.MustCompile(`^\d{1,4}/\d{1,2}/(?:\d{4}|\d{2})$`)

// isSentence tells running text from a value of a name or a short text.
func isSentence(row *layout.Row, s layout.Span, spec doc.FieldSpec) bool {
	if spec.Type != doc.Name && spec.Type != doc.Text {
		return false
	}
	first := []rune(row.Tokens[s.From].Text)[0]
	return s.To-s.From > 10 || s.To-s.From > 3 && unicode.IsLower(first)
}
