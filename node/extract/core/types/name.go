package types

import (
	"regexp"
	"strings"

	"golang.org/x/text/unicode/norm"
)

var nonNameChars = regexp.MustCompile(`[^a-z0-9]+`)

var accents = regexp.MustCompile(`\p{Mn}`)

// asciiReplacer transliterates German umlauts, and the Latin letters that are not a base letter with an accent.
var asciiReplacer = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "ß", "ss", "æ", "ae", "œ", "oe", "ø", "o", "ł", "l",
	"đ", "d", "ð", "d", "þ", "th", "ħ", "h", "ı", "i")

// maxDerivedName leaves room for a numeric suffix.
const maxDerivedName = 60

// NameOf derives the name of a type or a field from its title: "Net weight" gives net_weight. It returns "" if the
// title has no Latin letter and no digit.
func NameOf(title string) string {
	name := asciiReplacer.Replace(strings.ToLower(norm.NFC.String(title)))
	name = accents.ReplaceAllString(norm.NFD.String(name), "")
	name = strings.Trim(nonNameChars.ReplaceAllString(name, "_"), "_")
	if name != "" && name[0] < 'a' {
		name = "x_" + name
	}
	return name[:min(len(name), maxDerivedName)]
}
