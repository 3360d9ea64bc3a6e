package textfile

import (
	"regexp"
	"strings"
)

// Clean returns the decoded content of a file without control characters, and reports whether the file is text.
func Clean(text string) (_ string, isText bool) {
	text = strings.TrimRight(text, "\x00")
	if strings.Contains(text, "\x1b[") {
		text = colourCode.ReplaceAllString(text, "")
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

// colourCode matches an escape sequence with which a terminal colours text.
var colourCode = regexp.MustCompile(`\x1b\[[\d;]*m`)
