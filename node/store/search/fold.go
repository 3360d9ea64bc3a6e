package search

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"github.com/recto-edge/recto/node/doc/accents"
	"github.com/recto-edge/recto/node/doc/digits"
)

// Fold normalises text for matching: letters become lower case without accents, digits become ASCII, and each run of
// other characters becomes one space. The result begins and ends with a space.
func Fold(text []byte) []byte { return AppendFold(make([]byte, 0, len(text)+2), text) }

// AppendFold appends Fold(text) to out, which must be empty.
func AppendFold(out, text []byte) []byte {
	out, _ = foldWithOffsets(out, nil, text)
	return out
}

// foldWithOffsets normalises text for matching, as Fold does, and appends the result to out. If offsets is not
// nil, it also appends to offsets the position in text that each output byte came from. It returns both extended
// slices.
func foldWithOffsets(out []byte, offsets []int, text []byte) ([]byte, []int) {
	add := func(c byte, from int) {
		if c == ' ' && len(out) > 0 && out[len(out)-1] == ' ' {
			return
		}
		out = append(out, c)
		if offsets != nil {
			offsets = append(offsets, from)
		}
	}
	add(' ', 0)
	for i := 0; i < len(text); {
		c := text[i]
		switch {
		case c >= 'a' && c <= 'z', c >= '0' && c <= '9':
			add(c, i)
		case c >= 'A' && c <= 'Z':
			add(c+'a'-'A', i)
		case c < utf8.RuneSelf:
			add(' ', i)
		default:
			r, size := utf8.DecodeRune(text[i:])
			from := i
			folded := ""
			if isOtherScript(r) {
				size = max(size, norm.NFKC.NextBoundary(text[i:], true))
				folded = foldOtherScript(text[i : i+size])
			} else {
				folded = foldRune(r)
			}
			i += size
			for _, b := range []byte(folded) {
				if b == ' ' {
					add(b, i)
				} else {
					add(b, from)
				}
			}
			continue
		}
		i++
	}
	add(' ', len(text))
	return out, offsets
}

// isOtherScript reports whether r lies outside the blocks of Latin letters, punctuation and symbols.
func isOtherScript(r rune) bool {
	return r >= 0x370 && r < 0x1d00 || r >= 0x2e80 && r != utf8.RuneError
}

// unspacedScripts have no spaces between words, so each of their characters is indexed as a word.
var unspacedScripts = []*unicode.RangeTable{unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Thai, unicode.Lao, unicode.Khmer, unicode.Myanmar}

// foldOtherScript returns the folded form of a character with its combining marks. Digits become ASCII, and widths and
// presentation forms are unified. The vowel marks of Thai and of Indic scripts stay, as does Japanese voicing.
func foldOtherScript(character []byte) string {
	var out strings.Builder
	for _, r := range norm.NFKC.String(string(character)) {
		switch r = digits.ASCII(r); {
		case unicode.In(r, unspacedScripts...) && (unicode.IsLetter(r) || unicode.IsMark(r)) || r == 'ー':
			out.WriteString(" " + string(r) + " ")
		case unicode.IsMark(r) && r >= '\u0900' && r <= '\u0dff':
			out.WriteRune(r)
		default:
			out.WriteString(foldRune(r))
		}
	}
	return out.String()
}

// foldRune returns the folded form of a non-ASCII rune.
func foldRune(r rune) string {
	if unicode.Is(unicode.Mn, r) {
		return "" // a combining accent of the previous letter
	}
	if !unicode.IsLetter(r) && !unicode.IsDigit(r) {
		return " "
	}
	return accents.FoldLetter(r)
}
