package ui

import (
	"cmp"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestTheBrowserChoosesTheLanguage(t *testing.T) {
	t.Parallel()
	for accept, want := range map[string]string{
		"": "en", "de-AT,de;q=0.9,en;q=0.8": "de", "fr;q=0.5, de;q=0.7": "de", "it,fr-CA;q=0.3": "fr", "ja": "en",
		"en-GB,en;q=0.9,de;q=0.8": "en", "de;q=0": "en", "de;q=much,fr": "fr", "*": "en",
	} {
		if got := MatchLanguage(accept); got != want {
			t.Errorf("%q chooses %q, want %q", accept, got, want)
		}
	}
}

var places = regexp.MustCompile(`%[a-z]`)

// Every text exists in all languages, with the same places to fill in.
func TestNoTextIsMissing(t *testing.T) {
	t.Parallel()
	english, err := readMessages("en")
	if err != nil {
		t.Fatal(err)
	}
	isServerMessage := func(key, _ string) bool { // TestMessagesAreTranslated in node/e2e checks these
		return strings.HasPrefix(key, serverGroup) || strings.HasPrefix(key, formerGroup) || strings.HasPrefix(key, shownGroup)
	}
	maps.DeleteFunc(english, isServerMessage)
	for _, language := range Languages[1:] {
		own, err := readMessages(language)
		if err != nil {
			t.Fatal(err)
		}
		maps.DeleteFunc(own, isServerMessage)
		for key, text := range english {
			if own[key] == "" && text != "" {
				t.Errorf("%s lacks %q: %s", language, key, text)
			}
		}
		for key, text := range own {
			if english[key] == "" && !strings.HasPrefix(key, "language.") {
				t.Errorf("%s has %q, and English has not", language, key)
			}
			if got, want := places.FindAllString(text, -1), places.FindAllString(english[key], -1); !slices.Equal(got, want) {
				t.Errorf("%s, %q: has %v to fill in, English %v", language, key, got, want)
			}
		}
	}
}

// The texts of a language stand on its pages, and what is counted is counted its way.
func TestPagesSpeakTheirLanguage(t *testing.T) {
	t.Parallel()
	u, err := New()
	if err != nil {
		t.Fatal(err)
	}
	for language, want := range map[string]string{"en": "Sign in", "de": "Anmelden", "fr": "Se connecter", "xx": "Sign in"} {
		var out strings.Builder
		if err := u.In(language).Render(&out, PageLogin, Login{}); err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(out.String(), want) {
			t.Errorf("%s: the sign-in page does not say %q", language, want)
		}
	}
	french, err := loadMessages("fr")
	if err != nil {
		t.Fatal(err)
	}
	for n, want := range map[int]string{0: "0 document", 1: "1 document", 2: "2 documents"} {
		if got, err := french.count("list.matched", n); got != want || err != nil {
			t.Errorf("%d: %q, %v, want %q", n, got, err, want)
		}
	}
}

// Whatever the shipped document types call their fields has a title in all languages.
func TestShippedTypesHaveTitles(t *testing.T) {
	t.Parallel()
	words, err := readMessages("de")
	if err != nil {
		t.Fatal(err)
	}
	type spec struct {
		Name, Title string
		Columns     []spec
		Fields      []spec
	}
	var look func(file string, s spec)
	look = func(file string, s spec) {
		title := cmp.Or(s.Title, words.known("", s.Name))
		if words["title."+title] == "" {
			t.Errorf("%s: there is no text for the title %q", file, title)
		}
		for _, inner := range slices.Concat(s.Fields, s.Columns) {
			look(file, inner)
		}
	}
	files, err := filepath.Glob("../node/extract/core/types/*.json")
	if err != nil || len(files) == 0 {
		t.Fatalf("no types: %v", err)
	}
	for _, file := range files {
		raw, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		var s spec
		if err := json.Unmarshal(raw, &s); err != nil {
			t.Fatal(err)
		}
		look(file, s)
	}
}

func TestExcelExportKeepsItsReleasedHeadings(t *testing.T) {
	t.Parallel()
	u, err := New()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ language, group, word, want string }{
		{"en", "title", "Seller", "Supplier"},
		{"en", "excel_title", "Seller", "Seller"},
		{"de", "excel_title", "Seller", "Verkäufer"},
		{"de", "excel_title", "Invoice", "Rechnung"},
		{"en", "excel_field", "article_no", "Article no"},
		{"en", "excel_state", "review", "Review"},
		{"en", "excel_state", "done", "Done"},
		{"en", "excel", "reviewed_by", "Checked by"},
	} {
		if got := u.In(c.language).Word(c.group, c.word); got != c.want {
			t.Errorf("%s, %s %q: got %q, want %q", c.language, c.group, c.word, got, c.want)
		}
	}
}
