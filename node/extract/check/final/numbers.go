package final

import (
	"cmp"
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/digits"
	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/read"
)

// This file finds the numbers on a page. It does not use the readers' parser, whose mistakes the check must reveal.

// number is a complete printed number: digits with every separator and space that continues them.
type number struct {
	text      string
	page      int
	box       doc.Box
	isPercent bool
	// values has each meaning that text may have, without its sign: "1.250" has two.
	values []int64
}

var (
	digitGroups = pattern.New(`\p{Nd}+(?:[.,'’·٫٬]\p{Nd}+)*`)
	// numberGap matches what may separate the parts of one number within a cell.
	numberGap = pattern.New(`^\p{Zs}?[.,]?\p{Zs}?$`)
	// closedEnd matches the end of a text that no further digits continue: decimals, a date or a reference.
	closedEnd   = pattern.New(`(?:\p{Nd} ?[.,·٫] ?(?:\p{Nd}{1,2}|\p{Nd}{4})|[\pL\p{Nd}][-/]\p{Nd}+|#\p{Nd}+)$`)
	percentSign = pattern.New(`^\s?[%٪％]`)
	centsEnd    = pattern.New(`[.,·٫]\p{Nd}{2}$`)
)

// numbersOn returns the numbers on the given rows.
func (v *invoice) numbersOn(rows []*layout.Row) (out []number) {
	for _, row := range rows {
		for _, at := range findNumbers(row.Text) {
			text := row.Text[at[0]:at[1]]
			out = append(out, number{
				text: text, page: v.text.Pages[row.Page].Number, box: row.BoxOf(row.SpanAt(at[0], at[1])),
				isPercent: percentSign.MatchString(row.Text[at[1]:]), values: possibleValues(text),
			})
		}
	}
	return out
}

// findNumbers returns the byte ranges of the numbers in the text of a row.
func findNumbers(text string) (spans [][]int) {
	const lookBehind = 32 // bytes
	for _, at := range digitGroups.FindAllStringIndex(text, -1) {
		if len(spans) > 0 {
			last := spans[len(spans)-1]
			if numberGap.MatchString(text[last[1]:at[0]]) && !percentSign.MatchString(text[at[1]:]) &&
				!closedEnd.MatchString(text[max(0, last[1]-lookBehind):last[1]]) {
				last[1] = at[1]
				continue
			}
		}
		spans = append(spans, at)
	}
	return spans
}

// possibleValues returns the values of a printed number, whose last group of digits may be decimals or thousands.
func possibleValues(text string) (values []int64) {
	groups := strings.FieldsFunc(strings.Map(digits.ASCII, text), func(r rune) bool { return r < '0' || r > '9' })
	if len(groups) == 0 {
		return nil
	}
	head, last := strings.Join(groups[:len(groups)-1], ""), groups[len(groups)-1]
	if head == "" || len(last) == 3 {
		values = append(values, signed(head+last))
	}
	if head != "" {
		values = append(values, signed(head+"."+last))
	}
	if head != "" && len(last) > 2 { // an amount is rounded to cents
		values = append(values, value.Hundredths(head+"."+last)*cent)
	}
	return values
}

// equals reports whether n can mean the given amount.
func (n number) equals(amount int64) bool { return !n.isPercent && slices.Contains(n.values, amount) }

// hasCents reports whether n has two decimals, unlike most quantities, days and references.
func (n number) hasCents() bool { return centsEnd.MatchString(n.text) }

// numbersAt returns the numbers that overlap the value of f.
func (v *invoice) numbersAt(f doc.Field) []number {
	return slices.DeleteFunc(v.numbersOn(v.rowsAt(f)), func(n number) bool { return !read.BoxesOverlap(n.box, *f.Box) })
}

// wordsAt returns the words that overlap the value of f.
func (v *invoice) wordsAt(f doc.Field) (words []doc.Word) {
	for _, p := range v.text.Pages {
		if p.Number != f.Page || f.Box == nil {
			continue
		}
		for _, w := range p.Words {
			if read.BoxesOverlap(w.Box, *f.Box) {
				w.Source = cmp.Or(w.Source, layout.SourceOf(p))
				words = append(words, w)
			}
		}
	}
	return words
}

// percentagesOn returns the percentages on the given rows.
func percentagesOn(rows []*layout.Row) (rates []int64) {
	for _, row := range rows {
		for _, found := range value.Find(doc.Percent, row.Text, value.Hints{}) {
			rates = append(rates, magnitude(found.Value))
		}
	}
	return rates
}
