package promise

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

var (
	codePattern = regexp.MustCompile("(?ms)^ *```.*?^ *```|`[^`\n]+`|^    [^\n]+")
	wordPattern = regexp.MustCompile(`\w+`)
)

// ManualCode returns the code blocks and code spans of the manual, one after the other on separate lines. root is the
// folder of the repository.
func ManualCode(t testing.TB, root string) string {
	t.Helper()
	var code []string
	for _, pattern := range []string{"README.md", "docs/*.md", "docs/reference/*.md"} {
		pages, err := filepath.Glob(filepath.Join(root, pattern))
		if err != nil || len(pages) == 0 {
			t.Fatalf("no page matches %s (error %v)", pattern, err)
		}
		for _, page := range pages {
			text, err := os.ReadFile(page)
			if err != nil {
				t.Fatal(err)
			}
			code = append(code, codePattern.FindAllString(string(text), -1)...)
		}
	}
	return strings.Join(code, "\n")
}

// Shows returns a function that reports whether code contains each word of its argument.
func Shows(code string) func(names string) bool {
	shown := map[string]bool{}
	for _, word := range wordPattern.FindAllString(code, -1) {
		shown[word] = true
	}
	return func(names string) bool {
		for _, word := range wordPattern.FindAllString(names, -1) {
			if !shown[word] {
				return false
			}
		}
		return true
	}
}
