package celltype

import (
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/doc/reflist"
	"github.com/recto-edge/recto/node/extract/core/pattern"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// maxDateBytes bounds a cell that can be a date.
const maxDateBytes = 60

var (
	timeOfDay = pattern.New(`^,?[ T]\d\d?:\d\d(?::\d\d(?:[.,]\d+)?)? ?(?:[AaPp][Mm]|Z|UTC|[-+]\d\d(?::?\d\d)?)?$`)
	shortYear = regexp.MustCompile(`^\d\d?[-/.](?:\d\d?|\pL{3})[-/.]\d\d(?: \d\d?:.*)?$`)
)

// hasShortYear reports whether a cell is a date whose century is unknown.
func hasShortYear(cell string) bool { return shortYear.MatchString(cell) }

// readDate returns the values of a cell with the day first and with the month first. It ignores a time of day. A year
// must have four digits.
func (c *converter) readDate(cell string) readings {
	if len(cell) > maxDateBytes {
		return readings{}
	}
	if colon := strings.IndexByte(cell, ':'); colon >= 0 {
		end := len(strings.TrimSuffix(cell[:max(strings.LastIndexAny(cell[:colon], " T"), 0)], ","))
		if !timeOfDay.MatchString(cell[end:]) {
			return readings{}
		}
		cell = cell[:end]
	}
	if strings.ContainsFunc(cell, unicode.IsLetter) {
		date := c.readSpelledDate(cell)
		return readings{date, date}
	}
	if len(cell) == len("20060102") && value.DigitsOnly(cell) {
		cell = cell[:4] + "-" + cell[4:6] + "-" + cell[6:]
	}
	cell = strings.TrimSuffix(strings.ReplaceAll(cell, ". ", "."), ".")
	n := value.LeadingDigits(cell)
	if n == len(cell) || !strings.Contains("-/.", cell[n:n+1]) {
		return readings{}
	}
	first, separator := cell[:n], cell[n:n+1]
	second, third, _ := strings.Cut(cell[n+1:], separator)
	switch {
	case len(first) == len("2006"):
		date := formatDate(first, second, third)
		return readings{date, date}
	case separator == "." && c.Chosen != reflist.MonthFirst: // day first everywhere, so it says nothing about other cells
		date := formatDate(third, second, first)
		return readings{date, date}
	}
	return readings{formatDate(third, second, first), formatDate(third, first, second)}
}

// formatDate returns yyyy-mm-dd, or "" if there is no such date.
func formatDate(year, month, day string) string {
	if len(year) != len("2006") || len(month) > 2 || len(day) > 2 || !value.DigitsOnly(year) || !value.DigitsOnly(month) || !value.DigitsOnly(day) {
		return ""
	}
	y, _ := strconv.Atoi(year)
	m, _ := strconv.Atoi(month) // 0 if it is empty, which makes the date invalid
	d, _ := strconv.Atoi(day)
	if _, validMonth, validDay := time.Date(y, time.Month(m), d, 0, 0, 0, 0, time.UTC).Date(); int(validMonth) != m || validDay != d || year[0] == '0' {
		return ""
	}
	return year + "-0"[:3-len(month)] + month + "-0"[:3-len(day)] + day
}

// readSpelledDate returns the value of a date that names its month, or "".
func (c *converter) readSpelledDate(cell string) string {
	if digits, _ := value.Counts(cell); digits < len("22006") {
		return ""
	}
	date, isKnown := c.spelledDates[cell]
	if !isKnown {
		p, ok := value.Parse(doc.Date, cell, value.Hints{})
		if ok && p.Doubts == 0 && len(p.Value) == len(time.DateOnly) && strings.Contains(cell, p.Value[:4]) {
			date = p.Value
		}
		c.spelledDates[cell] = date
	}
	return date
}
