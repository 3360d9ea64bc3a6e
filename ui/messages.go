package ui

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"strings"
)

// messages are all texts of one language by key. Keys that begin with "js."
// are handed to the scripts of a page as well.
type messages map[string]string

// loadMessages gives all texts in a language; what it lacks is English.
func loadMessages(language string, sections ...Section) (messages, error) {
	all, err := readMessages(Languages[0], sections...)
	if err != nil || language == Languages[0] {
		return all, err
	}
	own, err := readMessages(language, sections...)
	maps.Copy(all, own)
	return all, err
}

// readMessages reads en.json and, beside it, en.people.json and so on: a file for each
// group of pages that has many texts. Sections have one each.
func readMessages(language string, sections ...Section) (messages, error) {
	all := definedMessages(language)
	read := func(from fs.FS, pattern string) error {
		names, err := fs.Glob(from, pattern)
		if err != nil || len(names) == 0 {
			return fmt.Errorf("there are no texts in language %q: %w", language, err)
		}
		for _, name := range names {
			raw, err := fs.ReadFile(from, name)
			if err != nil {
				return fmt.Errorf("read the texts: %w", err)
			}
			groups := map[string]messages{}
			if err := json.Unmarshal(raw, &groups); err != nil {
				return fmt.Errorf("read the texts in %s: %w", name, err)
			}
			for group, texts := range groups {
				for key, text := range texts {
					all[group+"."+key] = text
				}
			}
		}
		return nil
	}
	err := read(files, "messages/"+language+".*json")
	for _, s := range sections {
		err = errors.Join(err, read(s.Files, language+".json"))
	}
	return all, err
}

// text gives the text of key with its %s, %d filled in. A key without a text is
// an error, so that a test of the pages finds it.
func (m messages) text(key string, args ...any) (string, error) {
	s, ok := m[key]
	if !ok {
		return "", fmt.Errorf("no text for %q", key)
	}
	if len(args) == 0 {
		return s, nil
	}
	return sprintfIsolated(s, args), nil
}

// sprintfIsolated is like fmt.Sprintf, but encloses each argument with right-to-left text in Unicode isolates. Otherwise
// a name in Arabic or Hebrew would change places with the numbers and punctuation beside it.
func sprintfIsolated(format string, args []any) string {
	isRightToLeft := func(r rune) bool { return r >= 0x590 && r < 0x900 }
	for i, arg := range args {
		if text, ok := arg.(string); ok && strings.ContainsFunc(text, isRightToLeft) {
			args[i] = "\u2068" + text + "\u2069"
		}
	}
	return fmt.Sprintf(format, args...)
}

// first returns the text of the first key that has one, or "".
func (m messages) first(keys ...string) string {
	for _, key := range keys {
		if s, ok := m[key]; ok {
			return s
		}
	}
	return ""
}

// count gives the text of key for n things: key_one or key_other. In French nothing
// is counted like one thing.
func (m messages) count(key string, n any) (string, error) {
	if s := fmt.Sprint(n); s == "1" || s == "0" && m["language.zero_is_one"] != "" {
		one, err := m.text(key + "_one")
		return strings.Replace(one, "1", s, 1), err
	}
	return m.text(key+"_other", n)
}

// known gives the text of group.word, or the word itself made readable when
// there is none: a new engine may use a word the pages do not know yet.
func (m messages) known(group, word string) string {
	if s, ok := m[group+"."+word]; ok {
		return s
	}
	s := strings.TrimSpace(strings.ReplaceAll(word, "_", " "))
	if s == "" {
		return ""
	}
	return strings.ToUpper(s[:1]) + s[1:]
}

// decimal writes a number as this language does: 0,5 instead of 0.5.
func (m messages) decimal(number string) string {
	return strings.Replace(number, ".", m["language.decimal"], 1)
}

// part names a part of the node as people know it.
func (m messages) part(name string) string { return cmp.Or(m["part."+name], name) }

// title gives the title of a shipped document type, or of one of its fields, in this language. One that
// somebody of this site gave stays as it is.
func (m messages) title(english string) string { return cmp.Or(m["title."+english], english) }

// formula sets the signs of a check apart from the names of its fields.
var formula = strings.NewReplacer("_", " ", "?", "", "+", " + ", "=", " = ", "*", " × ", "-", " − ")

// check names a check: by its text, or as the formula that its name is.
func (m messages) check(name string) string {
	if s, ok := m["check."+name]; ok {
		return s
	}
	if strings.ContainsAny(name, "=+*") {
		return formula.Replace(name)
	}
	return strings.NewReplacer("_", " ", "-", " ").Replace(name)
}

// forScripts are the texts that scripts use.
func (m messages) forScripts() messages {
	out := maps.Clone(m)
	maps.DeleteFunc(out, func(key, _ string) bool {
		return !strings.HasPrefix(key, "js.") && !strings.HasPrefix(key, "state.") && !strings.HasPrefix(key, "stage.")
	})
	return out
}
