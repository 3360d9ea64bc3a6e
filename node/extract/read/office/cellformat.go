package office

import (
	"cmp"
	"math"
	"regexp"
	"strconv"
	"strings"

	"github.com/xuri/excelize/v2"

	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// A cell has the digits, currency and other text that Excel displays, with three exceptions, because their meaning
// would depend on the reader's country: numbers have no thousands separators, negative numbers have a minus sign in
// place of brackets or a colour, and dates are written as yyyy-mm-dd.

const (
	isoDate = "yyyy-mm-dd"
	// dateOrTime stands for the built-in formats that are a date in Japan and a time in China.
	dateOrTime = "[<1]h:mm:ss;" + isoDate
)

// builtinFormats maps the IDs of Excel's built-in number formats to format codes.
var builtinFormats = map[int]string{
	1: "0", 2: "0.00", 3: "0", 4: "0.00", 5: "$0", 6: "$0", 7: "$0.00", 8: "$0.00", 9: "0%", 10: "0.00%", 11: "0.00E+00", 12: "# ?/?", 13: "# ??/??",
	14: isoDate, 15: isoDate, 16: isoDate, 17: "mmm-yy", 18: "h:mm AM/PM", 19: "h:mm:ss AM/PM", 20: "h:mm", 21: "h:mm:ss", 22: isoDate + " hh:mm",
	28: isoDate, 29: isoDate, 30: isoDate, 31: isoDate, 32: "h:mm", 33: "h:mm:ss", 37: "0", 38: "0", 39: "0.00", 40: "0.00",
	41: "0", 42: "0", 43: "0.00", 44: "0.00", 45: "mm:ss", 46: "[h]:mm:ss", 47: "mm:ss.0", 48: "##0.0E+00", 58: isoDate,
	27: isoDate, 36: isoDate, 50: isoDate, 51: isoDate, 52: isoDate, 53: isoDate, 54: isoDate, 57: isoDate,
	34: dateOrTime, 35: dateOrTime, 55: dateOrTime, 56: dateOrTime,
}

var (
	// formatLiterals matches the parts of a format code that are not placeholders: text, padding, and a colour, currency
	// or condition in brackets.
	formatLiterals = regexp.MustCompile(`"[^"]*"|\\.|_.|\*.|\[[^\]]*\]`)
	condition      = regexp.MustCompile(`^\[(<>|[<>]?=?) *(-?[\d.]+)\]$`)
	general        = regexp.MustCompile(`(?i)general`)
	systemDate     = regexp.MustCompile(`(?i)\[\$-(?:f800|x-sysdate)\]`)
	// bareCurrency matches a currency that is not quoted, and whose letters would otherwise stand for parts of a date.
	bareCurrency = regexp.MustCompile(`^ *[a-z]{3} *[#0][#0?,. ']*$|^ *[#0][#0?,. ']*[a-z]{3} *$`)
	elapsedTime  = regexp.MustCompile(`(?i)\[(?:h+|m+|s+)\]`)
	// daysAndTime matches a format that displays days, hours and minutes without a month, as a duration has them.
	daysAndTime = regexp.MustCompile(`^[^a-z]*(dd?)[^a-z]+hh?[^a-z]*mm?[^a-z]*(?:ss?[^a-z]*)?$`)
	// hexadecimalTag matches a locale tag whose end Excelize would read as a hexadecimal locale ID.
	hexadecimalTag = regexp.MustCompile(`(?i)-([a-z][a-f])-[a-z]{2}\]$`)
	brackets       = strings.NewReplacer("(", "", ")", "")
)

// localeIDs holds the Windows locale IDs of languages whose tags hexadecimalTag matches. Others get English names.
var localeIDs = map[string]string{
	"af": "436", "be": "423", "ca": "403", "da": "406", "de": "407", "fa": "429", "ga": "83C", "he": "40D", "id": "421", "ja": "411",
	"ka": "437", "lb": "46E", "nb": "414", "ta": "449",
}

// formatSection is one of the parts of a format code that semicolons separate.
type formatSection struct {
	code         string // for Excelize
	placeholders string // in lower case
	duration     string // replaces code for a number that showsDays; it has daysMark in place of the days
	operator     string // of the section's condition, if it has one
	operand      float64
	ink          colour.Colour // that replaces the colour of the font, or 0
	digits       numberPattern // nil if Excelize applies the code
}

// maskLiterals returns code with spaces in place of its literals.
func maskLiterals(code string) string {
	return formatLiterals.ReplaceAllStringFunc(code, func(s string) string { return strings.Repeat(" ", len(s)) })
}

// parseFormat splits a format code into its sections.
func parseFormat(code string) (sections []formatSection) {
	for part := range strings.SplitSeq(maskLiterals(code), ";") {
		sections = append(sections, parseSection(code[:len(part)], strings.ToLower(part)))
		code = code[min(len(part)+1, len(code)):]
	}
	return sections
}

// parseSection parses the code of a section. masked is the code in lower case, with spaces in place of its literals.
func parseSection(code, masked string) formatSection {
	var s formatSection
	s.code = formatLiterals.ReplaceAllStringFunc(code, func(literal string) string {
		switch m := condition.FindStringSubmatch(literal); {
		case m != nil:
			s.operator = m[1]
			s.operand, _ = strconv.ParseFloat(m[2], 64) // 0 for a malformed number
		case literal[0] == '[' && !strings.ContainsAny(literal[1:2], "$hHmMsSD"), strings.EqualFold(literal, "[magenta]"):
			s.ink = colour.Parse(strings.Trim(literal, "[]"))
		case strings.HasPrefix(literal, "[$") && hexadecimalTag.MatchString(literal):
			tag := hexadecimalTag.FindStringSubmatch(literal)
			return strings.TrimSuffix(literal, tag[0]) + "-" + cmp.Or(localeIDs[strings.ToLower(tag[1])], "409") + "]"
		case literal[0] != '_' && literal[0] != '*':
			return literal
		}
		return ""
	})
	if bareCurrency.MatchString(masked) {
		masked = "0"
	}
	if strings.Contains(masked, "general") {
		s.code, masked = general.ReplaceAllString(s.code, "0.##########"), "0.##########"
	}
	if days := daysAndTime.FindStringSubmatchIndex(strings.ToLower(maskLiterals(s.code))); days != nil {
		s.duration = s.code[:days[2]] + `"` + daysMark + `"` + s.code[days[3]:]
	}
	if strings.Contains(masked, "d") && strings.Contains(masked, "m") || systemDate.MatchString(code) {
		label, _, _ := strings.Cut(strings.TrimPrefix(code, `"`), `"`)
		if s.code = isoDate; strings.HasPrefix(code, `"`) {
			s.code = `"` + label + `"` + isoDate
		}
		if strings.Contains(masked, "h") {
			s.code += " hh:mm" + strings.Repeat(":ss", min(strings.Count(masked, "s"), 1))
		}
	}
	if s.placeholders = masked; !s.isTime() {
		s.digits = parseNumberPattern(s.code)
	}
	return s
}

// isTime reports whether s displays a date or a time.
func (s formatSection) isTime() bool {
	return strings.ContainsAny(s.placeholders, "ymdhs") || elapsedTime.MatchString(s.code)
}

// isDate reports whether s displays a date, and not only a time or a duration.
func (s formatSection) isDate() bool {
	hasClock := strings.ContainsAny(s.placeholders, "hs")
	return s.isTime() && !elapsedTime.MatchString(s.code) && (!hasClock || strings.ContainsAny(s.placeholders, "yd"))
}

// daysMark stands for the days of a duration, which Excelize would display as the day of a month.
const daysMark = "§"

// showsDays reports whether s displays x as a duration with days. A larger number is a date.
func (s formatSection) showsDays(x float64) bool { return s.duration != "" && math.Abs(x) < 32 }

// isDuration reports whether s displays x as a time or a duration, which may be negative.
func (s formatSection) isDuration(x float64) bool { return s.isTime() && !s.isDate() || s.showsDays(x) }

// appliesTo reports whether x meets the condition of s. It is true if s has no condition.
func (s formatSection) appliesTo(x float64) bool {
	has := func(sign string) bool { return strings.Contains(s.operator, sign) }
	return s.operator == "" || has("<") && x < s.operand || has(">") && x > s.operand || has("=") && x == s.operand
}

// maxCachedFormats is the number of format codes after which a cellFormatter starts afresh, because Excelize compares a
// new style with every earlier one.
const maxCachedFormats = 200

// cellFormatter applies number formats. Excelize formats only the cells of a workbook, so the formatter writes each value
// to a workbook of its own.
type cellFormatter struct {
	uses1904 bool
	book     *excelize.File
	styles   map[string]int // of book, by code
	formats  map[string][]formatSection
}

// format returns the text that the cell with the value v displays, and the colour that its format sets, if any.
func (f *cellFormatter) format(v Value) (string, colour.Colour) {
	isGeneral := v.Format == "" || v.Format == "@" || strings.EqualFold(v.Format, "General")
	size := math.Abs(v.Number)
	isInRange := size < 1e15 || size < 1e300 && exponentPlaces.MatchString(v.Format)
	if v.IsNumber && (isGeneral || !isInRange) {
		return formatGeneral(v.Number), 0
	}
	if isGeneral || v.Failed {
		return v.Text, 0
	}
	if f.formats[v.Format] == nil {
		if f.formats == nil || len(f.formats) >= maxCachedFormats {
			f.book, f.styles, f.formats = nil, map[string]int{}, map[string][]formatSection{}
		}
		f.formats[v.Format] = parseFormat(v.Format)
	}
	sections := f.formats[v.Format]
	if v.IsNumber {
		chosen := chooseSection(v.Number, sections)
		return f.formatNumber(v.Number, sections, chosen), sections[chosen].ink
	}
	switch last := sections[len(sections)-1]; {
	case len(sections) >= 4 && last.code == "":
		return "", 0
	case last.code == "@" || strings.Count(last.placeholders, "@") != 1:
		return v.Text, 0
	default:
		return f.apply(last.code, v.Text, v.Text), last.ink
	}
}

// chooseSection returns the index of the section that applies to x.
func chooseSection(x float64, sections []formatSection) (chosen int) {
	switch {
	case sections[0].operator != "":
		for chosen < len(sections)-1 && !sections[chosen].appliesTo(x) {
			chosen++
		}
	case x < 0 && len(sections) > 1 && !strings.Contains(sections[1].placeholders, "@"):
		chosen = 1
	case x == 0 && len(sections) > 2 && !strings.Contains(sections[2].code, "-"): // a dash would not be read as 0
		chosen = 2
	}
	return chosen
}

// formatNumber formats x by the section with the index chosen.
func (f *cellFormatter) formatNumber(x float64, sections []formatSection, chosen int) string {
	const lastDate = 2_958_466
	s := sections[chosen]
	isNegativeDate := x < 0 && (!f.uses1904 || !s.isDuration(x)) // Excel displays negative times only in the 1904 system
	if s.isTime() && (isNegativeDate || math.Abs(x) >= lastDate) || strings.Contains(s.placeholders, "@") {
		return formatGeneral(x)
	}
	text := f.applySection(sections[chosen], math.Abs(x))
	if x >= 0 || !strings.ContainsAny(text, "123456789") {
		return text
	}
	hasMinus := strings.ContainsAny(strings.ReplaceAll(text, "E-", ""), "-−")
	if plain := brackets.Replace(text); chosen == 0 || !hasMinus && (plain != text || text == f.applySection(sections[0], -x)) {
		if chosen > 0 {
			text = strings.TrimSpace(plain)
		}
		return "-" + strings.TrimPrefix(text, "-")
	}
	return text
}

// applySection formats x, which is not negative.
func (f *cellFormatter) applySection(s formatSection, x float64) string {
	const daysUntil1904 = 1462
	if s.digits != nil {
		return strings.Join(strings.Fields(s.digits.format(x)), " ")
	}
	if s.showsDays(x) {
		const secondsPerDay = 24 * 60 * 60
		seconds := int(math.Round(x * secondsPerDay))
		text := f.apply(s.duration, float64(seconds%secondsPerDay)/secondsPerDay, formatGeneral(x))
		return strings.Replace(text, daysMark, strconv.Itoa(seconds/secondsPerDay), 1)
	}
	if f.uses1904 && s.isDate() {
		x += daysUntil1904
	}
	return strings.Join(strings.Fields(f.apply(s.code, x, formatGeneral(x))), " ")
}

// apply returns value in the format with the given code, or fallback if Excelize rejects the code.
func (f *cellFormatter) apply(code string, value any, fallback string) (text string) {
	const sheet, cell = "Sheet1", "A1"
	defer func() {
		if recover() != nil { // the code comes from the file
			text, f.book = fallback, nil
		}
	}()
	var err error
	if f.book == nil {
		f.book, f.styles = excelize.NewFile(), map[string]int{}
	}
	if f.styles[code] == 0 {
		f.styles[code], err = f.book.NewStyle(&excelize.Style{CustomNumFmt: &code})
	}
	if err != nil || f.book.SetCellValue(sheet, cell, value) != nil || f.book.SetCellStyle(sheet, cell, cell, f.styles[code]) != nil {
		return fallback
	}
	if text, err = f.book.GetCellValue(sheet, cell); err != nil {
		return fallback
	}
	return text
}

// formatGeneral returns a number that has no format. Unlike Excel, it keeps all digits of a long identifier.
func formatGeneral(x float64) string {
	if size := math.Abs(x); size >= 1e21 || size > 0 && size < 1e-15 {
		return strconv.FormatFloat(x, 'G', 10, 64)
	}
	if x != math.Trunc(x) { // round off floating-point noise
		x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'e', 11, 64), 64) // the text is a valid number
	}
	return strconv.FormatFloat(x, 'f', -1, 64)
}
