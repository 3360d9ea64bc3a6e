package repocheck_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"testing"

	"github.com/recto-edge/recto/lab/sourcetest"
)

const (
	imageFolder       = "docs/images"
	screenshotsSource = "node/e2e/screenshots_test.go"
)

// savedImage matches a call that writes an image of the manual.
var savedImage = regexp.MustCompile(`\.save(?:Area)?\("([^"]+)"`)

// TestScreenshotsMatchTheManual checks that the images that make screenshots writes, those that are committed, and those
// that the pages show are the same. TestLinksResolve checks that a shown image exists.
func TestScreenshotsMatchTheManual(t *testing.T) {
	t.Parallel()
	files := os.DirFS(sourcetest.Root(t))
	source, err := fs.ReadFile(files, screenshotsSource)
	if err != nil {
		t.Fatal(err)
	}
	var written []string
	for _, match := range savedImage.FindAllSubmatch(source, -1) {
		written = append(written, path.Join(imageFolder, string(match[1])))
	}
	var shown []string
	for _, page := range glob(t, files, "*.md", "docs/*.md", "docs/*/*.md") {
		text, err := fs.ReadFile(files, page)
		if err != nil {
			t.Fatal(err)
		}
		_, links := parseMarkdown(page, text)
		for _, l := range links {
			shown = append(shown, l.target)
		}
	}
	committed := glob(t, files, imageFolder+"/*")
	for _, name := range committed {
		if !slices.Contains(written, name) {
			t.Errorf("make screenshots does not write %s. Add the image to %s, or delete it", name, screenshotsSource)
		}
	}
	for _, name := range written {
		if !slices.Contains(committed, name) {
			t.Errorf("%s does not exist. Run make screenshots", name)
		}
		if !slices.Contains(shown, name) {
			t.Errorf("no page shows %s. Delete the image, and its step in %s", name, screenshotsSource)
		}
	}
}

// glob returns the names of the files that match any of the patterns.
func glob(t *testing.T, files fs.FS, patterns ...string) []string {
	t.Helper()
	var names []string
	for _, pattern := range patterns {
		matches, err := fs.Glob(files, pattern)
		if err != nil {
			t.Fatal(err)
		}
		names = append(names, matches...)
	}
	return names
}
