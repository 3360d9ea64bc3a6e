package filename

import (
	"fmt"
	"path"
	"regexp"
	"strings"

	"golang.org/x/text/cases"
)

// numberSuffix matches the number that Claim adds to a name.
var numberSuffix = regexp.MustCompile(` \(\d+\)$`)

// Set holds the names of the files of one export. Names that differ only in case count as the same, as they do on
// Windows and macOS. The zero value is empty.
type Set struct {
	taken map[string]bool
	last  map[string]int // the highest number that was tried for each requested name
	// folders holds the first spelling of each folder's path.
	folders map[string]string
}

// Fold returns a text that is equal for names that differ only in case.
func Fold(name string) string { return cases.Fold().String(name) }

// Claim adds name to s and returns it. If name is taken, Claim returns the first free one of "name (2).pdf",
// "name (3).pdf" and so on. A name that already has such a number continues the series of its base name. A folder keeps
// the spelling that it had first.
func (s *Set) Claim(name string) string {
	if s.taken == nil {
		s.taken, s.last, s.folders = map[string]bool{}, map[string]int{}, map[string]string{}
	}
	name = s.respellFolders(name)
	extension := path.Ext(name)
	stem := strings.TrimSuffix(name, extension)
	if base := numberSuffix.ReplaceAllString(stem, ""); s.last[Fold(base+extension)] > 0 {
		stem = base
	}
	for key := Fold(stem + extension); ; {
		candidate := stem + extension
		if s.last[key]++; s.last[key] > 1 {
			candidate = fmt.Sprintf("%s (%d)%s", stem, s.last[key], extension)
		}
		if !s.taken[Fold(candidate)] {
			s.taken[Fold(candidate)] = true
			return candidate
		}
	}
}

// respellFolders returns name with the first spelling of each of its folders.
func (s *Set) respellFolders(name string) string {
	dir, base := path.Split(name)
	if dir == "" {
		return name
	}
	key := Fold(dir)
	if s.folders[key] == "" {
		s.folders[key] = s.respellFolders(strings.TrimSuffix(dir, "/")) + "/"
	}
	return s.folders[key] + base
}
