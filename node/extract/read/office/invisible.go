package office

import (
	"bytes"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/recto-edge/recto/node/doc"
	"github.com/recto-edge/recto/node/extract/read/office/colour"
)

// minFontSize is the size in points below which text cannot be read.
const minFontSize = 2.5

// styleDoubtful marks text that is colour.Doubtful, until styledText.resolveDoubtful removes the mark.
const styleDoubtful doc.TextStyle = 1 << 7

// writeFormatted appends text in the format f, unless that makes the text invisible.
func (t *styledText) writeFormatted(text string, f textFormat) {
	text = mapSymbols(text, f.font)
	isTiny := f.size > 0 && f.size < minFontSize
	switch visibility := f.ink.On(f.ground); {
	case text == "":
	case f.hidden:
		t.hidden = append(t.hidden, text...)
	case strings.TrimSpace(text) == "", !isTiny && visibility == colour.Visible:
		t.write(text, f.style)
	case !isTiny && visibility == colour.Doubtful:
		t.write(text, f.style|styleDoubtful)
	default:
		t.hidden, t.hasGap = append(t.hidden, text...), t.hasGap || !isTiny
	}
}

// hiddenWords returns the number of invisible words that were left out. Call it after paragraph.
func (t *styledText) hiddenWords() int { return len(bytes.Fields(t.hidden)) }

// resolveDoubtful drops white digits and signs that touch a number of another colour, because no background shows
// both. It keeps all other text whose background is unknown.
func (t *styledText) resolveDoubtful() {
	const reach = 4 // bytes: a currency symbol and a digit
	out, text, at := styledText{hidden: t.hidden}, string(t.text), 0
	for i := 0; i < len(t.styles); {
		first, end := t.styles[i], i+1
		for end < len(t.styles) && first.style&t.styles[end].style&styleDoubtful != 0 && t.styles[end].from == t.styles[end-1].to {
			end++
		}
		from, to := first.from, t.styles[end-1].to
		before, after := text[max(0, from-reach):from], text[to:min(len(text), to+reach)]
		before, after = before[strings.LastIndexAny(before, " \t\n")+1:], after[:strings.IndexAny(after+" ", " \t\n")]
		isHidden := first.style&styleDoubtful != 0 && strings.ContainsFunc(before+after, unicode.IsDigit) &&
			!strings.ContainsFunc(text[from:to], unicode.IsLetter)
		out.write(text[at:from], 0)
		for _, r := range t.styles[i:end] {
			if isHidden {
				out.hidden, out.hasGap = append(out.hidden, text[r.from:r.to]...), true
			} else {
				out.write(text[r.from:r.to], r.style&^styleDoubtful)
			}
		}
		i, at = end, to
	}
	out.write(text[at:], 0)
	*t = out
}

// StripZeroWidth returns text without the characters that have neither ink nor width. It keeps the joiners that shape
// words in Persian and in Indian languages, and soft hyphens, which are visible in a PDF.
func StripZeroWidth(text string) string {
	if !strings.ContainsFunc(text, isZeroWidth) {
		return text
	}
	isShaped := func(r rune) bool {
		return r >= 0x600 && r != utf8.RuneError && unicode.In(r, unicode.L, unicode.M, unicode.So)
	}
	var out strings.Builder
	for at, r := range text {
		if unicode.Is(unicode.Join_Control, r) {
			if next, _ := utf8.DecodeRuneInString(text[at+utf8.RuneLen(r):]); isShaped(next) || isShaped(lastRune(text[:at])) {
				out.WriteRune(r)
			}
		} else if !isZeroWidth(r) {
			out.WriteRune(r)
		}
	}
	return out.String()
}

func isZeroWidth(r rune) bool {
	isTag := r >= 0xe0000 && r <= 0xe007f
	return r == 0x34f || r >= 0x200b && r <= 0x200d || r >= 0x2060 && r <= 0x2064 || r == 0xfeff || isTag
}

// StripInvisible is like StripZeroWidth, for text that is not yet broken into lines. It also removes soft hyphens.
func StripInvisible(text string) string {
	return strings.ReplaceAll(StripZeroWidth(text), "\u00ad", "")
}
