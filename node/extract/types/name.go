package types

import (
	"regexp"
	"strings"
)

var nonNameChars = regexp.MustCompile(`[^a-z0-9]+`)

var asciiReplacer = strings.NewReplacer("ä", "ae", "ö", "oe", "ü", "ue", "ß", "ss", "é", "e", "è", "e", "ê", "e", "à", "a", "â", "a",
	"ç", "c", "ô", "o", "î", "i", "û", "u")

// maxDerivedName leaves room for a numeric suffix.
const maxDerivedName = 60

// NameOf derives the name of a type or a field from its title: "Net weight" gives net_weight. It returns "" if the
// title has no Latin letter and no digit.
func NameOf(title string) string {
	name := strings.Trim(nonNameChars.ReplaceAllString(asciiReplacer.Replace(strings.ToLower(title)), "_"), "_")
	if name != "" && name[0] < 'a' {
		name = "x_" + name
	}
	return name[:min(len(name), maxDerivedName)]
}
