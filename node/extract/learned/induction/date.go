package induction

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/extract/core/value"
	"github.com/recto-edge/recto/node/extract/locate"
)

// dateFormat names the day, the month and the year among the numbers and month names that follow a token. It needs no
// knowledge of a notation, and also reads "1° APRILE 2025" and either end of "3 to 9 March 2025".
type dateFormat struct {
	layout string
	// pattern has the class of each part up to the last one used. If it is empty, package value parses the date.
	pattern string
	locate.DateOrder
}

type datePart struct {
	class byte // see locate.DateClass
	n     int
	token *token
}

// datePartsAt returns the numbers and month names from start onwards.
func datePartsAt(start *token, f flow) (parts []datePart) {
	const maxParts, maxWordsBetween = 6, 3
	words := 0
	for _, t := range f.tokens(start, nil) {
		switch {
		case len(parts) >= maxParts || words > maxWordsBetween:
			return parts
		case t.month() > 0:
			parts, words = append(parts, datePart{'M', t.month(), t}), 0
		case t.isNumber():
			for _, digits := range strings.FieldsFunc(t.text, isSign) {
				class := locate.DateClass(digits)
				if class != 'n' && class != 'Y' {
					return parts
				}
				parts, words = append(parts, datePart{class, value.Int(digits), t}), 0
			}
		case t == start:
			return nil
		default:
			words += bit(t.isWord())
		}
	}
	return parts
}

// dateParts returns the parts on the line of start, or those down its column if the date wraps.
func dateParts(start *token) []datePart {
	parts := datePartsAt(start, alongLine)
	if 0 < len(parts) && len(parts) < 3 && last(parts).token.cell == start.cell {
		if wrapped := datePartsAt(start, downColumn); len(wrapped) >= 3 && wrapped[2].class == 'Y' {
			return wrapped[:3]
		}
	}
	return parts
}

func patternOf(parts []datePart) string {
	classes := make([]byte, len(parts))
	for i, p := range parts {
		classes[i] = p.class
	}
	return string(classes)
}

// apply returns the date that begins at start and its tokens, or "".
func (f dateFormat) apply(start *token, parts []datePart) (string, []*token) {
	var date time.Time
	var tokens []*token
	ok := true
	switch {
	case strings.HasPrefix(f.layout, "15"): // a time without a date
	case f.pattern == "":
		date, tokens, ok = parseDate(start)
	case !strings.HasPrefix(patternOf(parts), f.pattern):
		return "", nil
	default:
		date, ok = f.compose(parts)
		end := parts[len(f.pattern)-1].token
		if tokens = start.restOfLine(); end.line() != start.line() {
			tokens = downColumn.tokens(start, nil)
		}
		tokens = tokens[:slices.Index(tokens, end)+1]
	}
	if ok && strings.Contains(f.layout, "15") {
		var clock time.Duration
		clock, tokens, ok = addTimeOfDay(start, tokens)
		date = date.Add(clock)
	}
	if !ok {
		return "", nil
	}
	return date.Format(f.layout), tokens
}

func (f dateFormat) compose(parts []datePart) (time.Time, bool) {
	if f.Month == locate.NotPrinted {
		first, ok := parts[0].token.line().text.month()
		date := first.AddDate(0, 0, parts[f.Day].n-1)
		return date, ok && date.Month() == first.Month() && isListedDay(parts[0])
	}
	day, month := 1, parts[f.Month].n
	year, ok := f.yearOf(parts)
	if f.Day == locate.EndOfMonth {
		day = time.Date(year, time.Month(month+1), 0, 0, 0, 0, 0, time.UTC).Day()
	} else if f.Day >= 0 {
		day = parts[f.Day].n
	}
	// In "28 to 3 March" and in "28 December to 3 January 2026", the first date is not in the printed month or year.
	crossesMonth := f.Day >= 0 && f.Month == f.Day+2 && parts[f.Day+1].n < day
	crossesYear := f.Year > f.Month+2 && parts[f.Month+2].class == parts[f.Month].class && parts[f.Month+2].n < month
	date := time.Date(year, time.Month(month), day, 0, 0, 0, 0, time.UTC)
	return date, ok && !crossesMonth && !crossesYear && date.Day() == day && int(date.Month()) == month
}

// findMonth returns the first day of the month that the document concerns: the first month that it names with a year,
// or else that of its first date.
func (p *page) findMonth() (time.Time, bool) {
	for _, parts := range p.dates() {
		if strings.HasPrefix(patternOf(parts), "MY") && parts[0].token.cell == parts[1].token.cell {
			return time.Date(parts[1].n, time.Month(parts[0].n), 1, 0, 0, 0, 0, time.UTC), true
		}
	}
	date, err := time.Parse(time.DateOnly, p.date)
	return date.AddDate(0, 0, 1-date.Day()), err == nil
}

// isListedDay reports whether a number begins its line, in a column that counts the days of one month from the first.
func isListedDay(day datePart) bool {
	c := day.token.cell
	for n := day.n; c != nil && c.index == 0 && strings.TrimLeft(c.first().text, "0") == strconv.Itoa(n); n-- {
		if c = c.above; n == 1 {
			return c == nil || !c.first().isNumber()
		}
	}
	return false
}

func (f dateFormat) yearOf(parts []datePart) (int, bool) {
	const firstShortYear = 1969 // as in package time
	switch {
	case locate.IsMonthLayout(f.layout):
		return firstShortYear, true
	case f.Year == locate.NotPrinted:
		date, ok := parts[0].token.line().text.month()
		return date.Year(), ok && value.Abs(int(date.Month())-parts[f.Month].n) < 6
	case parts[f.Year].class == 'n':
		return firstShortYear + (parts[f.Year].n+100-firstShortYear%100)%100, true
	}
	return parts[f.Year].n, true
}

// parseDate reads the unambiguous dates that have no separate parts, such as compact ones and those of other calendars.
func parseDate(start *token) (time.Time, []*token, bool) {
	tokens := []*token{start}
	iso, ok := value.ParseCompactDate(start.text)
	if !ok {
		text := textOf(start.rest())
		for _, d := range value.FindDates(text, value.Hints{}) {
			if d.Start == 0 && !value.IsAmbiguousDate(text[:d.End]) {
				iso, tokens = d.Value, tokensUpTo(start.rest(), d.End)
			}
		}
	}
	date, err := time.Parse(time.DateOnly, iso)
	return date, tokens, err == nil
}

// tokensUpTo returns the first tokens whose text has at least the given length.
func tokensUpTo(tokens []*token, length int) []*token {
	n := 1
	for n < len(tokens) && len(textOf(tokens[:n])) < length {
		n++
	}
	return tokens[:n]
}

var timeOfDay = regexp.MustCompile(`(?i)^\D{0,16}(\d\d?)(?: ?[:.h] ?(\d\d)(?::(\d\d))?|(\d\d))?(?: ?([ap])\.? ?m\b)?`)

// addTimeOfDay reads the time that follows the tokens of a date, or that begins at start if there are none.
func addTimeOfDay(start *token, date []*token) (time.Duration, []*token, bool) {
	rest := start.restOfLine()
	if len(date) > 0 {
		rest = last(date).restOfLine()[1:]
	}
	m := timeOfDay.FindStringSubmatch(textOf(firstN(rest, 16)))
	if m == nil || m[2]+m[4]+m[5] == "" || len(date) == 0 && !start.isNumber() {
		return 0, nil, false
	}
	hour, minute := value.Int(m[1]), value.Int("0"+m[2]+m[4])
	if m[5] != "" {
		hour = hour%12 + 12*bit(strings.EqualFold(m[5], "p"))
	}
	clock := time.Duration((hour*60+minute)*60+value.Int("0"+m[3])) * time.Second
	return clock, slices.Concat(date, tokensUpTo(rest, len(m[0]))), hour < 24 && minute < 60
}

// findDateParts returns the parts from each token onwards that may begin a date.
func (p *page) findDateParts() (all [][]datePart) {
	for _, t := range p.tokens {
		if parts := dateParts(t); len(parts) > 0 && !endsNumericDate(t) {
			all = append(all, parts)
		}
	}
	return all
}

// indexDateParts returns the index of the dates that are printed as separate parts.
func (p *page) indexDateParts() *locate.Dates[[]datePart] {
	index := &locate.Dates[[]datePart]{}
	for _, parts := range p.dates() {
		var months []int
		for _, part := range parts {
			if months = append(months, part.n); part.token == part.token.line().tokens[0] { // may be a listed day
				months = append(months, locate.AnyMonth)
			}
		}
		index.Add(parts, months...)
	}
	return index
}

// indexWholeDates returns the index of the tokens that may begin a time of day, or a date that parseDate reads.
func (p *page) indexWholeDates() *locate.Dates[*token] {
	index := &locate.Dates[*token]{}
	for _, t := range p.tokens {
		if !t.isText() || t.isAttached() || !slices.ContainsFunc(firstN(t.rest(), 3), (*token).isNumber) {
			continue
		}
		if date, _, ok := parseDate(t); ok {
			index.Add(t, int(date.Month()))
		} else {
			index.Add(t)
		}
	}
	return index
}

// datePlaces returns the candidates for a date or a time of day that a format reads as want, with those formats.
func (p *page) datePlaces(want string) (places []*place) {
	query := locate.ParseDateQuery(want)
	if query.Layouts == nil {
		return nil
	}
	for _, parts := range p.splitDates().Find(query) {
		if len(places) > 0 && slices.Contains(last(places).tokens, parts[0].token) {
			continue
		}
		if at := matchDate(parts, query.Layouts, want); at != nil {
			places = append(places, at)
		}
	}
	if places != nil {
		return places
	}
	f := dateFormat{layout: query.Layouts[0]}
	for _, t := range p.wholeDates().Find(query) {
		if v, tokens := f.apply(t, nil); v == want {
			places = append(places, &place{mode: asDate, tokens: tokens, value: want, dates: []dateFormat{f}})
		}
	}
	return places
}

// monthPlaces returns the names of the month that want gives as a number or in English, with their formats.
func (p *page) monthPlaces(want string) (places []*place) {
	var formats []dateFormat
	query := locate.ParseMonthQuery(want)
	for _, layout := range query.Layouts {
		formats = append(formats, dateFormat{layout, "M", locate.DateOrder{Day: locate.NotPrinted, Year: locate.NotPrinted}})
	}
	for _, t := range p.monthNames.Find(query) {
		places = append(places, &place{mode: asDate, tokens: []*token{t}, value: want, dates: formats})
	}
	return places
}

// matchDate returns the place of the date want if it begins with the first of parts, or nil.
func matchDate(parts []datePart, layouts []string, want string) *place {
	start := parts[0].token
	at, pattern := place{mode: asDate, value: want}, patternOf(parts)
	orders := locate.FindDateOrders(pattern, func(o locate.DateOrder) bool {
		isVague := parts[o.Len()-1].token.cell != start.cell && (o.Year < 0 || pattern[o.Year] != 'Y')
		before := len(at.dates)
		for _, layout := range layouts {
			f := dateFormat{layout, pattern[:o.Len()], o}
			if v, tokens := f.apply(start, parts); v == want && !isVague {
				at.tokens, at.dates = tokens, append(at.dates, f)
			}
		}
		return len(at.dates) > before
	})
	if orders == nil {
		return nil
	}
	return new(at)
}

// endsNumericDate reports whether t is the last part of a date such as 27/01/20, and so begins no other.
func endsNumericDate(t *token) bool {
	before := t.before()
	n := len(before)
	return n >= 4 && t.isAttached() && before[n-1].text == before[n-3].text && strings.Contains("/-", before[n-1].text) &&
		before[n-2].isAttached() && before[n-4].isNumber()
}

// dateReader reads a date in the formats of the examples.
type dateReader struct {
	formats  tally[dateFormat]
	patterns map[string]float64 // the number of places with each pattern
}

func newDateReader(places []*place) *dateReader {
	r := &dateReader{patterns: map[string]float64{}}
	for _, p := range places {
		for i, f := range p.dates {
			r.formats.add(f, 1)
			if !slices.ContainsFunc(p.dates[:i], func(o dateFormat) bool { return o.pattern == f.pattern }) {
				r.patterns[f.pattern]++
			}
		}
	}
	return r
}

func (r *dateReader) read(start *token, _ *row) (out result) {
	parts := dateParts(start)
	for _, f := range r.formats.top(len(r.formats.keys)) {
		isRefuted := slices.ContainsFunc(r.formats.keys, func(o dateFormat) bool {
			votes := r.formats.votes[o]
			return o.pattern == f.pattern && votes > r.formats.votes[f] && votes >= 0.9*r.patterns[f.pattern]
		})
		switch v, tokens := f.apply(start, parts); {
		case v == "" || isRefuted:
		case out.value == "":
			out.value, out.tokens = v, tokens
		default:
			out.doubtIf(v != out.value, ReasonNotation)
		}
	}
	out.doubtIf(out.value == "", ReasonNotation)
	return out
}
