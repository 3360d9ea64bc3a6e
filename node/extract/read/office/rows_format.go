package office

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// DataFormatter interprets the number formats of cells that are read as data. It is not safe for concurrent use.
type DataFormatter struct {
	cells    cellFormatter
	sections map[string][]formatSection
}

// NewDataFormatter returns a formatter for a workbook that counts its days from 1900 or from 1904.
func NewDataFormatter(uses1904 bool) *DataFormatter {
	return &DataFormatter{cells: cellFormatter{uses1904: uses1904}, sections: map[string][]formatSection{}}
}

// Format returns the text of a numeric cell, and its number as a plain decimal unless the cell is a date or a time.
//
// A date is yyyy-mm-dd. A time is as displayed, and so is a whole number whose format makes it a code, as 000-000 and
// ###-##-#### do. A percentage counts hundredths, as its text does. For any other cell, the text is empty.
func (f *DataFormatter) Format(x float64, format string) (text, number string) {
	const lastDate, daysTo1904, fictitiousLeapDay = 2_958_466, 1462, 60
	if f.sections[format] == nil {
		if len(f.sections) >= maxCachedFormats {
			clear(f.sections)
		}
		f.sections[format] = parseFormat(format)
	}
	sections := f.sections[format]
	s, isWhole := sections[chooseSection(x, sections)], x == math.Trunc(x)
	display := func() string {
		shown, _ := f.cells.format(Value{IsNumber: true, Number: x, Format: format})
		return shown
	}
	switch {
	case math.Abs(x) >= 1e15:
		return "", ""
	case s.isDate() && !s.showsDays(x) && x >= 0 && x < lastDate && (isWhole || !strings.Contains(s.placeholders, "h")):
		days := int(x)
		if f.cells.uses1904 {
			days += daysTo1904
		} else if days < fictitiousLeapDay {
			days++
		}
		return time.Date(1899, 12, 30+days, 0, 0, 0, 0, time.UTC).Format(time.DateOnly), ""
	case s.isTime():
		return display(), ""
	case strings.Contains(s.placeholders, "%"):
		number = FormatDecimal(x * 100)
		return number + "%", number
	case isWhole && x >= 0 && s.isCode():
		return display(), FormatDecimal(x)
	}
	return "", FormatDecimal(x)
}

// isCode reports whether s pads a whole number with zeros, or puts text other than a currency before or between its digits.
func (s formatSection) isCode() bool {
	p, ok := s.digits.(*digitPattern)
	if !ok || len(p.decimals) > 0 || len(p.whole) == 0 {
		return false
	}
	prefix := strings.TrimSpace(p.whole[0].before)
	isPrefixed := prefix != "" && !strings.ContainsFunc(prefix, func(r rune) bool { return unicode.Is(unicode.Sc, r) })
	isDivided := slices.ContainsFunc(p.whole[1:], func(place placeholder) bool { return place.before != "" })
	return isPrefixed || isDivided || strings.Count(s.placeholders, "0") > 1
}

// FormatDecimal returns x as a plain decimal number, without the noise that binary arithmetic leaves in its last digits.
func FormatDecimal(x float64) string {
	const maxDecimals, significant = 10, 15
	if size := math.Abs(x); x != math.Trunc(x) {
		format, precision := byte('e'), significant-1
		if size >= 1e-4 && size < 1e4 { // a difference has the noise of its larger terms
			format, precision = 'f', maxDecimals
		}
		x, _ = strconv.ParseFloat(strconv.FormatFloat(x, format, precision, 64), 64) // the text is a valid number
	}
	return strconv.FormatFloat(x, 'f', -1, 64)
}
