package citation

import (
	"cmp"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/locale"
	"github.com/recto-edge/recto/node/extract/core/measure"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// figure is a number in a passage.
type figure struct {
	n          float64 // with its sign, and without its multiplier
	multiplier float64 // 1 if there is none
	mayBeUnit  bool    // the multiplier may be a unit instead, as in "5 m"
	isPercent  bool
	side       measure.Side
	units      measure.Units
	label      string // the words between the preceding number and this one
}

// maxFigures limits the numbers of a passage that are combined.
const maxFigures = 24

var wordAfterNumber = regexp.MustCompile(`^\s*(%|\pL+)`)

// findFigures returns the numbers in text. Unless the document or a currency suggests a notation, there is a list for each.
func (j *Judge) findFigures(text string) (readings [][]figure) {
	spans, notations := value.NumberSpans(text), j.Notations()
	if j.hints.Decimal != 0 || j.hints.UsualDecimal != 0 || strings.ContainsAny(text, "$£") {
		notations = []value.Hints{j.hints}
	}
	for _, hints := range notations {
		var figures []figure
		end := 0
		for _, span := range spans[:min(len(spans), maxFigures)] {
			if f, ok := parseFigure(text, span, hints); ok {
				if f.label = text[min(end, span[0]):span[0]]; !value.HasLetters(f.label, 1) && len(figures) > 0 {
					f.label = figures[len(figures)-1].label
				}
				figures, end = append(figures, f), span[1]
			}
		}
		figures = append(figures, findSpelledFigures(tokensOf(text))...)
		readings = append(readings, figures[:min(len(figures), maxFigures)])
	}
	return readings
}

// findSpelledFigures returns the numbers that tokens spell out, and the sum of an amount and its cents.
func findSpelledFigures(tokens []string) (out []figure) {
	for _, spelled := range findNumerals(tokens) {
		rest := tokens[spelled.end:]
		if len(rest) > 0 && len(out) > 0 && hasWord(rest[:1], "cents") {
			out[len(out)-1].n += spelled.n / 100
			continue
		}
		isPercent := hasWord(tokens, "percent") || len(rest) > 1 && hasWord(rest[:1], "per") && hasWord(rest[1:2], "cents")
		if len(rest) > 0 && value.DigitsOnly(rest[0]) { // "two (2) years"
			rest = rest[1:]
		}
		out = append(out, figure{n: spelled.n, multiplier: 1, isPercent: isPercent, units: measure.UnitsAfter(strings.Join(rest, " "))})
	}
	return out
}

// parseFigure returns the number at a span of text.
func parseFigure(text string, span [2]int, hints value.Hints) (figure, bool) {
	printed, rest := text[span[0]:span[1]], text[span[1]:]
	parsed, ok := value.Parse(doc.Number, printed, hints)
	digitsEnd := span[0] + strings.LastIndexFunc(printed, value.IsDigit) + 1
	f := figure{n: parseFloat(parsed.Value), side: measure.SideAfter(printed, text[digitsEnd:]), units: measure.UnitsAfter(rest)}
	f.multiplier, f.mayBeUnit = measure.MultiplierAfter(rest)
	if match := wordAfterNumber.FindStringSubmatch(rest); match != nil {
		f.isPercent = match[1] == "%" || hasWord([]string{value.Squash(match[1])}, "percent") || strings.HasPrefix(value.Squash(rest), "percent")
	}
	return f, ok
}

func parseFloat(number string) float64 {
	n, _ := strconv.ParseFloat(number, 64) // 0 if it is out of range
	return n
}

// statedScales returns the factors that the document states for its figures, as with "in thousands".
func (j *Judge) statedScales() []float64 {
	if j.scales == nil {
		j.scales = []float64{}
		for _, line := range j.text.Rows {
			for _, scale := range measure.ScalesIn(line.Text) {
				if !slices.Contains(j.scales, scale.Factor) {
					j.scales = append(j.scales, scale.Factor)
				}
			}
		}
	}
	return j.scales
}

// request is what a field asks of a number.
type request struct {
	doc.FieldSpec
	asked measure.Request
	words []string // see fieldWords
	want  float64
	// tolerance is the greatest error of a calculated number that was rounded to want.
	tolerance float64
}

func newRequest(s doc.FieldSpec, v string) request {
	r := request{FieldSpec: s, asked: measure.NewRequest(s), words: fieldWords(s), want: parseFloat(v)}
	_, decimals, _ := strings.Cut(value.TrimZeros(v), ".")
	places := max(len(decimals), value.UsualDecimals)
	if hasWord(r.words, "rounded") || strings.Contains(string(s.Schema), `"integer"`) {
		places = len(decimals)
	}
	r.tolerance = 0.51 * math.Pow10(-places)
	return r
}

// isRounded reports whether the wanted magnitude is that of n after rounding. Nothing is rounded to zero.
func (r request) isRounded(n float64) bool {
	return math.Abs(math.Abs(r.want)-math.Abs(n)) <= r.tolerance+1e-12*math.Abs(n) && (r.want != 0 || n == 0)
}

// scaleFigure returns the values that f has at the scales which the page states and r asks for. Package measures decides
// whether a number that is printed as it stands needed a scale.
func (j *Judge) scaleFigure(r request, f figure) []float64 {
	if r.asked.NeedsConversion(f.units) && f.n != 0 {
		return nil
	}
	full := []float64{f.n * f.multiplier}
	if f.mayBeUnit {
		full = append(full, f.n)
	}
	out := slices.Clone(full)
	if f.isPercent {
		if !hasWord(r.words, "percent") && !strings.Contains(r.Description, "%") || hasWord(r.words, "fractions") || strings.Contains(r.Description, "0.") {
			out = append(out, f.n/100)
		}
		return out
	}
	if hasWord(r.words, "percent") && math.Abs(f.n) < 1 {
		out = append(out, 100*f.n)
	}
	if f.multiplier == 1 && len(j.statedScales()) > 0 && r.asked.TakesPageScale(f.label) {
		if r.asked.IsVerbatim && r.asked.Scale > 1 {
			return out
		}
		if !r.asked.IsVerbatim {
			full = nil
			for _, factor := range j.statedScales() {
				full = append(full, f.n*factor)
			}
		}
	}
	for _, n := range full {
		out = append(out, n/cmp.Or(r.asked.Scale, 1))
	}
	return out
}

// isConverted reports whether r wants n in a unit that it names, while the passage with the given words has another. A unit of
// time may also be the period of a rate.
func (r request) isConverted(n float64, words []string) bool {
	for _, to := range unitsIn(r.words) {
		for _, from := range unitsIn(words) {
			if from.Dimension != to.Dimension || from.Factor == to.Factor && from.Offset == to.Offset {
				continue
			}
			isNear := func(x float64) bool { // the factors of conversions are often rounded too
				return r.isRounded(x) || math.Abs(math.Abs(r.want)-math.Abs(x)) <= 0.005*math.Abs(x) && x != math.Trunc(x)
			}
			if isNear((n+from.Offset)*from.Factor/to.Factor-to.Offset) || to.Dimension == "time" && r.isPeriod(n, from.Factor/to.Factor) {
				return true
			}
		}
	}
	return false
}

// isPeriod reports whether r wants n multiplied or divided by the ratio of two units of time, such as 30 days in a month.
func (r request) isPeriod(n, ratio float64) bool {
	whole := math.Round(max(ratio, 1/ratio))
	return r.isRounded(n*whole) || r.isRounded(n/whole)
}

// allowsSign reports whether the page or the field explains the wanted sign of f, in a passage with the given words.
func (r request) allowsSign(f figure, words []string) bool {
	name := strings.ReplaceAll(r.Name, "_", " ")
	isOutflow := hasWord(nameWords(r.FieldSpec), "outflows") || locale.Has("discounts", name) || locale.Has("advances", name)
	switch {
	case f.side != measure.NoSide:
		return r.asked.AllowsSign(f.side, r.want)
	case r.want == 0, f.n < 0 == (r.want < 0):
		return true
	case f.n < 0:
		return isOutflow || hasWord(r.words, "signless")
	}
	return hasWord(words, "negative") || locale.Has("discounts", name) || isOutflow && hasWord(r.words, "signs")
}

// findEqual reports whether a figure has the wanted magnitude in an explained unit and scale, and whether it has the sign too.
func (j *Judge) findEqual(r request, readings [][]figure, words []string) (hasMagnitude, hasSign bool) {
	for _, f := range slices.Concat(readings...) {
		if slices.ContainsFunc(j.scaleFigure(r, f), r.isRounded) || r.isConverted(f.n*f.multiplier, words) || r.isConverted(f.n, words) {
			hasMagnitude, hasSign = true, hasSign || r.allowsSign(f, words)
		}
	}
	return hasMagnitude, hasSign
}

func (j *Judge) statesNumber(s doc.FieldSpec, v, text string) bool {
	_, isStated := j.findEqual(newRequest(s, v), j.findFigures(text), tokensOf(text))
	return isStated
}

// maxCount is the greatest number that a model is assumed to count, or to read from words, without digits that show it.
const maxCount = 99

// weighNumber returns the relation of a passage to the number v, which may be a sum, a product or a share of its numbers.
func (j *Judge) weighNumber(s doc.FieldSpec, v, passage string) Bearing {
	r, readings, words := newRequest(s, v), j.findFigures(passage), tokensOf(passage)
	isCount := r.want >= 0 && r.want <= maxCount && r.want == math.Trunc(r.want)
	switch hasMagnitude, hasSign := j.findEqual(r, readings, words); {
	case hasSign:
		return Supports
	case hasMagnitude:
		return Contradicts
	case slices.ContainsFunc(readings, r.isCalculated), j.followsFromDates(r, passage), isPartOfCode(v, passage):
		return Supports
	case slices.ContainsFunc(readings[0], func(f figure) bool { return r.asked.NeedsConversion(f.units) && r.isRounded(f.n) }):
		return Contradicts
	case !value.HasDigit(passage) && isCount && !slices.ContainsFunc(readings[0], func(f figure) bool { return f.n != 1 }):
		return IsUnrelated // such as "quarterly", or a numeral of another language. A word for 1 may be an article
	case !value.HasDigit(passage) && len(readings[0]) == 0:
		return IsSilent
	case isCount && hasWord(nameWords(s), "counts") && (len(readings[0]) > 1 || len(j.DatesIn(passage)) > 0):
		return IsUnrelated
	}
	return Contradicts
}

// isCalculated reports whether r wants the result of two of the figures, or the sum of all.
func (r request) isCalculated(figures []figure) bool {
	isWanted := func(n float64) bool { return r.isRounded(n) && n < 0 == (r.want < 0) }
	sum := 0.0
	for i, f := range figures {
		a := f.n * f.multiplier
		sum += a
		for k, g := range figures {
			b := g.n * g.multiplier
			results := []float64{a + b, a - b, a * b, a / b}
			if g.isPercent {
				results = append(results, a*b/100, a*(1+b/100), a*(1-b/100), a/(1+b/100), a-a/(1+b/100))
			} else if hasWord(r.words, "percent") {
				results = append(results, 100*a/b, 100*(a-b)/b)
			}
			if k != i && slices.ContainsFunc(results, isWanted) {
				return true
			}
		}
	}
	return len(figures) > 1 && isWanted(sum)
}

// followsFromDates reports whether r wants a part of a date in the passage, or the time between two of them.
func (j *Judge) followsFromDates(r request, passage string) bool {
	const daysInMonth, daysInYear = 30.44, 365.25
	dates := j.DatesIn(passage)
	for _, first := range dates {
		from, _ := time.Parse(time.DateOnly, first)
		results := []float64{float64(from.Year()), float64(from.Month()), float64(from.Day())}
		for _, last := range dates {
			if to, _ := time.Parse(time.DateOnly, last); to.After(from) {
				days := to.Sub(from).Hours() / 24
				results = append(results, days, days+1, math.Round(days/7), math.Round(days/daysInMonth), math.Floor((days+2)/daysInYear))
			}
		}
		if slices.Contains(results, r.want) {
			return true
		}
	}
	return false
}

// codeFigures matches whole numbers that a slash, a hyphen or a colon joins, as in a range or a ratio.
var codeFigures = regexp.MustCompile(`\d+(?:[.,]\d+)?(?:[/:-]\d+(?:[.,]\d+)?)+`)

// isPartOfCode reports whether the number v is one of several that the passage joins, as in 126/86.
func isPartOfCode(v, passage string) bool {
	return slices.ContainsFunc(codeFigures.FindAllString(passage, -1), func(code string) bool {
		parts := strings.FieldsFunc(strings.ReplaceAll(code, ",", "."), func(r rune) bool { return strings.ContainsRune("/:-", r) })
		isFraction := len(parts) == 2 && math.Abs(parseFloat(parts[0])/parseFloat(parts[1])-parseFloat(v)) < 0.005
		return isFraction || slices.ContainsFunc(parts, func(part string) bool { return parseFloat(part) == parseFloat(v) })
	})
}
