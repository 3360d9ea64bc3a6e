package pagenumber

import (
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/structure/heading"
)

// Form states how a number is printed. A higher form is better evidence that the number is that of its page.
type Form int

// The forms of a page number.
const (
	BareNumber    Form = iota // "2" or "- 2 -", in the first or last row
	OtherWording              // "Folio 2 no 3", or a "2/3" that may be a date or a fraction
	Labelled                  // "Page 2"
	BareCount                 // "2/3" in the header or footer
	LabelledCount             // "Page 2 of 3"
)

// Candidate is a text that may be the number of its page. Only the other pages can confirm a form below Labelled.
type Candidate struct {
	Position
	Form Form
	// Wording is Text without its numbers, case and spaces.
	Wording string
	// X and Y locate the centre of the text, as shares of the page's width and height.
	X, Y float64
	// InMargin reports that the text is in the header or footer.
	InMargin bool
	// IsInText reports that the number and its count share a cell with other words in the body of the page. They may then
	// refer to another publication, so the file must confirm them.
	IsInText bool
	// IsClear is false if OCR may have misread the text.
	IsClear bool
}

const (
	marginShare   = 0.12 // of the page height, at the top and at the bottom
	marginRows    = 2    // the first and last rows of a page count as its margins, wherever they are
	detailsShare  = 0.45 // of the page height; the block with a letter's date and number ends above it
	minConfidence = 0.9
)

var (
	// looseOf matches the forms that pageOf cannot tell from running text, such as "Pag. 2 ol 3" and "Sida 2 (3)".
	looseOf = locale.NewPattern(`(?i){pages}\W{0,3}(\d{1,3}) ?(?:/|\(|\pL{1,3}) ?(\d{1,3})\)?(?:\t|$)`)
	// anyOf matches a cell that ends like a page number in any language.
	anyOf      = pattern.New(`(?:^|\pL\W*|\d [-–|] )(\d{1,3}) ?(?:/|\pL{1,6}) ?(\d{1,3})$`)
	bareNumber = pattern.New(`^[-–—] ?([1-9]\d{0,2}) ?[-–—]$|^([1-9]\d{0,2})$`)
	// numberGoesOn matches the rest of a date, an amount or a range.
	numberGoesOn = pattern.New(`^(?:[.,:/-]\d|\pL|%)`)
)

// Find returns the candidates for the number of p, from top to bottom. Unlike [Read], it leaves out references such
// as "see page 3".
func Find(p doc.Page) (found []Candidate) {
	straight, _ := layout.Deskew(doc.Reading{Pages: []doc.Page{p}})
	text := layout.Arrange(straight)
	for _, row := range text.Rows {
		if !value.HasDigit(row.Text) {
			continue
		}
		r := rowReader{text, row}
		if labelled, hasLabel := r.findLabelled(); hasLabel {
			found = append(found, labelled...)
			continue
		}
		for i := range row.Cells {
			if c, ok := r.readCell(i); ok {
				found = append(found, c)
			}
		}
	}
	return found
}

// ParseCount returns the count and the [Candidate.Wording] of a cell that ends like "2 of 3" in any language. The
// count is 0 for other cells.
func ParseCount(cell string) (count int, wording string) {
	if at, ok := parse(anyOf.FindStringSubmatch(cell)); ok {
		return at.Of, wordingOf(cell)
	}
	return 0, ""
}

// parse converts the match of a pattern with groups for the number and the count.
func parse(m []string) (at Position, ok bool) {
	if m == nil {
		return at, false
	}
	at.Number, _ = strconv.Atoi(m[1]) // the patterns admit only small numbers
	at.Of, _ = strconv.Atoi(m[2])     // 0 if absent
	at.Text = m[0]
	return at, at.Number > 0 && (m[2] == "" || at.Number <= at.Of)
}

func wordingOf(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || r == '/' {
			return unicode.ToLower(r)
		}
		return -1
	}, text)
}

// rowReader finds the candidates in one row of a page.
type rowReader struct {
	text *layout.Text
	row  *layout.Row
}

func (r rowReader) newCandidate(at Position, form Form, span layout.Span) Candidate {
	page, box := r.text.Pages[0], r.row.BoxOf(span)
	c := Candidate{Position: at, Form: form, IsClear: layout.SourceAt(page, box) != doc.FromOCR || r.row.ConfOf(span) >= minConfidence}
	c.Text, c.Wording = strings.Join(strings.Fields(at.Text), " "), wordingOf(at.Text)
	c.X, c.Y = float64(box[0]+box[2])/float64(2*max(1, page.Width)), float64(box[1]+box[3])/float64(2*max(1, page.Height))
	c.InMargin = c.isNearEdge() || r.row.Index < marginRows || r.row.Index >= len(r.text.Rows)-marginRows
	return c
}

func (c Candidate) isNearEdge() bool { return c.Y < marginShare || c.Y > 1-marginShare }

// findLabelled returns the numbers that follow a word for "page". hasLabel reports whether the row has such a number,
// even if it only refers to a page.
func (r rowReader) findLabelled() (found []Candidate, hasLabel bool) {
	line := r.row.Text
	matches := pageOf.FindAllStringSubmatchIndex(line, -1)
	if !slices.ContainsFunc(matches, func(m []int) bool { return m[4] >= 0 }) {
		if loose := looseOf.FindAllStringSubmatchIndex(line, -1); loose != nil {
			matches = loose
		}
	}
	for _, m := range matches {
		groups := []string{strings.TrimSpace(line[m[0]:m[1]]), line[m[2]:m[3]], line[max(0, m[4]):max(0, m[5])]}
		at, ok := parse(groups)
		end := m[0] + len(at.Text)
		if !ok || at.Of == 0 && numberGoesOn.MatchString(line[end:]) {
			continue
		}
		c := r.newCandidate(at, LabelledCount, r.row.SpanAt(m[0], end))
		before := line[strings.LastIndexByte(line[:m[0]], '\t')+1 : m[0]]
		after, _, _ := strings.Cut(line[end:], "\t")
		if at.Of == 0 {
			c.Form = Labelled
		}
		hasWords := strings.ContainsFunc(before+after, isCased)
		isInBody := !c.isNearEdge() && r.row.Index >= marginRows
		c.IsInText = c.Of > 0 && hasWords && isInBody
		isLineItem := heading.HasAmount(line[end:]) && (hasWords || isInBody)
		if !isLineItem && c.isOwnNumber(before, after, r.row.Index == len(r.text.Rows)-1) {
			found = append(found, c)
		}
	}
	return found, len(matches) > 0
}

// isOwnNumber reports whether the labelled number c, which stands between two texts in its cell, is the number of its
// page and no reference to another.
func (c Candidate) isOwnNumber(before, after string, isLastRow bool) bool {
	followsWord := strings.LastIndexFunc(before, isCased) >= 0 && !strings.ContainsFunc(before[strings.LastIndexFunc(before, isCased):], isSeparator)
	standsAlone := !strings.ContainsFunc(before+after, isCased)
	if c.Of == 0 {
		hasWord := locale.Has("pages", c.Text) // "p. 2" and "S. 2" mostly cite a source
		goesOn := strings.ContainsFunc(after, isCased) && !strings.ContainsFunc(after[:strings.IndexFunc(after, isCased)], isSeparator)
		return hasWord && (standsAlone && c.Y < detailsShare || c.InMargin && !followsWord && !goesOn && !refersToPage(before))
	}
	words := strings.Fields(before)
	isSentence := followsWord && (unicode.IsLower([]rune(words[len(words)-1])[0]) || unicode.IsLower([]rune(c.Text)[0]) && c.IsInText && !isLastRow)
	return !isSentence && !refersToPage(before) && (c.InMargin || !strings.ContainsFunc(after, unicode.IsLower))
}

// refersToPage reports whether the text before a page number announces another page.
func refersToPage(before string) bool {
	return locale.Has("carried over", before) || locale.Has("continued", before) || locale.Has("page references", before)
}

func isCased(r rune) bool { return unicode.IsLower(r) || unicode.IsUpper(r) }

// isSeparator reports whether r can end the part of a header before or after the page number.
func isSeparator(r rune) bool { return unicode.IsDigit(r) || strings.ContainsRune("-–—|/·•", r) }

// readCell returns the number in cell i, which has no label.
func (r rowReader) readCell(i int) (c Candidate, ok bool) {
	span := r.row.Cells[i]
	cell := r.row.TextOf(span)
	if m := bareNumber.FindStringSubmatch(cell); m != nil {
		at, _ := parse([]string{cell, m[1] + m[2], ""})
		c = r.newCandidate(at, BareNumber, span)
		if len(r.row.Cells) > 1 && r.isInColumnOfNumbers(span) {
			return c, false
		}
		if c.Y < detailsShare && r.isBelowLabel(span) {
			c.Form = Labelled
			return c, true
		}
		isOutermost := r.row.Index == 0 || r.row.Index == len(r.text.Rows)-1
		return c, isOutermost && (len(r.row.Cells) == 1 || c.isNearEdge() && !heading.HasAmount(r.row.Text))
	}
	at, isBare := parse(bareOf.FindStringSubmatch(cell))
	if !isBare {
		if at, ok = parse(anyOf.FindStringSubmatch(cell)); !ok {
			return c, false
		}
	}
	at.Text = cell
	c = r.newCandidate(at, OtherWording, span)
	switch {
	case isBare && (locale.Has("pages", cell) || r.isBelowLabel(span)):
		c.Form = LabelledCount
	case locale.Has("date words", cell+" "+r.text.TextAbove(r.row, span)) || i > 0 && locale.Has("date words", r.row.TextOf(r.row.Cells[i-1])):
		return c, false
	case isBare && c.InMargin && cell[0] != '0' && (len(r.row.Cells) == 1 || c.isNearEdge() && !r.isValue(i)):
		c.Form = BareCount
	}
	return c, true
}

// isBelowLabel reports whether the cell above span is a word for "page".
func (r rowReader) isBelowLabel(span layout.Span) bool {
	return locale.Is("pages", r.text.TextAbove(r.row, span))
}

// isInColumnOfNumbers reports whether span has a number directly above or below it, as in a table of contents.
func (r rowReader) isInColumnOfNumbers(span layout.Span) bool {
	return bareNumber.MatchString(r.text.TextAbove(r.row, span)) || slices.ContainsFunc(r.text.Below(r.row, 1), func(below *layout.Row) bool {
		return slices.ContainsFunc(below.Cells, func(cell layout.Span) bool {
			return layout.InColumn(below.BoxOf(cell), r.row.BoxOf(span)) && bareNumber.MatchString(below.TextOf(cell))
		})
	})
}

// isValue reports whether cell i follows a label, or belongs to a row with an amount.
func (r rowReader) isValue(i int) bool {
	return i > 0 && strings.HasSuffix(r.row.TextOf(r.row.Cells[i-1]), ":") || heading.HasAmount(r.row.Text)
}
