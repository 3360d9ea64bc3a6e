package office

import (
	"math"
	"math/big"
	"regexp"
	"strconv"
	"strings"
	"unicode"
)

// digitPattern is a number format that is not a date, fraction or power of ten. Excelize misplaces the digits of such a
// format if text stands between them.
type digitPattern struct {
	whole, decimals []placeholder
	point           string // the decimal point, with the text before it
	suffix          string
	shift           int // the power of ten by which the number is multiplied
}

// placeholder is the place of one digit, and the text before it.
type placeholder struct {
	before   string
	required bool // a leading or trailing zero is displayed
}

var formatTokens = regexp.MustCompile(`(?s)"[^"]*"|\\.|\[[^\]]*\]|.`)

// thousandsSeparators are the characters that programs put between groups of digits.
const thousandsSeparators = " \u00a0\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200a\u202f\u205f\u3000'’`´.,"

// parseDigitPattern parses a section of a format code, without colours, conditions and padding.
func parseDigitPattern(code string) *digitPattern {
	p, commas, isGrouped := &digitPattern{}, 0, false
	places := &p.whole
	for _, token := range formatTokens.FindAllString(code, -1) {
		switch {
		case token == "0" || token == "#" || token == "?":
			*places = append(*places, placeholder{p.suffix, token == "0"})
			p.suffix, commas, isGrouped = "", 0, isGrouped || commas > 0
		case token == "." && p.point == "" && (p.suffix == "" || len(p.whole) == 0 && !endsWithLetter(p.suffix)):
			p.point, p.suffix, places = p.suffix+".", "", &p.decimals
			p.shift, commas = p.shift-3*commas, 0
		case token == "," && len(p.whole)+len(p.decimals) > 0 && p.suffix == "":
			commas++
		case token == "%":
			p.suffix, p.shift = p.suffix+token, p.shift+2
		case strings.HasPrefix(token, "[$"):
			symbol, _, _ := strings.Cut(token[2:len(token)-1], "-")
			p.suffix += symbol
		case token[0] == '\\':
			p.suffix += token[1:]
		case token[0] != '[':
			p.suffix += strings.Trim(token, `"`)
		}
	}
	if p.shift -= 3 * commas; len(p.whole) == 0 && len(p.decimals) > 0 {
		p.whole, p.point = []placeholder{{before: strings.TrimSuffix(p.point, ".")}}, "."
	}
	p.dropThousandsSeparators(isGrouped)
	return p
}

func endsWithLetter(text string) bool { return unicode.IsLetter(lastRune(text)) }

// dropThousandsSeparators removes the text between the digits if it only groups them, unlike that of an identifier such
// as 00 00 00. isGrouped reports that the format also has Excel's own separator.
func (p *digitPattern) dropThousandsSeparators(isGrouped bool) {
	lastGroup := 0
	for i := 1; i < len(p.whole); i++ {
		if text := p.whole[i].before; strings.Trim(text, thousandsSeparators) != "" {
			return
		} else if text != "" {
			lastGroup = len(p.whole) - i
		}
	}
	if isGrouped || len(p.decimals) > 0 || lastGroup == 3 && !p.whole[0].required {
		for i := 1; i < len(p.whole); i++ {
			p.whole[i].before = ""
		}
	}
}

// format returns x, which is finite and not negative, in the pattern p.
func (p *digitPattern) format(x float64) string {
	whole, decimals, _ := strings.Cut(roundDecimal(x, p.shift, len(p.decimals)), ".")
	whole, decimals = strings.TrimLeft(whole, "0"), strings.TrimRight(decimals, "0")
	var text, fraction strings.Builder
	for i, place := range p.whole {
		text.WriteString(place.before)
		switch at := len(whole) - len(p.whole) + i; {
		case at >= 0 && i == 0:
			text.WriteString(whole[:at+1])
		case at >= 0:
			text.WriteByte(whole[at])
		case place.required:
			text.WriteByte('0')
		}
	}
	for i, place := range p.decimals {
		if fraction.WriteString(place.before); i < len(decimals) {
			fraction.WriteByte(decimals[i])
		} else if place.required {
			fraction.WriteByte('0')
		}
	}
	if fraction.Len() > 0 || len(p.decimals) == 0 {
		text.WriteString(p.point)
	}
	return text.String() + fraction.String() + p.suffix
}

// roundDecimal returns x times 10^shift with the given number of decimals, or "" if x is not finite. Like Excel, it
// rounds the first 15 decimal digits and not the binary number, so that 1.005 becomes 1.01.
func roundDecimal(x float64, shift, decimals int) string {
	exact, ok := new(big.Rat).SetString(strconv.FormatFloat(x*math.Pow10(shift), 'e', 14, 64))
	if !ok {
		return ""
	}
	return exact.FloatString(decimals)
}

var (
	printedNumber = regexp.MustCompile(`\d+(?:[` + thousandsSeparators + `]\d+)*`)
	groupedDigits = regexp.MustCompile(`^(?:\d+|[1-9]\d{0,2}(?:\D\d{2,3})*\D\d{3})$`)
	nonDigits     = regexp.MustCompile(`\D`)
)

// findNumber looks for x, the number of a cell, in the cell's text. It returns x with the displayed precision, and the
// text with a decimal point and without thousands separators. number is "" if the text displays something else, such as
// a date or a fraction.
func findNumber(text string, x float64) (number, plainText string) {
	const maxBytes = 60
	found := printedNumber.FindAllStringIndex(text, 2)
	if len(found) != 1 || found[0][1]-found[0][0] > maxBytes {
		return "", text
	}
	before, printed, after := text[:found[0][0]], text[found[0][0]:found[0][1]], text[found[0][1]:]
	shift := 0
	if strings.Contains(text, "%") {
		shift = 2
	}
	for _, point := range []int{len(printed), strings.LastIndexAny(printed, ".,")} {
		if point < 0 || !groupedDigits.MatchString(printed[:point]) {
			continue
		}
		decimals := printed[min(point+1, len(printed)):]
		plain := strings.TrimSuffix(nonDigits.ReplaceAllString(printed[:point], "")+"."+decimals, ".")
		number = roundDecimal(math.Abs(x), shift, len(decimals))
		if number == "" || strings.TrimLeft(plain, "0") != strings.TrimLeft(number, "0") {
			continue
		}
		if x < 0 && strings.Trim(number, "0.") != "" {
			number = "-" + number
		}
		return number, before + plain + after
	}
	return "", text
}
