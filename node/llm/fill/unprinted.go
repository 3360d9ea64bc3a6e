package fill

import (
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/accept"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
	"github.com/recto-edge/recto/node/llm/fill/citation"
	"github.com/recto-edge/recto/node/llm/fill/pages"
	"github.com/recto-edge/recto/node/llm/request"
)

// This file decides, for a user-defined type, whether a value that is not printed as it stands follows from the page,
// cannot be checked, or is doubtful. Nothing here accepts a value.

// supportBy records the words at a location as the given support of answer a.
func (m *merger) supportBy(a *answer, at pages.Location, s support) {
	m.setLocation(&a.Field, at)
	a.support = s
}

// explainUnprinted looks for other support for answer a, a value of field s that is neither printed nor cited.
func (m *merger) explainUnprinted(s doc.FieldSpec, a *answer) {
	if m.isForeignCurrency(s, a.Value) {
		return
	}
	if hasOptions(s) || isPrescribed(s, a.Value) {
		a.support = uncheckable
	} else if at, found := m.findPart(*a, nil); found {
		m.supportBy(a, at, inPassage)
	} else if at, found := m.pages.FindScattered(a.Value); found && m.weighPassage(s, a.Value, at.Raw) != citation.Contradicts {
		m.supportBy(a, at, inPassage)
	} else if pages.IsNumeric(s.Type) && m.isAggregate(a.Value) {
		a.support, a.Raw = inPassage, ""
	} else if at, found := m.pages.FindMisread(a.Value, nil); found {
		if !m.placeOnInk(a, &at) {
			m.supportBy(a, at, uncheckable)
		}
	} else if isZero(*a) || pages.AsksForDerivedValue(s) && !isoDate.MatchString(a.Value) {
		a.support = uncheckable
	} else if m.sawIllegiblePage() {
		a.support, a.isSoleReading = uncheckable, len(m.plan.inkPages) > 0
	}
}

func (m *merger) findPart(a answer, within *pages.Location) (pages.Location, bool) {
	if isoDate.MatchString(a.Value) {
		a.Type = doc.Date
	}
	at, found := m.pages.FindPart(a.Type, a.Value, within)
	return at, found && !(pages.IsNumeric(a.Type) && pages.IsGroupIn(at.Raw, a.Value))
}

// isZero reports whether a is the number 0, for which documents print a dash or nothing.
func isZero(a answer) bool { return pages.IsNumeric(a.Type) && magnitude(a.Value) == 0 }

// isPrescribed reports whether the description of s quotes v as a code to use. A text with digits is rather an example,
// which a model may have copied.
func isPrescribed(s doc.FieldSpec, v string) bool {
	return !value.HasDigit(v) && slices.ContainsFunc([]string{`"`, "'", "`"}, func(quote string) bool {
		return strings.Contains(s.Description, quote+v+quote)
	})
}

// isAggregate reports whether the number v is the length of a list in the response, or the sum of one of its columns.
func (m *merger) isAggregate(v string) bool {
	if m.aggregates == nil {
		m.aggregates = []float64{}
		for _, rows := range m.response.Tables {
			if len(rows) > 1 {
				m.aggregates = slices.AppendSeq(append(m.aggregates, float64(len(rows))), maps.Values(sumColumns(rows)))
			}
		}
	}
	want, _ := strconv.ParseFloat(v, 64) // v is canonical
	return slices.ContainsFunc(m.aggregates, func(n float64) bool { return math.Abs(n-want) < 0.005 })
}

// sumColumns returns the sums of the numbers in rows, by column.
func sumColumns(rows [][]request.Value) map[int]float64 {
	sums := map[int]float64{}
	for _, row := range rows {
		for c, cell := range row {
			if n, err := strconv.ParseFloat(cell.Text(), 64); err == nil {
				sums[c] += n
			}
		}
	}
	return sums
}

// wordsPerIllegible is the number of words among which one illegible word makes the text of a scan unreliable.
const wordsPerIllegible = 25

// sawIllegiblePage reports whether the model received the image of a scan of which OCR has probably missed a part. A
// model that received only the text cannot have read more than OCR.
func (m *merger) sawIllegiblePage() bool { return slices.ContainsFunc(m.words.Pages, m.sawIllegible) }

func (m *merger) sawIllegible(p doc.Page) bool {
	if !isScan(p) || !slices.Contains(m.response.Images, p.Number) {
		return false
	}
	illegible := 0
	for _, word := range p.Words {
		if word.Confidence < locate.MinLegibleConfidence {
			illegible++
		}
	}
	return illegible*wordsPerIllegible >= len(p.Words)
}

// explainUnplaced records what the page shows of answer a, a cell that is not printed in its row and column. A model
// cites no passage for a cell, so the words in the cell's place or in its row serve as one.
func (l *tableLocator) explainUnplaced(column doc.FieldSpec, a *answer, finding pages.Finding) {
	if l.placeOnInk(a, finding.Instead) || finding.Row != nil && l.explainByRow(column, a, finding) {
		return
	}
	switch {
	case finding.Placement == pages.Misplaced:
		a.support, a.objection = inOtherPlace, accept.MisplacedCell
	case finding.Only != nil:
		l.place(column, a, *finding.Only)
	case hasOptions(column) && finding.Row == nil:
		a.support = uncheckable
	case finding.Placement == pages.Elsewhere:
		a.support = inOtherPlace
	case finding.Row != nil && column.Type == doc.Text && hasAllWords(finding.Row.Raw, a.Value):
		l.supportBy(a, *finding.Row, inPassage)
	case !l.found.IsGrid || finding.Instead == nil && (finding.Row == nil || !finding.IsVerbatim):
		l.explainUnprinted(column, a)
	}
}

// explainByRow reports whether the printed row gives answer a in another form, or shows that a cannot be checked. It
// then sets the support of a.
func (l *tableLocator) explainByRow(column doc.FieldSpec, a *answer, finding pages.Finding) bool {
	instead, place := finding.Instead, finding.Row
	if instead != nil {
		place = instead
	}
	isAbsent := finding.Placement == pages.Absent
	isLoose := finding.Only == nil && !finding.IsVerbatim
	// A debit may be printed without a sign, in a column of its own.
	gainsSign := instead == nil && isAbsent && pages.IsNumeric(column.Type) && strings.HasPrefix(a.Value, "-")
	part, isPart := l.findPart(*a, place)
	misread, isMisread := l.pages.FindMisread(a.Value, place)
	switch {
	case instead != nil && l.statesCell(column, a.Value, instead.Raw, finding):
		l.supportBy(a, *instead, inPassage)
	case (instead != nil || isLoose) && citation.PrintsTime(column.Type, a.Value, place.Raw):
		l.supportBy(a, *place, inPassage)
	case isAbsent && losesDecimalPoint(column, *a, place.Raw):
		return false
	case (isLoose || gainsSign) && l.statesCell(column, a.Value, finding.Row.Raw, finding):
		l.supportBy(a, *finding.Row, inPassage)
	case isPart && (isAbsent || isLoose):
		l.supportBy(a, part, inPassage)
	case isMisread && (isAbsent || instead != nil):
		l.supportBy(a, misread, uncheckable)
	case l.isUncheckable(column, *a, finding):
		l.supportBy(a, *place, uncheckable)
	default:
		return false
	}
	return true
}

// isUncheckable reports whether answer a, a cell whose row was found, is calculated, coded or illegible.
func (l *tableLocator) isUncheckable(column doc.FieldSpec, a answer, finding pages.Finding) bool {
	instead, isAbsent := finding.Instead, finding.Placement == pages.Absent
	hasOtherFigure := instead != nil && value.HasDigit(instead.Raw) && !value.HasLetters(a.Value, 1)
	switch {
	case l.sawIllegible(l.finder.Text().Pages[finding.Row.Page]) && (isAbsent || finding.Placement == pages.Misplaced):
		return instead != nil && !l.pages.IsLegible(*instead) || isAbsent && !hasOtherFigure
	case hasOtherFigure:
		return !finding.IsVerbatim && column.Type != doc.Date && pages.AsksForDerivedValue(column)
	case hasOptions(column) || isPrescribed(column, a.Value):
		printsOtherOption := instead != nil && finding.IsVerbatim && isPrescribed(column, instead.Raw)
		return (isAbsent || !finding.IsGroup) && !printsOtherOption
	case isCurrencyCode(a.Value) && !finding.IsVerbatim && isAbsent:
		return true
	}
	return finding.IsUnprinted || isZero(a)
}

// losesDecimalPoint reports whether answer a is a number of text without its two decimals' separator, although the
// column asks for no other unit.
func losesDecimalPoint(column doc.FieldSpec, a answer, text string) bool {
	return pages.IsNumeric(a.Type) && !isZero(a) && slices.ContainsFunc(value.NumberSpans(text), func(span [2]int) bool {
		number := text[span[0]:span[1]]
		digits := strings.Join(strings.FieldsFunc(number, func(r rune) bool { return !value.IsDigit(r) }), "")
		return value.DecimalsIn(number) == value.UsualDecimals && digits == strings.TrimPrefix(a.Value, "-")
	}) && !pages.AsksForDerivedValue(column)
}
