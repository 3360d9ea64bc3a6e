package fields

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/types"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/rules/page"
)

// This file grades the labels of a document's number, which may also be a title or a lone "No.".

// gradeNumberLabel rates the label m as evidence that the value c beside or below it is the document's number.
func (r *reader) gradeNumberLabel(m page.LabelMatch, c page.Scored) labelGrade {
	row, label := r.page.Layout.Rows[c.Row], m.Row.TextOf(m.At)
	switch isMark := isNumberMark(label); {
	case isMark && r.followsOtherLabel(m.Row, m.At.From), c.Relation == page.Below && r.followsOtherLabel(row, c.At.From):
		return labelOfOther
	case c.Between > 0 || c.Label < exactLabelMatch || c.Unfit || locale.HasPrefix("less", row.Text) || r.hasInterveningLabel(m, c),
		c.Relation == page.Below && addressLine.MatchString(row.TextOf(r.cellOf(c.Candidate))):
		return labelUnclear
	case isMark:
		standsAlone := m.At.From == m.Row.CellOf(m.At.From).From && (restOfCell(row, c.At) == "" || r.page.NonLatin)
		return impliedIf(standsAlone && r.isHeaderLabel(m) && !r.hasOtherLoneNumberAbove(m.Row, c.Raw))
	case !r.isTitle(label), strings.HasSuffix(strings.TrimRight(label+restOfCell(m.Row, m.At), ": "), "#"):
		return labelExplicit
	}
	return r.gradeTitle(m, c)
}

// gradeTitle rates the title m as evidence that the value c is the document's number. Addresses and telephone numbers
// also stand beside and below titles.
func (r *reader) gradeTitle(m page.LabelMatch, c page.Scored) labelGrade {
	row, cell := r.page.Layout.Rows[c.Row], r.cellOf(c.Candidate)
	isMarked := gluedMark.MatchString(c.Raw) || c.At.From > 0 && isNumberMark(row.Tokens[c.At.From-1].Text)
	if c.Relation == page.RightOf && cell.From <= m.At.From {
		if isMarked {
			return labelExplicit
		}
		return impliedIf(!yearOrMonth.MatchString(c.Value))
	}
	before, rest := row.TextOf(layout.Span{From: cell.From, To: c.At.From}), restOfCell(row, c.At)
	standsAlone := (before == "" || r.introducesNumber(before, c.Value)) && (rest == "" || dashOrDate.MatchString(rest) || numberSuffix.MatchString(rest))
	if c.Relation == page.Below {
		isCode := c.At.To-c.At.From == 1 && codeWithLetters.MatchString(c.Value) && !registerNumber.MatchString(c.Value)
		return impliedIf(standsAlone && (isMarked || isCode || before != ""))
	}
	mayBePageNumber := !hasEnoughDigits(c.Value) && !isMarked && !strings.HasSuffix(m.Row.TextOf(m.At), ":")
	return impliedIf(standsAlone && !mayBePageNumber && !yearOrMonth.MatchString(c.Value) && !page.BareNumber.MatchString(c.Raw))
}

// impliedIf returns labelImplied if the context of a weak label supports it, and labelUnclear otherwise.
func impliedIf(supported bool) labelGrade {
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

// introducesNumber reports whether text, between a title and number, only announces the document's number: "No.", "Bill #".
// A word for a reference does so only before the series of an invoice: "Réf. : FA2503-0014".
func (r *reader) introducesNumber(text, number string) bool {
	words := strings.Fields(strings.TrimRight(text, ": "))
	if len(words) == 0 || len(words) > 2 {
		return false
	}
	last := words[len(words)-1]
	if locale.Is("reference words", last) {
		return len(words) == 1 && locale.Is("invoice series", strings.TrimRight(number, "0123456789-/"))
	}
	return (isNumberMark(last) || locale.Is("codes", last)) &&
		(len(words) == 1 || r.isInvoice() && locale.Is("bill headings", words[0]) && !locale.Is("receipt headings", words[0]))
}

// isTitle reports whether text only names a kind of document, without a word for its number.
func (r *reader) isTitle(text string) bool {
	text = strings.TrimRight(text, ":# ")
	return locale.Is("invoices", text) || locale.Is("credit notes", text) || locale.Is("bills", text) ||
		!slices.ContainsFunc(strings.Fields(text), isNumberMark) && !locale.Has("codes", text) && (isInvoiceTitle(text) && strings.Contains(text, " ") ||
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
	if r.isInvoice() {
		return otherNumbers.MatchString(word) || locale.Is("numbered matters", word)
	}
	return otherNumbers.MatchString(word) || locale.Has("reference labels", word) || locale.Has("invoices", word)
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

// hasOtherLoneNumberAbove reports whether a row above the given one has a lone "No." with another number. The later mark may
// then count something else, such as the instalments in a section that is headed "Invoice".
func (r *reader) hasOtherLoneNumberAbove(row *layout.Row, number string) bool {
	return slices.ContainsFunc(r.page.Layout.Rows[:row.Index], func(above *layout.Row) bool {
		return above.Page == row.Page && slices.ContainsFunc(above.Cells, func(cell layout.Span) bool {
			next := cell.From + 1
			return next < len(above.Tokens) && above.CellOf(next).To == next+1 && isNumberMark(above.Tokens[cell.From].Text) &&
				hasEnoughDigits(above.Tokens[next].Text) && value.Squash(above.Tokens[next].Text) != value.Squash(number)
		})
	})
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
	if between == "" || isTranslation || r.introducesNumber(between, c.Value) {
		return false
	}
	return c.Relation != page.RightOf || value.HasLetters(between, 3) && strings.Contains(between, ":")
}

// rankByLabel removes the numbers of other things from list, the ranked candidates for the number field at the given
// index. It puts the number with the clearest label first.
func (r *reader) rankByLabel(field int, list []page.Scored) []page.Scored {
	if types.IsCustom(r.page.Type) {
		return list
	}
	labels := r.labelledValues(field)
	list = slices.DeleteFunc(list, func(c page.Scored) bool {
		return labels[c.Value].grade == labelOfOther && !c.Recalled
	})
	for k, c := range list {
		if first, isLabelled := labels[c.Value]; isLabelled && r.refersBack(c.Candidate) {
			list[k].Candidate = first.Candidate // a footer repeats the number
		}
	}
	if len(list) > 0 && list[0].Recalled {
		return list
	}
	best, ok := r.findClearestNumber(labels)
	if !ok || len(list) > 0 && (best.Page > list[0].Page || !r.outranksByLabel(best, list[0])) {
		return list
	}
	k := slices.IndexFunc(list, func(c page.Scored) bool { return c.Value == best.Value })
	if k < 0 {
		if best.LabelForm != "" { // left out on purpose, as the number of a credited invoice is
			return list
		}
		k, list = len(list), append(list, best.Scored)
	}
	list = inFront(list, k)
	if !likelyEnough(r.page.Fields[field], list) {
		list[0].Score = overTitleScore
	}
	return list
}

// findClearestNumber returns the number in labels whose label is clearer than that of any other, if there is exactly one.
func (r *reader) findClearestNumber(labels map[string]labelledValue) (best labelledValue, ok bool) {
	count := 0
	for _, n := range labels {
		if n.grade >= labelImplied && !r.refersBack(n.Candidate) && r.isWholeNumber(n) && !r.hasRival(labels, n) {
			best, count = n, count+1
		}
	}
	return best, count == 1
}

// outranksByLabel reports whether the number n goes before first, which has the highest score.
// A label that is only implied outranks no exact label.
func (r *reader) outranksByLabel(n labelledValue, first page.Scored) bool {
	return n.Value == first.Value || n.grade == labelExplicit || r.isInvoice() && first.Label < exactLabelMatch
}

// isWholeNumber reports whether the labelled number n is not a fragment of other text. A number of one or two digits
// often is, so it must stand directly at its label, and nothing but another label or its date may follow.
func (r *reader) isWholeNumber(n labelledValue) bool {
	row := r.page.Layout.Rows[n.Row]
	if hasEnoughDigits(n.Value) {
		return !strings.Contains(n.Value, ":")
	}
	link, date, _ := strings.Cut(restOfCell(row, n.At), " ")
	isDated := value.HasLetters(link, 1) && !value.HasLetters(link, maxPrepositionLen+1) && !value.IsMonth(link) && page.BeginsWithDate(date)
	return (n.Relation == page.RightOf || n.Row == n.labelRow+1 && r.isHeaderRow(row)) && (isDated || r.endsValue(n.Candidate))
}

// findLoneNumberMarks returns the cells in the header of an invoice that begin with a word such as "No." and are not
// a label already, as labels of the number field at the given index.
func (r *reader) findLoneNumberMarks(field int) (out []page.LabelMatch) {
	for _, row := range r.page.Layout.Rows[:r.findHeader().end] {
		for _, cell := range row.Cells {
			at := layout.Span{From: cell.From, To: cell.From + 1}
			if row.Page == 0 && isNumberMark(row.TextOf(at)) && at.To < len(row.Tokens) && value.HasDigit(row.TextOf(row.CellOf(at.To))) &&
				!slices.ContainsFunc(r.page.LabelsOnRow(row), func(m page.LabelMatch) bool { return m.At.Overlaps(at) }) {
				out = append(out, page.LabelMatch{Label: page.Label{Field: field, Rank: 1, Of: 1}, Row: row, At: at, Sim: 1, Edge: true})
			}
		}
	}
	return out
}
