package durable

import (
	"path/filepath"
	"strings"
)

var escapePattern = strings.NewReplacer(`\`, `\\`, `[`, `\[`, `*`, `\*`, `?`, `\?`)

// Glob returns the paths below dir that match pattern. Unlike filepath.Glob, it takes dir literally, so it also finds
// the files of a folder whose path contains square brackets.
func Glob(dir, pattern string) ([]string, error) {
	return filepath.Glob(filepath.Join(escapePattern.Replace(dir), pattern))
}
