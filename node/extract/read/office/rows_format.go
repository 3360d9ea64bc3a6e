package office

import (
	"math"
	"strings"
	"time"
)

// CodeFormatter formats the numeric cells that stand for dates and codes. It is not safe for concurrent use.
type CodeFormatter struct {
	cells    cellFormatter
	sections map[string][]formatSection
}

// NewCodeFormatter returns a formatter for a workbook that counts its days from 1900 or from 1904.
func NewCodeFormatter(uses1904 bool) *CodeFormatter {
	return &CodeFormatter{cells: cellFormatter{uses1904: uses1904}, sections: map[string][]formatSection{}}
}

// Format returns x as yyyy-mm-dd if the number format displays a date, and as displayed if the format shows a time or pads
// a whole number with zeros, as 000-000 does. For any other format it returns false.
func (f *CodeFormatter) Format(x float64, format string) (string, bool) {
	const lastDate, daysTo1904, fictitiousLeapDay = 2_958_466, 1462, 60
	if f.sections[format] == nil {
		if len(f.sections) >= maxCachedFormats {
			clear(f.sections)
		}
		f.sections[format] = parseFormat(format)
	}
	sections := f.sections[format]
	s := sections[chooseSection(x, sections)]
	isPadded := strings.Count(s.placeholders, "0") > 1 && !strings.ContainsAny(s.placeholders, ".%e/") && x == math.Trunc(x)
	switch {
	case x < 0 || x >= 1e15:
		return "", false
	case s.isDate() && x < lastDate && (x == math.Trunc(x) || !strings.Contains(s.placeholders, "h")):
		days := int(x)
		if f.cells.uses1904 {
			days += daysTo1904
		} else if days < fictitiousLeapDay {
			days++
		}
		return time.Date(1899, 12, 30+days, 0, 0, 0, 0, time.UTC).Format(time.DateOnly), true
	case s.isTime() || isPadded:
		text, _ := f.cells.format(Value{IsNumber: true, Number: x, Format: format})
		return text, true
	}
	return "", false
}
