package fields

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/layout"
	"github.com/recto-edge/recto/node/extract/locale"
	"github.com/recto-edge/recto/node/extract/page"
	"github.com/recto-edge/recto/node/extract/rules/pattern"
	"github.com/recto-edge/recto/node/extract/types"
	"github.com/recto-edge/recto/node/extract/value"
)

// numberLabel grades how clearly a label identifies a value as the document's number. Higher values are clearer.
type numberLabel int

const (
	labelUnclear  numberLabel = iota // none, inexact, or a title above an address
	labelOfOther                     // "Account number"
	labelImplied                     // a title alone, or "Number" alone
	labelExplicit                    // "Invoice no."
)

// isLabelledNumber reports whether a label clearly identifies the extracted document number f. The number must not be
// cut short, and no other number may have a label that is as clear. A number of one or two digits is often a fragment,
// so it needs an explicit label, a text layer and the rest of its cell.
func (r *reader) isLabelledNumber(f doc.Field) bool {
	i := r.fieldIndex(f.Name)
	if i < 0 || strings.Contains(f.Value, ":") {
		return false
	}
	labels := r.numberLabels(i)
	own := labels[f.Value]
	if own.grade < labelImplied {
		return false
	}
	for number, other := range labels {
		if number != f.Value && r.competes(other, own) {
			return false
		}
	}
	row := r.page.Layout.Rows[own.Row]
	if !hasEnoughDigits(f.Value) {
		return own.grade == labelExplicit && f.Source == doc.FromText && own.Relation == page.RightOf && r.endsNumber(restOfCell(row, own.At))
	}
	return isCompleteNumber(row, own.At)
}

// endsNumber reports whether rest, the text after a short number in its cell, is empty or is the document's date.
func (r *reader) endsNumber(rest string) bool {
	link, date, _ := strings.Cut(rest, " ")
	return rest == "" || locale.HasNonLatin(link) && locale.Is("heading links", link) && len(value.FindDates(date, r.page.Hints)) > 0
}

// competes reports whether the label of another number casts doubt on the number own. A value below its label does not
// compete with a value beside a label of the same grade.
func (r *reader) competes(other, own labelledNumber) bool {
	if !hasEnoughDigits(other.Value) && hasEnoughDigits(own.Value) || r.refersBack(other.Candidate) {
		return false
	}
	return other.grade > own.grade || other.grade == own.grade && other.Relation <= own.Relation
}

// labelledNumber is a candidate for the document's number, with the grade of its label.
type labelledNumber struct {
	page.Scored
	grade numberLabel
}

// numberLabels returns the best labelled occurrence of each candidate for the number field at the given index.
func (r *reader) numberLabels(field int) map[string]labelledNumber {
	out := map[string]labelledNumber{}
	for _, m := range r.page.Matches {
		if m.Field != field {
			continue
		}
		for _, c := range r.page.CandidatesBeside(m, r.page.Fields[field]) {
			n := labelledNumber{c, r.gradeNumberLabel(m, c)}
			if best, seen := out[c.Value]; !seen || n.grade > best.grade || n.grade == best.grade && n.Relation < best.Relation {
				out[c.Value] = n
			}
		}
	}
	return out
}

// gradeNumberLabel rates the label m as evidence that the value c beside or below it is the document's number.
func (r *reader) gradeNumberLabel(m page.LabelMatch, c page.Scored) numberLabel {
	row, label := r.page.Layout.Rows[c.Row], m.Row.TextOf(m.At)
	switch isMark := isNumberMark(label); {
	case isMark && r.followsOtherLabel(m.Row, m.At.From), c.Relation == page.Below && r.followsOtherLabel(row, c.At.From):
		return labelOfOther
	case c.Between > 0 || c.Label < exactLabelMatch || c.Unfit || locale.HasPrefix("less", row.Text) || r.hasInterveningLabel(m, c),
		c.Relation == page.Below && addressLine.MatchString(row.TextOf(r.cellOf(c.Candidate))):
		return labelUnclear
	case isMark:
		return impliedIf(m.At.From == m.Row.CellOf(m.At.From).From && (restOfCell(row, c.At) == "" || r.page.NonLatin) && r.isHeaderLabel(m))
	case !r.isTitle(label):
		return labelExplicit
	}
	return r.gradeTitle(m, c)
}

// gradeTitle rates the title m as evidence that the value c is the document's number. Addresses and telephone numbers
// also stand beside and below titles.
func (r *reader) gradeTitle(m page.LabelMatch, c page.Scored) numberLabel {
	row, cell := r.page.Layout.Rows[c.Row], r.cellOf(c.Candidate)
	isMarked := gluedMark.MatchString(c.Raw) || c.At.From > 0 && isNumberMark(row.Tokens[c.At.From-1].Text) ||
		strings.HasSuffix(m.Row.TextOf(m.At), "#")
	if c.Relation == page.RightOf && cell.From <= m.At.From {
		if isMarked {
			return labelExplicit
		}
		return impliedIf(!yearOrMonth.MatchString(c.Value))
	}
	before, rest := row.TextOf(layout.Span{From: cell.From, To: c.At.From}), restOfCell(row, c.At)
	standsAlone := (before == "" || isNumberMark(before)) && (rest == "" || dashOrDate.MatchString(rest))
	if c.Relation == page.Below {
		isCode := c.At.To-c.At.From == 1 && codeWithLetters.MatchString(c.Value) && !registerNumber.MatchString(c.Value)
		return impliedIf(standsAlone && (isMarked || isCode))
	}
	return impliedIf(standsAlone && !yearOrMonth.MatchString(c.Value) && !page.BareNumber.MatchString(c.Raw))
}

// impliedIf returns labelImplied if the context of a weak label supports it, and labelUnclear otherwise.
func impliedIf(supported bool) numberLabel {
	if supported {
		return labelImplied
	}
	return labelUnclear
}

var (
	// gluedMark matches a number mark that is part of the number's word: "#4711", "č.4711".
	gluedMark = locale.NewPattern(`(?i)^(?:#|№|n[°º]|(?:{numbers})[.:#]?)\s*\d|^#`)
	// dashOrDate matches the text that may follow a number in its cell: a remark after a dash, or the date.
	dashOrDate = pattern.New(`^[-–] |^(?:\pL{1,5} )?\d{1,4}[./-]\d{1,2}[./-]\d`)
	// addressLine matches a street or a town, which may stand below a label whose value was left blank.
	addressLine = pattern.New(`^\d{1,5},? \p{Lu}\p{Ll}{2,}\D*$`)
	// yearOrMonth matches the period that may follow a title: "Invoice 2026", "Invoice 03/2026".
	yearOrMonth = pattern.New(`^(?:(?:0?[1-9]|1[0-2])[./-])?20\d\d$`)
	// registerNumber matches the shape of many company and tax numbers, such as "SC123456".
	registerNumber = pattern.New(`^[A-Z]{2}\d{6,}$`)
	// codeWithLetters matches a series and a running number, which no postcode or telephone number resembles.
	codeWithLetters = pattern.New(`^[A-Z]{2,}(?:[-/][A-Z]+)*[-/]?\d{3,}[\d/-]*$`)
)

// isNumberMark reports whether text only announces a number: "No.", "Number:", "#".
func isNumberMark(text string) bool {
	text = strings.TrimRight(text, ": ")
	return text == "#" || text == "№" || strings.EqualFold(text, "n°") || strings.EqualFold(text, "nº") || locale.Is("numbers", text)
}

// isTitle reports whether text only names a kind of document, without a word for its number.
func (r *reader) isTitle(text string) bool {
	text = strings.TrimRight(text, ":# ")
	return locale.Is("invoices", text) || locale.Is("credit notes", text) || locale.Is("bills", text) ||
		!slices.ContainsFunc(strings.Fields(text), isNumberMark) && (isInvoiceTitle(text) && strings.Contains(text, " ") ||
			slices.ContainsFunc(r.page.Type.Keywords, func(k string) bool { return value.Squash(k) == value.Squash(text) }))
}

// otherNumbers matches the words that make "number" the label of something else than a document.
var otherNumbers = locale.NewPattern(`(?i){customer words}|{account labels}|{contacts}|{bank codes}`)

// followsOtherLabel reports whether the word before the token at the given index of row, apart from a number mark,
// labels something else than the document: "Account number".
func (r *reader) followsOtherLabel(row *layout.Row, token int) bool {
	k := token - 1
	if k > row.CellOf(token).From && isNumberMark(row.Tokens[k].Text) {
		k--
	}
	if k < row.CellOf(token).From || value.HasDigit(row.Tokens[k].Text) {
		return false
	}
	word := row.Tokens[k].Text
	return otherNumbers.MatchString(word) || !r.isInvoice() && (locale.Has("reference labels", word) || locale.Has("invoices", word))
}

// isHeaderLabel reports whether the number mark m belongs to the document's header, and not to a block with a heading
// of its own, such as "Bank account". The text above must be a title or another labelled value, or be absent.
func (r *reader) isHeaderLabel(m page.LabelMatch) bool {
	const topRows = 6
	above := r.page.Layout.TextAbove(m.Row, m.Row.CellOf(m.At.From))
	if r.page.NonLatin && m.Row.Index < topRows && !otherNumbers.MatchString(above) {
		return true // East Asian forms print the number in a corner, above the title or below the date
	}
	if above == "" {
		return m.Row.Page == 0 && slices.ContainsFunc(r.page.Layout.Rows[max(0, m.Row.Index-maxLabelRowsAbove):m.Row.Index+1], func(row *layout.Row) bool {
			return slices.ContainsFunc(row.Cells, func(c layout.Span) bool { return r.isTitle(row.TextOf(c)) })
		})
	}
	return r.isTitle(above)
}

// hasInterveningLabel reports whether extra words between the label m and the candidate value c show that c belongs to
// something else. Examples are "KSeF:" in "Number KSeF: …", and "Cust. No.:" in "Cust. No.: 4711" below the label
// "Invoice 08.26".
func (r *reader) hasInterveningLabel(m page.LabelMatch, c page.Scored) bool {
	row, from := r.page.Layout.Rows[c.Row], m.At.To
	if c.Relation != page.RightOf {
		from = r.cellOf(c.Candidate).From
	}
	between := row.TextOf(layout.Span{From: min(from, c.At.From), To: c.At.From})
	isTranslation := c.Relation == page.RightOf && strings.HasPrefix(between, "/") // "Fakturanummer / Invoice No:"
	if between == "" || isTranslation || isNumberMark(between) || locale.Is("codes", strings.TrimRight(between, ": ")) {
		return false
	}
	return c.Relation != page.RightOf || value.HasLetters(between, 3) && strings.Contains(between, ":")
}

// rankByLabel removes the numbers of other things from list, the ranked candidates for the number field at the given
// index. It puts the only number with an explicit label first.
func (r *reader) rankByLabel(field int, list []page.Scored) []page.Scored {
	if types.IsCustom(r.page.Type) {
		return list
	}
	labels := r.numberLabels(field)
	list = slices.DeleteFunc(list, func(c page.Scored) bool {
		return labels[c.Value].grade == labelOfOther && !c.Recalled
	})
	for k, c := range list {
		if first, isLabelled := labels[c.Value]; isLabelled && r.refersBack(c.Candidate) {
			list[k].Candidate = first.Candidate // a footer repeats the number
		}
	}
	isExplicit := func(c page.Scored) bool {
		return labels[c.Value].grade == labelExplicit && hasEnoughDigits(c.Value) && !r.refersBack(c.Candidate)
	}
	if k := slices.IndexFunc(list, isExplicit); k > 0 && !list[0].Recalled && !slices.ContainsFunc(list[k+1:], isExplicit) && list[k].Page <= list[0].Page {
		return inFront(list, k)
	}
	return list
}
