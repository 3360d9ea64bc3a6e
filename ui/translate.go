package ui

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// The node reports errors and warnings as English text, and stores some of them with documents. The message files
// give each of them a stable key, such as "auth.user_name_password_wrong", in the following groups.
const (
	// serverGroup, in English only, has the format that the node uses, with verbs such as %s for its arguments.
	serverGroup = "server."
	// formerGroup, in English only, has an earlier or retired format that stored documents may still contain.
	formerGroup = "server_former."
	// shownGroup has the text that users see. English needs it only if that differs from the node's format.
	shownGroup = "message."
)

// messageTranslation maps one English message of the node to its translation.
type messageTranslation struct {
	pattern *regexp.Regexp // matches the message and captures its arguments
	text    string         // with %s for each argument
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

// IsEnglish reports whether text is English, judging by common words that German and French lack.
func IsEnglish(text string) bool { return englishWordPattern.MatchString(text) }

var (
	englishWordPattern = regexp.MustCompile(`\b([Tt]he|[Tt]his|[Tt]hat|[Tt]here|[Ww]ith|and|is|are|has|have|cannot|from|which|your|were|been)\b`)
	formatVerbPattern  = regexp.MustCompile(`%(?:\.\d+)?([a-z%])`)
	argumentPattern    = regexp.MustCompile(`%(\[\d+\])?(?:\.\d+)?[a-z]`)
)

// newTranslator compiles the message translations of a language, longest first, so that more specific messages
// take precedence.
func (m messages) newTranslator() messageTranslator {
	type entry struct{ format, key string }
	var entries []entry
	for name, format := range m {
		for _, group := range []string{serverGroup, formerGroup} {
			if key, ok := strings.CutPrefix(name, group); ok {
				entries = append(entries, entry{format, key})
			}
		}
	}
	slices.SortFunc(entries, func(a, b entry) int {
		return cmp.Or(cmp.Compare(len(b.format), len(a.format)), cmp.Compare(a.format, b.format), cmp.Compare(a.key, b.key))
	})
	out := messageTranslator{technical: m["language.technical"], check: m.check}
	for _, e := range entries {
		text := cmp.Or(m[shownGroup+e.key], m[serverGroup+e.key], e.format)
		out.known = append(out.known, messageTranslation{compileFormat(e.format), argumentPattern.ReplaceAllString(text, "%${1}s")})
	}
	return out
}

// compileFormat returns a pattern that matches the output of a Printf format and captures each argument.
func compileFormat(format string) *regexp.Regexp {
	var expr strings.Builder
	from := 0
	for _, at := range formatVerbPattern.FindAllStringSubmatchIndex(format, -1) {
		expr.WriteString(regexp.QuoteMeta(format[from:at[0]]))
		switch format[at[2]:at[3]] {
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
	expr.WriteString(regexp.QuoteMeta(format[from:]))
	return regexp.MustCompile(`(?s)^` + commandGroupPattern.ReplaceAllString(expr.String(), "${1}(?:${2})?") + `$`)
}

// commandGroupPattern matches the group of a command, such as "models " in "recto llm models add". A stored message
// may name the same command without its group.
var commandGroupPattern = regexp.MustCompile(`(recto (?:llm )?)((?:connect|nodes|models|local|requests) )`)

// Said translates an English message from the server, such as an error, into the UI's language. If there is no
// translation, the English text is returned with a label that marks it as a technical message.
func (u *UI) Said(text string) string {
	p, err := u.parsed()
	if err != nil {
		return text // Render reports the error
	}
	return p.sentences.localise(text)
}

// TranslateIfKnown is like Said, but returns a text without a translation as it is.
func (u *UI) TranslateIfKnown(text string) string {
	p, err := u.parsed()
	if err != nil {
		return text // Render reports the error
	}
	return p.sentences.translate(text)
}

// localise translates text. If it has no translation and looks English, it is marked as a technical message.
func (t messageTranslator) localise(text string) string {
	translated := t.translate(text)
	if translated == text && t.technical != "" && IsEnglish(text) {
		return fmt.Sprintf(t.technical, text)
	}
	return translated
}

// translate returns the translation of text and of its arguments, or text unchanged if no pattern matches.
func (t messageTranslator) translate(text string) string {
	for _, s := range t.known {
		found := s.pattern.FindStringSubmatch(text)
		if found == nil {
			continue
		}
		args := make([]any, len(found)-1)
		for i, arg := range found[1:] {
			if sumExprPattern.MatchString(arg) && strings.Contains(arg, "=") {
				args[i] = t.check(arg)
				continue
			}
			args[i] = t.translate(arg) // a message may wrap another message
		}
		if !argumentPattern.MatchString(s.text) {
			return strings.ReplaceAll(s.text, "%%", "%")
		}
		return sprintfIsolated(s.text, args)
	}
	return text
}
