package request

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/llm/redact"
)

// rowSegment is a run of words in a row that is either shown unchanged or replaced by one placeholder.
type rowSegment struct {
	layout.Span
	kind redact.Kind // empty: shown
}

// rowRedactor decides which words of one row are shown and which are redacted.
type rowRedactor struct {
	*mask
	row *layout.Row
	// shown holds, for each word, whether it is sent unredacted.
	shown         []bool
	safeInContext []bool // for each word, whether it is shown as part of a known phrase, an amount or a date
	// kinds holds the kind of placeholder for each redacted word.
	kinds []redact.Kind
	group []int // for each word, the number of the placeholder that replaces it; 0: none
	// lastGroup is the highest placeholder number used so far.
	lastGroup int
}

// segments splits a row into the visible and redacted segments that are sent to an external model.
func (m *mask) segments(rw *layout.Row) []rowSegment {
	n := len(rw.Tokens)
	p := &rowRedactor{mask: m, row: rw, shown: make([]bool, n), safeInContext: make([]bool, n), kinds: make([]redact.Kind, n), group: make([]int, n)}
	p.showWords()
	p.showValues()
	p.hideNames()
	p.hideIdentifiers()
	p.hideAdjacentWords()
	var out []rowSegment
	for i := range n {
		kind := p.kindAt(i)
		if last := len(out) - 1; last >= 0 && out[last].kind == kind && p.joinsPrevious(i) {
			out[last].To = i + 1
			continue
		}
		out = append(out, rowSegment{layout.Span{From: i, To: i + 1}, kind})
	}
	return out
}

// kindAt returns the placeholder kind for word i, or "" if the word is shown.
func (p *rowRedactor) kindAt(i int) redact.Kind {
	switch {
	case p.shown[i]:
		return ""
	case p.group[i] != 0:
		return p.kinds[i]
	case isDate(p.row.Tokens[i].Text):
		return redact.Date
	case value.HasDigit(p.row.Tokens[i].Text):
		return redact.Number
	}
	return redact.Text
}

// joinsPrevious reports whether word i of the row is kept together with the previous word when the row is
// redacted. That is the case if one placeholder replaces both words. It is also the case if neither word has a
// placeholder and both are in the same cell.
func (p *rowRedactor) joinsPrevious(i int) bool {
	return p.group[i] == p.group[i-1] && (p.group[i] != 0 || p.row.Tokens[i].Cell == p.row.Tokens[i-1].Cell)
}

// showSpan exempts the words in span from redaction and marks them as safe in their context, so that they are not
// mistaken for parts of a name.
func (p *rowRedactor) showSpan(span layout.Span) {
	for i := span.From; i < span.To; i++ {
		p.shown[i], p.safeInContext[i] = true, true
	}
}

// showWords marks labels, common words and punctuation as visible.
func (p *rowRedactor) showWords() {
	for i, t := range p.row.Tokens {
		p.shown[i] = p.shown[i] || t.Squash == "" || !value.HasDigit(t.Text) && p.isKnownWord(t.Text)
		p.showSpan(layout.Span{From: i, To: max(p.labels.phraseEnd(p.row, i), commonVocabulary().phraseEnd(p.row, i))})
	}
}

// showValues marks currencies, candidate dates and, if an amount is requested, amounts as visible.
func (p *rowRedactor) showValues() {
	for i, t := range p.row.Tokens {
		if p.dates[p.row.Index][i] || p.showAmounts && isAmount(t.Text, p.hints) {
			p.showSpan(layout.Span{From: i, To: i + 1})
		}
	}
	for _, m := range spacedAmount.FindAllStringSubmatchIndex(p.row.Text, -1) {
		if at := p.row.SpanAt(m[2], m[3]); p.showAmounts && value.Squash(p.row.TextOf(at)) == value.Squash(p.row.Text[m[2]:m[3]]) {
			p.showSpan(at)
		}
	}
	for _, c := range value.FindCurrencies(p.row.Text, p.hints) {
		at := p.row.SpanAt(c.Start, c.End)
		if value.Squash(p.row.TextOf(at)) != value.Squash(p.row.Text[c.Start:c.End]) {
			continue
		}
		if p.hasDigitAt(at.From-1) || p.hasDigitAt(at.To) {
			p.showSpan(at)
		}
		for i := at.From; i < at.To; i++ {
			p.shown[i] = true // not marked safe: away from an amount, a code may be a surname (Mur, Lak)
		}
	}
}

// hasDigitAt reports whether word i contains a digit. It returns false if i is out of range.
func (p *rowRedactor) hasDigitAt(i int) bool {
	return i >= 0 && i < len(p.row.Tokens) && value.HasDigit(p.row.Tokens[i].Text)
}

// redactionLevel sets how aggressively a run of words is redacted. The lowest level hides only unknown words.
// Higher levels also hide common words, such as those that may be surnames.
type redactionLevel int

const (
	redactUnknown    redactionLevel = iota // none
	redactSurnames                         // common words that may be a surname
	redactUnlessSafe                       // all except words that are safe in their context
	redactAll                              // all
)

// redactSpan hides the words in span behind one placeholder of the given kind. level decides whether words that
// would normally be visible, such as common words, are hidden too. Words that already belong to another
// placeholder are skipped.
func (p *rowRedactor) redactSpan(span layout.Span, kind redact.Kind, level redactionLevel) {
	p.lastGroup++
	for i := span.From; i < span.To; i++ {
		exempt := p.shown[i] && (level == redactUnknown || level == redactSurnames && !p.mayBeSurname(i) || level == redactUnlessSafe && p.safeInContext[i])
		if p.group[i] == 0 && p.row.Tokens[i].Squash != "" && !exempt {
			p.shown[i], p.kinds[i], p.group[i] = false, kind, p.lastGroup
		}
	}
}

// mayBeSurname reports whether the common word at index i could also be a surname, such as Price or Page. Words of
// more than eight characters are taken to be labels.
func (p *rowRedactor) mayBeSurname(i int) bool {
	const longest = 8
	return !p.safeInContext[i] && !p.hasLabelPunctuation(i) && utf8.RuneCountInString(p.row.Tokens[i].Squash) <= longest
}

// hideNames redacts the candidates for requested values, company names with a legal form, and every occurrence of
// the parties' names.
func (p *rowRedactor) hideNames() {
	for _, v := range p.values[p.row.Index] {
		level := redactUnknown // a name candidate may be just a label such as "Invoice"
		for i := v.From; i < v.To; i++ {
			if p.mayBeNamePart(i) && (v.kind == redact.Name || v.kind == redact.Address) {
				level = redactSurnames
			}
		}
		if v.kind != redact.Amount || pricePattern.MatchString(p.row.TextOf(v.Span)) {
			p.redactSpan(v.Span, v.kind, level)
		}
	}
	for _, name := range p.names {
		for from := range p.row.Tokens {
			if to, rest := layout.MatchTokens(p.row, from, name); to > from && rest == "" {
				p.redactSpan(layout.Span{From: from, To: to}, redact.Name, redactSurnames)
			}
		}
	}
	for _, m := range value.LegalForm.FindAllStringIndex(p.row.Text, -1) {
		if p.row.Text[m[0]] < 'a' { // "as" and "sa" are words, too
			at := p.row.SpanAt(m[0], m[1])
			p.redactSpan(layout.Span{From: p.companyNameStart(at.From), To: at.To}, redact.Name, redactUnlessSafe)
		}
	}
}

// companyNameStart returns the index of the first word of a company name in the row. end is the index of the
// name's legal form, such as "Ltd". It searches backwards until it reaches a label, a value or the start of the
// cell.
func (p *rowRedactor) companyNameStart(end int) int {
	from := end
	for from > 0 && p.row.Tokens[from-1].Cell == p.row.Tokens[end].Cell && !p.safeInContext[from-1] && !strings.HasSuffix(p.row.Tokens[from-1].Text, ":") {
		from--
	}
	return from
}

// hideIdentifiers redacts text that has the format of an identifier. An amount next to the name of a tax stays
// visible.
func (p *rowRedactor) hideIdentifiers() {
	for _, f := range redact.Find(strings.ReplaceAll(p.row.Text, "\t", " ")) {
		level := redactAll
		switch f.Kind {
		case redact.Tax, redact.Number, redact.Card:
			level = redactUnknown
		case redact.Name:
			level = redactUnlessSafe
		}
		p.redactSpan(p.row.SpanAt(f.From, f.To), f.Kind, level)
	}
}

// hideAdjacentWords redacts common words next to redacted words, because some are also surnames or place names:
// "Maria Price", "Price, Maria", "Bill Page", "90010 Porto Alegre".
func (p *rowRedactor) hideAdjacentWords() {
	for i, t := range p.row.Tokens {
		if !p.shown[i] || t.Squash == "" || !p.mayBeSurname(i) {
			continue
		}
		before, after := p.neighbourMayBeName(i, -1), p.neighbourMayBeName(i, 1)
		switch {
		case before && sameCase(p.row.Tokens[i-1].Text, t.Text), after && strings.HasSuffix(t.Text, ","):
		case after && i > 0 && !p.shown[i-1] && p.row.Tokens[i-1].Cell == t.Cell:
		case commonVocabulary().names[t.Squash] && (before || after):
		default:
			continue
		}
		p.shown[i] = false
	}
}

// neighbourMayBeName reports whether word i and the word next to it could be parts of one name, such as "Maria
// Price". side is -1 for the word before and 1 for the word after. Both words must be in the same cell.
func (p *rowRedactor) neighbourMayBeName(i, side int) bool {
	k := i + side
	return k >= 0 && k < len(p.row.Tokens) && p.row.Tokens[k].Cell == p.row.Tokens[i].Cell &&
		(p.mayBeNamePart(k) || commonVocabulary().names[p.row.Tokens[k].Squash] && commonVocabulary().names[p.row.Tokens[i].Squash] && !p.safeInContext[k])
}

// hasLabelPunctuation reports whether word i is followed by a colon or number sign, which marks it as a label:
// "Invoice #", "Date:".
func (p *rowRedactor) hasLabelPunctuation(i int) bool {
	return strings.HasSuffix(p.row.Tokens[i].Text, ":") || strings.HasSuffix(p.row.Tokens[i].Text, "#") ||
		i+1 < len(p.row.Tokens) && strings.IndexAny(p.row.Tokens[i+1].Text, ":#") == 0
}

// mayBeNamePart reports whether word i is redacted and may be part of a name: it has no digit and no trailing
// colon.
func (p *rowRedactor) mayBeNamePart(i int) bool {
	t := p.row.Tokens[i]
	return !p.shown[i] && !value.HasDigit(t.Text) && !strings.HasSuffix(t.Text, ":")
}

// sameCase reports whether a and b both begin with a capital letter, or neither does.
func sameCase(a, b string) bool {
	capital := func(s string) bool {
		return strings.IndexFunc(s, unicode.IsUpper) == strings.IndexFunc(s, unicode.IsLetter)
	}
	return capital(a) == capital(b)
}

var (
	// amountPattern matches a printed amount: the thousands separator differs from the decimal separator, and
	// there is no leading zero as in telephone numbers.
	amountPattern = regexp.MustCompile(`^(?:[1-9]\d{0,2}(?:\.\d{3})+,\d{2}|[1-9]\d{0,2}(?:[,'’]\d{3})+\.\d{2}|[1-9]\d?(?:,\d{2})+,\d{3}\.\d{2}|(?:0|[1-9]\d{0,4})[.,]\d{2})$`)
	// spacedAmount matches an amount with spaces as thousands separators.
	spacedAmount = regexp.MustCompile(`(?:^|[^\d.,\-/ ] ?|\t)([1-9]\d{0,2}(?:\p{Zs}\d{3})+[.,]\d{2})(?:[^\d.,\-/]|$)`)
	// pricePattern matches any text that ends in a number with digit groups or decimals.
	pricePattern      = regexp.MustCompile(`\d[.,'’ ]\d{2,3}\D*$`)
	percentagePattern = regexp.MustCompile(`^\d{1,2}(?:[.,]\d{1,2})?%$`)
	rateLetter        = regexp.MustCompile(`(\d)\s?\pL$`) // a tax rate code after an amount
)

// isAmount reports whether word is a percentage or a monetary amount, with or without a currency sign.
func isAmount(word string, h value.Hints) bool {
	mark := func(r rune) bool { return !value.IsAlnum(r) && !unicode.Is(unicode.Sc, r) && r != '%' }
	word = strings.TrimFunc(word, mark)
	amount, _ := value.CutCurrency(rateLetter.ReplaceAllString(word, "$1"), h)
	return percentagePattern.MatchString(word) || amountPattern.MatchString(strings.TrimFunc(amount, mark))
}
