package filename

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// maxStemBytes limits a name without its extension. File systems allow 255 bytes, which leaves room for a number.
const maxStemBytes = 200

// reservedName matches the names that Windows takes for devices, whatever their extension.
var reservedName = regexp.MustCompile(`(?i)^(con|prn|aux|nul|conin\$|conout\$|(com|lpt)[0-9¹²³]) *(\.|$)`)

var negativeNumber = regexp.MustCompile(`^-\d`)

// sanitise returns text in NFC, on one line, and without the characters that a file system forbids or that would
// disguise a name, such as a right-to-left override.
func sanitise(text string) string {
	text = strings.Map(func(r rune) rune {
		switch {
		case unicode.IsSpace(r):
			return ' '
		case strings.ContainsRune(`/\:|`, r):
			return '-'
		case r == '\u200c', r == '\u200d': // the joiners are part of the spelling in Persian and Indic scripts
			return r
		case strings.ContainsRune(`<>"?*`, r), r == utf8.RuneError, !unicode.IsGraphic(r):
			return -1
		}
		return r
	}, text)
	return norm.NFC.String(strings.Join(strings.Fields(text), " "))
}

// finish turns sanitised text into the name of a file or folder that is neither hidden nor reserved, and that no
// command takes for a flag. It returns "" if nothing remains.
func finish(text string) string {
	if negativeNumber.MatchString(text) { // the sign is part of the value
		text = "_" + text
	}
	text = strings.TrimRight(truncate(strings.TrimLeft(text, ". -"), maxStemBytes), ". ")
	if reservedName.MatchString(text) {
		return "_" + text
	}
	return text
}

// truncate returns the longest prefix of text that has whole characters and at most limit bytes.
func truncate(text string, limit int) string {
	if len(text) <= limit {
		return text
	}
	for limit > 0 && !utf8.RuneStart(text[limit]) {
		limit--
	}
	return text[:limit]
}
