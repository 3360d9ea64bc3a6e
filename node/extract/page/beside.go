package page

import (
	"regexp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/value"
	"github.com/recto-edge/recto/node/extract/weight"
)

// Reach is how far below a label its value may stand, in word heights.
const Reach = 4

// Beside gives the candidates that the label at m points at: to the right of it
// on its row, and below it in its column.
func (r *Page) Beside(m LabelMatch, spec doc.FieldSpec) []Scored {
	switch {
	case r.inText(m, spec):
		m.Sim *= 1 - weight.InText
	case r.unlabelledBefore(m) > 0:
		m.Sim *= 1 - weight.PartCaption
	}
	switch spec.Type {
	case doc.Text, doc.Name, doc.Address, doc.Identifier, doc.Number, doc.Country, doc.Currency:
		if m.At.From > m.cell().From && !m.Edge && (spec.Type == doc.Name || spec.Type == doc.Text) {
			return nil // a word of running text
		}
		right, atRight := r.textRight(m, spec)
		below, under := r.textBelow(m, spec)
		if c, ok := r.boxed(m, spec); ok {
			return []Scored{r.Score(spec, c, r.Labelled(m, c, Below, 0))}
		}
		heads := under && (r.amongCaptions(m) || spec.Type == doc.Name && dataWord.MatchString(right.Raw) && !dataWord.MatchString(below.Raw) || // a row of labels, values under them
			spec.Type == doc.Identifier && strings.Contains(right.Raw, " ") && BareNumber.MatchString(right.Raw)) // a telephone of the next column
		switch {
		case atRight && !heads:
			return r.variants(m, spec, right, r.Labelled(m, right, RightOf, 0))
		case under && (m.Sim == 1 || m.Edge): // what only resembles a label, and goes on, heads nothing
			return r.variants(m, spec, below, r.Labelled(m, below, Below, 0))
		}
		return nil
	case doc.Table:
		return nil
	}
	if c, ok := r.dayBefore(m, spec); ok {
		return []Scored{r.Score(spec, c, r.Labelled(m, c, RightOf, 0))}
	}
	var out []Scored
	n := 0
	right := slices.DeleteFunc(r.OnRow(m.Row.Index, spec.Type), func(c Candidate) bool {
		return c.At.To <= m.At.To || c.At.From <= m.At.From || r.otherLabelBetween(m, c) // a sign may end the label and begin the amount
	})
	for _, c := range endOfRange(spec, r.withEnd(right)) {
		f := r.Labelled(m, c, RightOf, n)
		if n == 0 && len(right) > 1 && spec.Hint == "range-end" { // as near to the label as the range
			f.Gap, f.Edge = 1, true
		}
		out = append(out, r.Score(spec, c, f))
		if c.Type != doc.Money || c.Decimals == 2 || c.Currency != "" { // "Total 5 850.00": a count is not in the way
			n++
		}
	}
	if c, ok := r.broken(m, spec); ok && n == 0 {
		return append(out, r.Score(spec, c, r.Labelled(m, c, RightOf, 2)))
	}
	if n > 0 && (spec.Type != doc.Money || slices.ContainsFunc(out, func(c Scored) bool { return c.Decimals == 2 })) || fromDay.MatchString(m.Form) {
		return out
	}
	below := endOfRange(spec, r.withEnd(r.columnBelow(m, spec.Type)))
	below = append(r.columnSum(m, spec, below), below...)
	if c, ok := r.outermost(spec, below); ok {
		below = append([]Candidate{c}, below...)
	}
	for k, c := range below {
		f := r.Labelled(m, c, Below, k)
		if k == 0 {
			f.Gap = min(f.Gap, Reach)
		}
		if n > 0 {
			f.Between++
		}
		out = append(out, r.Score(spec, c, f))
	}
	return out
}

// What captions and the words around them may be, in the form of value.Squash; locale.Kinds says what each is.
var (
	bareMark   = locale.NewPattern(`(?i)^{bare number marks}$`)
	numberWord = locale.NewPattern(`(?i)^{number words}$`)
	fromDay    = locale.NewPattern(`(?i)^{from a day}$`)
	onDay      = locale.NewPattern(`(?i)^{on a day}$`)
	refers     = locale.NewPattern(`(?i)^{references}$`)
)

// otherNumber says whether a word for a number goes on, and so names another one: "Number of pages".
func otherNumber(m LabelMatch) bool {
	i := m.At.To
	return !m.Edge && numberWord.MatchString(m.Form) && i < len(m.Row.Tokens) && m.Row.Tokens[i].Cell == m.Row.Tokens[i-1].Cell && value.HasLetters(m.Row.Tokens[i].Text, 3) && !value.HasDigit(m.Row.Tokens[i].Text)
}

// ownNumber says whether a word for a number, a colon and one value of two words at most are
// all that stands in a cell.
func ownNumber(m LabelMatch) bool {
	cell := m.cell()
	colon, words := strings.HasSuffix(m.Row.Tokens[m.At.To-1].Text, ":"), 0
	end := cell.To
	if m.At.To == end && end < len(m.Row.Tokens) { // the value has a cell of its own
		end = m.Row.Cells[m.Row.Tokens[end].Cell].To
	}
	for _, t := range m.Row.Tokens[m.At.To:end] {
		colon = colon || words == 0 && strings.HasPrefix(t.Text, ":")
		if value.HasAlnum(t.Text) {
			words++
		}
	}
	begins := m.At.From == cell.From || value.HasDigit(m.Row.Tokens[m.At.From-1].Text) // or the value of another label ends
	return begins && colon && words > 0 && words <= 2
}

// qualifies says whether a label only says more about the one before it: "Gesamtbetrag inkl. USt." is no tax.
func qualifies(m LabelMatch, all []LabelMatch) bool {
	i := m.At.From - 1
	return i > 0 && m.Row.Tokens[i-1].Cell == m.Row.Tokens[m.At.From].Cell && WithOrWithout.MatchString(m.Row.Tokens[i].Text) &&
		slices.ContainsFunc(all, func(o LabelMatch) bool { return o.Row == m.Row && o.At.To == i })
}

// inText says whether a label that names the document or its date stands in a
// sentence, where it speaks of another document: "refers to invoice 4711 of".
func (r *Page) inText(m LabelMatch, spec doc.FieldSpec) bool {
	if m.Edge || spec.Type != doc.Identifier && spec.Type != doc.Currency && (spec.Type != doc.Date || spec.Hint != "first") {
		return false
	}
	return r.unlabelledBefore(m) >= 2 || m.At.From > m.cell().From && refers.MatchString(m.Row.Tokens[m.At.From-1].Squash)
}

// unlabelledBefore counts the words before a label in its cell that belong to no label.
func (r *Page) unlabelledBefore(m LabelMatch) int {
	before := 0
	for i := m.cell().From; i < m.At.From; i++ {
		labelled := slices.ContainsFunc(r.OnLabels(m.Row), func(o LabelMatch) bool { return o.At.From <= i && i < o.At.To })
		if !labelled && m.Row.Tokens[i].Squash != "" {
			before++
		}
	}
	return before
}

// dayBefore gives the date that stands before a label in a sentence: "am 9. Mai 2025 geliefert",
// "op 9 mei 2025 hebben geleverd".
func (r *Page) dayBefore(m LabelMatch, spec doc.FieldSpec) (Candidate, bool) {
	if spec.Type != doc.Date || spec.Hint == "first" {
		return Candidate{}, false
	}
	ds := r.OnRow(m.Row.Index, doc.Date)
	if slices.ContainsFunc(ds, func(c Candidate) bool { return c.At.From >= m.At.To && c.At.From <= m.At.To+1 }) {
		return Candidate{}, false // its own follows: "fällig am 9. Mai"
	}
	for _, c := range ds {
		if c.At.From > 0 && onDay.MatchString(m.Row.Tokens[c.At.From-1].Squash) && c.At.To <= m.At.From && m.At.From-c.At.To <= 2 &&
			!strings.ContainsAny(m.Row.Text[m.Row.Starts[c.At.To]-2:m.Row.Starts[m.At.From]], ".,;:") {
			return c, true
		}
	}
	return Candidate{}, false
}

// endOfRange puts the second of two dates first for a field that is the end of a
// range ("10/13/20 - 10/19/20").
func endOfRange(spec doc.FieldSpec, cs []Candidate) []Candidate {
	if spec.Hint == "range-end" && len(cs) > 1 && (cs[0].Row == cs[1].Row || cs[1].Range == 2) {
		cs[0], cs[1] = cs[1], cs[0]
	}
	return cs
}

var (
	ibanShape = regexp.MustCompile(`^[A-Z]{2}\d{2}[A-Z0-9]{8,30}`)
	vatShape  = regexp.MustCompile(`^[A-Z]{2,3}[A-Z0-9]*\d[A-Z0-9]{5,14}$`)
)

// broken makes a candidate of what stands behind the label of an IBAN or a VAT
// number though it does not have the form of one: the check will say so, and a
// person sees what was read.
func (r *Page) broken(m LabelMatch, spec doc.FieldSpec) (Candidate, bool) {
	if !(spec.Type == doc.IBAN && strings.HasSuffix(m.Form, "iban") || spec.Type == doc.VATID && m.Edge && m.Sim == 1) {
		return Candidate{}, false
	}
	text := spec
	text.Type = doc.Text
	c, ok := r.textRight(m, text)
	if !ok && spec.Type == doc.IBAN {
		c, ok = r.textBelow(m, text)
	}
	if !ok {
		return Candidate{}, false
	}
	c.Type = spec.Type
	if spec.Type == doc.VATID {
		c.Value = vatShape.FindString(value.Compact(c.Raw))
		return c, c.Value != ""
	}
	c.Value = ibanShape.FindString(value.Compact(c.Raw))
	if n := value.IBANLength(c.Value[:min(2, len(c.Value))]); n > 0 && n < len(c.Value) {
		c.Value = c.Value[:n] // the next word stood close
	}
	return c, c.Value != ""
}

// otherLabelBetween says whether a label of another field of the same type
// stands between the label and the candidate: then it is that one's value.
func (r *Page) otherLabelBetween(m LabelMatch, c Candidate) bool {
	return slices.ContainsFunc(r.OnLabels(m.Row), func(o LabelMatch) bool {
		return o.Field != m.Field && o.At.From >= m.At.To && o.At.To <= c.At.From &&
			r.Fields[o.Field].Type == r.Fields[m.Field].Type
	})
}

// withEnd adds the end of the range that the last of some dates begins: it may stand beside the column
// of its label, or on the next line.
func (r *Page) withEnd(cs []Candidate) []Candidate {
	if len(cs) == 0 || cs[len(cs)-1].Range != 1 {
		return cs
	}
	last := cs[len(cs)-1]
	for row := last.Row; row <= last.Row+1 && row < len(r.ByRow); row++ {
		for _, c := range r.OnRow(row, doc.Date) {
			if c.Range == 2 && (row > last.Row || c.At.From >= last.At.To) {
				return append(cs, c)
			}
		}
	}
	return cs
}

// BareNumber is a telephone number without a word for it.
var BareNumber = regexp.MustCompile(`^(\+|00?[1-9]|\()[\d ()/.\-]{8,18}$`)

// ColumnGap is how many word heights wide the blank between two columns of print is at least.
const ColumnGap = 5

// Unitish is what may be a unit: "kg", "m²", "€/h".
var Unitish = regexp.MustCompile(`^[\p{L}²³./%\p{Sc}]{1,12}$`)
