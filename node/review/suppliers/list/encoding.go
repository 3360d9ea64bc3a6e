package list

import (
	"bytes"
	"math"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/htmlindex"
	utf "golang.org/x/text/encoding/unicode"
)

// encodingSampleBytes is the amount of non-ASCII lines that is examined to detect the encoding.
const encodingSampleBytes = 64 << 10

// decodeText converts the contents b of a text file to UTF-8. name is the encoding that it detected, such as
// "windows-1252". A byte order mark or valid UTF-8 settles the encoding. Otherwise it picks the code page that
// yields the most plausible words.
func decodeText(b []byte) (text, name string) {
	if rest, ok := bytes.CutPrefix(b, []byte("\xef\xbb\xbf")); ok && utf8.Valid(rest) {
		return string(rest), "utf-8"
	}
	if order, ok := utf16Order(b); ok {
		if out, err := utf.UTF16(order, utf.UseBOM).NewDecoder().Bytes(b); err == nil {
			return strings.TrimPrefix(string(out), "\ufeff"), "utf-16"
		}
	}
	if utf8.Valid(b) {
		return fixDoubleEncoding(string(b)), "utf-8"
	}
	if text, ok := decodeMixedUTF8(b); ok {
		return text, "utf-8"
	}
	sample := sampleNonASCIILines(b)
	best, bestScore := codePages()[0], math.MinInt
	for _, p := range codePages() {
		out, err := p.enc.NewDecoder().Bytes(sample)
		if err != nil {
			continue
		}
		if n := plausibilityScore(string(out)) + p.countryScore(sample); n > bestScore {
			best, bestScore = p, n
		}
	}
	out, err := best.enc.NewDecoder().Bytes(b)
	if err != nil {
		return string(bytes.ToValidUTF8(b, []byte("\ufffd"))), "utf-8"
	}
	return string(out), best.name
}

// utf16Order returns the byte order of b and whether b is UTF-16, judged by its byte order mark or the zero bytes
// of ASCII characters.
func utf16Order(b []byte) (utf.Endianness, bool) {
	switch {
	case bytes.HasPrefix(b, []byte("\xff\xfe")):
		return utf.LittleEndian, true
	case bytes.HasPrefix(b, []byte("\xfe\xff")):
		return utf.BigEndian, true
	}
	head, zeros := b[:min(len(b), 4096)], [2]int{}
	for i, c := range head {
		if c == 0 {
			zeros[i%2]++
		}
	}
	switch {
	case zeros[1] > len(head)/5 && zeros[0] < zeros[1]/10:
		return utf.LittleEndian, true
	case zeros[0] > len(head)/5 && zeros[1] < zeros[0]/10:
		return utf.BigEndian, true
	}
	return utf.LittleEndian, false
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

// decodeMixedUTF8 decodes UTF-8 text that contains pasted Windows-1252 bytes. ok is false unless most of the
// non-ASCII characters are valid UTF-8.
func decodeMixedUTF8(b []byte) (text string, ok bool) {
	var out strings.Builder
	good, bad := 0, 0
	for len(b) > 0 {
		r, n := utf8.DecodeRune(b)
		switch {
		case r == utf8.RuneError && n == 1:
			bad++
			r = charmap.Windows1252.DecodeByte(b[0])
		case n > 1:
			good++
		}
		out.WriteRune(r)
		b = b[n:]
	}
	return out.String(), good > bad
}

// sampleNonASCIILines returns the lines of b that contain non-ASCII bytes, up to about encodingSampleBytes.
func sampleNonASCIILines(b []byte) []byte {
	var out []byte
	for line := range bytes.Lines(b) {
		if bytes.ContainsFunc(line, func(r rune) bool { return r >= utf8.RuneSelf }) {
			if out = append(out, line...); len(out) > encodingSampleBytes {
				break
			}
		}
	}
	return out
}

// codePage is a legacy text encoding.
type codePage struct {
	name         string
	enc          encoding.Encoding
	countryHints *regexp.Regexp // matches VAT numbers, telephone numbers and domains of its countries
}

// countryScore rates how likely a text is to use the code page p, judging by the countries that the text refers
// to. It helps when the letters alone leave the encoding unclear. Only lines of sample that decode differently in
// p and in Windows-1252 count. Such a line raises the score if it has a VAT number, telephone number or domain of
// a country that uses p. Otherwise the line lowers the score.
func (p codePage) countryScore(sample []byte) int {
	if p.countryHints == nil {
		return 0
	}
	n := 0
	for line := range bytes.Lines(sample) {
		own, err := p.enc.NewDecoder().Bytes(line)
		west, _ := charmap.Windows1252.NewDecoder().Bytes(line) // every byte decodes
		switch {
		case err != nil || bytes.Equal(own, west):
		case p.countryHints.Match(line):
			n += 2
		default:
			n -= 2
		}
	}
	return n
}

// codePages returns the supported code pages, most common first.
func codePages() []codePage {
	hints := func(codes, phones, domains string) *regexp.Regexp {
		return regexp.MustCompile(`\b(?:` + codes + `)\d{7,10}\b|\+(?:` + phones + `)\d?\b|\.(?:` + domains + `)\b`)
	}
	out := []codePage{
		{"windows-1252", charmap.Windows1252, nil},
		{"windows-1250", charmap.Windows1250, hints("CZ|SK|PL|HU|HR|SI|RO", "420|421|48|36|385|386|40", "cz|sk|pl|hu|hr|si|ro")},
		{"windows-1254", charmap.Windows1254, hints("TR", "90", "tr")},
		{"windows-1251", charmap.Windows1251, nil}, {"windows-1253", charmap.Windows1253, nil},
		{"windows-1255", charmap.Windows1255, nil}, {"windows-1256", charmap.Windows1256, nil},
		{"macintosh", charmap.Macintosh, nil}, {"ibm850", charmap.CodePage850, nil}, {"ibm852", charmap.CodePage852, nil},
	}
	for _, name := range []string{"shift_jis", "gb18030", "big5", "euc-kr", "euc-jp"} {
		if e, err := htmlindex.Get(name); err == nil {
			out = append(out, codePage{name, e, nil})
		}
	}
	return out
}

// plausibilityScore rates whether s was decoded with the right text encoding; higher is more likely. It checks
// each non-ASCII character against its neighbours. In real text a word uses one script, capitals start or fill a
// word, and symbols come between words.
func plausibilityScore(s string) int {
	n, before := 0, ' '
	for i, r := range s {
		if r >= utf8.RuneSelf {
			next, _ := utf8.DecodeRuneInString(s[i+utf8.RuneLen(r):])
			n += runePlausibility(before, r, next)
		}
		before = r
	}
	return n
}

// runePlausibility rates how plausible the non-ASCII character r is between before and next. Negative scores
// suggest a wrong encoding.
func runePlausibility(before, r, next rune) int {
	letters := 0 // letters next to r
	plain := 0   // how many of those are ASCII
	for _, c := range []rune{before, next} {
		if unicode.IsLetter(c) {
			letters++
			if c < utf8.RuneSelf {
				plain++
			}
		}
	}
	switch {
	case r == utf8.RuneError || unicode.IsControl(r):
		return -20
	case !unicode.IsLetter(r) && letters == 2 && !strings.ContainsRune("’‘·", r):
		return -4
	case !unicode.IsLetter(r):
		return -letters / 2
	case unicode.IsUpper(r) && (unicode.IsLower(before) || unicode.IsLetter(before) && unicode.IsLower(next)):
		return -4
	case !unicode.Is(unicode.Latin, r) && plain > 0:
		return -4 // two scripts in one word
	case r >= '\uff61' && r <= '\uff9f': // half-width katakana: other Asian text decoded as Japanese
		return 1
	case unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul):
		return 3 * min(letters, 1) // two bytes each, so they must outweigh two letters
	case !unicode.Is(unicode.Latin, r):
		return 2 * min(letters, 1)
	case letters == 2 && plain == 0:
		return -2 // Latin words also have ASCII letters
	}
	return 1
}
