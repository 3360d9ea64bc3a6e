package list

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/masterdata"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// dateFormat describes how a table writes its dates.
type dateFormat struct {
	uses1904   bool // a count of days starts in 1904
	monthFirst bool
	guessed    bool // the table's dates show neither order, or both
}

// detectDateFormat returns the format of the dates in rows, the data rows of x with the columns c. If the dates do
// not settle the order of day and month, it assumes that of your organisation, whose software wrote the list.
func (t *rowImporter) detectDateFormat(x table, c columns, rows []row) dateFormat {
	var order value.DateOrderCount
	for _, k := range slices.AppendSeq(slices.Clone(c.at[BlockedUntil]), maps.Values(c.ends)) {
		for _, r := range rows {
			if k < len(r.cells) {
				order.Add(r.cells[k])
			}
		}
	}
	monthFirst, ok := order.MonthFirst()
	if own := t.ours.DefaultConventions(nil); !ok && len(own) > 0 {
		monthFirst = own[0].Dates == masterdata.MonthFirst
	}
	return dateFormat{uses1904: x.uses1904, monthFirst: monthFirst, guessed: !ok}
}

// readDate is like dateFormat.parse for a cell of r, and flags a cell that is no date or could be another.
func (t *rowImporter) readDate(r row, cell string) (string, bool) {
	date, ok := t.dates.parse(cell)
	if !ok {
		t.flagValue(r, cell, BadDate)
	} else if t.dates.guessed && value.IsAmbiguousDate(cell) {
		t.flagValue(r, cell, AmbiguousDate)
	}
	return date, ok
}

var (
	timeOfDay   = regexp.MustCompile(`[ T]\d{1,2}:\d{2}.*$`)
	dateLayouts = []string{time.DateOnly, "2.1.2006", "02012006", "20060102", "2/1/2006", "1/2/2006", "2-1-2006", "2006/1/2", "2.1.06", "2/1/06", "1/2/06"}
)

// parse returns the date in a cell as YYYY-MM-DD, or "" if the cell has no digits other than zeros. It returns
// false if the cell has digits that are not a date.
func (f dateFormat) parse(cell string) (string, bool) {
	cell = timeOfDay.ReplaceAllString(cell, "")
	if !strings.ContainsAny(cell, "123456789") {
		return "", true
	}
	if n, err := strconv.Atoi(cell); err == nil && (len(cell) == 5 || n == lastSerial) { // a spreadsheet's count of days
		if f.uses1904 && n != lastSerial {
			n += daysTo1904
		}
		return time.Date(1899, 12, 30+n, 0, 0, 0, 0, time.UTC).Format(time.DateOnly), true
	}
	if value.IsAmbiguousDate(cell) && f.monthFirst {
		return value.Canonical(doc.Date, cell, value.Hints{MonthFirst: true})
	}
	if len(cell) == 7 && value.DigitsOnly(cell) {
		cell = "0" + cell // DDMMYYYY, of which a spreadsheet dropped the zero
	}
	for _, layout := range dateLayouts {
		if d, err := time.Parse(layout, cell); err == nil && d.Year() >= 1900 {
			return d.Format(time.DateOnly), true
		}
	}
	date, ok := value.Canonical(doc.Date, cell, value.Hints{})
	if !ok || len(date) != len(time.DateOnly) {
		return "", false
	}
	return date, true
}

// Dates as a spreadsheet counts them.
const (
	lastSerial = 2958465 // 31 December 9999
	daysTo1904 = 1462    // 1 January 1904
)
