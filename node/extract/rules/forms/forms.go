// Package forms extracts the values that a form has beside or below its labels: multi-line text, numbers with
// units, checkboxes, and tables whose columns the document type defines.
//
// It relies only on field names and labels. Fields that are recognised by position or format without a label, such
// as totals and addresses, are extracted elsewhere.
package forms

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read/ocr/ticks"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// Reader extracts form values from a page.
type Reader struct{ Page *page.Page }

// Handles reports whether this package extracts the field that spec defines. It handles choices, yes/no fields,
// and texts or numbers that have no location hint. Their values are read from beside or below a label, as on a
// form.
func Handles(spec doc.FieldSpec) bool {
	return IsCheckboxField(spec) || (spec.Type == doc.Text || spec.Type == doc.Number) && spec.Role() == doc.RoleNone
}

// IsCheckboxField reports whether spec is a choice or yes/no field.
func IsCheckboxField(spec doc.FieldSpec) bool {
	return spec.Type == doc.Choice || spec.Type == doc.YesNo
}

// line is a span of tokens in one row, usually part of a label's value.
type line struct {
	row *layout.Row
	at  layout.Span
}

func (l line) text() string { return l.row.TextOf(l.at) }
func (l line) box() doc.Box { return l.row.BoxOf(l.at) }

// lineOf returns the tokens [from, to) of row.
func lineOf(row *layout.Row, from, to int) line { return line{row, layout.Span{From: from, To: to}} }

// candidateFromLines returns a candidate that covers lines, with their text joined in Raw. Value is left empty.
func candidateFromLines(t doc.FieldType, lines ...line) page.Candidate {
	c := page.Candidate{Type: t, Page: lines[0].row.Page, Row: lines[0].row.Index, At: lines[0].at, Conf: 1}
	var raw []string
	for _, l := range lines {
		if raw, c.Conf = append(raw, l.text()), min(c.Conf, l.row.ConfOf(l.at)); l.row.Page == c.Page {
			c.Box = c.Box.Union(l.box())
		}
	}
	c.Raw = strings.Join(raw, " ")
	return c
}

// isCloseBelow reports whether row starts only a short distance below box. above is the row that contains box, and
// both rows must be on the same page. heights is the maximum distance, as a multiple of the text height.
func (r Reader) isCloseBelow(above *layout.Row, box doc.Box, row *layout.Row, heights float64) bool {
	return row.Page == above.Page && float64(row.Box[1]-box[3]) <= heights*float64(r.Page.Layout.Heights[row.Page])
}

// labelledValue is a candidate value, its position relative to its label, and a score penalty.
type labelledValue struct {
	page.Candidate
	relation page.Relation
	penalty  float64
}

// Find returns the candidate values of a form field, best first. They are taken from beside or below the field's
// labels. field is the field's index in the document type, and spec is its definition.
func (r Reader) Find(field int, spec doc.FieldSpec) []page.Scored {
	var out []page.Scored
	for _, m := range r.Page.Matches {
		if m.Field != field || m.At.From > m.Row.CellOf(m.At.From).From && !m.Edge && !followsCheckbox(m) && !followsValue(m) {
			continue // a word in running text
		}
		if spec.Type == doc.Text && r.isWithinValue(m) {
			continue
		}
		for _, f := range r.valuesAt(m, spec) {
			s := r.Page.Score(spec, f.Candidate, r.Page.LabelFeatures(m, f.Candidate, f.relation, 0))
			s.Score = page.Clamp(s.Score - f.penalty)
			out = append(out, s)
		}
	}
	return r.Page.BestPerValue(out)
}

// followsValue reports whether the word just before the label m contains a digit, and so is probably another
// label's value. An example is the label "Weight" in "Date: 3 May  Weight 12 kg".
func followsValue(m page.LabelMatch) bool {
	return value.HasDigit(m.Row.Tokens[m.At.From-1].Text)
}

// valuesAt returns the candidate values printed at the label m. spec is the field's definition, whose type
// determines how a value is read.
func (r Reader) valuesAt(m page.LabelMatch, spec doc.FieldSpec) []labelledValue {
	switch spec.Type {
	case doc.Choice:
		return r.tickedChoices(m, spec)
	case doc.YesNo:
		return r.readYesNo(m, spec)
	case doc.Number:
		return r.readNumber(m, spec)
	}
	return r.readText(m, spec)
}

// readText returns the text value of the label m, including continuation lines, or its ticked options.
func (r Reader) readText(m page.LabelMatch, spec doc.FieldSpec) []labelledValue {
	if on := r.tickedChoices(m, spec); on != nil {
		return on
	}
	first, relation, ok := r.firstValueLine(m)
	if !ok || isNumberLabel(first.text()) {
		return nil
	}
	out := r.valueFromLines(spec, r.linesForField(m, r.collectTextLines(m, first)), relation)
	if first.at.From > 0 && sameCell(m, first) && !strings.HasSuffix(m.Row.Tokens[first.at.From-1].Text, ":") && !value.HasDigit(first.text()) {
		for i := range out {
			out[i].penalty = runOnPenalty
		}
	}
	return out
}

// linesForField selects the lines of text that belong to one field when several fields share the label m. For
// example, under "Name and address" the first line is the name and the rest is the address. The field is m.Field.
// Lines are assigned in the order of the document type's fields.
func (r Reader) linesForField(m page.LabelMatch, lines []line) []line {
	before, after := 0, 0
	for _, o := range r.Page.LabelsOnRow(m.Row) {
		switch {
		case o.At != m.At || r.Page.Fields[o.Field].Type != doc.Text:
		case o.Field < m.Field:
			before++
		case o.Field > m.Field:
			after++
		}
	}
	switch {
	case before+after == 0 && len(lines) > 1 && wantsNameOnly(m.Row.TextOf(m.Row.CellOf(m.At.From)), r.Page.Fields[m.Field].Title):
		return lines[:1]
	case len(lines) <= before+after:
		return lines
	case after > 0:
		return lines[before : before+1]
	}
	return lines[before:]
}

// wantsNameOnly reports whether a printed label includes an address while the field asks only for a name. title is
// the field's title. An example is the label "Name and address" with the title "Name".
func wantsNameOnly(label, title string) bool {
	return locale.Has("addresses", label) && !locale.Has("addresses", title) && locale.Has("names", title)
}

// runOnPenalty is the score penalty for words that follow a label without a colon or gap. They may be part of the
// label, like "No." in "Customer VAT No. 123".
const runOnPenalty = 0.2

// valueFromLines parses the text in lines as one value of the field that spec defines. relation is the text's
// position relative to its label. The result has one element, or is nil if the text is not a valid value.
func (r Reader) valueFromLines(spec doc.FieldSpec, lines []line, relation page.Relation) []labelledValue {
	c := candidateFromLines(spec.Type, lines...)
	v, ok := value.Canonical(spec.Type, strings.Trim(c.Raw, ":_ "), r.Page.Hints)
	if c.Value = v; !ok || !value.HasAlnum(v) {
		return nil
	}
	return []labelledValue{{Candidate: c, relation: relation}}
}

const (
	lineGap       = 0.9 // maximum word heights between lines of a text or table row
	fullLine      = 0.8 // fraction of the widest row that a wrapped line reaches
	maxIndentDiff = 0.6 // maximum word heights by which line starts may differ
	headingSize   = 1.6 // a line this much taller than the first is a heading

	maxInlineLabelWords = 5 // words in an inline label, counting a separate colon
)

// collectTextLines returns all lines of a multi-line form value, such as an address. m is the value's label, and
// first is its first line. A line below continues the value if it is left-aligned with first. If first shares a
// cell with the label and wraps, the line must be aligned with the label instead. Running text may continue on the next page.
func (r Reader) collectTextLines(m page.LabelMatch, first line) (out []line) {
	for continues := true; continues; first, continues = r.textOnNextPage(out[len(out)-1]) {
		out = append(out, r.collectLinesOnPage(m, first)...)
	}
	return out
}

// collectLinesOnPage is like collectTextLines, but ends with the page of first.
func (r Reader) collectLinesOnPage(m page.LabelMatch, first line) []line {
	out := []line{first}
	last, h := first.box(), float64(max(r.Page.Layout.Heights[first.row.Page], first.box().H()*3/4))
	labelBox := m.Row.BoxOf(m.At)
	inline := sameCell(m, first)
	for _, row := range r.Page.Layout.Below(first.row, len(r.Page.Layout.Rows)) {
		left := first.box()[0]
		if inline && r.reachesRightEdge(last, first.row.Page) {
			left = labelBox[0]
		}
		i := slices.IndexFunc(row.Cells, func(c layout.Span) bool { return float64(value.Abs(row.BoxOf(c)[0]-left)) < maxIndentDiff*h })
		if float64(row.Box[1]-last[3]) > lineGap*h {
			break
		}
		if i < 0 {
			if row.Box[0] < last[2] && row.Box[2] > left {
				break
			}
			continue // the row belongs to another column
		}
		next, ok := r.textUpToLabel(row, row.Cells[i].From)
		own := first.row == m.Row && !inline && slices.ContainsFunc(row.Cells[:i], func(c layout.Span) bool { return row.BoxOf(c)[2] > labelBox[0] })
		if !ok || own || startsWithLabel(next) || isCheckbox(row, next.at.From) || float64(next.box()[1]-last[3]) > lineGap*h || maxTokenHeight(next) > headingSize*maxTokenHeight(first) {
			break
		}
		out, last = append(out, next), next.box()
	}
	return out
}

// startsWithLabel reports whether l begins with a label of its own: "Phone: 1234", "Phone no. : 1234".
func startsWithLabel(l line) bool {
	tokens := l.row.Tokens[l.at.From:l.at.To]
	return strings.Contains(tokens[0].Text, ":") ||
		slices.ContainsFunc(tokens[:min(len(tokens), maxInlineLabelWords)], func(t layout.Token) bool { return t.Text == ":" })
}

// reachesRightEdge reports whether a line of text extends so far to the right that it may have wrapped. last is
// the line's bounding box, and pageIndex is the index of its page.
func (r Reader) reachesRightEdge(last doc.Box, pageIndex int) bool {
	first, to := r.Page.RowsOfPage(pageIndex)
	edge := 0
	for _, row := range r.Page.Layout.Rows[first : to+1] {
		edge = max(edge, row.Box[2])
	}
	return float64(last[2]) >= fullLine*float64(edge)
}

// readNumber reads the value of a numeric form field, with its unit. It takes the first number beside the label m,
// or else the first number below it. On a line with both a meter number and a meter reading, the meter number
// comes first. The result has at most one element.
func (r Reader) readNumber(m page.LabelMatch, spec doc.FieldSpec) []labelledValue {
	for beside, ok := r.textRightOf(m); ok && r.isOwnText(m, beside); beside, ok = r.textUpToLabel(beside.row, beside.at.To) {
		if f, ok := r.numberInLine(m, spec, beside, page.RightOf); ok {
			return []labelledValue{r.amountAfterRate(spec, f, beside)}
		}
	}
	if under, ok := r.textBelow(m); ok {
		if f, ok := r.numberInLine(m, spec, under, page.Below); ok {
			return []labelledValue{f}
		}
	}
	return nil
}

// maxWordsBeforeNumber is the maximum number of words before a numeric value: "ca. 3 kg".
const maxWordsBeforeNumber = 2

// firstQuantity returns the first number in text that is not part of a word or code, or else text as a whole if that is
// a number with misread digits.
func (r Reader) firstQuantity(text string) (value.Quantity, bool) {
	if qs := value.FindQuantities(text, r.Page.Hints); len(qs) > 0 {
		return qs[0], true
	}
	v, ok := value.Canonical(doc.Number, text, r.Page.Hints)
	return value.Quantity{Found: value.Found{Value: v, End: len(text)}}, ok
}

// numberInLine returns the number at or near the start of l. Its unit defaults to the one named in the label m.
func (r Reader) numberInLine(m page.LabelMatch, spec doc.FieldSpec, l line, relation page.Relation) (labelledValue, bool) {
	q, ok := r.firstQuantity(l.text())
	if !ok || len(strings.Fields(l.text()[:q.Start])) > maxWordsBeforeNumber {
		return labelledValue{}, false
	}
	start := l.row.Starts[l.at.From]
	c := page.CandidateAt(l.row, spec.Type, start+q.Start, start+q.End, q.Value)
	c.Unit = cmp.Or(q.Unit, r.labelUnit(m))
	return labelledValue{Candidate: c, relation: relation}, true
}

// amountAfterRate replaces a percentage by the amount that follows it on the line l. For "VAT 21 % of 66.90 14.05"
// it returns the last amount, 14.05. rate is the number that was read first. It is returned unchanged if it is not
// a percentage, if no amount follows, or if the field that spec defines asks for a percentage.
func (r Reader) amountAfterRate(spec doc.FieldSpec, rate labelledValue, l line) labelledValue {
	fieldText := spec.Title + " " + spec.Description + " " + strings.Join(spec.Labels, " ")
	if !strings.HasSuffix(rate.Raw, "%") || strings.Contains(fieldText, "%") || locale.Has("shares", fieldText) {
		return rate
	}
	isTax := locale.Has("taxes", spec.Title) // elsewhere, a whole number after a percentage may be a count or a limit
	for ok := true; ok; l, ok = r.textUpToLabel(l.row, l.at.To) {
		text, start := l.text(), l.row.Starts[l.at.From]
		for _, a := range value.Find(doc.Money, text, r.Page.Hints) {
			if raw := text[a.Start:a.End]; value.CentsForm.MatchString(raw) || strings.ContainsFunc(raw, isCurrencySymbol) ||
				isTax && raw == text && !strings.Contains(raw, "%") {
				rate.Candidate = page.CandidateAt(l.row, spec.Type, start+a.Start, start+a.End, value.TrimZeros(a.Value))
			}
		}
	}
	return rate
}

func isCurrencySymbol(r rune) bool { return unicode.Is(unicode.Sc, r) }

// isCheckbox reports whether token i of row is a checkbox, ticked or not.
func isCheckbox(row *layout.Row, i int) bool { return isCheckboxText(row.Tokens[i].Text) }

func isCheckboxText(word string) bool {
	_, ok := ticks.ParseBox(word)
	return ok
}

// hasCheckbox reports whether a span of row contains a checkbox.
func hasCheckbox(row *layout.Row, span layout.Span) bool {
	return span.From < span.To && slices.ContainsFunc(row.Tokens[span.From:span.To], func(t layout.Token) bool { _, ok := ticks.ParseBox(t.Text); return ok })
}

// skipPunctuation returns the index of the first word or checkbox at or after token from. A sign that belongs to the
// word, as in "< 5", is not skipped.
func skipPunctuation(row *layout.Row, from int) int {
	word := from
	for word < len(row.Tokens) && !value.HasAlnum(row.Tokens[word].Text) && !isCheckbox(row, word) {
		word++
	}
	if word == len(row.Tokens) {
		return word
	}
	return max(from, row.WithSigns(layout.Span{From: word, To: word + 1}).From)
}

// followsCheckbox reports whether a checkbox directly precedes the label m.
func followsCheckbox(m page.LabelMatch) bool { return m.At.From > 0 && isCheckbox(m.Row, m.At.From-1) }
