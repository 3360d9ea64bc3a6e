package office

import (
	"fmt"
	"math"
	"regexp"
	"strings"
)

// numberPattern is a section of a number format that is not a date or a time.
type numberPattern interface {
	// format returns x, which is finite and not negative.
	format(x float64) string
}

var (
	fractionPlaces = regexp.MustCompile(`([#0?][#0?,]*[ -]+)?[#0?]+ */ *([1-9]\d{0,5}|[#0?]+)`)
	exponentPlaces = regexp.MustCompile(`[#0?.][eE]([-+])([#0?]+)`)
)

// parseNumberPattern parses a section of a format code, without colours, conditions and padding.
func parseNumberPattern(code string) numberPattern {
	masked := maskLiterals(code)
	literal := func(code string) string { return parseDigitPattern(code).suffix }
	if at := exponentPlaces.FindStringSubmatchIndex(masked); at != nil {
		return powerPattern{parseDigitPattern(code[:at[0]+1]), code[at[2]] == '+', at[5] - at[4], literal(code[at[1]:])}
	}
	at := fractionPlaces.FindStringSubmatchIndex(masked)
	if at == nil || !strings.Contains(masked, "?") && !strings.Contains(masked, "#") { // 0000/00 is an identifier
		return parseDigitPattern(code)
	}
	const maxDigits = 7
	return fractionPattern{
		prefix: literal(code[:at[0]]), suffix: literal(code[at[1]:]), isMixed: at[2] >= 0,
		fixed: float64(atoiOrZero(code[at[4]:at[5]])), limit: math.Pow10(min(at[5]-at[4], maxDigits)) - 1,
	}
}

// fractionPattern is a format such as # ?/? or ?/16.
type fractionPattern struct {
	prefix, suffix string
	isMixed        bool    // the whole number stands before the fraction
	fixed          float64 // the denominator, or 0 for the best one up to limit
	limit          float64
}

func (p fractionPattern) format(x float64) string {
	whole, part := math.Modf(x)
	denominator := p.fixed
	if denominator == 0 {
		denominator = bestDenominator(part, p.limit)
	}
	numerator := math.Round(part * denominator)
	text := fmt.Sprintf("%.0f %.0f/%.0f", whole, numerator, denominator)
	switch {
	case p.isMixed && (numerator == 0 || numerator == denominator):
		text = fmt.Sprintf("%.0f", math.Round(x))
	case !p.isMixed || whole == 0:
		text = fmt.Sprintf("%.0f/%.0f", whole*denominator+numerator, denominator)
	}
	return p.prefix + text + p.suffix
}

// bestDenominator returns the denominator up to limit of the fraction nearest to x, which is below 1. It expands x as
// a continued fraction.
func bestDenominator(x, limit float64) float64 {
	distance := func(denominator float64) float64 { return math.Abs(x - math.Round(x*denominator)/denominator) }
	previous, best := 0.0, 1.0
	for rest := x; rest > 0; {
		var term float64
		if term, rest = math.Modf(1 / rest); term*best+previous > limit {
			if last := previous + math.Floor((limit-previous)/best)*best; distance(last) < distance(best) {
				return last
			}
			break
		}
		previous, best = best, term*best+previous
	}
	return best
}

// powerPattern is a format such as 0.00E+00. With several places before the point, the exponent is a multiple of
// their number.
type powerPattern struct {
	mantissa  *digitPattern
	showsPlus bool
	digits    int // of the exponent
	suffix    string
}

func (p powerPattern) format(x float64) string {
	const minExponent = -300
	_, power, _ := strings.Cut(fmt.Sprintf("%.14e", x), "e")
	step, exponent := max(1, len(p.mantissa.whole)), atoiOrZero(power)
	exponent = max(exponent-(exponent%step+step)%step, minExponent)
	if whole, _, _ := strings.Cut(roundDecimal(x, -exponent, len(p.mantissa.decimals)), "."); len(whole) > step {
		exponent += step
	}
	text := fmt.Sprintf("%+0*d", p.digits+1, exponent)
	if !p.showsPlus {
		text = strings.TrimPrefix(text, "+")
	}
	return p.mantissa.format(x*math.Pow10(-exponent)) + "E" + text + p.suffix
}
