// Package heading finds the main heading of a page by size and position, and the kind of document that it names.
//
// A heading is understood only if each of its words is known and no larger text is left unexplained. Words in a
// sentence, a table or a reference name no kind.
package heading

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// Type sizes, relative to the body text or to another line.
const (
	larger      = 1.15 // visibly larger
	muchLarger  = 1.3
	sameSizeMin = 0.9
	// similarSizeMin allows for the inexact boxes of OCR.
	similarSizeMin = 0.85
)

// Limits on the shape and position of a heading.
const (
	maxTitleWords   = 14 // including its number, date and subject
	maxUnknownWords = 2  // in a line that names a kind
	maxHeadingWords = 5  // in a line that names no kind
	minLetters      = 4
	maxDropShare    = 0.25 // of the page's height
	headerShare     = 0.6  // of the page's height
	logoShare       = 0.15 // of the page's height
	minRowsToLogo   = 4    // between a logo and the title
)

// Line is a cell in the upper part of a page that may be a heading.
type Line struct {
	Row  *layout.Row
	At   layout.Span
	Text string
	Box  doc.Box
	// Size is the type size. Body text has size 1.
	Size float64
	wording

	words  []word // cached by Find
	inBody bool   // at or below the second amount on the page
	inLogo bool   // read by OCR from an image on a page of text
	// setApart means that the line is alone in its row, below a blank line.
	setApart bool
}

// IsLarge reports whether l is printed larger than the body text.
func (l *Line) IsLarge() bool { return l.Size >= larger }

// IsProminent reports whether l is a heading by its form, rather than a label in body type.
func (l *Line) IsProminent() bool { return l.IsLarge() || l.isBare() }

// isBare reports whether l has no number and does not announce one.
func (l *Line) isBare() bool { return !l.numbered && !strings.ContainsAny(l.Text, ":#") }

// Key returns the words of l without numbers and months, which is what a supplier's documents repeat.
func (l *Line) Key() string {
	var key strings.Builder
	for _, w := range wordsOf(l.Row, l.At) {
		if !w.isNumber && !value.IsMonth(w.text) {
			key.WriteString(w.text)
		}
	}
	return key.String()
}

// Number returns the token of the document number that follows the kind in l, or stands in the next cell if l
// announces a number.
func (l *Line) Number() (at layout.Span, ok bool) {
	k := l.number
	if k == 0 && !l.isBare() && l.At.To < len(l.Row.Tokens) {
		k = l.At.To
	}
	if k == 0 || !value.HasDigit(l.Row.Tokens[k].Text) || len(value.FindDates(l.Row.Tokens[k].Text, value.Hints{})) > 0 {
		return at, false
	}
	return layout.Span{From: k, To: k + 1}, true
}

// Page holds the possible headings of one page.
type Page struct {
	// Title is the most prominent line that names a kind of document, or nil.
	Title *Line
	// Lines are all lines that name a kind or have the shape of a heading, from top to bottom.
	Lines []*Line

	rows   []*layout.Row
	ruler  ruler
	height int
	isScan bool
}

// Read finds the headings on the first page of text that has words. The result may be shared, and must not be modified.
func Read(text *layout.Text) *Page {
	type key struct{}
	return layout.CachedForFirstPage(text, key{}, func() *Page { return findHeadings(text) })
}

func findHeadings(text *layout.Text) *Page {
	p := &Page{rows: text.Rows}
	if len(p.rows) == 0 {
		return p
	}
	index := p.rows[0].Page
	if end := slices.IndexFunc(p.rows, func(r *layout.Row) bool { return r.Page != index }); end >= 0 {
		p.rows = p.rows[:end]
	}
	page, ruler, seen := text.Pages[index], newRuler(p.rows), 0
	p.ruler, p.height, p.isScan = ruler, page.Height, layout.SourceOf(page) != doc.FromText
	for i, row := range p.rows {
		if page.Height > 0 && float64(row.Box[1]) > headerShare*float64(page.Height) {
			continue
		}
		amounts := len(amountsIn(row.Text))
		seen += amounts
		inBody := seen > 1
		isTableHead := ruler.isTableHead(row)
		if amounts > 0 && i > 0 && i+1 < len(p.rows) && len(amountsIn(p.rows[i-1].Text)) > 0 && len(amountsIn(p.rows[i+1].Text)) > 0 {
			continue // a line of the totals, such as "Credit: 310.00", in whatever size
		}
		for _, cell := range row.Cells {
			if l := newLine(row, cell, ruler); l != nil && (amounts == 0 || l.IsLarge() && !l.labelsZero()) && (!isTableHead || l.Kind != Unknown) {
				l.inBody, l.inLogo = inBody, layout.SourceOf(page) == doc.FromText && isFromImage(row.Tokens[cell.From])
				l.setApart = len(row.Cells) == 1 && i > 0 && row.Box[1]-p.rows[i-1].Box[3] >= text.Heights[index]
				p.add(l)
			}
		}
	}
	return p
}

// labelsZero reports whether l is the label of an amount of zero, as in "Credit: 0.00" among the totals.
func (l *Line) labelsZero() bool {
	if !strings.HasSuffix(l.Text, ":") || l.At.To == len(l.Row.Tokens) {
		return false
	}
	return slices.Equal(amountsIn(l.Row.TextOf(l.Row.CellOf(l.At.To))), []int64{0})
}

func isFromImage(t layout.Token) bool { return t.Conf > 0 && t.Conf < 1 }

// newLine returns nil for a cell that cannot be a heading.
func newLine(row *layout.Row, cell layout.Span, r ruler) *Line {
	l := &Line{Row: row, At: cell, Text: row.TextOf(cell), Box: row.BoxOf(cell)}
	if cell.To-cell.From > maxPhraseWords || !value.HasLetters(l.Text, 2) || l.Box.H() > l.Box.W() || len(amountsIn(l.Text)) > 0 {
		return nil
	}
	l.Size, l.wording = r.size(row.Tokens[cell.From:cell.To]), readWording(wordsOf(row, cell))
	return l
}

func (p *Page) add(l *Line) {
	switch {
	case l.namesKind() && locale.Is("buyers", l.Text): // "Facturé à"
		l.Kind = Unknown
	case l.namesKind():
		if p.Title == nil || l.outranks(p.Title) {
			p.Title = l
		}
	case l.hasHeadingShape() && p.standsOut(l), p.introducesOwnNumber(l):
		l.Kind = Unknown
	default:
		return
	}
	p.Lines = append(p.Lines, l)
}

// namesKind reports whether l states the kind of its own document.
func (l *Line) namesKind() bool {
	const maxCells = 2 // a row with more cells is the head of a table
	switch {
	case l.Kind == Unknown || l.isLabel || len(l.unknown) > maxUnknownWords+1 || countWords(l.Text) > maxTitleWords:
		return false
	case len(l.Row.Cells) > maxCells && locale.Is("credit headings", l.Text): // the column beside "Debit"
		return false
	case l.IsLarge():
		return !l.inBody || len(l.unknown) == 0
	case l.Kind.reverses() && (l.inBody || l.isBare() && value.HasDigit(l.Text)), l.isBare() && len(l.Row.Cells) > maxCells:
		return false
	case l.isBare() && l.At.From > 0 && strings.HasSuffix(l.Row.Tokens[l.At.From-1].Text, ":"): // "Payment: Invoice"
		return l.Kind.reverses() && len(l.unknown) == 0 && !locale.Is("credit headings", l.Text)
	}
	return len(l.unknown) == 0 || len(l.unknown) <= maxUnknownWords && !isSentence(l.Text) && (l.numbered || value.InCapitals(l.Text))
}

// hasHeadingShape reports whether l could be a heading in unknown words: a few words and at most a number after them.
func (l *Line) hasHeadingShape() bool {
	words := wordsOf(l.Row, l.At)
	switch {
	case l.inBody && l.Size < 2 || l.inLogo || l.isLabel && len(l.unknown) == 0 || len(words) == 0 || words[0].isNumber:
		return false
	case !value.HasLetters(l.Key(), minLetters) || countWords(l.Text) > maxHeadingWords || isSentence(l.Text):
		return false
	case strings.ContainsAny(l.Text, "@,") || strings.Contains(l.Text, "www."):
		return false
	}
	return !strings.Contains(l.Text, ":") || l.numbered || l.Size >= 2
}

// standsOut reports whether l is printed like a heading: in large type, in capitals on its own or directly below the
// title, or set apart above all lines that name a kind. Bold type is not recorded.
func (p *Page) standsOut(l *Line) bool {
	switch {
	case l.IsLarge():
		return true
	case value.HasDigit(l.Text):
		return false
	case value.InCapitals(l.Text):
		return len(l.Row.Cells) == 1 || p.isSubtitle(l)
	}
	return l.setApart && p.Title == nil
}

// isSubtitle reports whether l is in capitals directly below the title. OCR boxes are too inexact to tell.
func (p *Page) isSubtitle(l *Line) bool {
	t := p.Title
	return t != nil && !p.isScan && value.InCapitals(l.Text) && !value.HasDigit(l.Text) && l.Box[1] > t.Box[1] &&
		l.Box[1]-t.Box[3] <= l.Box.H()*2 && layout.InColumn(l.Box, t.Box) && (len(l.Row.Cells) == 1 || l.At.To == len(l.Row.Tokens))
}

// countWords counts the words of text that have several letters.
func countWords(text string) (n int) {
	for _, w := range strings.Fields(text) {
		if !value.HasDigit(w) && value.HasLetters(w, 2) {
			n++
		}
	}
	return n
}

// isSentence reports whether text ends like a sentence or a greeting, and not with an abbreviation.
func isSentence(text string) bool {
	const maxAbbreviation = 4
	last := text[strings.LastIndex(text, " ")+1:]
	return strings.ContainsAny(last[len(last)-1:], ",!?") || strings.HasSuffix(last, ".") && value.HasLetters(last, maxAbbreviation+1)
}

// outranks reports whether l is more prominent than the earlier line other.
func (l *Line) outranks(other *Line) bool {
	if l.inLogo != other.inLogo && l.Kind == other.Kind {
		return other.inLogo
	}
	if l.IsLarge() && l.Size > other.Size/sameSizeMin {
		return true
	}
	if other.IsLarge() && other.Size > l.Size/sameSizeMin {
		return false
	}
	return l.isBare() && !other.isBare() && !other.IsLarge()
}

// Doubts returns the lines that keep the kind of document from being understood, the most prominent first: a title
// with unknown words or two kinds, a title of the opposite kind, and unexplained text that is larger than the title.
// known are the values that were extracted from the document; they explain names and addresses in large type.
func (p *Page) Doubts(known Known) (out []*Line) {
	known = known.withDomains(p.rows)
	for _, l := range p.Lines {
		if l == p.Title && !l.isUnderstood(known) || l != p.Title && (p.contradicts(l) || p.rivals(l) && !known.Explains(l) && !p.Cites(l.Row, l.At)) {
			out = append(out, l)
		}
	}
	slices.SortStableFunc(out, func(a, b *Line) int { return int(100 * (b.Size - a.Size)) })
	return out
}

// isUnderstood reports whether the title l names one kind, and has no unknown word that may change it. Words after the
// document's number are its subject. So are the further words of an invoice's title, as in "Hosting invoice", if the
// page has an invoice number and the language has a list of the words that do matter.
func (l *Line) isUnderstood(known Known) bool {
	switch {
	case l.Mixed:
		return false
	case known.explainsAll(l.unknown):
		return true
	case warns(l.Text) || locale.Has("title warnings", l.withoutNumberMarks()):
		return false
	}
	return l.number > 0 && (known.explainsAll(l.unknown[:l.qualifiers]) || l.qualifiers == 1 && l.hasSeries()) ||
		l.Kind == Invoice && known.HasInvoiceNumber && l.hasTitleWarnings()
}

// hasSeries reports whether the first unknown word of l is the series of its number, as in "Fee note FVT 4711".
func (l *Line) hasSeries() bool {
	before := l.Row.Tokens[l.number-1]
	return before.Squash == l.unknown[0] && value.AllUpper(before.Text) && !value.HasLetters(before.Text, minLetters)
}

// withoutNumberMarks returns the text of l without words such as "No.", which may also be a negation.
func (l *Line) withoutNumberMarks() string {
	return strings.Join(slices.DeleteFunc(strings.Fields(l.Text), func(w string) bool { return l.numbered && locale.Is("numbers", strings.Trim(w, ".:")) }), " ")
}

// hasTitleWarnings reports whether the word for an invoice in l is from a language that has the list "title warnings".
func (l *Line) hasTitleWarnings() bool {
	return slices.ContainsFunc(wordsOf(l.Row, l.At), func(w word) bool { return guardedInvoiceWords()[w.text] })
}

// contradicts reports whether l is a second title that names the opposite of the first.
func (p *Page) contradicts(l *Line) bool {
	t := p.Title
	if l.Kind <= Bill || l.Kind.reverses() == t.Kind.reverses() {
		return false
	}
	asLarge := l.Size >= sameSizeMin*t.Size
	if l.Kind.reverses() {
		return l.IsProminent() || asLarge && !t.IsProminent()
	}
	return asLarge && l.isBare() && l.IsLarge() // a credit note cites the invoice
}

// Large returns the lines that stand out as much as a heading does, and that known does not explain.
func (p *Page) Large(known Known) (out []*Line) {
	const unmistakable = 1.4
	known = known.withDomains(p.rows)
	for _, l := range p.Lines {
		likeTitle := p.Title != nil && l.IsLarge() && l.Size >= p.Title.Size
		if l != p.Title && !l.inLogo && (l.Size >= unmistakable || likeTitle) && !known.Explains(l) {
			out = append(out, l)
		}
	}
	return out
}
