package lists

import (
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/review/suppliers/list"
)

// This file checks that every row of a file arrives whole, and that no entry is taken for the headings.

// checkLines returns an error with the lines of a text file whose cells cannot be assigned to the headings.
func checkLines(heading list.Row, body []list.Row, delimiter rune) error {
	width := heading.Fields
	if differsByFinalDelimiter(heading, body, delimiter) {
		width = body[0].Fields
	}
	var quoted, long, short []int
	for _, r := range body {
		switch {
		case r.HasStrayQuote:
			quoted = append(quoted, r.Line)
		case r.Fields > width || len(r.Cells) > len(heading.Cells):
			long = append(long, r.Line)
		case r.Fields < width:
			short = append(short, r.Line)
		}
	}
	switch {
	case quoted != nil:
		return doc.Errorf(doc.Invalid,
			"a quotation mark is not closed, or joins several rows, in these lines: %s. Check that the file is complete, or export the list as .xlsx", formatLines(quoted))
	case long != nil:
		return doc.Errorf(doc.Invalid, "there are more cells than headings in these lines: %s. Export the list with quotation marks around texts, or as .xlsx",
			formatLines(long))
	case short != nil:
		return doc.Errorf(doc.Invalid,
			"there are fewer cells than headings in these lines: %s. Check that the file is complete, and remove any line that is not an entry", formatLines(short))
	}
	return nil
}

// differsByFinalDelimiter reports whether all entries have the same number of cells, and differ from the headings only
// by delimiters at the end of the line, as some programs write them. A comma within a number of each entry looks alike.
func differsByFinalDelimiter(heading list.Row, body []list.Row, delimiter rune) bool {
	width := body[0].Fields
	if width < len(heading.Cells) || slices.ContainsFunc(body, func(r list.Row) bool { return r.Fields != width }) {
		return false
	}
	return width <= heading.Fields || delimiter != ',' || slices.ContainsFunc(body, func(r list.Row) bool { return !maySplitNumber(r.Cells) })
}

// maySplitNumber reports whether a cell ends in a digit, and the next cell begins with one.
func maySplitNumber(cells []string) bool {
	for k := 1; k < len(cells); k++ {
		if strings.TrimRightFunc(cells[k-1], unicode.IsDigit) != cells[k-1] && strings.TrimLeftFunc(cells[k], unicode.IsDigit) != cells[k] {
			return true
		}
	}
	return false
}

// checkSingleColumn returns an error if the title and the headings of a text file may be the heading and the first entry
// of one column, whose entries contain commas, as "Berg, Maeve" does.
func checkSingleColumn(title, heading list.Row) error {
	if title.Fields != 1 || title.Line != heading.Line-1 || !heading.HasSpacedCommas {
		return nil
	}
	return doc.Errorf(doc.Invalid,
		"line %d may be a title, or the heading of one column with commas in its entries: remove the title, or put quotation marks around the entries", title.Line)
}

// isEntry reports whether the headings are an entry, because they resemble the first rows. key is the key column.
func isEntry(headings []string, first [][]string, key int) bool {
	const leastKeyDigits, leastOtherDigits = 3, 5 // a heading may be a year, or end in a number, as ICD10 does
	withoutDigits := func(s string) string { return strings.Join(strings.FieldsFunc(s, unicode.IsDigit), "") }
	for k, heading := range headings {
		shape := shapeOf(heading)
		digits, letters := strings.Count(shape, "9"), strings.Count(shape, "a")
		hasSameShape := slices.ContainsFunc(first, func(row []string) bool { return shapeOf(row[k]) == shape })
		switch {
		case digits >= leastOtherDigits && hasSameShape, strings.Contains(heading, "@") && strings.Contains(heading, ".") && strings.Contains(first[0][k], "@"):
			return true
		case k != key || digits == 0:
		case hasSameShape, digits >= leastKeyDigits && digits >= letters, withoutDigits(heading) == withoutDigits(first[0][k]):
			return true
		}
	}
	return false
}

// shapeOf returns text with 9 for each digit and a for each letter.
func shapeOf(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case unicode.IsDigit(r):
			return '9'
		case unicode.IsLetter(r):
			return 'a'
		}
		return r
	}, text)
}

// fillMergedCells repeats each merged cell in the further rows that it spans.
func fillMergedCells(rows []list.Row) error {
	filled := 0
	for i, r := range rows {
		for column, count := range r.RowsBelow {
			at := slices.IndexFunc(r.Numbers, func(n list.NumberCell) bool { return n.Column == column })
			for j := i + 1; j < len(rows) && rows[j].Line <= r.Line+count && column < len(r.Cells); j++ {
				below := &rows[j]
				added := max(0, column+1-len(below.Cells))
				if filled += max(added, 1); filled > MaxCells {
					return list.TooManyCellsError()
				}
				below.Cells = append(below.Cells, make([]string, added)...)
				if below.Cells[column] = r.Cells[column]; at >= 0 {
					below.Numbers = append(below.Numbers, r.Numbers[at])
				}
			}
		}
	}
	return nil
}

// hasRepeatedBlocks reports whether headings consists of the same headings several times.
func hasRepeatedBlocks(headings []string) bool {
	width := 1 + slices.Index(headings[1:], headings[0])
	return width > 0 && headings[0] != "" && slices.Equal(headings, slices.Repeat(headings[:width], len(headings)/width))
}
