package mrz

import (
	"strings"

	"github.com/recto-edge/recto/node/extract/core/pattern"
)

// nameField is a surname or the given names and where they stand.
type nameField struct {
	value, raw string
	at         span
}

// names splits the line of names. The French card has the surname in the upper
// and the given names in the lower line.
func (z *zone) names() [2]nameField {
	if z.layout.prefix == "IDFRA" {
		return [2]nameField{z.name(span{0, 5, 30}), z.name(span{1, 13, 27})}
	}
	s := z.layout.names
	text := z.cut(s)
	at := strings.Index(strings.TrimRight(text, "<"), "<<")
	if at < 0 {
		return [2]nameField{z.name(s), {}}
	}
	return [2]nameField{z.name(span{s.line, s.from, s.from + at}), z.name(span{s.line, s.from + at + 2, s.to})}
}

// name reads one name: letters only, fillers are blanks.
func (z *zone) name(s span) nameField {
	raw := strings.TrimRight(z.cut(s), "<")
	s.to = s.from + len(raw)
	value := strings.Join(strings.FieldsFunc(letters(raw), func(r rune) bool { return r == '<' }), " ")
	z.put(s.line, s.from, letters(raw))
	return nameField{value: value, raw: raw, at: s}
}

// initial gives the letter behind the names that was taken for a filler: it may be one, or the last initial.
func (z *zone) initial() string {
	line := z.layout.names.line
	if z.layout.hasDigits(line) || line >= len(z.at) {
		return ""
	}
	read := z.at[line].text
	names := strings.TrimRight(cleanNames(read), "<")
	if rest := read[min(len(names), len(read)):] + "<<<"; rest[0] == '<' && strings.Contains("KCX", rest[1:2]) && rest[2] == '<' {
		return rest[1:2]
	}
	return ""
}

// misreadTail is a run at the end in which the letters that fillers are
// taken for stand in place of most of them.
var misreadTail = pattern.New(`<[<KCXELS]{4,}$|[KCX]{4,}$`)

// cleanNames makes fillers of what follows the names.
func cleanNames(s string) string {
	s = misreadTail.ReplaceAllStringFunc(s, func(m string) string {
		if strings.Count(m, "<")*3 < len(m) && strings.Trim(m[1:], "KC") != "" {
			return m // could be a name
		}
		return fillers(m)
	})
	names, _, _ := strings.Cut(s, "<<<") // after three fillers nothing but fillers follows
	return fit(names, len(s))
}
