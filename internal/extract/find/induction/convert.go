package induction

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/internal/extract/core/value"
	"github.com/recto-edge/recto/node/doc"
)

// conversion is how printed text becomes a textual value. The zero conversion takes the text as printed. The members
// are indexes into the lists below.
type conversion struct {
	lineBreak, spacing, letterCase, separator int
	omitsSigns                                bool   // those before the first word
	conjunction                               string // before the last item of a list
}

var (
	lineBreaks = []*strings.Replacer{
		strings.NewReplacer("\n", " "), strings.NewReplacer(",\n", ", ", "\n", ", "), strings.NewReplacer(),
		strings.NewReplacer("-\n", "-", "\n", " "), strings.NewReplacer("-\n", "", "\n", " "),
		strings.NewReplacer("\n", ""), strings.NewReplacer("\n", "; "),
	}
	plainSigns = strings.NewReplacer("’", "'", "‘", "'", "“", `"`, "”", `"`, "–", "-", "‐", "-", "−", "-")
	spacings   = []func(doc.FieldType, string) string{
		func(_ doc.FieldType, s string) string { return s },
		func(_ doc.FieldType, s string) string { return plainSigns.Replace(value.Tidy(s)) },
		func(t doc.FieldType, s string) string { v, _ := value.Canonical(t, s, value.Hints{}); return v },
		func(_ doc.FieldType, s string) string { return strings.Join(strings.Fields(s), "") },
		func(_ doc.FieldType, s string) string { return strings.Join(strings.FieldsFunc(s, isSign), "") },
		func(_ doc.FieldType, s string) string { return strings.Join(strings.FieldsFunc(s, isSign), " ") },
	}
	letterCases = []func(string) string{func(s string) string { return s }, strings.ToUpper, strings.ToLower, titleCase}
	separators  = []*regexp.Regexp{
		nil, regexp.MustCompile(`\s*,\s*`), regexp.MustCompile(`\s*;\s*`), regexp.MustCompile(`\s*[/|+]\s*`),
		regexp.MustCompile(`\s[-–•·*] `), regexp.MustCompile(`\s*-\s*`), regexp.MustCompile(`\s+`),
	}
)

// itemBreak separates the items of a list within one value.
const itemBreak = "\n"

func (c conversion) apply(t doc.FieldType, tokens []*token) string {
	if !c.omitsSigns {
		tokens = withLeadingSigns(tokens)
	}
	text := lineBreaks[c.lineBreak].Replace(joinTokens(tokens, "\n"))
	if i := strings.LastIndex(text, " "+c.conjunction+" "); c.conjunction != "" && i > 0 {
		text = strings.TrimSuffix(text[:i], ",") + itemBreak + text[i+len(c.conjunction)+2:]
	}
	if c.separator > 0 {
		text = separators[c.separator].ReplaceAllString(text, itemBreak)
	}
	return letterCases[c.letterCase](spacings[c.spacing](t, text))
}

// merge returns a conversion with the steps of both c and o.
func (c conversion) merge(o conversion) conversion {
	return conversion{
		max(c.lineBreak, o.lineBreak), max(c.spacing, o.spacing), max(c.letterCase, o.letterCase),
		max(c.separator, o.separator), c.omitsSigns || o.omitsSigns, max(c.conjunction, o.conjunction),
	}
}

// withLeadingSigns returns tokens with the signs that precede them, unless those belong to an earlier word.
func withLeadingSigns(tokens []*token) []*token {
	before := tokens[0].before()
	from := len(before)
	for from > 0 && before[from-1].kind == sign && !before[from-1].endsLabel() {
		from--
	}
	for from < len(before) && before[from].isAttached() {
		from++
	}
	if from == len(before) {
		return tokens
	}
	return slices.Concat(before[from:], tokens)
}

// findConversion returns the simplest conversion that turns tokens into want.
func findConversion(spec doc.FieldSpec, tokens []*token, want string) (c conversion, ok bool) {
	breaks, lists, conjunction := 1, 1, ""
	if tokens[0].line() != last(tokens).line() {
		breaks = len(lineBreaks)
	}
	if spec.Repeated {
		lists, conjunction = len(separators), extraWord(tokens, want)
	}
	for i := range 2 * breaks * lists * len(spacings) {
		c = conversion{omitsSigns: i%2 == 1, lineBreak: i / 2 % breaks, separator: i / 2 / breaks % lists}
		c.spacing, c.conjunction = i/2/breaks/lists, conjunction
		text := c.apply(spec.Type, tokens)
		for c.letterCase = range letterCases {
			if letterCases[c.letterCase](text) == want {
				return c, true
			}
		}
	}
	return conversion{}, false
}

// extraWord returns the last of tokens that want lacks, or "".
func extraWord(tokens []*token, want string) string {
	rest := value.Squash(want)
	for _, t := range slices.Backward(tokens) {
		var ok bool
		if rest, ok = strings.CutSuffix(rest, t.squashed); !ok {
			return t.text
		}
	}
	return ""
}

func isSign(r rune) bool { return !value.IsAlnum(r) && !unicode.IsMark(r) }

func titleCase(s string) string {
	runes := []rune(strings.ToLower(s))
	for i := range runes {
		if i == 0 || isSign(runes[i-1]) {
			runes[i] = unicode.ToUpper(runes[i])
		}
	}
	return string(runes)
}

// textReader reads a text as the examples' places suggest.
type textReader struct {
	spec       doc.FieldSpec
	extents    extentChoice
	conversion conversion
	// isRegular means that the conversion explains nearly all examples.
	isRegular bool
	values    tally[string]
	hasLines  bool                    // an example has several lines
	known     tallies[string, string] // the values of the examples, by spellingOf
}

func newTextReader(spec doc.FieldSpec, places []*place) *textReader {
	r := &textReader{spec: spec, extents: chooseExtents(places), known: tallies[string, string]{}}
	var listed, fitting tally[conversion]
	var merged conversion
	for _, p := range places {
		r.known.of(spellingOf(p.tokens)).add(p.value, 1)
		r.hasLines = r.hasLines || p.start().line() != last(p.tokens).line()
		r.values.add(p.value, 1)
		listed.add(p.conversion, 1)
		merged = merged.merge(p.conversion)
	}
	listed.add(merged, 0)
	for _, c := range listed.keys {
		fitting.add(c, float64(count(places, func(p *place) bool {
			return p.isConverted && (p.conversion == c || c.apply(spec.Type, p.tokens) == p.value)
		})))
	}
	best, fits := fitting.best()
	r.conversion, r.isRegular = best, fits >= 0.85*float64(len(places))
	return r
}

// spellingOf returns the text by which a value is recognised. OCR is unreliable about the spaces and signs in a name.
func spellingOf(tokens []*token) string {
	text := textOf(withLeadingSigns(tokens))
	if tokens[0].isScanned() && !value.HasDigit(text) {
		return value.Squash(text)
	}
	return text
}

func (r *textReader) isKnown(tokens []*token) bool { return r.known[spellingOf(tokens)] != nil }

func (r *textReader) read(start *token, in *row) (out result) {
	if out = r.extents.read(start, in, r.isKnown); len(out.tokens) == 0 || !out.tokens[0].isText() {
		return result{reason: ReasonNotFound}
	}
	out.value = r.conversion.apply(r.spec.Type, out.tokens)
	if known := r.known[spellingOf(out.tokens)]; known != nil {
		if usual, ok := known.consensus(); ok && (usual == out.value || known.total > 1) {
			out.value, out.isKnown = usual, true
			return out
		}
		out.doubtIf(2*known.votes[out.value] <= known.total, ReasonNotation)
	}
	isFirstWrap := !r.hasLines && in == nil && start.line() != last(out.tokens).line()
	mayBeList := r.spec.Repeated && r.conversion.separator == 0 && strings.ContainsAny(out.value, ",;/|")
	out.doubtIf(!r.isRegular || isFirstWrap || mayBeList || out.value == "", ReasonNotation)
	out.doubtIf(slices.ContainsFunc(r.values.keys, func(known string) bool {
		return r.values.votes[known] > 1 && strings.HasPrefix(known, out.value+" ") // the text may be cut short
	}), ReasonAmbiguous)
	out.doubtIf(start.isScanned() && r.resemblesKnown(out.value), ReasonIllegible)
	return out
}

// resemblesKnown reports whether text may be a misreading of a value in the examples.
func (r *textReader) resemblesKnown(text string) bool {
	const minLetters = 8
	text = value.Squash(text)
	limit := 1 + len(text)/8
	for known := range r.known {
		if value.HasLetters(known, minLetters) && value.Distance(text, value.Squash(known), limit) <= limit {
			return true
		}
	}
	return false
}

// extentChoice holds the extents that fit the examples, with the number of places that each reproduces.
type extentChoice struct {
	ranked []extent
	fits   map[extent]float64
	places float64
}

func chooseExtents(places []*place) extentChoice {
	const maxExtents = 16
	var listed, fitting tally[extent]
	for _, p := range places {
		for _, e := range p.extents {
			listed.add(e, 1)
		}
	}
	for _, e := range listed.top(maxExtents) {
		fitting.add(e, float64(count(places, func(p *place) bool {
			return slices.Contains(p.extents, e) || slices.Equal(e.tokens(p.start(), p.row), p.tokens)
		})))
	}
	return extentChoice{fitting.top(maxExtents), fitting.votes, float64(len(places))}
}

// read returns the tokens on which the best extents agree. If they differ or do not fit all examples, a text that the
// examples have decides, unless it is the shorter reading.
func (c extentChoice) read(start *token, in *row, isKnown func([]*token) bool) (out result) {
	var most float64
	var known []*token
	longest := 0 // of the best extents
	for _, e := range c.ranked {
		if c.fits[e] < most && most == c.places {
			break
		}
		tokens := e.tokens(start, in)
		switch {
		case len(tokens) == 0:
			continue
		case out.tokens == nil:
			out.tokens, most = tokens, c.fits[e]
		case c.fits[e] == most:
			out.doubtIf(!slices.Equal(tokens, out.tokens), ReasonAmbiguous)
		}
		longest = max(longest, len(tokens)*bit(c.fits[e] == most))
		if len(tokens) > len(known) && isKnown(tokens) {
			known = tokens
		}
	}
	if out.reason != "" || most < c.places {
		debugf("extents %q %v of %v", textOf(out.tokens), c.fits, c.places)
	}
	if known != nil && len(known) >= longest {
		return result{tokens: known}
	}
	out.doubtIf(most < 0.85*c.places || known != nil && len(known) < len(out.tokens) && most < c.places, ReasonAmbiguous)
	return out
}
