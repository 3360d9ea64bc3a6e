package list

import (
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"github.com/recto-edge/recto/node/extract/read/textfile"
)

// decodeText converts the contents b of a text file to UTF-8. name is the encoding that it detected, such as
// "windows-1252".
func decodeText(b []byte) (text, name string) {
	if text, name = textfile.ToUTF8(b); name == "utf-8" {
		text = fixDoubleEncoding(text)
	}
	return text, name
}

// fixDoubleEncoding repairs UTF-8 text that was read as Windows-1252 and encoded as UTF-8 again: "BÃ¼ro".
func fixDoubleEncoding(s string) string {
	if !strings.ContainsAny(s, "ÃÂÄÅ") {
		return s
	}
	once, err := charmap.Windows1252.NewEncoder().String(s)
	if err != nil || !utf8.ValidString(once) {
		return s
	}
	return once
}
