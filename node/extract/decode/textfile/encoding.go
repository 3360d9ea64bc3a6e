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
	decoded, err := detectEncoding(file).NewDecoder().Bytes(file)
	text = strings.TrimRight(strings.TrimPrefix(string(decoded), "\ufeff"), "\x00")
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
	return cleaned, err == nil && !strings.Contains(text, "\x00") && 100*controls <= len(text)
}

// colourCode matches an escape sequence with which a terminal colours text.
var colourCode = regexp.MustCompile(`\x1b\[[\d;]*m`)

// declaration captures the encoding that an XML or HTML file declares.
var declaration = regexp.MustCompile(`(?i)(?:^\s*<\?xml[^>]*encoding|<meta[^<>]*charset)\s*=\s*["']?([\w.:-]+)`)

// detectEncoding returns the encoding of file by its byte order mark, its validity as UTF-8, its declaration or its
// most frequent characters, in that order.
func detectEncoding(file []byte) encoding.Encoding {
	starts := func(mark string) bool { return bytes.HasPrefix(file, []byte(mark)) }
	sample := file[:min(len(file), sampleBytes)]
	switch {
	case starts("\xff\xfe\x00\x00"), starts("\x00\x00\xfe\xff"):
		return utf32.UTF32(utf32.LittleEndian, utf32.UseBOM)
	case starts("\xff\xfe"), starts("\xfe\xff"), isUTF16(sample, 1):
		return unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)
	case isUTF16(sample, 0):
		return unicode.UTF16(unicode.BigEndian, unicode.UseBOM)
	case starts("\xef\xbb\xbf"), isMostlyUTF8(file):
		return unicode.UTF8
	}
	if m := declaration.FindSubmatch(sample[:min(len(sample), 2048)]); m != nil && !bytes.HasPrefix(bytes.ToLower(m[1]), []byte("utf")) {
		if declared, err := htmlindex.Get(string(m[1])); err == nil {
			return declared
		}
	}
	first := bytes.IndexFunc(file, func(r rune) bool { return r >= utf8.RuneSelf })
	return guessCodePage(file[max(0, first-100):min(len(file), first+sampleBytes)])
}

// isUTF16 reports whether sample is UTF-16 with mostly Latin characters. high is the offset of a character's high byte.
func isUTF16(sample []byte, high int) bool {
	latin := 0
	for i := 0; i+1 < len(sample); i += 2 {
		if low := sample[i+1-high]; sample[i+high] == 0 && (low >= ' ' || low == '\n' || low == '\r' || low == '\t') {
			latin++
		}
	}
	return latin >= 4 && 3*latin > len(sample)
}

// isMostlyUTF8 reports whether file is UTF-8, apart from a few damaged characters.
func isMostlyUTF8(file []byte) bool {
	valid, invalid := 0, 0
	for _, r := range string(file) {
		if r == utf8.RuneError {
			invalid++
		} else if r >= utf8.RuneSelf {
			valid++
		}
	}
	return utf8.Valid(file) || valid > 4*invalid
}

// codePages lists the legacy encodings of other scripts than Latin. frequent holds the script's most frequent
// characters, and share is the part of a typical text that they make up.
var codePages = []struct {
	names    string
	frequent string
	share    float64
}{
	{"windows-1251 koi8-r", "оеаинтсрвл", 0.6},
	{"windows-1253", "αοετινσρηςπκ", 0.6},
	{"windows-1255", "יוהלמרתבאש", 0.68},
	{"windows-1256", "اليمونرتبة", 0.65},
	{"windows-874", "านรอกเ่งมย้วี", 0.55},
	{"shift_jis euc-jp", "のにはをたがでてとしれさいるすまなかりンースルトイクラリ日本年月金額合計請求書会社株式円税品名数量", 0.3},
	{"gbk big5", "的一是不了在有人中大为為上个個国國年月日公司金额額发發票号號合计計单單名称稱数數量价價税稅元限", 0.2},
	{"euc-kr", "이다는의에을를하가고지기사서한로금액합계일자주식회수량상호번", 0.3},
}

var (
	// polishOrCzech matches what their letters look like in Windows-1252.
	polishOrCzech = regexp.MustCompile(`\pL[³¹¿]\p{Ll}|\pL[øì]\pL*[íý]|[íý]\pL*[øì]`)
	turkish       = regexp.MustCompile(`ý\pL*þ|þ\pL*ý|ðý|\pLþ\pL+ü|üþ`)
)

// guessCodePage returns the legacy encoding in which sample reads most like a language.
func guessCodePage(sample []byte) encoding.Encoding {
	best, bestScore := guessLatinCodePage(sample), 0.3
	high, adjacent := 0, 0
	for i, b := range sample {
		if b >= utf8.RuneSelf {
			high++
			if i > 0 && sample[i-1] >= utf8.RuneSelf {
				adjacent++
			}
		}
	}
	if 3*adjacent < high { // accented letters stand between plain ones
		return best
	}
	for _, c := range codePages {
		for name := range strings.FieldsSeq(c.names) {
			e, err := htmlindex.Get(name)
			if score := frequentShare(e, sample, c.frequent) / c.share; err == nil && score > bestScore {
				best, bestScore = e, score
			}
		}
	}
	return best
}

// guessLatinCodePage returns the western Windows code page, unless sample is evidently central European or Turkish.
func guessLatinCodePage(sample []byte) encoding.Encoding {
	western, _ := charmap.Windows1252.NewDecoder().Bytes(sample) // every byte has a replacement
	switch {
	case polishOrCzech.Match(western):
		return charmap.Windows1250
	case turkish.Match(western):
		return charmap.Windows1254
	}
	return charmap.Windows1252
}

// frequentShare returns the part of the non-ASCII characters of sample, decoded with e, that are in frequent. Invalid
// characters count against it. It returns 0 for a sample that is too short to judge.
func frequentShare(e encoding.Encoding, sample []byte, frequent string) float64 {
	const minHits, invalidPenalty = 3, 3
	text, _ := e.NewDecoder().Bytes(sample) // invalid bytes are replaced
	hits, all := 0, 0
	for _, r := range string(text) {
		switch {
		case r < utf8.RuneSelf:
			continue
		case r == utf8.RuneError:
			hits -= invalidPenalty
		case strings.ContainsRune(frequent, r):
			hits++
		}
		all++
	}
	if hits < minHits {
		return 0
	}
	return float64(hits) / float64(all)
}
