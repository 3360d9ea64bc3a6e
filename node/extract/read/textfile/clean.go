package textfile

import (
	"regexp"
	"strings"
	"unicode/utf8"
)

// Clean returns the decoded content of a file without control characters, and reports whether the file is text.
func Clean(text string) (_ string, isText bool) {
	text = strings.TrimRight(text, "\x00")
	if strings.Contains(text, "\x1b[") {
		text = colourCode.ReplaceAllString(text, "")
	}
	if !hasControlByte(text) && utf8.ValidString(text) {
		return text, true
	}
	// A few control characters, such as a printer's escape codes, do not make a file binary. Neither do the
	// replacement characters of a wrong guess.
	controls := 0
	cleaned := strings.Map(func(r rune) rune {
		if r < ' ' && !strings.ContainsRune("\t\n\v\f\r\x1a", r) {
			controls++
			return ' '
		}
		return r
	}, text)
	return cleaned, !strings.Contains(text, "\x00") && 100*controls <= len(text)
}

// hasControlByte reports whether text has a control character other than white space.
func hasControlByte(text string) bool {
	for i := range len(text) {
		if c := text[i]; c < ' ' && (c < '\t' || c > '\r') {
			return true
		}
	}
	return false
}

// colourCode matches an escape sequence with which a terminal colours text.
var colourCode = regexp.MustCompile(`\x1b\[[\d;]*m`)
