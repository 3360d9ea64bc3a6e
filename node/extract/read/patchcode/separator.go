package patchcode

import (
	"slices"
	"strings"

	"github.com/recto-edge/recto/node/doc"
)

// SeparatorText is what the text of a code on a separator sheet begins with.
// "RECTO-SEPARATOR type=invoice" also names the type of the document that follows.
const SeparatorText = "RECTO-SEPARATOR"

// patchText is what other scanning programs print as a bar code on their sheets.
const patchText = "PATCHT"

// Separator reports whether a page separates documents, and which type it asks for.
// Patch 2 and 3 separate as T does: upside down a T is a 3, and scanning programs
// use all three.
func Separator(p doc.Page) (typ string, ok bool) {
	for _, s := range p.Symbols {
		text := strings.TrimSpace(s.Text)
		if rest, mine := strings.CutPrefix(strings.ToUpper(text), SeparatorText); mine {
			if at := strings.Index(rest, "TYPE="); at >= 0 {
				typ, _, _ = strings.Cut(strings.ToLower(rest[at+len("TYPE="):]), " ")
			}
			ok = true
		}
		ok = ok || strings.EqualFold(text, patchText) || slices.Contains([]string{PatchFormat + "t", PatchFormat + "2", PatchFormat + "3"}, s.Format)
	}
	return typ, ok
}
