package ui

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// messageTranslation maps one English error message of the node to its translation. Translations are the entries
// in the message group "sentence", each keyed by the node's English format string, with verbs such as %s for its
// arguments.
type messageTranslation struct {
	pattern *regexp.Regexp
	text    string // with %s for each argument
}

// messageTranslator translates the node's English error messages into one language.
type messageTranslator struct {
	known []messageTranslation
	// technical is the format, with one %s, for an untranslated message. It is empty for English.
	technical string
	check     func(name string) string // returns the display name of an arithmetic check
}

// sumExprPattern matches the node's name for an arithmetic check of an e-invoice, such as taxes=tax_total.
var sumExprPattern = regexp.MustCompile(`^[a-z_?]+([-+*=][a-z_?]+)+$`)

// English reports whether text is English, judging by common words that German and French lack.
func English(text string) bool { return englishWordPattern.MatchString(text) }

var (
	englishWordPattern = regexp.MustCompile(`\b([Tt]he|[Tt]his|[Tt]hat|[Tt]here|[Ww]ith|and|is|are|has|have|cannot|from|which|your|were|been)\b`)
	formatVerbPattern  = regexp.MustCompile(`%(?:\.\d+)?([a-z%])`)
	argumentPattern    = regexp.MustCompile(`%(\[\d+\])?[a-z]`)
)

// newTranslator compiles the message translations of a language, longest first, so that more specific messages
// take precedence.
func (m messages) newTranslator() messageTranslator {
	var forms []string
	for key := range m {
		if form, ok := strings.CutPrefix(key, "sentence."); ok {
			forms = append(forms, form)
		}
	}
	slices.SortFunc(forms, func(a, b string) int { return cmp.Or(cmp.Compare(len(b), len(a)), cmp.Compare(a, b)) })
	out := messageTranslator{technical: m["language.technical"], check: m.check}
	for _, form := range forms {
		var expr strings.Builder
		from := 0
		for _, at := range formatVerbPattern.FindAllStringSubmatchIndex(form, -1) {
			expr.WriteString(regexp.QuoteMeta(form[from:at[0]]))
			switch form[at[2]:at[3]] {
			case "%":
				expr.WriteString("%")
			case "d", "f":
				expr.WriteString(`(-?\d+)`)
			case "q":
				expr.WriteString(`("(?:[^"\\]|\\.)*")`)
			default:
				expr.WriteString(`(.+)`)
			}
			from = at[1]
		}
		expr.WriteString(regexp.QuoteMeta(form[from:]))
		out.known = append(out.known, messageTranslation{regexp.MustCompile(`(?s)^` + expr.String() + `$`), argumentPattern.ReplaceAllString(m["sentence."+form], "%${1}s")})
	}
	return out
}

// Said translates an English message from the node into this language. A message without a translation is marked
// as a technical message.
func (u *UI) Said(text string) string {
	p, err := u.parsed()
	if err != nil {
		return text // Render reports the error
	}
	return p.sentences.localise(text)
}

// localise translates text. If it has no translation and looks English, it is marked as a technical message.
func (all messageTranslator) localise(text string) string {
	translated := all.translate(text)
	if translated == text && all.technical != "" && English(text) {
		return fmt.Sprintf(all.technical, text)
	}
	return translated
}

// translate returns the translation of text and of its arguments, or text unchanged if no pattern matches.
func (all messageTranslator) translate(text string) string {
	for _, s := range all.known {
		found := s.pattern.FindStringSubmatch(text)
		if found == nil {
			continue
		}
		args := make([]any, len(found)-1)
		for i, arg := range found[1:] {
			if sumExprPattern.MatchString(arg) && strings.Contains(arg, "=") {
				args[i] = all.check(arg)
				continue
			}
			args[i] = all.translate(arg) // a message may wrap another message
		}
		if !argumentPattern.MatchString(s.text) {
			return strings.ReplaceAll(s.text, "%%", "%")
		}
		return fmt.Sprintf(s.text, args...)
	}
	return text
}
