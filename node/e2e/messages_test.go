package e2e_test

import (
	"encoding/json"
	"go/ast"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"unicode"

	"github.com/recto-edge/recto/embedded/testenv"
	"github.com/recto-edge/recto/lab/sourcetest"
	"github.com/recto-edge/recto/node/connect/all"
	"github.com/recto-edge/recto/ui"
)

var formatVerb = regexp.MustCompile(`%%|%[-+#0-9.*\[\]]*[a-zA-Z]`)

// messageGroup returns one group of texts, by key, from all message files of a language.
func messageGroup(t *testing.T, language, group string) map[string]string {
	t.Helper()
	central, _ := filepath.Glob("../../ui/messages/" + language + ".*json")
	sections, _ := filepath.Glob("../connect/*/" + language + ".json")
	texts := map[string]string{}
	for _, file := range slices.Concat(central, sections) {
		raw, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		var groups map[string]map[string]string
		if err := json.Unmarshal(raw, &groups); err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		for key, text := range groups[group] {
			if texts[key] != "" {
				t.Errorf("%s: the key %s.%s is defined twice", file, group, key)
			}
			texts[key] = text
		}
	}
	if len(texts) == 0 {
		t.Fatalf("found no %s texts in the group %q", language, group)
	}
	if group == "server" {
		maps.Copy(texts, ui.WarningFormats())
	}
	return texts
}

// literalIndex holds string literals, split at their format verbs, by the first indexKeyLength bytes of their longest part.
type literalIndex map[string][][]string

const indexKeyLength = 8

// sourceLiterals returns every string literal in the product.
func sourceLiterals(t *testing.T) literalIndex {
	t.Helper()
	literals, seen := literalIndex{}, map[string]bool{}
	for _, s := range sourcetest.Files(t) {
		if s.IsTest || sourcetest.Within(s.Package, "lab") {
			continue
		}
		for n := range ast.Preorder(s.Syntax) {
			if lit, ok := n.(*ast.BasicLit); ok && lit.Kind == token.STRING && !seen[lit.Value] {
				seen[lit.Value] = true
				text, _ := strconv.Unquote(lit.Value)
				parts := formatVerb.Split(text, -1)
				longest := slices.MaxFunc(parts, func(a, b string) int { return len(a) - len(b) })
				key := longest[:min(len(longest), indexKeyLength)]
				literals[key] = append(literals[key], parts)
			}
		}
	}
	return literals
}

// fragmentsIn returns the parts of those literals whose parts all occur in format.
func fragmentsIn(format string, literals literalIndex) map[string]bool {
	var candidates [][]string
	seen := map[string]bool{}
	for from := range len(format) {
		for to := from + 1; to <= min(from+indexKeyLength, len(format)); to++ {
			if key := format[from:to]; literals[key] != nil && !seen[key] {
				seen[key] = true
				candidates = append(candidates, literals[key]...)
			}
		}
	}
	fragments := map[string]bool{}
	for _, parts := range candidates {
		if !slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(format, part) }) {
			for _, part := range parts {
				fragments[part] = true
			}
		}
	}
	return fragments
}

// composedOf reports whether text is a sequence of whole fragments and punctuation that splits no word.
func composedOf(text string, fragments map[string]bool) bool {
	isLetter := func(i int) bool { return i < len(text) && unicode.IsLetter(rune(text[i])) }
	reached := make([]bool, len(text)+1)
	reached[0] = true
	for from := range len(text) {
		for to := from + 1; reached[from] && to <= len(text); to++ {
			splitsWord := isLetter(to-1) && isLetter(to)
			punctuation := to == from+1 && !isLetter(from)
			reached[to] = reached[to] || punctuation || !splitsWord && fragments[text[from:to]]
		}
	}
	return reached[len(text)]
}

// A message that is reworded in the code must be reworded under its key too. Otherwise it would no longer be
// recognised, and so no longer be translated.
func TestMessagesMatchTheCode(t *testing.T) {
	testenv.Slow(t)
	t.Parallel()
	literals := sourceLiterals(t)
	for key, format := range messageGroup(t, "en", "server") {
		fragments := fragmentsIn(format, literals)
		for _, part := range formatVerb.Split(format, -1) {
			if !composedOf(part, fragments) {
				t.Errorf("no code produces %q: update or delete server.%s in the English message file", part, key)
			}
		}
	}
}

// Every message is translated into each language, in its current and its former wording, with valid arguments.
func TestMessagesAreTranslated(t *testing.T) {
	t.Parallel()
	pages, err := ui.New(all.Sections()...)
	if err != nil {
		t.Fatal(err)
	}
	example := func(format string) string {
		return formatVerb.ReplaceAllStringFunc(format, func(verb string) string {
			return map[byte]string{'%': "%", 'd': "7", 'f': "7", 'q': `"x"`, 's': "x", 'v': "x", 'w': "x"}[verb[len(verb)-1]]
		})
	}
	current, former := messageGroup(t, "en", "server"), messageGroup(t, "en", "server_former")
	for _, language := range ui.Languages {
		texts, translator := messageGroup(t, language, "message"), pages.In(language)
		for key := range texts {
			if current[key] == "" && former[key] == "" {
				t.Errorf("%s: message.%s has no server.%s in English", language, key, key)
			}
		}
		for key, format := range current {
			if texts[key] == "" && language != "en" {
				t.Errorf("%s lacks message.%s for %q", language, key, format)
			}
			got := translator.Said(example(format))
			if strings.Contains(got, "%!") {
				t.Errorf("%s: message.%s does not fit the arguments of %q: %s", language, key, format, got)
			}
			if former[key] != "" && translator.Said(example(former[key])) != got {
				t.Errorf("%s: the former wording of %s is not shown as %q", language, key, got)
			}
		}
	}
}

// Documents store messages that name a command, and earlier releases spelt some commands without their group.
func TestMessagesWithFormerCommandsAreTranslated(t *testing.T) {
	t.Parallel()
	pages, err := ui.New(all.Sections()...)
	if err != nil {
		t.Fatal(err)
	}
	const current = "far rejected the API key: set a new one with recto llm models key far"
	german := pages.In("de")
	got, want := german.Said(strings.Replace(current, "models ", "", 1)), german.Said(current)
	if got != want || strings.Contains(got, "rejected") {
		t.Errorf("the former message is shown as %q, and the current one as %q", got, want)
	}
}
