package textfile

import (
	"bytes"
	"regexp"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
)

// sampleBytes is the length of the part of a file from which its encoding is recognised.
const sampleBytes = 64 << 10

// Decode returns the content of a file as UTF-8, and reports whether the file is text.
func Decode(file []byte) (text string, ok bool) {
	text, _ = ToUTF8(file)
	text = strings.TrimRight(text, "\x00")
	if strings.Contains(text, "\x1b[") {
		text = colourCode.ReplaceAllString(text, "")
	}
	// A few control characters, such as a printer's escape codes, do not make a file binary.
	controls := 0
	cleaned := strings.Map(func(r rune) rune {
		if r == utf8.RuneError {
			controls++
		} else if r < ' ' && !strings.ContainsRune("\t\n\v\f\r\x1a", r) {
			controls++
			return ' '
		}
		return r
	}, text)
	return cleaned, !strings.Contains(text, "\x00") && 100*controls <= len(text)
}

// colourCode matches an escape sequence with which a terminal colours text.
var colourCode = regexp.MustCompile(`\x1b\[[\d;]*m`)

// declaration captures the encoding that an XML or HTML file declares.
var declaration = regexp.MustCompile(`(?i)(?:^\s*<\?xml[^>]*encoding|<meta[^<>]*charset)\s*=\s*["']?([\w.:-]+)`)

// ToUTF8 converts text in an unknown encoding, and returns the name of that encoding, such as "windows-1252". It goes by
// the byte order mark, the validity as UTF-8, a declaration in XML or HTML, and the most plausible words, in that order.
func ToUTF8(file []byte) (text, name string) {
	e, name := detectEncoding(file)
	if name == utf8Name {
		return strings.TrimPrefix(repairUTF8(file), "\ufeff"), name
	}
	decoded, _ := e.NewDecoder().Bytes(file) // invalid bytes are replaced
	return strings.TrimPrefix(string(decoded), "\ufeff"), name
}

const utf8Name = "utf-8"

// detectEncoding returns the encoding of file and its name.
func detectEncoding(file []byte) (e encoding.Encoding, name string) {
	starts := func(mark string) bool { return bytes.HasPrefix(file, []byte(mark)) }
	sample := file[:min(len(file), sampleBytes)]
	switch {
	case starts("\xff\xfe\x00\x00"), starts("\x00\x00\xfe\xff"):
		return utf32.UTF32(utf32.LittleEndian, utf32.UseBOM), "utf-32"
	case starts("\xff\xfe"), starts("\xfe\xff"), isUTF16(sample, 1):
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM), "utf-16"
	case isUTF16(sample, 0):
		return unicode.UTF16(unicode.BigEndian, unicode.UseBOM), "utf-16"
	case starts("\xef\xbb\xbf"), isMostlyUTF8(file):
		return unicode.UTF8, utf8Name
	}
	if m := declaration.FindSubmatch(sample[:min(len(sample), 2048)]); m != nil && !bytes.HasPrefix(bytes.ToLower(m[1]), []byte("utf")) {
		if declared, err := htmlindex.Get(string(m[1])); err == nil {
			return declared, strings.ToLower(string(m[1]))
		}
	}
	page := guessCodePage(file)
	return page.encoding, page.name
}

// isUTF16 reports whether sample is UTF-16 with many Latin characters. high is the offset of a character's high byte.
func isUTF16(sample []byte, high int) bool {
	latin, opposite := 0, 0
	for i := 0; i+1 < len(sample); i += 2 {
		if low := sample[i+1-high]; low == 0 {
			opposite++
		} else if sample[i+high] == 0 && (low >= ' ' || low == '\n' || low == '\r' || low == '\t') {
			latin++
		}
	}
	return latin >= 4 && (3*latin > len(sample) || 5*latin > len(sample) && 10*opposite < latin)
}

// isMostlyUTF8 reports whether file is UTF-8, apart from damaged or pasted characters.
func isMostlyUTF8(file []byte) bool {
	if utf8.Valid(file) {
		return true
	}
	valid, invalid := 0, 0
	for _, r := range string(file) {
		if r == utf8.RuneError {
			invalid++
		} else if r >= utf8.RuneSelf {
			valid++
		}
	}
	return valid > invalid
}

// repairUTF8 returns file with the bytes that are not UTF-8 read as Windows-1252.
func repairUTF8(file []byte) string {
	if utf8.Valid(file) {
		return string(file)
	}
	var out strings.Builder
	for len(file) > 0 {
		r, size := utf8.DecodeRune(file)
		if r == utf8.RuneError && size == 1 {
			r = charmap.Windows1252.DecodeByte(file[0])
		}
		out.WriteRune(r)
		file = file[size:]
	}
	return out.String()
}
