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

// sampled is how many bytes with other than plain letters are looked at to tell how a file is written.
const sampled = 64 << 10

// decoded gives the text of a file and the name of the encoding it is in. What says how it is written is believed; else
// it is the code page in which its letters make words.
func decoded(b []byte) (text, name string) {
	if rest, ok := bytes.CutPrefix(b, []byte("\xef\xbb\xbf")); ok && utf8.Valid(rest) {
		return string(rest), "utf-8"
	}
	if order, ok := utf16Order(b); ok {
		if out, err := utf.UTF16(order, utf.UseBOM).NewDecoder().Bytes(b); err == nil {
			return strings.TrimPrefix(string(out), "\ufeff"), "utf-16"
		}
	}
	if utf8.Valid(b) {
		return undoubled(string(b)), "utf-8"
	}
	if text, ok := mixed(b); ok {
		return text, "utf-8"
	}
	sample := foreign(b)
	best, most := pages()[0], math.MinInt
	for _, p := range pages() {
		out, err := p.enc.NewDecoder().Bytes(sample)
		if err != nil {
			continue
		}
		if n := sense(string(out)) + p.home(sample); n > most {
			best, most = p, n
		}
	}
	out, err := best.enc.NewDecoder().Bytes(b)
	if err != nil {
		return string(bytes.ToValidUTF8(b, []byte("\ufffd"))), "utf-8"
	}
	return string(out), best.name
}

// utf16Order says whether a text is in UTF-16, by its mark or by the zeros beside plain letters, and in which order.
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

// undoubled takes back what a program did that read UTF-8 as Windows-1252 and wrote it as UTF-8: "BÃ¼ro".
func undoubled(s string) string {
	if !strings.ContainsAny(s, "ÃÂÄÅ") {
		return s
	}
	once, err := charmap.Windows1252.NewEncoder().String(s)
	if err != nil || !utf8.ValidString(once) {
		return s
	}
	return once
}

// mixed reads a text in UTF-8 into which something in Windows-1252 was pasted. ok is false where less than half of its other
// letters are UTF-8.
func mixed(b []byte) (text string, ok bool) {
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

// foreign gives the lines of a text that have other than plain letters.
func foreign(b []byte) []byte {
	var out []byte
	for line := range bytes.Lines(b) {
		if bytes.ContainsFunc(line, func(r rune) bool { return r >= utf8.RuneSelf }) {
			if out = append(out, line...); len(out) > sampled {
				break
			}
		}
	}
	return out
}

// codePage is how programs of some countries write texts.
type codePage struct {
	name string
	enc  encoding.Encoding
	at   *regexp.Regexp // what tells these countries: VAT numbers, telephones, domains
}

// home gives what speaks for a code page where the letters alone may not tell: lines from its countries that say something else
// in Windows-1252, less those from elsewhere.
func (p codePage) home(sample []byte) int {
	if p.at == nil {
		return 0
	}
	n := 0
	for line := range bytes.Lines(sample) {
		own, err := p.enc.NewDecoder().Bytes(line)
		west, _ := charmap.Windows1252.NewDecoder().Bytes(line) // it has a letter for each byte
		switch {
		case err != nil || bytes.Equal(own, west):
		case p.at.Match(line):
			n += 2
		default:
			n -= 2
		}
	}
	return n
}

// pages gives the code pages, the commonest first.
func pages() []codePage {
	at := func(codes, phones, domains string) *regexp.Regexp {
		return regexp.MustCompile(`\b(?:` + codes + `)\d{7,10}\b|\+(?:` + phones + `)\d?\b|\.(?:` + domains + `)\b`)
	}
	out := []codePage{
		{"windows-1252", charmap.Windows1252, nil},
		{"windows-1250", charmap.Windows1250, at("CZ|SK|PL|HU|HR|SI|RO", "420|421|48|36|385|386|40", "cz|sk|pl|hu|hr|si|ro")},
		{"windows-1254", charmap.Windows1254, at("TR", "90", "tr")},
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

// sense says how well the letters of a text fit their neighbours: letters of one script stand together, capitals
// begin words or fill them, and signs stand between words.
func sense(s string) int {
	n, before := 0, ' '
	for i, r := range s {
		if r >= utf8.RuneSelf {
			next, _ := utf8.DecodeRuneInString(s[i+utf8.RuneLen(r):])
			n += fits(before, r, next)
		}
		before = r
	}
	return n
}

func fits(before, r, next rune) int {
	letters := 0 // beside it
	plain := 0   // of these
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
	case r >= '\uff61' && r <= '\uff9f': // half as wide as others: what other Asian texts look like in Japanese
		return 1
	case unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul):
		return 3 * min(letters, 1) // of two bytes, which have to outweigh two letters
	case !unicode.Is(unicode.Latin, r):
		return 2 * min(letters, 1)
	case letters == 2 && plain == 0:
		return -2 // words of Latin letters have plain ones too
	}
	return 1
}
