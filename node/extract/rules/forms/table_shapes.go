package forms

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// This file finds the cells of a scanned table whose shape shows a misreading. OCR is often sure of such cells.

// FindMisshapen returns the cells of one column that have lost their decimal point, or that add a word to a code. All
// cells must have been read by OCR, and have a box.
func FindMisshapen(column []*doc.Field) []*doc.Field {
	return append(findLostPoints(column), findJoinedWords(column)...)
}

// printedNumber captures what precedes a number, its digits with their separators, and what follows.
var printedNumber = regexp.MustCompile(`^(\D{0,4})(\d(?:[\d.,']*\d)?)(\D{0,4})$`)

const (
	separatorWidth = 0.5 // in widths of a digit
	minSpareWidth  = 0.3 // that a whole number must have for a lost separator
	minLostPoints  = 3   // unless whole numbers are an exception in their column
)

// numberCell is a cell with a number, and the width that its text needs in widths of a digit.
type numberCell struct {
	*doc.Field
	digits, decimals int
	needed           float64
}

// findLostPoints returns the whole numbers of a column with decimals, if they are as wide as numbers with a decimal
// point. A column that really mixes 25 and 2.5 prints the whole numbers narrower.
func findLostPoints(column []*doc.Field) (lost []*doc.Field) {
	var affixes []string
	byAffix := map[string][]numberCell{} // a sign or a unit has an unknown width
	for _, f := range column {
		m := printedNumber.FindStringSubmatch(f.Raw)
		if m == nil || !holdsFigures(doc.FieldSpec{Type: f.Type}) {
			continue
		}
		n, affix := numberCell{Field: f}, m[1]+"0"+m[3]
		n.digits, _ = value.Counts(m[2])
		n.needed = float64(n.digits+utf8.RuneCountInString(m[1]+m[3])) + separatorWidth*float64(len(m[2])-n.digits)
		if i := strings.LastIndexAny(m[2], ".,"); i >= 0 && (len(m[2])-i != len(",000") || !isWhole(f)) {
			n.decimals = len(m[2]) - i - 1
		}
		if byAffix[affix] == nil {
			affixes = append(affixes, affix)
		}
		byAffix[affix] = append(byAffix[affix], n)
	}
	for _, affix := range affixes {
		lost = append(lost, findWideNumbers(byAffix[affix])...)
	}
	return lost
}

func isWhole(f *doc.Field) bool {
	_, fraction, _ := strings.Cut(f.Value, ".")
	return strings.Trim(fraction, "0") == ""
}

// findWideNumbers is findLostPoints for numbers with the same sign and unit.
func findWideNumbers(numbers []numberCell) (wide []*doc.Field) {
	var pitches []float64
	var decimals []int
	longest := 0
	for _, n := range numbers {
		if n.decimals > 0 {
			pitches, decimals = append(pitches, float64(n.Box.W())/n.needed), append(decimals, n.decimals)
			longest = max(longest, n.digits)
		}
	}
	if len(pitches) == 0 {
		return nil
	}
	pitch, usualDecimals, whole := median(pitches), median(decimals), 0
	for _, n := range numbers {
		// The pitch is too rough for much longer numbers.
		if n.decimals > 0 || !isWhole(n.Field) || n.digits <= usualDecimals || n.digits > longest+1 {
			continue
		}
		if whole++; float64(n.Box.W()) > (n.needed+minSpareWidth)*pitch {
			wide = append(wide, n.Field)
		}
	}
	isException := 4*len(pitches) >= 3*len(numbers)
	if 2*len(wide) <= whole || len(wide) < minLostPoints && !isException {
		return nil
	}
	return wide
}

func median[T int | float64](values []T) T {
	return slices.Sorted(slices.Values(values))[len(values)/2]
}

const (
	minCodes         = 6 // that show the shape of a column
	minDistinctCodes = 3 // unlike a word that most rows repeat
	maxLetterCode    = 4 // characters of a code without a digit
	codesPerOther    = 6 // the fewest codes for each cell of another shape
)

// findJoinedWords returns the cells that have a word beside their code, in a column of codes of one shape. That word
// probably belongs to the next or the previous column.
func findJoinedWords(column []*doc.Field) (joined []*doc.Field) {
	shapes, distinct, usual := map[string]int{}, map[string]bool{}, ""
	for _, f := range column {
		if shape := shapeOfCode(f.Raw); shape != "" && (f.Type == doc.Text || f.Type == doc.Identifier) {
			distinct[f.Raw] = true
			if shapes[shape]++; shapes[shape] > shapes[usual] {
				usual = shape
			}
		}
	}
	codes := count(column, func(f *doc.Field) bool { return shapeOfCode(f.Raw) != "" })
	if shapes[usual] < minCodes || len(distinct) < minDistinctCodes || codes < codesPerOther*(len(column)-codes) {
		return nil
	}
	isWord := func(text string) bool { // unlike a footnote's mark, a note in brackets or the dash of a range
		digits, letters := value.Counts(text)
		return digits+letters > 1 && !strings.ContainsAny(text, "([")
	}
	for _, f := range column {
		words := strings.Fields(f.Raw)
		if len(words) < 2 {
			continue
		}
		first, last := shapes[shapeOfCode(words[0])] > 0, shapes[shapeOfCode(words[len(words)-1])] > 0
		if first && !last && isWord(words[1]) || last && !first && isWord(words[len(words)-2]) {
			joined = append(joined, f)
		}
	}
	return joined
}

// shapeOfCode returns text with 9 for each digit and A for each letter, or "" unless text is one word with a digit, or a
// few capitals. A number of up to three digits, or with decimals, is a quantity and no code.
func shapeOfCode(text string) string {
	digits, letters := value.Counts(text)
	isQuantity := letters == 0 && (digits <= 3 || strings.Count(text, ".")+strings.Count(text, ",") == 1)
	isAbbreviation := letters <= maxLetterCode && text == strings.ToUpper(text) && text != strings.ToLower(text)
	if isQuantity || strings.Contains(text, " ") || digits == 0 && !isAbbreviation || digits+letters < 2 {
		return ""
	}
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.IsDigit(r):
			return '9'
		case unicode.IsLetter(r):
			return 'A'
		}
		return r
	}, text)
}
