// Package charset converts bytes to text. It is the only package that decides which character encoding a file has.
package charset

import (
	"bytes"
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/gogs/chardet"
	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/htmlindex"
	"golang.org/x/text/encoding/ianaindex"
	"golang.org/x/text/encoding/unicode/utf32"
)

// Names of encodings, as Decode and Canonical return them.
const (
	UTF8    = "utf-8"
	Western = "windows-1252"
)

// Hints holds what is known about an encoding, apart from the bytes. Decode ignores a name that is empty or unknown.
type Hints struct {
	// Chosen is the encoding that a user chose for this file.
	Chosen string
	// Declared is the encoding that the container states, such as the charset of a MIME part.
	Declared string
	// Default takes the place of a guess.
	Default string
}

// Decoded is the result of Decode.
type Decoded struct {
	// Text is valid UTF-8 without a byte order mark. U+FFFD replaces bytes that are invalid in the encoding.
	Text string
	// Encoding is the name of the encoding, such as "windows-1252".
	Encoding string
	// Guessed reports that characters outside ASCII may be wrong: the encoding was detected, or some bytes are invalid in it.
	Guessed bool
}

// Decode converts b to text. The first of these decides the encoding: a byte order mark, h.Chosen, h.Declared, validity
// as UTF-8, a declaration in XML or HTML, h.Default, and a guess.
//
// A declaration within the file ranks below valid UTF-8, because editors keep the declaration when they convert a file.
// A declaration of UTF-8 or ASCII that the bytes contradict is ignored.
func Decode(b []byte, h Hints) Decoded {
	name := statedEncoding(b, h)
	guessed := name == ""
	if guessed {
		name = guessEncoding(b)
	}
	if name != UTF8 || !utf8.Valid(b) {
		e, _ := lookUp(name)
		b, _ = e.NewDecoder().Bytes(b) // invalid bytes are replaced
		guessed = guessed || bytes.ContainsRune(b, utf8.RuneError)
	}
	return Decoded{Text: strings.TrimPrefix(string(b), "\ufeff"), Encoding: name, Guessed: guessed}
}

// Canonical returns the usual name of an encoding, such as "windows-1250" for "CP1250". An empty name stays empty.
func Canonical(name string) (string, error) {
	e, canonical := lookUp(name)
	if e == nil && name != "" {
		return "", fmt.Errorf("the encoding %q is unknown: use a name such as utf-8, windows-1252, windows-1250, iso-8859-2 or shift_jis", name)
	}
	return canonical, nil
}

// Common lists the encodings that menus offer.
var Common = []string{
	UTF8, Western, "windows-1250", "windows-1251", "windows-1253", "windows-1254", "windows-1255", "windows-1256", "windows-1257",
	"windows-1258", "windows-874", "iso-8859-2", "iso-8859-5", "iso-8859-7", "iso-8859-15", "ibm850", "ibm852", "ibm866", "koi8-r",
	"macintosh", "shift_jis", "euc-jp", "gb18030", "big5", "euc-kr", "utf-16le", "utf-16be",
}

// DependsOnGuess reports whether text has a character outside ASCII, which another encoding could have made a different one.
func DependsOnGuess(text string) bool {
	return strings.ContainsFunc(text, func(r rune) bool { return r >= utf8.RuneSelf })
}

// signatures lists the byte order marks, and the starts by which the XML standard identifies UTF-16 without one.
var signatures = []struct{ start, name string }{
	{"\xef\xbb\xbf", UTF8},
	{"\xff\xfe\x00\x00", "utf-32le"},
	{"\x00\x00\xfe\xff", "utf-32be"},
	{"\xff\xfe", "utf-16le"},
	{"\xfe\xff", "utf-16be"},
	{"<\x00", "utf-16le"},
	{"\x00<", "utf-16be"},
}

// declaration captures the encoding that an XML or HTML file declares within its first declarationBytes.
var declaration = regexp.MustCompile(`(?i)(?:^\s*<\?xml[^>]*encoding|<meta[^<>]*charset)\s*=\s*["']?([\w.:-]+)`)

const declarationBytes = 2048

// statedEncoding returns the name of the encoding of b, or "" if only a guess can decide it.
func statedEncoding(b []byte, h Hints) string {
	for _, s := range signatures {
		if bytes.HasPrefix(b, []byte(s.start)) {
			return s.name
		}
	}
	if _, name := lookUp(h.Chosen); name != "" {
		return name
	}
	if name := declaredEncoding(h.Declared); name != "" {
		return name
	}
	if utf8.Valid(b) {
		return UTF8
	}
	if m := declaration.FindSubmatch(b[:min(len(b), declarationBytes)]); m != nil {
		// A declaration that can be read as ASCII is not in UTF-16 or UTF-32.
		if name := declaredEncoding(string(m[1])); name != "" && !strings.HasPrefix(name, "utf") {
			return name
		}
	}
	_, name := lookUp(h.Default)
	return name
}

// declaredEncoding returns the name of a declared encoding, or "" for UTF-8 and ASCII, which the bytes must confirm.
func declaredEncoding(label string) string {
	if _, name := lookUp(label); name != UTF8 && !strings.Contains(strings.ToLower(label), "ascii") {
		return name
	}
	return ""
}

// guessEncoding returns the name of the encoding that the detector rates highest, or Western if it finds none.
func guessEncoding(b []byte) string {
	const sampleBytes = 1 << 20
	found, _ := chardet.NewTextDetector().DetectAll(b[:min(len(b), sampleBytes)]) // it fails if it finds none
	// The detector returns equal ratings in random order, but a file must always give the same text.
	slices.SortFunc(found, func(a, b chardet.Result) int {
		return cmp.Or(b.Confidence-a.Confidence, strings.Compare(tieKey(a), tieKey(b)))
	})
	for _, r := range found {
		if _, name := lookUp(r.Charset); name != "" {
			return name
		}
	}
	return Western
}

// tieKey orders equal ratings: Western first, and the others by name.
func tieKey(r chardet.Result) string {
	if _, name := lookUp(r.Charset); name == Western {
		return ""
	}
	return r.Charset
}

// lookUp returns the encoding that browsers or IANA know by a label, and its usual name. It returns nil and "" if there
// is no decoder for the label.
func lookUp(label string) (encoding.Encoding, string) {
	switch label = strings.ToLower(strings.TrimSpace(label)); label {
	case "utf-32", "utf-32le":
		return utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM), "utf-32le"
	case "utf-32be":
		return utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM), label
	case "gb-18030": // the detector's spelling
		label = "gb18030"
	}
	if e, err := htmlindex.Get(label); err == nil && e != encoding.Replacement {
		name, _ := htmlindex.Name(e) // e is from this index
		return e, name
	}
	if e, err := ianaindex.IANA.Encoding(label); err == nil && e != nil {
		name, _ := ianaindex.IANA.Name(e) // e is from this index
		return e, strings.ToLower(name)
	}
	return nil, ""
}
