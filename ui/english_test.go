package ui

import (
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var (
	actions = regexp.MustCompile(`(?s)\{\{.*?\}\}`)
	unsaid  = regexp.MustCompile(`(?s)<(script|style|code|pre|kbd)\b.*?</(script|style|code|pre|kbd)>`)
	tags    = regexp.MustCompile(`(?s)<[^>]*>`)
	spoken  = regexp.MustCompile(`(?:aria-label|title|alt)="([^"]*)"`)
	// words are a word with a capital, or two words.
	words = regexp.MustCompile(`\p{Lu}\p{L}+|\p{L}{2,} \p{L}{2,}`)
)

// names are the same in all languages.
var names = []string{"Recto", "Excel", "DATEV", "JSON", "CSV", "SHA", "IBAN", "EUR", "DE", "Postgres", "Enter"}

// Templates hold no words: all of them stand in the texts of each language.
func TestTemplatesHoldNoWords(t *testing.T) {
	t.Parallel()
	err := fs.WalkDir(files, "templates", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		raw, err := fs.ReadFile(files, name)
		if err != nil {
			return err
		}
		page := unsaid.ReplaceAllString(actions.ReplaceAllString(string(raw), ""), "")
		said := tags.Split(page, -1)
		for _, attribute := range spoken.FindAllStringSubmatch(page, -1) {
			said = append(said, attribute[1])
		}
		for _, text := range said {
			if found := words.FindString(text); found != "" && !strings.Contains(text, "=") && !slices.Contains(names, found) { // else it is a piece of a tag
				t.Errorf("%s says %q in every language", name, found)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// No text of another language is English.
func TestTextsAreNotEnglish(t *testing.T) {
	t.Parallel()
	for _, language := range Languages[1:] {
		own, err := readMessages(language)
		if err != nil {
			t.Fatal(err)
		}
		for key, text := range own {
			if found := englishWordPattern.FindString(text); found != "" && !strings.Contains(text, "recto ") {
				t.Errorf("%s, %s: %q is English: %s", language, key, found, text)
			}
		}
	}
}
