package value

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/extract/locale"
)

const dg = `[\dOolI]` // a digit, or what OCR makes of one

var (
	dateYMD  = regexp.MustCompile(`((?:19|20|2O)` + dg + `{2})\s?[-/.年]\s?(` + dg + `{1,2})\s?[-/.月]\s?(` + dg + `{1,2})`)
	dateNum  = regexp.MustCompile(`(` + dg + `{1,2})\s?[-/.,'’]\s?(` + dg + `{1,2})\s?[-/.,'’]\s?((?:19|2[0Oo])` + dg + `{2}|['’]?` + dg + `{2})`)
	dateDot  = strictDate(`\.`)
	dateDash = strictDate(`-`)
	dateSlsh = strictDate(`/`)
	dateGap  = regexp.MustCompile(`(\d{2})\s(\d{2})[-/](20\d{2}|\d{2})`)   // a thin first mark that was not read
	dateThin = regexp.MustCompile(`(\d{2})[-/.:]?(\d{2})[-/.:]?(20\d{2})`) // 27:032018: a mark that was not read
	dateDMon = locale.NewPattern(`(?i)(\d{1,2})(?:{-ordinals-}|\.)?(?:\s+{date links}\s)?[\s\-/.,]{0,3}([\p{L}01]{3,12})\.?(?:\s+{date links}\s)?[\s\-/.,']{0,3}((?:19|20)\d{2}|\d{2})`)
	dateMonD = locale.NewPattern(`(?i)([\p{L}01]{3,10}?)\.?[\s\-/.]{0,2}(\d{1,2}){-ordinals-}?[\s,.\-/'’]{1,3}((?:19|20)\d{2}|\d{2})`)
	dateYMon = regexp.MustCompile(`(?i)((?:19|20)\d{2})[\s\-/.]{1,2}([\p{L}01]{3,10})\.?[\s\-/.]{1,2}(\d{1,2})`)
)

// strictDate is day, month and year, or month, day and year, with twice the same
// mark and no blank.
func strictDate(mark string) *regexp.Regexp {
	return regexp.MustCompile(`(` + dg + `{1,2})` + mark + `(` + dg + `{1,2})` + mark + `((?:19|2[0Oo])` + dg + `{2}|` + dg + `{2})`)
}

// yearNext follows what is a day then, or a month, and no year: "M5C 1 September 30, 2026", "9/24-11/02".
var yearNext = regexp.MustCompile(`^,?\s?(19|20)\d{2}\b|^/\d`)

// dayNext says whether what may be a year of two digits is a day or month, by what follows it.
func dayNext(year, rest string) bool { return len(year) == 2 && yearNext.MatchString(rest) }

// isPrice says whether what may be a year of two digits belongs to a price: "Big Mac 12.90", "2 Mac 12.90", "Bohrer-Set 18,90".
func isPrice(before, year, rest string) bool {
	glued := strings.HasSuffix(before, ".") || strings.HasSuffix(before, ",")
	cents := strings.IndexAny(rest, ".,") == 0 && len(rest)-len(strings.TrimLeft(rest[1:], "0123456789")) == len(".90")
	return len(year) == 2 && (cents || glued && IsDigit(rune(before[0])))
}

// TimeOfDay is hours and minutes, as tills print them beside the day and invoices do not.
var TimeOfDay = regexp.MustCompile(`\b[0-2]?\d:[0-5]\d(?:\D|$)`)

// DateSpan is a date found in a text.
type DateSpan struct {
	Value      string
	Start, End int
	Loose      bool // marks that differ or have blanks around them
	Order      int  // +1 when only day-first works, -1 when only month-first does, 0 when both or neither matters
}

// FindDates finds all dates in s.
func FindDates(s string, h Hints) []DateSpan {
	var out []DateSpan
	if d, _ := Counts(s); d < 3 { // fewer make no date: "5 Mai 9"
		return nil
	}
	add := func(m []int, value string, order int, ok bool) {
		if !ok {
			return
		}
		follows := slices.ContainsFunc(out, func(d DateSpan) bool { return d.End == m[0]-1 }) // the second of a range
		if touchesDigits(s, m[0], m[1], follows) {
			return
		}
		for _, d := range out {
			if m[0] < d.End && d.Start < m[1] {
				return
			}
		}
		out = append(out, DateSpan{Value: value, Start: m[0], End: m[1], Order: order})
	}
	part := func(m []int, i int) string { return s[m[2*i]:m[2*i+1]] }
	for _, m := range dateYMD.FindAllStringSubmatchIndex(s, -1) {
		v, ok := ymd(part(m, 1), Int(part(m, 2)), Int(part(m, 3)))
		add(m, v, 0, ok)
	}
	for _, form := range []*regexp.Regexp{dateSlsh, dateDot, dateDash, dateNum, dateGap, dateThin} { // strict forms first: they win over what lies across them
		for _, m := range form.FindAllStringSubmatchIndex(s, -1) {
			hm := h
			hm.MonthFirst = h.MonthFirst && form != dateDot // dots are written day first everywhere
			v, order, ok := dayAndMonth(part(m, 1), part(m, 2), part(m, 3), hm)
			if form == dateThin && (m[1]-m[0] == len("27032018") || m[1] < len(s) && IsDigit(rune(s[m[1]]))) {
				continue // a number like others
			}
			loose := form == dateNum || form == dateGap || form == dateThin
			if loose {
				order = 0
				ok = ok && !dayNext(part(m, 3), s[m[1]:])
			}
			n := len(out)
			if add(m, v, order, ok); len(out) > n {
				out[n].Loose = loose
			}
		}
	}
	for from := 0; from < len(s); {
		m := dateDMon.FindStringSubmatchIndex(s[from:])
		if m == nil {
			break
		}
		for i := range m {
			m[i] += from
		}
		if from = m[5]; from < m[1] { // "9 Datum 19. Januar 2026": a word that is no month hides none
			if n, ok := monthOf(part(m, 2)); ok && !(m[0] > 0 && IsAlnum(rune(s[m[0]-1]))) && !dayNext(part(m, 3), s[m[1]:]) && !isPrice("", part(m, 3), s[m[1]:]) {
				v, ok := ymd(part(m, 3), n, Int(part(m, 1)))
				add(m, v, 0, ok)
				from = m[1]
			}
		}
	}
	for _, m := range dateMonD.FindAllStringSubmatchIndex(s, -1) {
		if n, ok := monthOf(part(m, 1)); ok && !dayNext(part(m, 3), s[m[1]:]) && !isPrice(s[m[4]:m[6]], part(m, 3), s[m[1]:]) {
			v, ok := ymd(part(m, 3), n, Int(part(m, 2)))
			add(m, v, 0, ok)
		}
	}
	for _, m := range dateYMon.FindAllStringSubmatchIndex(s, -1) {
		if n, ok := monthOf(part(m, 2)); ok {
			v, ok := ymd(part(m, 1), n, Int(part(m, 3)))
			add(m, v, 0, ok)
		}
	}
	return out
}

// touchesDigits says whether the span is cut out of a longer number. A year of
// four digits may be followed by anything: OCR glues the time to it. A date that
// follows another by one mark is the end of a range.
func touchesDigits(s string, start, end int, follows bool) bool {
	if start > 0 && strings.IndexByte("OolI", s[start]) >= 0 && IsAlnum(rune(s[start-1])) {
		return true // the last letter of a word: "incl. 2.64"
	}
	if start > 0 && !follows {
		if c := s[start-1]; IsDigit(rune(c)) || (c == '.' || c == '/' || c == '-') && start > 1 && IsDigit(rune(s[start-2])) {
			return true
		}
	}
	if end < len(s) && IsDigit(rune(s[end])) {
		fourDigitYear := end-start >= 8 && (s[end-4] == '2' || s[end-4] == '1') && IsDigit(rune(s[end-3])) && IsDigit(rune(s[end-2]))
		return !fourDigitYear || end+1 < len(s) && IsDigit(rune(s[end+1])) && !(end+2 < len(s) && s[end+2] == ':')
	}
	return false
}

func dayAndMonth(a, b, year string, h Hints) (v string, order int, ok bool) {
	x, y := Int(a), Int(b)
	dmy, dmyOK := ymd(year, y, x)
	mdy, mdyOK := ymd(year, x, y)
	switch {
	case dmyOK && !mdyOK:
		return dmy, 1, true
	case mdyOK && !dmyOK:
		return mdy, -1, true
	case h.MonthFirst:
		return mdy, 0, mdyOK
	default:
		return dmy, 0, dmyOK
	}
}

// Int reads digits with OCR's mistakes; -1 when it is none.
func Int(s string) int {
	n := 0
	for _, r := range s {
		d, ok := DigitOf(r)
		if !ok {
			return -1
		}
		n = n*10 + int(d-'0')
	}
	return n
}

// ymd makes an ISO date; a year of two digits lies between 1970 and 2069.
func ymd(year string, month, day int) (string, bool) {
	y := Int(strings.TrimLeft(year, "'’"))
	if y >= 0 && y < 100 {
		y += 2000
		if y >= 2070 {
			y -= 100
		}
	}
	t := time.Date(y, time.Month(month), day, 0, 0, 0, 0, time.UTC)
	if y < 1900 || y > 2199 || int(t.Month()) != month || t.Day() != day {
		return "", false
	}
	return t.Format(time.DateOnly), true
}

func canonicalDate(s string, h Hints) (string, bool) {
	t := Tidy(s)
	if v, ok := FlatDate(t); ok {
		return v, true
	}
	if ds := FindDates(t, h); len(ds) > 0 {
		return ds[0].Value, true
	}
	return "", false
}

// FlatDate reads eight digits without marks as a date, with the year first or last.
func FlatDate(s string) (string, bool) {
	if len(s) != len("20060102") || !DigitsOnly(s) {
		return "", false
	}
	for _, d := range [][3]string{{s[:4], s[4:6], s[6:]}, {s[4:], s[2:4], s[:2]}} {
		if v, ok := ymd(d[0], Int(d[1]), Int(d[2])); ok && (d[0][:2] == "19" || d[0][:2] == "20") {
			return v, true
		}
	}
	return "", false
}
