package locale

import (
	"cmp"
	"fmt"
	"regexp"
	"regexp/syntax"
	"slices"
	"strings"
	"unicode"
)

// asciiSpellings maps letters with diacritics to patterns for how they are written, or read by OCR, without them.
var asciiSpellings = map[rune]string{
	'ä': "ae?", 'ö': "oe?", 'ü': "ue?", 'ß': "ss", 'æ': "ae", 'ø': "o", 'å': "a", 'á': "a", 'à': "a", 'â': "a", 'ã': "a", 'ą': "a",
	'ç': "c", 'č': "c", 'ć': "c", 'ď': "d", 'é': "e", 'è': "e", 'ê': "e", 'ě': "e", 'ę': "e", 'í': "i", 'î': "i", 'ł': "l", 'ñ': "n", 'ň': "n", 'ń': "n",
	'ó': "o", 'ò': "o", 'ô': "o", 'õ': "o", 'ő': "o", 'ř': "r", 'š': "s", 'ś': "s", 'ť': "t", 'ú': "u", 'ù': "u", 'û': "u", 'ů': "u", 'ű': "u",
	'ý': "y", 'ž': "z", 'ź': "z", 'ż': "z",
}

// letterVariants maps letters of other scripts to patterns for their spellings. Greek capitals have no accents, and
// OCR misses Thai tone marks above vowels.
var letterVariants = map[rune]string{
	'ά': "[άα]", 'έ': "[έε]", 'ή': "[ήη]", 'ί': "[ίι]", 'ό': "[όο]", 'ύ': "[ύυ]", 'ώ': "[ώω]", 'ϊ': "[ϊι]", 'ё': "[ёе]",
	'أ': "[أا]", 'إ': "[إا]", 'آ': "[آا]", 'ة': "[ةه]", 'ي': "[يىی]", 'ى': "[يى]", '"': `["״”“'׳]{1,2}`,
	'\u0e48': "\u0e48?", '\u0e49': "\u0e49?", '\u0e4a': "\u0e4a?", '\u0e4b': "\u0e4b?",
}

// wordExpr is a word as a regular expression, without its word boundaries.
type wordExpr struct {
	expr         string
	begins, ends bool // needs a word boundary at the start, at the end
}

// parseWord converts a word list entry to a regular expression. The entry is either a word, in which a leading or
// trailing hyphen stands for the rest of a longer word, or an RE2 expression between slashes.
func parseWord(word string) (wordExpr, error) {
	if len(word) > 2 && word[0] == '/' && word[len(word)-1] == '/' {
		expr := word[1 : len(word)-1]
		if x, err := syntax.Parse(expr, syntax.Perl); err != nil || x.MaxCap() > 0 {
			return wordExpr{}, fmt.Errorf("%s: expected a valid regular expression without capturing groups", word)
		}
		return wordExpr{expr: expr}, nil
	}
	text, isPrefix := strings.CutSuffix(word, "-")
	text, isSuffix := strings.CutPrefix(text, "-")
	text = strings.TrimSuffix(text, ".")
	letters := []rune(text)
	if len(letters) == 0 || strings.TrimSpace(text) != text || text[0] == '/' || strings.ContainsAny(text, `\|*+?[]{}()^$`) {
		return wordExpr{}, fmt.Errorf("%q is not a valid word", word)
	}
	var b strings.Builder
	for i, r := range letters {
		switch bare := asciiSpellings[unicode.ToLower(r)]; {
		case letterVariants[unicode.ToLower(r)] != "":
			b.WriteString(letterVariants[unicode.ToLower(r)])
		case r == '.':
			b.WriteString(`(?:\. ?)?`)
		case r == ' ' || r == '-':
			b.WriteString(`[- ]?`)
		case r == '/':
			b.WriteString(`/?`)
		case r == '\'':
			b.WriteString(`['’]?`)
		case bare != "" && i == 0 && !isSuffix:
			b.WriteString(`(?:` + string(r) + `|\b` + bare + `)`)
		case bare != "" && i == len(letters)-1 && !isPrefix:
			b.WriteString(`(?:` + string(r) + `|` + bare + `\b)`)
		case bare != "":
			b.WriteString(`(?:` + string(r) + `|` + bare + `)`)
		default:
			b.WriteString(regexp.QuoteMeta(string(r)))
		}
	}
	return wordExpr{b.String(), !isSuffix && isASCIIAlnum(letters[0]), !isPrefix && isASCIIAlnum(letters[len(letters)-1])}, nil
}

// isASCIIAlnum reports whether r is an ASCII letter or digit. Regular expressions recognise a word boundary only
// next to such characters. A word that starts or ends with any other character therefore also matches inside
// longer words.
func isASCIIAlnum(r rune) bool { return r < 0x80 && (unicode.IsLetter(r) || unicode.IsDigit(r)) }

// joinWordExprs combines words into one alternation. Words with the same boundaries are grouped for speed, and a
// longer word precedes its prefixes.
func joinWordExprs(words []wordExpr) string {
	slices.SortFunc(words, func(a, b wordExpr) int { return cmp.Compare(b.expr, a.expr) })
	var out []string
	for _, edges := range []struct {
		begins, ends bool
		before, end  string
	}{{true, true, `\b`, `\b`}, {true, false, `\b`, ``}, {false, true, ``, `\b`}, {false, false, ``, ``}} {
		var same []string
		for _, s := range words {
			if s.begins == edges.begins && s.ends == edges.ends {
				same = append(same, s.expr)
			}
		}
		if len(same) > 0 {
			out = append(out, edges.before+`(?:`+strings.Join(slices.Compact(same), `|`)+`)`+edges.end)
		}
	}
	return `(?:` + strings.Join(out, `|`) + `)`
}
