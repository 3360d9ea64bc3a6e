package statement

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"github.com/recto-edge/recto/node/extract/core/layout"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// period is the time that a statement covers.
type period struct {
	start, end limit // as printed; either may be missing
	// from and to bound the dates of the transactions. They are zero if nothing shows the year.
	from, to time.Time
}

// limit is a printed date that begins or ends the period.
type limit struct {
	place
	value string // ISO 8601
	order int    // see value.DateSpan
}

func (l limit) found() bool { return l.row != nil }

const day = 24 * time.Hour

// parseDay returns the time of an ISO 8601 date, or the zero time.
func parseDay(iso string) time.Time {
	t, _ := time.Parse(time.DateOnly, iso)
	return t
}

// daysOutside returns the number of days between an ISO 8601 date and the bounds of p. It is 0 if either is unknown.
func (p period) daysOutside(iso string) int {
	t := parseDay(iso)
	if t.IsZero() || p.from.IsZero() {
		return 0
	}
	return int(max(0, p.from.Sub(t), t.Sub(p.to)) / day)
}

// addYear returns the date with the month and day "-MM-DD" that is nearest to p, or "" if no single year fits.
func (p period) addYear(monthAndDay string) string {
	const maxYears = 3
	found, nearest := "", 0
	for year := p.from.Year() - 1; !p.from.IsZero() && year <= min(p.to.Year()+1, p.from.Year()+maxYears); year++ {
		iso := strconv.Itoa(year) + monthAndDay
		switch days := p.daysOutside(iso); {
		case parseDay(iso).IsZero():
		case found == "" || days < nearest:
			found, nearest = iso, days
		case days == 0:
			return ""
		}
	}
	return found
}

// findPeriod returns the period that the rows outside the transactions state: as a labelled range, as the dates of the
// balances or of their own labels, as a range without a label, or as a month.
func (s *Statement) findPeriod(hints value.Hints) period {
	var labelled, bare, separate period
	for _, row := range s.periodRows() {
		dates := datesIn(row, hints)
		for i, d := range dates {
			label := s.labelOf(row, d.span)
			switch {
			case i+1 < len(dates) && isRange(d, dates[i+1]):
				if p := (period{start: d, end: dates[i+1]}); label == rolePeriod && !labelled.end.found() {
					labelled = p
				} else if !bare.end.found() && row.Index < s.headEnd() {
					bare = p
				}
			case i > 0 && isRange(dates[i-1], d):
			case (label == roleOpening || row == s.opening.row && row != s.closing.row) && !separate.start.found():
				separate.start = d
			case row == s.closing.row && row != s.opening.row, (label == roleClosing || label == rolePeriodEnd) && !separate.end.found():
				separate.end = d
			}
		}
	}
	for _, p := range []period{labelled, bare, separate, s.findMonth()} {
		p.from, p.to = parseDay(p.start.value), parseDay(p.end.value)
		// A range that ends long before or after the closing balance is that of an interest rate or a fee.
		fitsClosing := separate.end.row != s.closing.row || !separate.end.found() || p.to.Sub(parseDay(separate.end.value)).Abs() <= maxValueDays*day
		if p.start.found() && p.end.found() && p.start.value <= p.end.value && fitsClosing {
			return p
		}
	}
	if separate.end.found() {
		separate.start = limit{}
	}
	return separate
}

// periodRows returns the rows that may state the period: those above the transactions, and those of the balances.
func (s *Statement) periodRows() []*layout.Row {
	end := s.headEnd()
	return slices.DeleteFunc(slices.Clone(s.outside), func(row *layout.Row) bool {
		return row.Index >= end && row != s.opening.row && row != s.closing.row
	})
}

// datesIn returns the dates in row from left to right, including those that take their year from the end of a range.
func datesIn(row *layout.Row, hints value.Hints) (out []limit) {
	found := value.CompleteRanges(row.Text, hints, value.FindDates(row.Text, hints))
	slices.SortFunc(found, func(a, b value.DateSpan) int { return a.Start - b.Start })
	end := 0
	for _, d := range found {
		if !d.Loose && d.Start >= end { // "Aug 26" in "01 Aug 26 to …" begins no range
			out, end = append(out, limit{place{row, row.SpanAt(d.Start, d.End)}, d.Value, d.Order}), d.End
		}
	}
	return out
}

// isRange reports whether only a dash or a word such as "to" stands between the dates a and b.
func isRange(a, b limit) bool {
	between := value.Squash(a.row.TextOf(layout.Span{From: a.span.To, To: b.span.From}))
	isJoined := between == "" && (a.span.To != b.span.From || a.row.CellOf(a.span.From) == a.row.CellOf(b.span.From))
	return a.value <= b.value && (isJoined || roleOf(between, roleUntil) != "")
}

// labelOf returns the role of the label before or above a date in row, or "".
func (s *Statement) labelOf(row *layout.Row, at layout.Span) role {
	roles := []role{rolePeriod, rolePeriodEnd, roleOpening, roleClosing}
	for from := max(0, at.From-maxPhraseTokens); from < at.From; from++ {
		if r, n := matchPhrase(row.Tokens[from:at.From], roles...); r != "" && !slices.ContainsFunc(row.Tokens[from+n:at.From], func(t layout.Token) bool {
			return !isFiller(t) || value.HasDigit(t.Text)
		}) {
			return r
		}
	}
	if row.CellOf(at.From).From < at.From {
		return ""
	}
	return roleOfLabel(s.text.TextAbove(row, at), roles...)
}

// findMonth returns the month or the range of months that follows the title or the label of the period, as in
// "Kontoauszug März 2026".
func (s *Statement) findMonth() (p period) {
	for _, row := range s.headRows() {
		if !hasPhrase(row, rolePeriod) && !hasPhrase(row, roleTitle) || len(value.FindDates(row.Text, value.Hints{})) > 0 {
			continue
		}
		for i := 1; i < len(row.Tokens); i++ {
			first := monthAt(row, i-1, i)
			if !first.found() || p.start.found() && !isRange(p.start, first) {
				continue
			}
			p.start, p.end = cmp.Or(p.start, first), first
			if from := monthAt(row, i-3, i); p.start == first && from.found() && isRange(from, first) { // "January to March 2026"
				p.start = from
			}
			p.end.value = parseDay(first.value).AddDate(0, 1, -1).Format(time.DateOnly)
		}
		if p.start.found() {
			break
		}
	}
	return p
}

// monthAt returns the first day of the month that the tokens month and year of row name, or a zero value.
func monthAt(row *layout.Row, month, year int) limit {
	if month < 0 || !value.IsMonth(row.Tokens[month].Text) || !numberAndYear.MatchString(row.Tokens[year].Text) {
		return limit{}
	}
	found := value.FindDates("1 "+row.Tokens[month].Text+" "+row.Tokens[year].Text, value.Hints{})
	if len(found) == 0 {
		return limit{}
	}
	at := layout.Span{From: month, To: month + 1}
	if year == at.To {
		at.To++
	}
	return limit{place: place{row, at}, value: found[0].Value}
}

// guessBounds returns the bounds of the transactions of a statement that does not state its whole period p. They follow
// from one limit of p, from the transactions that have a year, or from the only year above the table. values are the
// dates as read with hints.
func (s *Statement) guessBounds(p period, dates []*date, values []string, hints value.Hints) (from, to time.Time) {
	switch {
	case p.end.found():
		return parseDay(p.end.value).AddDate(-1, 0, 1), parseDay(p.end.value)
	case p.start.found():
		return parseDay(p.start.value), parseDay(p.start.value).AddDate(1, 0, -1)
	}
	var full []string
	months := map[string]bool{}
	for i, d := range dates {
		if values[i] != "" && d.hasYear {
			full = append(full, values[i])
		} else if values[i] != "" {
			months[values[i][len("2006-"):len("2006-01")]] = true
		}
	}
	if len(full) > 0 {
		return parseDay(slices.Min(full)), parseDay(slices.Max(full))
	}
	if to = s.findLastDay(hints, months["12"] && months["01"] && !months["06"]); to.IsZero() {
		return to, to
	}
	return to.AddDate(-1, 0, 1), to
}

// findLastDay returns the last day of the twelve months in which the transactions lie, judging by the dates or the
// number above the table. It returns the zero time if those have no year or several. newYear means that the
// transactions run from December into January.
func (s *Statement) findLastDay(hints value.Hints, newYear bool) (last time.Time) {
	years, latest := map[int]bool{}, ""
	for _, row := range s.headRows() {
		dates := datesIn(row, hints)
		for _, d := range dates {
			years[parseDay(d.value).Year()], latest = true, max(latest, d.value)
		}
		m := numberAndYear.FindStringSubmatch(row.Text)
		if m == nil || len(dates) > 0 || m[1] == "" && !hasPhrase(row, roleTitle) {
			continue
		}
		years[value.Int(m[2])], last = true, time.Date(value.Int(m[2]), time.December, 31, 0, 0, 0, 0, time.UTC)
		if newYear && value.Int(m[1]) > 6 { // one of the last statements of its year
			last = last.AddDate(0, 6, 0)
		} else if newYear {
			last = last.AddDate(0, -6, 0)
		}
	}
	if len(years) != 1 {
		return time.Time{}
	}
	if last.IsZero() {
		return parseDay(latest)
	}
	return last
}

// isYearGuessed reports whether a date has no year, and neither the period nor a date shortly after it supplies one.
func (s *Statement) isYearGuessed() bool {
	const maxAge = 100 * day // a quarter
	isNumbered := slices.ContainsFunc(s.headRows(), func(row *layout.Row) bool {
		return hasPhrase(row, roleTitle) && numberAndYear.MatchString(row.Text)
	})
	return !s.period.start.found() && !isNumbered && slices.ContainsFunc(s.transactions, func(t *transaction) bool {
		return !t.date.hasYear && s.period.to.Sub(parseDay(t.date.value)) > maxAge
	})
}
