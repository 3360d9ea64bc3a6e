package split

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
	"github.com/recto-edge/recto/node/extract/learned/template"
	"github.com/recto-edge/recto/node/extract/structure/pagenumber"
)

// This file describes how one page looks: its margins, figures, vocabulary and opening.

// Parts of a page, as shares of its height.
const (
	headerEnd     = 0.11
	letterheadEnd = 0.2
	figuresEnd    = 0.33 // a document's number and date are above it
	addressesEnd  = 0.4
	openingEnd    = 0.6
	footerStart   = 0.89
)

const (
	minVocabularyLetters = 5
	minSentenceWords     = 9 // a cell with so many words is prose
	minBodyWords         = 3 // a shorter line may be a page number or a heading
	minMemoLabels        = 3
)

var (
	// valueForm matches a number that names nothing: an amount, a date or a time.
	valueForm = pattern.New(`^\D?\d[\d.,' ]*[.,]\d{1,2}\D{0,3}$|^\d{1,2}[./-]\d{1,2}[./-]\d{2,4}$|^\d{4}-\d{2}-\d{2}$|^\d{1,2}:\d{2}`)
	// postcodeForm matches a postcode beside its town or state, anywhere in a line.
	postcodeForm = pattern.New(`\b[A-Z]{2},? +\d{5}\b|(?:^|[ ,])(?:\d{3} ?\d{2}|\d{4}) +\p{Lu}\p{Ll}{2}|\b[A-Z]\d[A-Z] ?\d[A-Z]\d\b|` +
		`\b[A-Z]{1,2}\d\d? \d[A-Z]{2}\b|\b\d{5}-\d{3,4}\b|[a-z]{3},? \d{5}$`)
	amountForm = pattern.New(`^\D{0,3}([1-9][\d.,']*[.,]\d\d)\D{0,3}$`)
	clauseForm = pattern.New(`^\(?(\d{1,2}|[a-z])[.)](?:\s|$)`)
	memoLabel  = locale.NewPattern(`(?i)^(?:{memo labels})\s*:`)
)

// placed is a text with its left edge and vertical centre, as shares of the page's width and height.
type placed struct {
	text string
	x, y float64
}

// appearance is what a page shows without being read as a type of document.
type appearance struct {
	layout template.PageLayout
	lines  []string // all rows
	body   []string // the rows that are neither short nor at the edge

	header, footer []placed        // the letters of each cell
	figures        []placed        // the squashed words with digits near the top
	numbers        map[string]bool // the squashed identifiers, such as order and telephone numbers
	amounts        map[string]bool // the digits of amounts from 10.00
	vocabulary     map[string]bool // the squashed longer words
	allWords       map[string]bool
	clauses        []string // the numbers and letters that begin paragraphs
	pageNumbers    []pagenumber.Candidate

	words     int
	prose     float64 // the share of the words that stand in sentences
	printSize float64 // as a share of the page's width
	margin    float64 // on the left, likewise

	addresses              int // near the top
	hasOpening, hasClosing bool
}

// describe returns the appearance of p, whose rows are text.
func describe(p doc.Page, text *layout.Text) *appearance {
	a := &appearance{
		layout: template.NewPageLayout(text), numbers: map[string]bool{}, amounts: map[string]bool{},
		vocabulary: map[string]bool{}, allWords: map[string]bool{},
	}
	width, height := max(float64(p.Width), 1), max(float64(p.Height), 1)
	var lefts []float64
	var top float64
	memoLabels := 0
	for i, row := range text.Rows {
		y := float64(row.Box[1]+row.Box[3]) / 2 / height
		if i == 0 {
			top = y
		}
		a.addLine(strings.ReplaceAll(row.Text, "\t", " "), y)
		for _, t := range row.Tokens {
			a.addWord(t, float64(t.Box[0])/width, y)
		}
		for _, span := range row.Cells {
			cell := placed{row.TextOf(span), float64(row.Tokens[span.From].Box[0]) / width, y}
			a.addCell(cell, span.To-span.From, top)
			lefts = append(lefts, cell.x)
			if y < addressesEnd && memoLabel.MatchString(cell.text) {
				memoLabels++
			}
		}
	}
	if len(lefts) > 0 {
		slices.Sort(lefts)
		a.margin, a.printSize, a.prose = lefts[len(lefts)/10], float64(text.Heights[0])/width, a.prose/float64(a.words)
	}
	if len(a.body) == 0 {
		a.body = a.lines
	}
	a.hasOpening = a.hasOpening || memoLabels >= minMemoLabels
	a.pageNumbers = slices.DeleteFunc(pagenumber.Find(p), func(c pagenumber.Candidate) bool {
		return c.IsInText || !c.InMargin && c.Form < pagenumber.Labelled
	})
	if at := pagenumber.Read(p); at.Number > 0 && at.Of > 0 {
		a.pageNumbers = append(a.pageNumbers, pagenumber.Candidate{Position: at, Form: pagenumber.LabelledCount})
	}
	return a
}

func (a *appearance) addLine(line string, y float64) {
	const topEdge, bottomEdge = 0.03, 0.95
	a.lines = append(a.lines, line)
	if strings.Count(line, " ") >= minBodyWords-1 && y > topEdge && y < bottomEdge {
		a.body = append(a.body, line)
	}
	if m := clauseForm.FindStringSubmatch(line); m != nil {
		a.clauses = append(a.clauses, m[1])
	}
}

func (a *appearance) addWord(t layout.Token, x, y float64) {
	const minWordBytes, minIdentifierDigits, minFigureDigits = 3, 4, 2
	a.words++
	if len(t.Squash) >= minWordBytes {
		a.allWords[t.Squash] = true
	}
	digits, letters := value.Counts(t.Squash)
	switch {
	case digits == 0 && letters >= minVocabularyLetters:
		a.vocabulary[t.Squash] = true
	case digits >= minIdentifierDigits && len(t.Squash) >= minDistinctive && !valueForm.MatchString(t.Text):
		a.numbers[t.Squash] = true
	}
	if digits >= minIdentifierDigits {
		if m := amountForm.FindStringSubmatch(t.Text); m != nil {
			a.amounts[value.Squash(m[1])] = true
		}
	}
	if digits >= minFigureDigits && y < figuresEnd {
		a.figures = append(a.figures, placed{t.Squash, x, y})
	}
}

// addCell adds a cell of so many words. top is the position of the page's first row.
func (a *appearance) addCell(cell placed, words int, top float64) {
	const lineHeight = 0.02
	letters := func() placed {
		return placed{strings.Join(strings.FieldsFunc(value.Squash(cell.text), unicode.IsDigit), ""), cell.x, cell.y}
	}
	switch {
	case cell.y <= max(headerEnd, top+lineHeight):
		a.header = append(a.header, letters())
	case cell.y >= footerStart:
		a.footer = append(a.footer, letters())
	}
	if words >= minSentenceWords {
		a.prose += float64(words)
	}
	if cell.y < addressesEnd && words <= minSentenceWords && postcodeForm.MatchString(cell.text) {
		a.addresses++
	}
	a.hasOpening = a.hasOpening || cell.y < openingEnd && locale.HasPrefix("letter openings", cell.text)
	a.hasClosing = a.hasClosing || words < minSentenceWords && locale.Has("closings", cell.text)
}

// hasPageNumber reports whether the page has a number, in at least the given form, for which fits returns true.
func (a *appearance) hasPageNumber(form pagenumber.Form, fits func(number, of int) bool) bool {
	return slices.ContainsFunc(a.pageNumbers, func(c pagenumber.Candidate) bool { return c.Form >= form && fits(c.Number, c.Of) })
}

// nextClause returns the number or letter of the paragraph after the given one.
func nextClause(clause string) string {
	if n, err := strconv.Atoi(clause); err == nil {
		return strconv.Itoa(n + 1)
	}
	return string(rune(clause[0] + 1))
}
