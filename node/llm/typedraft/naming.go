package typedraft

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"regexp"
	"strings"
	"unicode"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/core/types"
)

// NameOf returns a valid name for the type or field with the given title. Names are ASCII, so a title in another script
// is named by its checksum. A running number would let a new field inherit the stored values of a removed field.
func NameOf(title string) string {
	name := types.NameOf(title)
	if name != "" && !hasOtherScript(title) {
		return name
	}
	return fmt.Sprintf("%.50s_%08x", cmp.Or(name, "x"), crc32.ChecksumIEEE([]byte(strings.ToLower(title))))
}

func hasOtherScript(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool {
		return unicode.IsLetter(r) && !unicode.In(r, unicode.Latin, unicode.Common)
	})
}

var (
	identifier = regexp.MustCompile(`^[a-z]\w*$`)
	word       = regexp.MustCompile(`[\pL\pM\pN]+`)
)

// propertyName returns the JSON name for a row's name. An identifier remains as it is, and so does another script.
func propertyName(name string) string {
	switch {
	case identifier.MatchString(name):
		return name
	case hasOtherScript(name):
		return strings.Join(word.FindAllString(strings.ToLower(name), -1), "_")
	}
	return cmp.Or(types.NameOf(name), name)
}

// titleOf returns the title of a field that has only a name.
func titleOf(name string) string {
	letters := []rune(strings.ReplaceAll(name, "_", " "))
	if len(letters) > 0 {
		letters[0] = unicode.ToUpper(letters[0])
	}
	return string(letters)
}

// nameSet holds the names that are in use.
type nameSet map[string]bool

// take adds name to s, with a number if it is in use, and returns what it added.
func (s nameSet) take(name string) string {
	free := name
	for n := 2; s[free]; n++ {
		free = fmt.Sprintf("%.58s_%d", name, n)
	}
	s[free] = true
	return free
}

// nameFields gives distinct names to the fields that have none. wanted returns the preferred name for an index.
func nameFields(specs []doc.FieldSpec, wanted func(int) string) {
	taken := nameSet{}
	for i, f := range specs {
		if f.Name != "" {
			specs[i].Name = taken.take(f.Name)
		}
	}
	for i, f := range specs {
		if f.Name == "" {
			specs[i].Name = taken.take(wanted(i))
		}
	}
}

// derivedName returns the name for a new field that was converted from a schema.
func derivedName(f doc.FieldSpec) string {
	if hasOtherScript(f.Pointer) || types.NameOf(f.Pointer+f.Title) == "" {
		return NameOf(f.Pointer)
	}
	return f.Name
}
