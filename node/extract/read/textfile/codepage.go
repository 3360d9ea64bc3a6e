package textfile

import (
	"bytes"
	"math"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
)

// codePage is a legacy text encoding.
type codePage struct {
	name     string
	encoding encoding.Encoding
	// frequent holds the most frequent characters of a script other than Latin.
	frequent string
	// spelling matches what the letters of its languages look like in Windows-1252, and country matches the VAT numbers,
	// telephone numbers and domains of its countries. Both are set for a Latin code page that is hard to tell from
	// Windows-1252.
	spelling, country *regexp.Regexp
}

const (
	frequentCyrillic = "оеаинтсрвл"
	frequentJapanese = "のにはをたがでてとしれさいるすまなかりンースルトイクラリ日本年月金額合計請求書会社株式円税品名数量"
	frequentChinese  = "的一是不了在有人中大为為上个個国國年月日公司金额額发發票号號合计計单單名称稱数數量价價税稅元限"
	// commonSigns are the symbols and punctuation marks that often stand beside a Latin word or a number.
	commonSigns = "€£¥§©®™°²³µ½¼×«»‘“”…•¿¡"
)

// codePages lists the supported code pages, most common first.
var codePages = []codePage{
	{name: "windows-1252", encoding: charmap.Windows1252},
	{
		name: "windows-1250", encoding: charmap.Windows1250,
		spelling: regexp.MustCompile(`\pL[³¹¿]\p{Ll}|\pL[øì]\pL*[íý]|[íý]\pL*[øì]`),
		country:  countryPattern("CZ|SK|PL|HU|HR|SI|RO", "420|421|48|36|385|386|40", "cz|sk|pl|hu|hr|si|ro"),
	},
	{
		name: "windows-1254", encoding: charmap.Windows1254,
		spelling: regexp.MustCompile(`ý\pL*þ|þ\pL*ý|ðý|\pLþ\pL+ü|üþ`), country: countryPattern("TR", "90", "tr"),
	},
	{name: "windows-1251", encoding: charmap.Windows1251, frequent: frequentCyrillic},
	{name: "windows-1253", encoding: charmap.Windows1253, frequent: "αοετινσρηςπκ"},
	{name: "windows-1255", encoding: charmap.Windows1255, frequent: "יוהלמרתבאש"},
	{name: "windows-1256", encoding: charmap.Windows1256, frequent: "اليمونرتبة"},
	{name: "windows-874", encoding: charmap.Windows874, frequent: "านรอกเ่งมย้วี"},
	{name: "koi8-r", encoding: charmap.KOI8R, frequent: frequentCyrillic},
	{name: "macintosh", encoding: charmap.Macintosh},
	{name: "ibm850", encoding: charmap.CodePage850},
	{name: "ibm852", encoding: charmap.CodePage852},
	{name: "shift_jis", encoding: japanese.ShiftJIS, frequent: frequentJapanese},
	{name: "gb18030", encoding: simplifiedchinese.GB18030, frequent: frequentChinese},
	{name: "big5", encoding: traditionalchinese.Big5, frequent: frequentChinese},
	{name: "euc-kr", encoding: korean.EUCKR, frequent: "이다는의에을를하가고지기사서한로금액합계일자주식회수량상호번"},
	{name: "euc-jp", encoding: japanese.EUCJP, frequent: frequentJapanese},
}

func countryPattern(codes, phones, domains string) *regexp.Regexp {
	return regexp.MustCompile(`\b(?:` + codes + `)\d{7,10}\b|\+(?:` + phones + `)\d?\b|\.(?:` + domains + `)\b`)
}

// guessCodePage returns the code page in which file reads most like a language.
func guessCodePage(file []byte) codePage {
	sample := sampleNonASCIILines(file)
	best, bestScore := codePages[0], math.MinInt
	for _, p := range codePages {
		text, _ := p.encoding.NewDecoder().Bytes(sample) // invalid bytes are replaced
		if score := p.rateText(string(text)) + p.rateCountry(sample); score > bestScore {
			best, bestScore = p, score
		}
	}
	return best
}

// sampleNonASCIILines returns up to about sampleBytes of the lines of file that contain non-ASCII bytes.
func sampleNonASCIILines(file []byte) (sample []byte) {
	const context = 1000 // bytes before the first non-ASCII byte of a line
	for line := range bytes.Lines(file) {
		if first := bytes.IndexFunc(line, func(r rune) bool { return r >= utf8.RuneSelf }); first >= 0 {
			if sample = append(sample, line[max(0, first-context):min(len(line), first+sampleBytes)]...); len(sample) > sampleBytes {
				break
			}
		}
	}
	return sample
}

// rateCountry rates p by the languages and countries of sample. Only lines that decode differently in p and in
// Windows-1252 count. Such a line raises the score if sample is spelt like a language of p, or if the line refers to a
// country of p, and lowers it otherwise.
func (p codePage) rateCountry(sample []byte) (score int) {
	if p.country == nil {
		return 0
	}
	western, _ := charmap.Windows1252.NewDecoder().Bytes(sample) // every byte decodes
	isSpelt := p.spelling.Match(western)
	for line := range bytes.Lines(sample) {
		own, _ := p.encoding.NewDecoder().Bytes(line)
		western, _ := charmap.Windows1252.NewDecoder().Bytes(line)
		switch {
		case bytes.Equal(own, western):
		case isSpelt || p.country.Match(line):
			score += 2
		default:
			score -= 2
		}
	}
	return score
}

// rateText rates whether text was rightly decoded with p; higher is more likely. It checks each non-ASCII character
// against its neighbours. In real text a word uses one script, capitals start or fill a word, symbols come between
// words, and some letters are frequent.
func (p codePage) rateText(text string) (score int) {
	before := ' '
	for i, r := range text {
		if r >= utf8.RuneSelf {
			next, _ := utf8.DecodeRuneInString(text[i+utf8.RuneLen(r):])
			own := runePlausibility(before, r, next)
			if score += own; own > 0 && strings.ContainsRune(p.frequent, unicode.ToLower(r)) {
				score += frequencyBonus(r)
			}
		}
		before = r
	}
	return score
}

// frequencyBonus returns the score for one of a script's frequent characters. Among thousands of characters, such a
// character is less likely to occur by chance than in an alphabet.
func frequencyBonus(r rune) int {
	const firstEastAsian = 0x3000
	if r >= firstEastAsian {
		return 10
	}
	return 1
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
	case unicode.IsMark(r) && plain == 0:
		return min(letters, 1)
	case strings.ContainsRune("’·–—\u00a0", r) && (plain > 0 || letters == 0) || letters < 2 && letters == plain && strings.ContainsRune(commonSigns, r):
		return 1
	case !unicode.IsLetter(r) && letters == 2:
		return -4
	case !unicode.IsLetter(r):
		return 0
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
	return min(letters, 1)
}
