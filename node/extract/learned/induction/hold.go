package induction

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// This file describes doubts for review.

// maxQuoted is the number of tokens at which a quotation is cut.
const maxQuoted = 16

// maxChanges is the number of changes of each code after which no more are reported.
const maxChanges = 8

// MayOmitText reports whether the quotation of h may have been cut, or all may lack further changes of its kind.
func MayOmitText(h doc.ReviewHold, all []doc.ReviewHold) bool {
	tokens := 0
	for word := range strings.FieldsSeq(h.Quote) {
		tokens += len(splitTokens(word))
	}
	return tokens >= maxQuoted || count(all, func(o doc.ReviewHold) bool { return o.Code.IsDeferrable() }) >= maxChanges
}

// valueChanges holds the reasons that mean a change of a value's place.
var valueChanges = map[Reason]doc.HoldCode{
	ReasonNotFound: doc.HoldMissingValue, ReasonContext: doc.HoldChangedValue, ReasonHeading: doc.HoldChangedValue,
	ReasonNewText: doc.HoldNewText,
}

// newDoubt returns a doubt that quotes and locates tokens.
func (r *reader) newDoubt(reason Reason, change doc.HoldCode, tokens []*token) Doubt {
	tokens = firstN(tokens, maxQuoted)
	d := Doubt{Reason: reason, Change: change, Text: textOf(tokens)}
	var at doc.Field
	if r.setPlace(&at, tokens); at.Box != nil {
		d.Page, d.Box = at.Page, *at.Box
	}
	return d
}

// describeFinding returns the doubt about the named field.
func (r *reader) describeFinding(field string, f *finding) Doubt {
	tokens := f.quoted
	if tokens == nil {
		tokens = f.tokens
	}
	d := r.newDoubt(f.reason, valueChanges[f.reason], tokens)
	if d.Field, d.Column, d.Former = field, f.column, f.former; f.reason == ReasonNewText && f.quoted == nil {
		d.Change = "" // the new text has a doubt of its own
	}
	if d.Change == doc.HoldMissingValue && len(tokens) == 0 {
		at := r.newDoubt("", "", r.findLabel(field))
		d.Page, d.Box = at.Page, at.Box
	}
	return d
}

// findLabel returns the cell of the document that has the label of the named field in an example, or nil.
func (r *reader) findLabel(field string) []*token {
	for _, s := range filter(r.samplesOf(field), (*sample).isPrinted) {
		label := labelOf(s.places[0].start())
		if len(label) == 0 {
			continue
		}
		for _, t := range r.page.byText[label[0].squashed] {
			if keyOf(firstN(filter(t.rest(), (*token).isWord), len(label))) == keyOf(label) {
				return t.cell.tokens
			}
		}
	}
	return nil
}

// quoteOtherUnit makes the doubt about the number f quote its unit or currency, if the nearest example has another.
func (r *reader) quoteOtherUnit(f *finding) {
	if f.reason != ReasonContext || len(f.tokens) != 1 || len(f.supporters) == 0 || !f.supporters[0].isPrinted() {
		return
	}
	t, s := f.tokens[0], f.supporters[0]
	if now, was := findUnit(t), findUnit(s.places[0].start()); now != nil && was != nil && now.text != was.text {
		f.quoted = r.page.tokens[min(t.index, now.index) : max(t.index, now.index)+1]
		f.former = newReference(s.neighbour, []*token{was})
	}
}

// findUnit returns the currency sign before the number t, or else the word or currency sign after it, or nil.
func findUnit(t *token) *token {
	switch before, after := t.before(), t.restOfLine()[1:]; {
	case !t.isNumber():
	case len(before) > 0 && isCurrencySign(last(before)):
		return last(before)
	case len(after) > 0 && (after[0].isWord() || isCurrencySign(after[0])):
		return after[0]
	}
	return nil
}

// describeChanges returns a doubt for each change. A changed label or unit is added to the doubt about its value.
func (r *reader) describeChanges(c *comparison, changes []change) (doubts []Doubt) {
	for _, x := range slices.DeleteFunc(slices.Clone(changes), r.continuesDoubtedText) {
		d := r.newDoubt(ReasonNewText, x.code, x.tokens)
		if d.Area = r.describeArea(x.area); x.former != nil {
			d.Former = newReference(c.examples[0].neighbour, x.former)
		}
		if f := r.findValueBelow(c.examples[0].neighbour, x); f != nil {
			f.reason, f.quoted, f.former = ReasonContext, f.tokens[0].cell.above.tokens, d.Former
			continue
		}
		if x.tokens == nil { // the box shows the line that is now nearest to that place
			was := x.former[0].line()
			i := count(r.page.lines, func(l *line) bool { return l.page < was.page || l.page == was.page && l.y < was.y })
			at := r.newDoubt("", "", r.page.lines[min(i, len(r.page.lines)-1)].tokens)
			d.Reason, d.Page, d.Box = ReasonContext, at.Page, at.Box
		} else if f := r.findChangedValue(x); f != nil {
			from, to := min(x.tokens[0].index, f.tokens[0].index), max(last(x.tokens).index, last(last(f.tokens).rest()).index)
			f.quoted, f.former = r.page.tokens[from:to+1], cmp.Or(d.Former, f.former)
			continue
		}
		if doubts = append(doubts, d); x.code == doc.HoldChangedAmounts {
			r.attributeToDeduction(x.tokens[0].line())
		}
	}
	return doubts
}

// attributeToDeduction leaves the amount above a new deduction in doubt, but without a second hold for that change.
func (r *reader) attributeToDeduction(deduction *line) {
	for _, f := range r.findings {
		if f.reason == ReasonContext && f.quoted == nil && len(f.tokens) == 1 && f.tokens[0].line().index == deduction.index-1 {
			f.reason = ReasonNewText
		}
	}
}

// continuesDoubtedText reports whether x is only a further line of a text value whose end is already in doubt.
func (r *reader) continuesDoubtedText(x change) bool {
	if x.code != doc.HoldNewText || x.tokens[0].cell != last(x.tokens).cell {
		return false
	}
	c := x.tokens[0].cell
	for _, f := range r.findings {
		if f.reason == ReasonAmbiguous && len(f.tokens) > 0 && last(f.tokens).isWord() && last(f.tokens).cell == c.above &&
			c.continues(c.above) {
			return true
		}
	}
	return false
}

// findValueBelow returns the finding that has its label above it, if x has replaced that label, or nil. If variation
// explains the new label, x holds only the former one, which example has above the same value.
func (r *reader) findValueBelow(example *neighbour, x change) *finding {
	isBelow := func(t *token, label *cell) bool {
		return label != nil && t.cell.above == label && t == t.cell.first() && t.line().index == label.line.index+1
	}
	hadLabel := func(p *place) bool { return isBelow(p.start(), x.former[0].cell) }
	for _, spec := range r.docType.Fields {
		f, s := r.findings[spec.Name], example.samples[spec.Name]
		if len(f.tokens) == 0 || f.quoted != nil {
			continue
		}
		label := f.tokens[0].cell.above
		isReplaced := x.code == doc.HoldChangedText && x.tokens[0].cell == label && last(x.tokens).cell == label ||
			x.tokens == nil && s != nil && slices.ContainsFunc(s.places, hadLabel)
		if isReplaced && isBelow(f.tokens[0], label) {
			return f
		}
	}
	return nil
}

// findChangedValue returns the finding whose label or unit x has replaced, if that has closed its gate, or nil.
func (r *reader) findChangedValue(x change) *finding {
	for _, spec := range r.docType.Fields {
		f := r.findings[spec.Name]
		isNear := x.code == doc.HoldChangedText && f.quoted == nil || x.code.IsDeferrable() && isSubset(x.tokens, f.quoted)
		if isNear && f.reason == ReasonContext && len(f.tokens) > 0 &&
			!slices.ContainsFunc(x.tokens, func(t *token) bool { return t.line() != f.tokens[0].line() }) {
			return f
		}
	}
	return nil
}

// Hold returns the hold that asks a reviewer about d, and reports whether d is a change. The hold has no text of
// another document.
func (d Doubt) Hold() (doc.ReviewHold, bool) {
	h := doc.ReviewHold{Code: d.Change, Field: d.Field, Page: d.Page, Quote: d.Text, FormerRef: d.Former, Area: d.Area}
	if !d.Box.Empty() {
		h.Box = &d.Box
	}
	return h, d.Change != ""
}

// Reference locates text in an example. It reveals neither that text nor the ID of the example's document.
type Reference string

// referenceFormat takes the digest of the ID, a range of tokens, and the number of all tokens. That number invalidates
// the reference if the document is transcribed differently later.
const referenceFormat = "example/%x/%d.%d.%d"

func digestID(id doc.ID) string {
	sum := sha256.Sum256([]byte(id))
	return string(sum[:8])
}

// newReference returns a Reference to consecutive tokens of n.
func newReference(n *neighbour, tokens []*token) string {
	end := last(firstN(tokens, maxQuoted)).index + 1
	return fmt.Sprintf(referenceFormat, digestID(n.ID), tokens[0].index, end, len(n.page.tokens))
}

// Resolve returns the text to which ref refers, and the document that prints it. Both are empty if ref refers to none
// of the examples. The caller must check that its user may read that document.
func (ref Reference) Resolve(examples []*Example) (text string, id doc.ID) {
	var digest string
	var start, end, total int
	_, err := fmt.Sscanf(string(ref), referenceFormat, &digest, &start, &end, &total)
	if err != nil || start < 0 || start > end || end > total {
		return "", ""
	}
	for _, e := range examples {
		if digestID(e.ID) != digest {
			continue
		}
		if c, ok := e.unpack(); ok {
			if tokens := newPage(c.transcript).tokens; len(tokens) == total {
				return textOf(tokens[start:end]), e.ID
			}
		}
	}
	return "", ""
}

// HasText reports whether the document of e prints each word of text.
func HasText(e *Example, text string) bool {
	c, ok := e.unpack()
	if !ok {
		return false
	}
	all := textOf(newPage(c.transcript).tokens)
	return !slices.ContainsFunc(strings.Fields(text), func(word string) bool { return !strings.Contains(all, word) })
}
