package ui

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Languages lists the supported UI languages, the default first. Each has its texts in messages.
var Languages = []string{"en", "de", "fr"}

// SupportsLanguage reports whether the UI supports a language.
func SupportsLanguage(language string) bool { return slices.Contains(Languages, language) }

// MatchLanguage returns the entry of Languages that best matches an Accept-Language header such as
// "de-AT,de;q=0.9,en;q=0.8".
func MatchLanguage(accept string) string {
	best, bestWeight := Languages[0], 0.0
	for _, entry := range strings.Split(accept, ",") {
		tag, rest, _ := strings.Cut(entry, ";")
		language, _, _ := strings.Cut(strings.ToLower(strings.TrimSpace(tag)), "-")
		weight := 1.0
		if q, ok := strings.CutPrefix(strings.TrimSpace(rest), "q="); ok {
			var err error
			if weight, err = strconv.ParseFloat(q, 64); err != nil {
				continue
			}
		}
		if weight > bestWeight && SupportsLanguage(language) { // on equal weight, the first wins
			best, bestWeight = language, weight
		}
	}
	return best
}

// Word translates a term into the UI's language, for use in exported files. group selects what kind of term word
// is. With group "title", word is the title of a document type or field. With "field", it is the name of a field
// that has no title. With any other group, it is a message key within that group.
//
// The readable Excel export uses the groups "excel_title", "excel_field" and "excel_state". Queries and macros refer
// to its headings, so these groups keep the released wording of a text that the pages have reworded since.
func (u *UI) Word(group, word string) string {
	p, err := u.parsed()
	if err != nil {
		return word // Render reports the error
	}
	switch group {
	case "title":
		return p.words.title(word)
	case "field":
		return p.words.title(p.words.known("", word))
	case "excel_title":
		return cmp.Or(p.words["excel_title."+word], p.words.title(word))
	case "excel_field":
		return u.Word("excel_title", p.words.known("", word))
	case "excel_state":
		return cmp.Or(p.words["excel_state."+word], p.words.known("state", word))
	}
	return p.words.known(group, word)
}

// NameCode returns the name that the document page shows for a code, and any other value unchanged. table is the
// name of the table that contains the field, or empty. kind is the field's type.
func (u *UI) NameCode(table, field, kind, value string) string {
	p, err := u.parsed()
	if table == "taxes" {
		field = "tax_" + field
	}
	if err != nil || p.words.meaning(field, value) == "" {
		return value // Render reports the error
	}
	return p.words.display(field, kind, value)
}

// Day formats a date with its weekday in this language, such as "Mon 21 Dec 2026".
func (u *UI) Day(at time.Time) string {
	p, err := u.parsed()
	if err != nil {
		return at.Format(time.DateOnly) // Render reports the error
	}
	monday := (int(at.Weekday()) + 6) % 7
	return p.words.known("weekday", strconv.Itoa(monday)) + " " + at.Format(p.words["language.day"])
}
