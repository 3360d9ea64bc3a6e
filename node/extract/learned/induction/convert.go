package induction

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/value"
)

// conversion is how printed text becomes a textual value. The zero conversion takes the text as printed. The members
// are indexes into the lists below.
type conversion struct {
	lineBreak, spacing, letterCase, separator int
	omitsSigns                                bool   // those before the first word
	conjunction                               string // before the last item of a list
	regrouping                                regrouping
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
		func(_ doc.FieldType, s string) string { return withoutSigns(s) },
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
	return c.regrouping.apply(letterCases[c.letterCase](spacings[c.spacing](t, text)))
}

// merge returns a conversion with the steps of both c and o.
func (c conversion) merge(o conversion) conversion {
	return conversion{
		max(c.lineBreak, o.lineBreak), max(c.spacing, o.spacing), max(c.letterCase, o.letterCase),
		max(c.separator, o.separator), c.omitsSigns || o.omitsSigns, max(c.conjunction, o.conjunction),
		cmp.Or(c.regrouping, o.regrouping),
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
